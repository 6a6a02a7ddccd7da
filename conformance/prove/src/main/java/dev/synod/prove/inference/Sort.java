package dev.synod.prove.inference;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.SetValue;
import dev.synod.prove.instance.Sample;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.ResolvedSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** What a quantified variable ranges over: a constant set, a set in the state, or the domain of a sequence or bag. */
@NullMarked
record Sort(Term set) {
    private static final int LARGEST = 16;

    /** Returns the small constant sets over which some formulas quantify, or on which they define functions. */
    static List<Sort> ofConstants(ResolvedSpec spec, List<Expr> formulas, List<Sample> instances) {
        List<Expr> sets = new ArrayList<>(spec.constants().stream().map(Exprs::name).toList());
        Set<Definition> entered = new HashSet<>();
        formulas.forEach(formula -> Exprs.reach(formula, entered, part -> {
            if (part instanceof Expr.Bind bind) {
                bind.ranges().stream().map(Expr.Range::set).filter(Objects::nonNull).filter(set -> isNameable(spec, set)
                        && (bind.binder() == Binder.FUNCTION || !Exprs.declared(set).isEmpty() || isCounter(set))).forEach(sets::add);
            } else if (part.is(Builtin.IN) && part.parts().get(1) instanceof Expr.Call set && isNameable(spec, set)
                    && set.arguments().isEmpty() && !Exprs.declared(set).isEmpty()) {
                sets.add(set);
            }
        }));
        // Of equal sets, one with a name is the easiest to read.
        sets.sort(Comparator.comparing(set -> !set.parts().isEmpty()));
        Map<List<ArraySet>, Sort> distinct = new LinkedHashMap<>();
        for (Expr set : sets) {
            Term term = Term.constant(set instanceof Expr.Call call && call.arguments().isEmpty() ? call.symbol().name()
                    : "(" + spec.text(set.position()).replaceAll("\\s+", " ") + ")", set);
            if (isCounter(set) || instances.stream().allMatch(each -> each.instance().constant(set) instanceof SetValue value
                    && value.bound() <= LARGEST && value.allMatch(element -> !(element instanceof FunctionValue)))) {
                distinct.putIfAbsent(instances.stream().map(term::elements).toList(), new Sort(term));
            }
        }
        return List.copyOf(distinct.values());
    }

    /** Returns whether a set is Nat under a name that gives the numbers a role, such as ballots or rounds. */
    private static boolean isCounter(Expr set) {
        return set instanceof Expr.Call call && call.arguments().isEmpty() && call.symbol() instanceof Definition name
                && name.body() instanceof Expr.Call body && body.symbol() instanceof Definition numbers && numbers.source().builtIn()
                && numbers.source().name().equals("Nat");
    }

    /** Returns whether a set is constant and means the same if its text is written in the root module. */
    private static boolean isNameable(ResolvedSpec spec, Expr set) {
        if (set instanceof Expr.Call call) {
            return set.level() == Level.CONSTANT && call.symbol().equals(spec.names().get(call.symbol().name()))
                    && call.arguments().stream().allMatch(argument -> argument instanceof Expr.Literal || isNameable(spec, argument));
        }
        return set.is(Builtin.SET) && set.parts().stream().allMatch(Expr.Literal.class::isInstance);
    }
}
