/**
 * Enumerates the reachable states of a model breadth-first and checks its safety properties, with TLC's conventions for constraints, views,
 * symmetry and deadlock. It is the second opinion on TLC, and checks no liveness.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.engine.search;

import org.apiguardian.api.API;
