package dev.synod.engine.compile;

import dev.synod.engine.value.Value;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A term that depends on constants only, and so is evaluated at its first use and never again. */
@NullMarked
final class Once implements Term {
    private final Term term;
    private final boolean named;
    private Watch.@Nullable Choice choice;
    private volatile @Nullable Value value;

    /** A symmetry analysis accounts for the value of a named constant, so its uses tell no strings apart. */
    Once(Term term, boolean named) {
        this.term = term;
        this.named = named;
    }

    @Override
    public Value eval(Frame f) {
        Value known = value;
        if (known == null) {
            boolean distinguished = f.watch.distinguished();
            known = f.watch.remembering(() -> term.eval(f), met -> choice = named ? new Watch.Choice(met.ambiguous(), null, false) : met);
            f.watch.distinguished(distinguished);
            value = known;
        }
        if (choice != null) {
            f.watch.note(choice);
        }
        return known;
    }
}
