/** Proves or refutes one leaf of a written proof in the sorted encoding. */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.entailment;

import org.apiguardian.api.API;
