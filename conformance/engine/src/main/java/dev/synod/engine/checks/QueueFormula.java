package dev.synod.engine.checks;

import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import java.util.HashSet;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A formula {@code [](P => []Q)} whose state predicate Q reads {@code TLCGet("queue")}. Trace specifications use it to say that the search
 * does not end before their log does. It describes the search and not the behaviours, so it needs no graph of states.
 */
@NullMarked
public record QueueFormula(Expr premise, Expr demand) {
    /** Takes a formula apart; empty if it has another form. */
    public static Optional<QueueFormula> of(Expr formula) {
        if (!formula.is(Builtin.ALWAYS) || !formula.parts().get(0).is(Builtin.IMPLIES)) {
            return Optional.empty();
        }
        Expr premise = formula.parts().get(0).parts().get(0);
        Expr conclusion = formula.parts().get(0).parts().get(1);
        if (!premise.level().atMost(Level.STATE) || !conclusion.is(Builtin.ALWAYS)) {
            return Optional.empty();
        }
        Expr demand = conclusion.parts().get(0);
        return demand.level() == Level.STATE && readsQueue(demand) ? Optional.of(new QueueFormula(premise, demand)) : Optional.empty();
    }

    private static boolean readsQueue(Expr predicate) {
        boolean[] found = {false};
        Exprs.reach(predicate, new HashSet<>(), part -> found[0] |= part instanceof Expr.Call call && call.asksForQueue());
        return found[0];
    }
}
