/** The clocks and times by which logs are merged. */
@API(status = API.Status.INTERNAL)
package dev.synod.trace.reader.merging;

import org.apiguardian.api.API;
