/** Answers the questions of {@code synod check} about a model, from its resolved form and with the engine. */
@API(status = API.Status.INTERNAL)
package dev.synod.engine.analysis;

import org.apiguardian.api.API;
