package dev.synod.engine.model;

import dev.synod.engine.TemporalFormula;
import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values that come closest to satisfying a false existential formula, through definitions, LET and nested
 * quantifiers, and the comparison that is false for them. The scores only choose what is shown.
 */
@NullMarked
final class ClosestCandidate {
    /** After so many evaluations, the best candidate so far is shown. */
    private static final int MOST_EVALUATIONS = 20_000;

    /**
     * The way from a false formula to a false comparison.
     *
     * @param score   how much of the formula holds, from 0 to below 1
     * @param choices the values of the quantifiers on the way, in words
     * @param sets    the sets from which existential quantifiers chose
     * @param end     the comparison; null if a set is empty
     */
    record Way(double score, List<String> choices, List<Item> sets, @Nullable Item end) {
        Way scored(double other) {
            return new Way(other, choices, sets, end);
        }

        Way after(String choice, List<Item> outerSets) {
            return new Way(score, Stream.concat(Stream.of(choice), choices.stream()).toList(),
                    Stream.concat(outerSets.stream(), sets.stream()).toList(), end);
        }
    }

    /** Of two ways that get equally far, the one with more values says more. */
    private static final Comparator<Way> CLOSER =
            Comparator.comparingDouble(Way::score).thenComparingInt(way -> way.choices().size());

    private final Descent descent;
    private int evaluations;

    ClosestCandidate(Descent descent) {
        this.descent = descent;
    }

    /** Takes a formula that is false. */
    Way of(Item formula) {
        Expr expr = formula.expr();
        List<Item> parts = expr.parts().stream().map(part -> new Item(part, formula.context())).toList();
        Optional<Way> inside;
        if (expr.is(Builtin.AND)) {
            inside = conjunction(parts);
        } else if (expr.is(Builtin.OR)) {
            inside = parts.stream().map(this::of).max(CLOSER);
        } else if (expr.is(Builtin.IMPLIES)) {
            inside = Optional.of(of(parts.get(1)));
        } else if (expr instanceof Expr.Bind bind && bind.binder() == Binder.EXISTS) {
            inside = some(bind, formula.context());
        } else if (expr instanceof Expr.Bind bind && bind.binder() == Binder.FOR_ALL) {
            inside = every(bind, formula.context());
        } else {
            inside = descent.meaning(formula).map(this::of);
        }
        return inside.orElseGet(() -> new Way(share(formula), List.of(), List.of(), formula));
    }

    /** Returns the values for which an existential formula is true. */
    Optional<String> witness(Item formula) {
        if (formula.expr() instanceof Expr.Bind bind && bind.binder() == Binder.EXISTS) {
            return instances(bind, formula.context()).stream().filter(this::isTrue).findFirst()
                    .map(instance -> values(bind, instance));
        }
        return descent.meaning(formula).flatMap(this::witness);
    }

    /**
     * Equations and logged effects select a message, as by its type and ballot. So a candidate that satisfies more of
     * them is closer than one for another ballot, even if that passes more conjuncts.
     */
    private Optional<Way> conjunction(List<Item> parts) {
        int first = 0;
        while (first < parts.size() && isTrue(parts.get(first))) {
            first++;
        }
        if (first == parts.size() || !Boolean.FALSE.equals(truth(parts.get(first)))) {
            return Optional.empty();
        }
        Way way = of(parts.get(first));
        List<Item> equations = parts.stream()
                .filter(part -> part.expr().is(Builtin.EQUAL) || part.expr().level() == Level.ACTION).toList();
        long selected = equations.stream().filter(this::isTrue).count();
        double passed = (first + way.score()) / parts.size();
        return Optional.of(way.scored((selected + passed) / (equations.size() + 1)));
    }

    private Optional<Way> some(Expr.Bind bind, Context context) {
        Expr range = bind.ranges().get(0).set();
        if (range == null) {
            return Optional.empty();
        }
        Item set = new Item(range, context);
        if (descent.value(range, context) instanceof SetValue all && all.isEnumerable() && all.isEmpty()) {
            Way filter = filter(set).flatMap(found -> some((Expr.Bind) found.expr(), found.context()))
                    .orElse(new Way(0, List.of(), List.of(set), null));
            return Optional.of(filter.scored(0).after(descent.text(range) + " is empty", List.of()));
        }
        Way best = null;
        for (Item instance : instances(bind, context)) {
            if (Boolean.FALSE.equals(truth(instance))) {
                Way way = of(instance);
                if (best == null || way.score() > best.score()) {
                    String choice = "the closest in " + descent.text(range) + " is " + values(bind, instance);
                    best = way.after(choice, List.of(set));
                }
            }
            if (best != null && evaluations > MOST_EVALUATIONS) {
                break;
            }
        }
        return Optional.ofNullable(best);
    }

    /** Returns the {@code {x \in S : P}} that a set stands for. */
    private Optional<Item> filter(Item set) {
        return set.expr() instanceof Expr.Bind bind && bind.binder() == Binder.FILTER ? Optional.of(set)
                : descent.meaning(set).flatMap(this::filter);
    }

    private Optional<Way> every(Expr.Bind bind, Context context) {
        List<Item> all = instances(bind, context);
        List<Item> failing = all.stream().filter(instance -> Boolean.FALSE.equals(truth(instance))).toList();
        return failing.stream().findFirst().map(instance -> {
            Way way = of(instance);
            double score = (all.size() - failing.size() + way.score()) / all.size();
            return way.scored(score).after("for " + values(bind, instance), List.of());
        });
    }

    /** Returns how much of a false comparison holds: for a subset, the share of its elements that are in the other. */
    private double share(Item formula) {
        List<Expr> sides = formula.expr().parts();
        if (formula.expr().is(Builtin.SUBSET_OF)
                && descent.value(sides.get(0), formula.context()) instanceof ArraySet some
                && descent.value(sides.get(1), formula.context()) instanceof SetValue all) {
            return Sets.collect(some, all::contains).size() / (some.size() + 1.0);
        }
        return 0;
    }

    private List<Item> instances(Expr.Bind bind, Context context) {
        List<Item> all = new ArrayList<>();
        descent.instances(bind, 0, context, instance -> {
            all.add(instance);
            return all.size() < MOST_EVALUATIONS ? Optional.empty() : Descent.STOP;
        });
        return all;
    }

    private static String values(Expr.Bind bind, Item instance) {
        return bind.ranges().stream().flatMap(range -> range.symbols().stream())
                .map(id -> id.name() + " = " + Descent.shown(instance.context().lookup(id)))
                .collect(Collectors.joining(", "));
    }

    private boolean isTrue(Item formula) {
        return Boolean.TRUE.equals(truth(formula));
    }

    /** An action counts as true if it has some next state. Null stands for undefined. */
    private @Nullable Boolean truth(Item formula) {
        evaluations++;
        if (TemporalFormula.level(formula.expr(), formula.context()).atMost(Level.STATE)) {
            return descent.value(formula.expr(), formula.context()) instanceof BoolValue truth
                    ? Boolean.valueOf(truth.value()) : null;
        }
        try {
            return descent.evaluator().nextStates(List.of(formula), descent.from(), descent.to(), next -> true);
        } catch (EvalException e) {
            return null;
        }
    }
}
