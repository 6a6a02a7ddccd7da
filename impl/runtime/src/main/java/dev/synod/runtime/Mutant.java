package dev.synod.runtime;

import java.util.Locale;
import java.util.Objects;

/**
 * An algorithm with one classic bug planted, and the reason for which a check must reject it.
 *
 * @param name      what it does wrong, in lower camel case
 * @param breaks    what that breaks, in a sentence
 * @param action    the spec's action at which a replay must reject it; of a wrong message, the one that sends it
 * @param kind      whether that action's guard is false, its effect another, or its message
 * @param expected  the conjunct expected to be false, as the spec writes it, or the variable whose new value is wrong; of a
 *                  wrong message, what does not hold of it where it is received, such as {@code m \\in Arriving(chan, q, p)}
 * @param faults    faults in whose company it shows soon, as the simulation's fault plan reads them
 * @param algorithm the algorithm with the bug; it has the name and the spec of the one without
 */
public record Mutant(
        String name,
        String breaks,
        String action,
        Kind kind,
        String expected,
        String faults,
        AlgorithmProvider<?, ?> algorithm) {

    /** What is wrong with the step. */
    public enum Kind {
        /** It was taken although a guard is false. */
        GUARD,
        /** It led to another state than the action's. */
        EFFECT,
        /** It sent another message than the action's, which shows at its step and again at the receipt: nobody sent what is received. */
        MESSAGE
    }

    public Mutant {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(action, "action");
        Objects.requireNonNull(algorithm, "algorithm");
    }

    /** Returns the name of a trace of its mistake: its words, {@code picksAnyDecree}, joined as {@code picks-any-decree}. */
    public String traceName() {
        return traceName(name);
    }

    /** Returns the name of a trace of the mistake of that name. */
    public static String traceName(String mutant) {
        return mutant.replaceAll("(?<=[a-z])(?=[A-Z0-9])|(?<=[A-Z0-9])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return name;
    }
}
