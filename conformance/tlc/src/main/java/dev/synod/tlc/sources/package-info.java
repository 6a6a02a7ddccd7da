/** Lists and reads the files that define models: configurations, Toolbox models and modules. */
@API(status = API.Status.INTERNAL)
package dev.synod.tlc.sources;

import org.apiguardian.api.API;
