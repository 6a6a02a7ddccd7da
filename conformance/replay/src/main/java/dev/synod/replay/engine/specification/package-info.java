/**
 * One specification in the engine. {@code SpecLoader} loads it with the constants of a trace, {@code NextRelation} takes its
 * next-state relation apart, and {@code LoadedSpecification} is what all others stand on. Begin there.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.replay.engine.specification;

import org.apiguardian.api.API;
