/** The library modules that come with Synod. */
@API(status = API.Status.INTERNAL)
package dev.synod.spec.library;

import org.apiguardian.api.API;
