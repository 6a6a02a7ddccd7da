/** Searches finite structures for a counterexample to a leaf of a written proof, which the reference evaluator confirms. */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.counterexamples.leaves;

import org.apiguardian.api.API;
