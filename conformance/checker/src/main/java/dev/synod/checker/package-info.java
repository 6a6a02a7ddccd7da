/**
 * Checks a model with the engine, and gives the result in the form of TLC's.
 *
 * <p>A counterexample is reported only after the reference evaluator has confirmed it. A model that the engine cannot check, an evaluation
 * error and an unconfirmed counterexample are left to TLC.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.checker;

import org.apiguardian.api.API;
