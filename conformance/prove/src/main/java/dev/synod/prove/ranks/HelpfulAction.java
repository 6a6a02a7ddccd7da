package dev.synod.prove.ranks;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A fairness condition of the specification, with the states in which its action is meant to help. The match with what
 * the user has written is a guess, since the kernel derives the condition from the specification anyway.
 *
 * @param scope the names over which the condition is quantified
 * @param guard the state predicate that the user has put before the action
 * @param part  the guard, and that the action which the user has named is enabled if it is only a part of the fair one
 */
@NullMarked
record HelpfulAction(String name, Quantification scope, Expr fairness, Expr guard, Expr part) {
    /** A place in a fair action, and how many choices lie above it. */
    private record Place(TheoremPart condition, Expr action, int choices) {
        /** The smallest fair action is the likeliest to lower the rank, and strong fairness proves more than weak. */
        int distance() {
            return 2 * choices + (condition.formula().is(Builtin.STRONG_FAIRNESS) ? 0 : 1);
        }
    }

    /** Returns those that the user has defined, or else all fair actions. */
    static List<HelpfulAction> of(PartProof proof) {
        List<TheoremPart> fair = proof.assumed.stream().filter(TheoremPart::isFairness).toList();
        List<Place> places = fair.stream()
                .flatMap(each -> occurrences(each, each.formula().parts().get(1), 0)).toList();
        return proof.definitions.body(RankDefinitions.HELPFUL)
                .map(helpful -> cases(proof, places, Quantification.NONE, helpful).toList())
                .orElseGet(() -> fair.stream().map(each -> new HelpfulAction(proof.text(each.formula().parts().get(1)),
                        each.scope(), each.formula(), Tla.TRUE, Tla.TRUE)).toList());
    }

    private static Stream<Place> occurrences(TheoremPart condition, Expr action, int choices) {
        if (Tla.isState(action)) {
            return Stream.empty();
        }
        boolean chooses = action.is(Builtin.OR) && action.parts().size() > 1 || action.is(Builtin.IF)
                || action instanceof Expr.Bind || action instanceof Expr.Case;
        List<Expr> parts = chooses || action.is(Builtin.AND) || action.is(Builtin.OR) ? action.parts()
                : Tla.unfolded(action).stream().toList();
        return Stream.concat(Stream.of(new Place(condition, action, choices)),
                parts.stream().flatMap(each -> occurrences(condition, each, choices + (chooses ? 1 : 0))));
    }

    /** Takes the user's formula apart until each action in it occurs in a fair one. */
    private static Stream<HelpfulAction> cases(PartProof proof, List<Place> places, Quantification around,
            Expr action) {
        Stream<Place> named = places.stream().flatMap(place -> asCallOf(action, place));
        List<Place> found = Stream.concat(places.stream(), named).filter(place -> action instanceof Expr.Call call
                ? place.action() instanceof Expr.Call other && call.symbol().equals(other.symbol())
                : Exprs.same(action, place.action())).toList();
        List<Expr> actions = action.parts().stream().filter(each -> !Tla.isState(each)).toList();
        if (!found.isEmpty()) {
            int least = Collections.min(found.stream().map(Place::distance).toList());
            return found.stream().filter(place -> place.distance() == least)
                    .map(place -> matched(proof.text(action), place, around, action)).distinct();
        } else if (action.is(Builtin.OR)) {
            return action.parts().stream().flatMap(each -> cases(proof, places, around, each));
        } else if (action.is(Builtin.AND) && actions.size() == 1) {
            Expr guard = Tla.and(action.parts().stream().filter(Tla::isState).toList());
            return cases(proof, places, around.provided(guard), actions.get(0));
        } else if (action.is(Builtin.IF) && Tla.isState(action.parts().get(0))) {
            Expr test = action.parts().get(0);
            return Stream.concat(cases(proof, places, around.provided(test), action.parts().get(1)),
                    cases(proof, places, around.provided(Tla.not(test)), action.parts().get(2)));
        } else if (action instanceof Expr.Bind some && some.binder() == Binder.EXISTS
                && Quantification.isBounded(some)) {
            return cases(proof, places, around.with(some), some.body());
        }
        Expr body = Tla.unfolded(action).map(Tla::exposed).orElse(Tla.TRUE);
        if (Tla.isState(body) || body.is(Builtin.AND)
                && body.parts().stream().filter(p -> !Tla.isState(p)).count() > 1) {
            throw new UnsupportedForm(proof.definitions.name(RankDefinitions.HELPFUL) + " names " + proof.text(action)
                    + ", which is not part of an action that the specification makes fair. Write it as a disjunction "
                    + "of fair actions, each of which may have \\E and a state predicate before it");
        }
        return cases(proof, places, around, Tla.unfolded(action).orElseThrow());
    }

