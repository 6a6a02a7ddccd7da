/** Finds misspelt names, for the messages about traces, mappings and configurations. */
@API(status = API.Status.INTERNAL)
package dev.synod.trace.names;

import org.apiguardian.api.API;
