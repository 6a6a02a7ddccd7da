package dev.synod.prove.inference;

import dev.synod.prove.instance.Sample;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** A state predicate that may become a conjunct of the invariant. */
@NullMarked
public interface Lemma {
    /** Returns it in TLA+. */
    String text();

    /** Returns whether it is true in a state. */
    boolean holds(Sample sample);

    /** A lemma with a given text, such as a type or a property. */
    record Stated(String text, Predicate<Sample> test) implements Lemma {
        @Override
        public boolean holds(Sample sample) {
            return test.test(sample);
        }
    }
}