    /** A fair action that the specification writes out may be named by a definition with the same body. */
    private static Stream<Place> asCallOf(Expr action, Place place) {
        if (place.choices() > 0 || Tla.unfolded(action).isEmpty()
                || !(action instanceof Expr.Call call && call.symbol() instanceof Definition named)) {
            return Stream.empty();
        }
        Map<Symbol, Expr> values = new HashMap<>();
        align(named.body(), place.action(), values);
        List<Expr> arguments = named.parameters().stream().flatMap(each -> Stream.ofNullable(values.get(each)))
                .toList();
        return arguments.size() == named.arity() && Exprs.same(Exprs.unfold(named, arguments), place.action())
                ? Stream.of(new Place(place.condition(), new Expr.Call(named, arguments, call.position()), 0))
                : Stream.empty();
    }

    /** Notes what stands in an expression where a pattern has a name. */
    private static void align(Expr pattern, Expr expr, Map<Symbol, Expr> values) {
        if (pattern instanceof Expr.Call name && name.arguments().isEmpty()) {
            values.putIfAbsent(name.symbol(), expr);
        }
        for (int i = 0; i < Math.min(pattern.parts().size(), expr.parts().size()); i++) {
            align(pattern.parts().get(i), expr.parts().get(i), values);
        }
    }

    /**
     * Relates the arguments of the user's action to those that it has in the fair one, if possible without equations.
     */
    private static HelpfulAction matched(String name, Place place, Quantification around, Expr action) {
        Quantification indices = place.condition().scope();
        Map<Symbol, Expr> fixed = new HashMap<>();
        Map<Symbol, Expr> chosen = new HashMap<>();
        List<Expr> equations = new ArrayList<>();
        List<Symbol> visible = new ArrayList<>(indices.symbols());
        visible.addAll(Exprs.free(indices.forAll(place.condition().formula())));
        for (int i = 0; action instanceof Expr.Call && i < action.parts().size(); i++) {
            Expr ours = action.parts().get(i);
            Expr theirs = place.action().parts().get(i);
            if (!visible.containsAll(Exprs.free(theirs)) || theirs instanceof Expr.Lambda) {
                continue;
            }
            boolean constant = Exprs.declared(ours).stream().noneMatch(Symbol.Declared::isVariable)
                    && Collections.disjoint(Exprs.free(ours), around.symbols());
            boolean replaced = false;
            if (constant && indices.binds(theirs)) {
                // Step(p) and \A q : WF(Step(q)): only the fairness for q = p is needed.
                replaced = assign(fixed, theirs, ours);
            } else if (around.binds(ours)) {
                // \E r : Step(r) and WF(Step(e)): the user's r stands for e.
                replaced = assign(chosen, ours, theirs);
            }
            if (!replaced) {
                equations.add(Tla.op(Builtin.EQUAL, theirs, ours));
            }
        }
        Expr subscript = place.condition().formula().parts().get(0);
        Expr enabled = Tla.op(Builtin.ENABLED, Tla.op(Builtin.ANGLE_ACTION, action, subscript));
        List<Expr> guards = Stream.of(equations, Tla.plus(equations, enabled))
                .map(each -> around.fixing(chosen).exists(Exprs.substitute(Tla.and(each), chosen)))
                .map(each -> Exprs.substitute(each, fixed)).toList();
        return new HelpfulAction(name, indices.fixing(fixed), Exprs.substitute(place.condition().formula(), fixed),
                guards.get(0), guards.get(place.choices() == 0 ? 0 : 1));
    }

    /** Gives a name a value, and returns whether it had none. */
    private static boolean assign(Map<Symbol, Expr> values, Expr name, Expr value) {
        return values.putIfAbsent(((Expr.Call) name).symbol(), value) == null;
    }

    /** Returns this action for each way to give one of its indices the value of a name of the property. */
    Stream<HelpfulAction> restrictedTo(Quantification property) {
        Stream<Symbol.Bound> indices = scope.symbols().stream().filter(index -> scope.binds(Exprs.name(index)));
        return indices.flatMap(index -> property.symbols().stream().map(own -> {
            Map<Symbol, Expr> fixed = Map.of(index, Exprs.name(own));
            return new HelpfulAction(name, scope.fixing(fixed), Exprs.substitute(fairness, fixed), guard, part);
        }));
    }

    boolean isStrong() {
        return fairness.is(Builtin.STRONG_FAIRNESS);
    }

    Expr step() {
        return Eventuality.stepOf(fairness);
    }

    /** Returns that the fair action is enabled in a state that satisfies a condition. */
    Expr enabledWhere(Expr condition) {
        return Tla.and(condition, Tla.op(Builtin.ENABLED, step()));
    }
}
