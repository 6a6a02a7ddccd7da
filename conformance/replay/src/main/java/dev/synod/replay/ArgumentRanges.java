package dev.synod.replay;

import dev.synod.engine.model.Plan;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.Symbol;
import dev.synod.spec.resolved.Symbol.Bound;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads off one disjunct the sets that an event's arguments must be in: those of its quantifiers, and of guards {@code x \in S}. */
@NullMarked
final class ArgumentRanges {
    /** An argument and a set that it is an element of. */
    record Range(String argument, Expr set) {}

    private final List<Range> ranges = new ArrayList<>();
    private final List<Expr> openRanges = new ArrayList<>();
    private final List<String> withoutRange = new ArrayList<>();
    /** The logged argument for which each identifier or parameter stands. */
    private final Map<Symbol, String> arguments = new HashMap<>();
    private final List<Expr> conjuncts = new ArrayList<>();
    private final Plan plan;

    /** @param logged the names of the arguments that the event gives, each of which the disjunct has */
    ArgumentRanges(Plan disjunct, @Nullable String action, Set<String> logged) {
        plan = withAllChoices(disjunct);
        for (String argument : logged) {
            Plan.Target target = disjunct.target(action, argument);
            if (target instanceof Plan.Identifier identifier && !plan.ignores(identifier.id())) {
                arguments.put(identifier.id(), argument);
            } else if (target instanceof Plan.Comparison comparison) {
                ranges.add(new Range(argument, singleton(comparison.expression())));
            } else {
                withoutRange.add(argument);
            }
        }
        plan.disjunct().path().forEach(this::read);
        readGuard(plan.disjunct().body());
        conjuncts.add(plan.disjunct().body());
    }

    private static Plan withAllChoices(Plan plan) {
        Plan longer = plan.withInnerChoice();
        return longer == null ? plan : withAllChoices(longer);
    }

    private static Expr singleton(Expr element) {
        return new Expr.Op(Builtin.SET, List.of(element), element.position());
    }

    /** Returns the ranges of the logged arguments. An argument may have several. */
    List<Range> logged() {
        return ranges;
    }

    /** Returns the ranges of the identifiers that the disjunct uses and the event does not give. */
    List<Expr> open() {
        return openRanges;
    }

    /** Returns the logged arguments of which no range tells: the disjunct does not use them, or takes them from a set of tuples. */
    List<String> withoutRange() {
        return withoutRange;
    }

    /** Returns the formulas that together are the disjunct's step. */
    List<Expr> conjuncts() {
        return conjuncts;
    }

    private void read(NextRelation.Node node) {
        switch (node) {
            case NextRelation.Exists exists -> readQuantifier(exists);
            case NextRelation.Call call -> passArguments(call);
            case NextRelation.Conjunction conjunction -> {
                conjunction.before().forEach(this::readGuard);
                conjunction.after().forEach(this::readGuard);
                conjuncts.addAll(conjunction.before());
                conjuncts.addAll(conjunction.after());
            }
            case NextRelation.Condition _, NextRelation.Local _ -> { }
        }
    }

    private void readQuantifier(NextRelation.Exists exists) {
        Expr bound = exists.bound();
        boolean isProduct = exists.tuple() && bound.is(Builtin.PRODUCT) && bound.parts().size() == exists.ids().size();
        for (int i = 0; i < exists.ids().size(); i++) {
            Bound identifier = exists.ids().get(i);
            Expr set = isProduct ? bound.parts().get(i) : bound;
            String argument = arguments.get(identifier);
            if (argument == null && !plan.ignores(identifier)) {
                openRanges.add(set);
            } else if (argument != null && exists.tuple() && !isProduct) {
                withoutRange.add(argument);
            } else if (argument != null) {
                ranges.add(new Range(argument, set));
            }
        }
    }

    private void passArguments(NextRelation.Call call) {
        List<Bound> parameters = call.operator().parameters();
        for (int i = 0; i < parameters.size(); i++) {
            String argument = argumentOf(call.site().arguments().get(i));
            if (argument != null) {
                arguments.put(parameters.get(i), argument);
            }
        }
    }

    private void readGuard(Expr guard) {
        String argument = guard.is(Builtin.IN) ? argumentOf(guard.parts().get(0)) : null;
        Expr unfolded = unfolded(guard);
        if (argument != null) {
            ranges.add(new Range(argument, guard.parts().get(1)));
        } else if (guard.is(Builtin.AND)) {
            guard.parts().forEach(this::readGuard);
        } else if (guard instanceof Expr.Let let) {
            readGuard(let.body());
        } else if (unfolded != null) {
            readGuard(unfolded);
        }
    }

    /** Returns the logged argument that an expression is; null if it is none. */
    @Nullable String argumentOf(Expr expr) {
        return expr instanceof Expr.Call call ? arguments.get(call.symbol()) : null;
    }

    /** Returns the body of the user's operator that an expression applies; null if it applies none, or a recursive one. */
    static @Nullable Expr unfolded(Expr expr) {
        return expr instanceof Expr.Call call && call.symbol() instanceof Definition definition && !definition.source().builtIn()
                && definition.kind() == Definition.Kind.OPERATOR ? Exprs.unfold(definition, call.arguments()) : null;
    }
}
