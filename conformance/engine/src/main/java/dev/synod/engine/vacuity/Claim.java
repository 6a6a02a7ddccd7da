package dev.synod.engine.vacuity;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A formula that an invariant asserts: what is left inside its conjunctions, universal quantifiers and implications.
 *
 * @param calls the calls on the way to it that give it arguments or conditions, outermost first
 */
@NullMarked
record Claim(String property, Expr formula, Surroundings around, List<Expr> calls) {

    /** Returns the claims of an invariant, or those under the {@code []} of a temporal property. */
    static List<Claim> of(String property, Expr formula, boolean invariant) {
        List<Claim> found = new ArrayList<>();
        new Claim(property, formula, Surroundings.NONE, List.of()).divide(invariant, found);
        return found;
    }

    private void divide(boolean always, List<Claim> found) {
        Definition callee = Logic.callee(formula);
        if (formula.level() == Level.CONSTANT && around.layers().isEmpty() || Logic.isFixed(formula)) {
            return;
        } else if (callee != null) {
            boolean plain = formula.parts().isEmpty() && around.conditions().isEmpty() && !callee.name().contains("!");
            List<Expr> through = plain ? calls : Stream.concat(calls.stream(), Stream.of(formula)).toList();
            new Claim(property, Exprs.unfold(callee, formula.parts()), around, through).divide(always, found);
        } else if (formula instanceof Expr.Let let) {
            with(let.body(), around.in(let)).divide(always, found);
        } else if (formula.is(Builtin.AND)) {
            formula.parts().forEach(part -> with(part, around).divide(always, found));
        } else if (formula instanceof Expr.Bind bind && bind.binder() == Binder.FOR_ALL && Logic.isBounded(bind)) {
            Surroundings inside = around;
            for (Expr.Range range : bind.ranges()) {
                inside = inside.over(range);
            }
            with(bind.body(), inside).divide(always, found);
        } else if (!always && formula.is(Builtin.ALWAYS) && formula.parts().get(0).level().atMost(Level.STATE)) {
            with(formula.parts().get(0), around).divide(true, found);
        } else if (always && formula.is(Builtin.IMPLIES) && !formula.parts().get(1).is(Builtin.FALSE)
                && !Logic.isFixed(formula.parts().get(1))) {
            with(formula.parts().get(1), around.given(formula.parts().get(0))).divide(true, found);
        } else if (always) {
            found.add(this);
        }
    }

    private Claim with(Expr part, Surroundings inside) {
        return new Claim(property, part, inside, calls);
    }

    /** Returns the closed formula that is true where this claim applies. */
    Expr applies() {
        return around.reached(Logic.TRUE);
    }

    /**
     * Returns the closed formula that is true where this claim fails. Over a set that changes, such as the messages, conditions on the
     * state are left out: random changes would too seldom keep them true while they make the claim false.
     */
    Expr fails() {
        return (around.later().isPresent() ? around : around.withoutStateConditions()).reached(Logic.not(formula));
    }

    /** Returns the key, which the claims at one position share if the same calls lead to them. */
    String key() {
        return Point.key(formula.position(),
                "fails" + calls.stream().map(call -> " via " + call.position()).collect(Collectors.joining()));
    }
}
