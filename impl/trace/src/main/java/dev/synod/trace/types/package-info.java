/** Reads and creates Java objects, for their conversion to and from TLA+ values. */
@API(status = API.Status.INTERNAL)
package dev.synod.trace.types;

import org.apiguardian.api.API;
