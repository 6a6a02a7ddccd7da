/**
 * Evaluates the constant, state and action formulas of a resolved specification.
 *
 * <p>An {@link dev.synod.engine.Engine} holds a specification with values for its constants, and may be shared between threads. Each thread
 * evaluates through an {@link dev.synod.engine.Evaluator} of its own. There is no static state, and nothing of TLC.
 *
 * <p>Integers are unbounded. An expression that TLA+ leaves undefined fails with an {@code EvalException}, and one that exceeds a budget
 * with a {@code LimitException}. CHOOSE takes the candidate that TLC takes, and CASE the first true arm.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.engine;

import org.apiguardian.api.API;
