/** Gives plain values to the reference evaluator, without the engine in between. */
@API(status = API.Status.INTERNAL)
package dev.synod.evaluate.trace;

import org.apiguardian.api.API;
