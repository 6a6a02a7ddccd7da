/** Connects long-lived tracers to the running test. */
@API(status = API.Status.INTERNAL)
package dev.synod.trace.binding;

import org.apiguardian.api.API;
