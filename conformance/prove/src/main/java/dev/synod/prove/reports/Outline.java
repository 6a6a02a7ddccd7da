package dev.synod.prove.reports;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A theorem, step or obligation with its result. The components are the keys of the recorded JSON.
 *
 * @param text    the statement as it is written
 * @param comment the comments above and in it; empty if there are none
 * @param line    its line in the module; 0 if it has none
 * @param details the obligation and, if it is not proved, the counterexample and advice
 */
@NullMarked
public record Outline(String text, String comment, int line, Status status, List<String> details, List<Outline> steps) {
    /** The results, the worst first. A step has the worst of those below it. */
    public enum Status {
        /** There is a counterexample. */
        WRONG,
        /** Neither a proof nor a counterexample was found. */
        OPEN,
        /** It has an unsupported construct. */
        UNCHECKED,
        /** It has no proof. */
        OMITTED,
        /** It is proved from a theorem that is not. */
        CONDITIONAL,
        /** Only the sorted encoding has accepted it, or a theorem that it uses. */
        UNCONFIRMED,
        /** It follows from what it uses. */
        PROVED,
        /** There is nothing to prove, as in a definition. */
        NONE
    }
}
