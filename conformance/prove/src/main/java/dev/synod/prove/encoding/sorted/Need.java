package dev.synod.prove.encoding.sorted;

import com.microsoft.z3.BoolExpr;
import dev.synod.spec.Origin;

/**
 * What must be true for a formula to have a meaning: that a function is applied within its domain, say. TLA+ gives such a
 * formula some value and does not say which; so nothing is proved of it unless this is proved first.
 *
 * @param is   the condition
 * @param at   where it is needed
 * @param what what would be wrong, as the end of a sentence that begins with the place
 */
public record Need(BoolExpr is, Origin at, String what) {
    /** The {@code what} of the condition that a set is finite. */
    public static final String FINITE = "may ask for the cardinality of an infinite set";
}
