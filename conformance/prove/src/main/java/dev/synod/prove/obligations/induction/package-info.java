/**
 * The obligations of an automatic proof. {@code ProofModule} reads what is to be proved, {@code Steps} splits the next-state relation,
 * {@code Goals} splits the invariant, and {@link dev.synod.prove.obligations.induction.Induction} combines them.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.obligations.induction;

import org.apiguardian.api.API;
