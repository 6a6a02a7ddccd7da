package dev.synod.engine.compile;

import dev.synod.engine.compile.Unit.Pattern;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import org.jspecify.annotations.NullMarked;

/** Evaluates {@code {x \in S : P}}, lazily if S is too large to list. */
@NullMarked
final class FilterTerm {
    private FilterTerm() {
    }

    static Term of(String name, Term set, Pattern pattern, Term body) {
        return f -> {
            SetValue base = SetValue.cast(set.eval(f));
            if (Sets.staysLazy(base)) {
                Frame made = f.snapshot();
                return Sets.filtered(base, name, element -> !pattern.excludes(element)
                        && BoolValue.truth(made.evaluateCopy(g -> pattern.bind(g, element), body, pattern.slot())));
            }
            return Sets.collect(base, element -> {
                f.watch.tick();
                if (pattern.excludes(element)) {
                    return false;
                }
                pattern.bind(f, element);
                return body.test(f);
            });
        };
    }
}
