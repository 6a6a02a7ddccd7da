package dev.synod.spec.resolved;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Symbol.Bound;
import dev.synod.spec.resolved.Symbol.Declared;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An expression in which every name is resolved. Positions take part in {@code equals}; {@link Exprs#same} ignores them. */
@NullMarked
public sealed interface Expr {
    /** Returns where the expression is written. */
    Position position();

    /** Returns the direct subexpressions, including the bodies of a LET's definitions. */
    List<Expr> parts();

    /** Returns the parts whose level this expression has at least. */
    default List<Expr> levelParts() {
        return parts();
    }

    /** Returns the level, with parameters counted as constants. */
    default Level level() {
        return highest(Level.CONSTANT, levelParts());
    }

    /** Returns whether this applies a built-in operator. */
    default boolean is(Builtin operator) {
        return this instanceof Op op && op.operator() == operator;
    }

    private static Level highest(Level least, List<Expr> parts) {
        Level level = least;
        for (Expr part : parts) {
            level = level.max(part.level());
        }
        return level;
    }

    private static List<Expr> joined(List<Expr> first, Expr last) {
        List<Expr> all = new ArrayList<>(first);
        all.add(last);
        return all;
    }

    /** A literal: a {@code BigInteger}, a {@code BigDecimal} or a {@code String}. */
    record Literal(Object value, Position position) implements Expr {
        @Override
        public List<Expr> parts() {
            return List.of();
        }
    }

    /** A symbol applied to its arguments, if it has any. An argument that is an operator is always a {@link Lambda}. */
    record Call(Symbol symbol, List<Expr> arguments, Position position) implements Expr {
        @Override
        public List<Expr> parts() {
            return arguments;
        }

        @Override
        public List<Expr> levelParts() {
            if (arguments.isEmpty() || !(symbol instanceof Definition definition)) {
                return arguments;
            }
            List<Expr> counted = new ArrayList<>();
            for (int i = 0; i < arguments.size(); i++) {
                if (definition.takesLevelOf(i)) {
                    counted.add(arguments.get(i));
                }
            }
            return counted;
        }

        @Override
        public Level level() {
            return asksForLevel() || asksForQueue() ? Level.STATE : highest(symbol.level(), levelParts());
        }

        /** Returns whether this is {@code TLCGet("level")}, which depends on the state although it mentions no variable. */
        public boolean asksForLevel() {
            return asksFor("level");
        }

        /** Returns whether this is {@code TLCGet("queue")}, which also differs from state to state. */
        public boolean asksForQueue() {
            return asksFor("queue");
        }

        private boolean asksFor(String register) {
            return symbol instanceof Definition definition && definition.is("TLC", "TLCGet")
                    && arguments.get(arguments.size() - 1) instanceof Literal key && key.value().equals(register);
        }
    }

    /**
     * A built-in operator with its operands. AND and OR have any number. BOX_ACTION and ANGLE_ACTION have the action and then the
     * subscript; the fairness operators have the subscript and then the action.
     */
    record Op(Builtin operator, List<Expr> operands, Position position) implements Expr {
        /** Returns one operand. */
        public Expr operand(int index) {
            return operands.get(index);
        }

        @Override
        public List<Expr> parts() {
            return operands;
        }

        @Override
        public List<Expr> levelParts() {
            return operator == Builtin.ENABLED ? List.of() : operands;
        }

        @Override
        public Level level() {
            return switch (operator) {
                case ENABLED -> Level.STATE;
                case PRIME, UNCHANGED, COMPOSITION, BOX_ACTION, ANGLE_ACTION -> Level.ACTION;
                case ALWAYS, EVENTUALLY, LEADS_TO, GUARANTEES, WEAK_FAIRNESS, STRONG_FAIRNESS -> Level.TEMPORAL;
                default -> highest(Level.CONSTANT, operands);
            };
        }
    }

    /** {@code function[argument]}. Several arguments are one tuple, and {@code r.f} is {@code r["f"]}. */
    record Index(Expr function, Expr argument, Position position) implements Expr {
        @Override
        public List<Expr> parts() {
            return List.of(function, argument);
        }
    }

    /** {@code [a |-> x, b |-> y]}, or the set of records {@code [a : x, b : y]}. */
    record Fields(boolean set, List<String> names, List<Expr> values, Position position) implements Expr {
        @Override
        public List<Expr> parts() {
            return values;
        }
    }

    /**
     * {@code [function EXCEPT ![path] = value]}. Several clauses are nested, the first innermost.
     *
     * @param old the symbol that stands for {@code @} in the value; it abbreviates {@code function[path]}, also under a prime
     */
    record Except(Expr function, List<Expr> path, Bound old, Expr value, Position position) implements Expr {
        @Override
        public List<Expr> parts() {
            List<Expr> all = new ArrayList<>(List.of(function));
            all.addAll(path);
            all.add(value);
            return all;
        }
    }

    /** A CASE with one value for each guard, and that of OTHER if there is one. */
    record Case(List<Expr> guards, List<Expr> values, @Nullable Expr other, Position position) implements Expr {
        @Override
        public List<Expr> parts() {
            List<Expr> all = new ArrayList<>();
            for (int i = 0; i < guards.size(); i++) {
                all.add(guards.get(i));
                all.add(values.get(i));
            }
            return other == null ? all : joined(all, other);
        }
    }

    /**
     * {@code x \in S}, {@code <<x, y>> \in S}, or the same without a set. {@code x, y \in S} is two ranges.
     *
     * @param symbols one symbol, or the components of the tuple
     */
    record Range(List<Bound> symbols, boolean tuple, @Nullable Expr set) {
    }

    /** A quantifier, CHOOSE, set comprehension or function. The symbols are in scope in the body only. */
    record Bind(Binder binder, List<Range> ranges, Expr body, Position position) implements Expr {
        @Override
        public List<Expr> parts() {
            List<Expr> all = new ArrayList<>();
            for (Range range : ranges) {
                if (range.set() != null) {
                    all.add(range.set());
                }
            }
            all.add(body);
            return all;
        }

        @Override
        public Level level() {
            return binder == Binder.TEMPORAL_EXISTS || binder == Binder.TEMPORAL_FOR_ALL ? Level.TEMPORAL
                    : highest(Level.CONSTANT, parts());
        }
    }

    /** {@code LET definitions IN body}. */
    record Let(List<Definition> definitions, Expr body, Position position) implements Expr {
        @Override
        public List<Expr> parts() {
            return joined(definitions.stream().map(Definition::body).toList(), body);
        }

        @Override
        public List<Expr> levelParts() {
            return List.of(body);
        }
    }

    /** An operator as an argument. A named operator {@code F} is {@code LAMBDA x : F(x)}. */
    record Lambda(List<Bound> parameters, Expr body, Position position) implements Expr {
        @Override
        public List<Expr> parts() {
            return List.of(body);
        }
    }

    /**
     * A formula of an instance into which the substitution cannot be pushed, because ENABLED, composition and fairness bind the primed
     * variables of the instantiated module. It means the body, for a behaviour in which each variable has the given value. It occurs
     * only where the substitution is not a mere renaming of variables.
     */
    record Instantiated(List<Declared> variables, List<Expr> values, Expr body, Position position) implements Expr {
        @Override
        public List<Expr> parts() {
            return joined(values, body);
        }
    }

    /**
     * One hypothesis of ASSUME: {@code NEW symbol}, {@code NEW symbol \in expression}, or a formula or sequent.
     *
     * @param symbol     what NEW declares; null for a formula
     * @param expression the formula, or the symbol's set if it has one
     */
    record Hypothesis(@Nullable Declared symbol, @Nullable Expr expression) {
    }

    /** {@code ASSUME hypotheses PROVE goal}, which occurs only as a statement or as a hypothesis. It binds the NEW symbols. */
    record Sequent(boolean boxed, List<Hypothesis> hypotheses, Expr goal, Position position) implements Expr {
        @Override
        public List<Expr> parts() {
            List<Expr> all = new ArrayList<>();
            for (Hypothesis hypothesis : hypotheses) {
                if (hypothesis.expression() != null) {
                    all.add(hypothesis.expression());
                }
            }
            all.add(goal);
            return all;
        }
    }
}
