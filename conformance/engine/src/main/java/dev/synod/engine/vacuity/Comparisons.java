package dev.synod.engine.vacuity;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.MapValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Says what changed states must have shown of the comparisons in a claim before it is reported as one that cannot fail. */
@NullMarked
final class Comparisons {
    private static final List<String> ORDERS = List.of("<", ">", "\\leq", "\\geq");
    /** The numbers and sizes that a few changes reach. */
    private static final SetValue NEAR = Sets.interval(IntValue.of(-8), IntValue.of(8));
    private static final int MOST_SIZES = 300;

    private final Constants constants;

    Comparisons(Constants constants) {
        this.constants = constants;
    }

    /** Adds the formulas that must each be true in some copy. */
    void goals(Expr expr, Surroundings around, List<Expr> found) {
        Definition callee = Logic.callee(expr);
        if (Logic.isFixed(expr) || expr instanceof Expr.Lambda || expr instanceof Expr.Except
                || isEquation(expr) && Exprs.same(expr.parts().get(0), expr.parts().get(1))
                || isAlways(true, expr, around) || isAlways(false, expr, around)) {
            return;
        } else if (callee != null) {
            goals(Exprs.unfold(callee, expr.parts()), around, found);
        } else if (expr instanceof Expr.Let let) {
            goals(let.body(), around.in(let), found);
        } else if (expr instanceof Expr.Bind bind) {
            Surroundings inside = around;
            for (Expr.Range range : Logic.isBounded(bind) ? bind.ranges() : List.<Expr.Range>of()) {
                inside = inside.over(range);
                if ((bind.binder() == Binder.EXISTS || bind.binder() == Binder.FOR_ALL)
                        && hasDistantConstant(Objects.requireNonNull(range.set()))) {
                    bothValues(bind, around, found);
                }
            }
            goals(Logic.isBounded(bind) ? bind.body() : Logic.TRUE, inside, found);
        } else {
            if (isComparison(expr)) {
                ofComparison(expr, around, found);
            }
            expr.parts().forEach(part -> goals(part, around, found));
        }
    }

    private void ofComparison(Expr expr, Surroundings around, List<Expr> found) {
        List<Expr> sides = expr.parts();
        if (hasDistantConstant(expr) && !(isEquation(expr) && isLinear(expr))) {
            bothValues(expr, around, found);
        } else if (isMembership(expr) || isEquation(expr)
                || isOrder(expr) && sides.stream().anyMatch(side -> side.level() == Level.CONSTANT && !Logic.isFixed(side))) {
            found.add(around.reached(Logic.op(isMembership(expr) ? Builtin.IN : Builtin.EQUAL, sides.get(0), sides.get(1))));
        }
    }

    private static void bothValues(Expr formula, Surroundings around, List<Expr> found) {
        found.add(around.reached(formula));
        found.add(around.reached(Logic.not(formula)));
    }

    /** Returns whether an expression only adds and subtracts. Such an equation holds for large numbers if it does for small ones. */
    private static boolean isLinear(Expr expr) {
        return !Logic.reaches(expr, part -> part instanceof Expr.Call call && call.symbol() instanceof Definition used
                && used.source().builtIn() && !used.is("Naturals", "+") && !used.is("Naturals", "-"));
    }

    /** Returns whether an expression uses a bound that a few changes may not reach, as {@code Len(log) < n + 1000} does. */
    private boolean hasDistantConstant(Expr expr) {
        return Logic.reaches(expr, part -> constants.value(part).filter(Comparisons::isDistant).isPresent());
    }

    private static boolean isDistant(Value value) {
        if (value instanceof ArraySet set) {
            return set.anyMatch(Comparisons::isDistant);
        } else if (value instanceof MapValue || value instanceof TupleValue) {
            return Arrays.stream(((FunctionValue) value).values()).anyMatch(Comparisons::isDistant);
        }
        return value instanceof IntValue && !NEAR.contains(value);
    }

    /** Returns whether a formula compares a term with a constant, and has one truth value for all values that the term can have. */
    boolean isAlways(boolean truth, Expr formula, Surroundings around) {
        if (!isComparison(formula) || formula.parts().stream().noneMatch(Logic::isFixed)) {
            return false;
        }
        int side = Logic.isFixed(formula.parts().get(0)) ? 1 : 0;
        List<Expr> values = possibleValues(Logic.unfolded(formula.parts().get(side)), around);
        return !values.isEmpty() && values.stream().allMatch(value -> constants.make(replaced(formula, side, value), truth));
    }

    /** Returns the sizes of a set that is built from a constant one, or the value that a condition gives a term; none if unknown. */
    private List<Expr> possibleValues(Expr term, Surroundings around) {
        if (Logic.calls(term, "FiniteSets", "Cardinality") && Logic.unfolded(term.parts().get(0)) instanceof Expr.Bind built
                && (built.binder() == Binder.FILTER || built.binder() == Binder.IMAGE)) {
            double most = built.ranges().stream().mapToDouble(this::size).reduce(1, (one, other) -> one * other);
            if (most <= MOST_SIZES) {
                return IntStream.rangeClosed(0, (int) most)
                        .<Expr>mapToObj(size -> new Expr.Literal(BigInteger.valueOf(size), Position.NONE)).toList();
            }
        }
        return around.conditions().stream().filter(condition -> condition.is(Builtin.EQUAL)).map(Expr::parts)
                .filter(sides -> sides.stream().anyMatch(side -> Exprs.same(Logic.unfolded(side), term)))
                .flatMap(List::stream).filter(Logic::isFixed).toList();
    }

    private double size(Expr.Range range) {
        return constants.value(Objects.requireNonNull(range.set())).orElse(null) instanceof SetValue set && set.isEnumerable()
                ? Math.pow(set.bound(), range.tuple() ? 1 : range.symbols().size()) : Double.POSITIVE_INFINITY;
    }

    private static Expr replaced(Expr comparison, int side, Expr value) {
        List<Expr> sides = new ArrayList<>(comparison.parts());
        sides.set(side, value);
        return comparison instanceof Expr.Call call ? new Expr.Call(call.symbol(), sides, Position.NONE)
                : new Expr.Op(((Expr.Op) comparison).operator(), sides, Position.NONE);
    }

    private static boolean isComparison(Expr expr) {
        return isEquation(expr) || isMembership(expr) || isOrder(expr) || expr.is(Builtin.SUBSET_OF);
    }

    private static boolean isEquation(Expr expr) {
        return expr.is(Builtin.EQUAL) || expr.is(Builtin.UNEQUAL);
    }

    private static boolean isMembership(Expr expr) {
        return expr.is(Builtin.IN) || expr.is(Builtin.NOT_IN);
    }

    private static boolean isOrder(Expr expr) {
        return ORDERS.stream().anyMatch(order -> Logic.calls(expr, "Naturals", order));
    }
}
