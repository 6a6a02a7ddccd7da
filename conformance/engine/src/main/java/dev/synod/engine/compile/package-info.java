/**
 * Compiles resolved expressions into trees of closures over a flat array of slots.
 *
 * <p>Definitions are expanded where they are applied. So priming and operator arguments are resolved at compile time, and an expression
 * that depends on no variable and no bound symbol is evaluated once. Arguments and LET definitions are passed by name, and cached in a slot
 * where the cache cannot become stale. A recursive operator is compiled once, and saves its own slots around each call. One whose
 * levels differ in their operator arguments or their states is expanded level by level as it is evaluated ({@code Deferred}).
 *
 * <p>A quantifier, comprehension or recursive call that proves costly remembers its values by the slots, variables and elements
 * {@code f[k]} that it reads ({@code Memo}, {@code Inputs}).
 *
 * <p>An expression is a {@code Term}. An action is a {@code Step}, which assigns primed variables from left to right, as TLC does, and
 * calls the step that follows it once for each way in which it can be true. An initial predicate is compiled as an action under a prime.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.engine.compile;

import org.apiguardian.api.API;
