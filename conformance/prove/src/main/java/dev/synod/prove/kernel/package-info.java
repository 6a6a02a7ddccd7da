/**
 * The rules by which a leaf of a written proof becomes proved: {@link dev.synod.prove.kernel.LeafProof}.
 *
 * <p>A search chooses which rules to apply, and with what arguments. Each rule checks its arguments, so an error in the search can only
 * leave a leaf unproved.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.kernel;

import org.apiguardian.api.API;
