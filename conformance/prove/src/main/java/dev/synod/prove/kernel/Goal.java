package dev.synod.prove.kernel;

import com.microsoft.z3.Context;
import dev.synod.prove.encoding.Encoder;
import dev.synod.prove.encoding.Style;
import dev.synod.prove.logic.Deadline;
import dev.synod.prove.logic.Term;
import dev.synod.prove.obligations.Coalescing;
import dev.synod.prove.solver.Z3;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A first-order sequent. It is proved if it is trivial, if the solver refutes an encoding of its negation, or if its parts are proved. */
@NullMarked
public final class Goal {
    private final Sequent sequent;
    /** This goal with fewer facts. */
    private final List<Goal> stronger = new ArrayList<>();
    private @Nullable List<Goal> parts;
    private @Nullable List<String> scripts;

    Goal(Sequent sequent) {
        this.sequent = sequent;
        scripts = sequent.isTrivial() ? List.of() : null;
    }

    /** Returns a goal without facts that belongs to no leaf. */
    public static Goal of(Term formula) {
        return new Goal(new Sequent(List.of(), new Coalescing(Set.of()).formula(formula)).opened());
    }

    public boolean isProved() {
        return scripts != null || parts != null && !parts.isEmpty() && parts.stream().allMatch(Goal::isProved)
                || stronger.stream().anyMatch(Goal::isProved);
    }

    public List<Term> facts() {
        return sequent.facts();
    }

    /** Returns what is to follow from the facts. */
    public Term conclusion() {
        return sequent.goal();
    }

    /** Returns a goal that implies this one, because it has only some of its facts. */
    public Goal keeping(Predicate<Term> fact) {
        Goal goal = new Goal(new Sequent(facts().stream().filter(fact).toList(), conclusion()));
        stronger.add(goal);
        return goal;
    }

    /** Returns goals that together imply this one; empty if it cannot be split. */
    public List<Goal> parts() {
        if (parts == null) {
            parts = sequent.split().stream().map(Goal::new).toList();
        }
        return parts;
    }

    /**
     * Gives the goal to the solver, and returns whether the solver has finished in time.
     *
     * @param models  whether quantifiers are instantiated from candidate models too, and not only by triggers
     * @param context a context to reuse; null for a new one
     */
    public boolean solve(Style style, boolean models, @Nullable Context context, Duration limit) {
        String script = encoded(style);
        return Deadline.within(limit, () -> {
            if (context == null ? Z3.refutes(script, models) : Z3.refutesAgain(context, script, models)) {
                scripts = List.of(script);
            }
            return true;
        }, false);
    }

    String encoded(Style style) {
        return Encoder.encode(sequent.facts(), sequent.goal(), style);
    }

    /** Returns the scripts that were found unsatisfiable. */
    List<String> scripts() {
        return scripts != null ? scripts : parts().stream().flatMap(part -> part.scripts().stream()).toList();
    }
}
