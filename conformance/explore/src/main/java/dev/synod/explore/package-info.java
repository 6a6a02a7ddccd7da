/**
 * Holds machines to their specifications: over simulated schedules, over recorded traces, and by their names.
 *
 * <p>The packages beneath use this one. The package {@code dev.synod.explore.audit} stands on them all.
 */
@API(status = API.Status.EXPERIMENTAL)
package dev.synod.explore;

import org.apiguardian.api.API;
