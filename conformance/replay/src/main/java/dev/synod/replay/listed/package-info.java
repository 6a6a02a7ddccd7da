/** Traces that are held in memory, for shrinking and stepping. */
@API(status = API.Status.INTERNAL)
package dev.synod.replay.listed;

import org.apiguardian.api.API;
