/**
 * Examines an algorithm in every way that the kit knows, and says what came of it and what it took.
 *
 * <p>The audit examines everything in the folder {@code specs}. A specification without a machine, such as {@code voting},
 * needs only its folder, its manifest and perhaps traces. Start with {@link dev.synod.explore.audit.Audit}.
 */
@API(status = API.Status.EXPERIMENTAL)
package dev.synod.explore.audit;

import org.apiguardian.api.API;
