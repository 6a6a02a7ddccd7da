/** The user's folder for files that are kept between runs. */
@API(status = API.Status.INTERNAL)
package dev.synod.tlc.cache;

import org.apiguardian.api.API;
