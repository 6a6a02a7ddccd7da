package dev.synod.prove.inference;

import dev.synod.engine.value.BoolValue;
import dev.synod.prove.instance.Sample;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.ResolvedSpec;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** A state predicate that may become a conjunct of the invariant. */
@NullMarked
public interface Lemma {
    /** Returns it in TLA+. */
    String text();

    /** Returns whether it is true in a state. */
    boolean holds(Sample sample);

    /** Returns the indices of the state variables that it reads, as bits. */
    long reads();

    /** Returns how hard it is to read. */
    default int cost() {
        return 0;
    }

    /** A lemma with a given text, such as a type or a property. */
    record Stated(String text, long reads, Predicate<Sample> test) implements Lemma {
        /** Takes a formula of a specification. */
        public static Lemma of(String text, Expr formula, ResolvedSpec spec) {
            return new Stated(text, Slices.of(formula, spec),
                    sample -> BoolValue.TRUE.equals(sample.instance().estimate(formula, top -> top, sample.state())));
        }

        @Override
        public boolean holds(Sample sample) {
            return test.test(sample);
        }
    }
}
