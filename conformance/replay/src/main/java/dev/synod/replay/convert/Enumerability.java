package dev.synod.replay.convert;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Symbol.Bound;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Whether TLC can go through the elements of a set, and what they look like, as far as its expression tells.
 *
 * <p>No verdict rests on it. A set that is taken for too small is enumerated by TLC, which says so if it cannot; one that is
 * taken for too large is only asked for membership, and where that is not the whole truth there is a warning.
 *
 * @param size how many elements there may be
 * @param like whether a value looks like an element: TLC may be asked whether it is one, and need not compare a string with a
 *             number for that. Where nothing is known it is always true
 */
record Enumerability(Size size, Predicate<Value> like) {

    /** How many elements a set has, for TLC. */
    enum Size {
        /** TLC goes through them. */
        SMALL,
        /** Finitely many, but all subsets of a set, or all functions: perhaps too many to go through. */
        LARGE,
        /** TLC cannot go through them, and can tell whether a value is one of them. */
        ENDLESS,
        /** TLC cannot even tell whether a value is one of them. */
        OUT_OF_REACH;

        private Size or(Size other) {
            return compareTo(other) > 0 ? this : other;
        }
    }

    private static final Enumerability SMALL = new Enumerability(Size.SMALL, v -> true);
    private static final Predicate<Value> ATOM = v -> v instanceof Value.Model || v instanceof Value.Null;

    /**
     * Returns the enumerability of a set.
     *
     * @param set   the set's expression
     * @param known the extents of the parameters that may stand in it; another parameter or identifier is a small set
     */
    static Enumerability of(Expr set, Map<Bound, Enumerability> known) {
        return new Reading(known).of(set);
    }

    /**
     * Returns the enumerability of a union of this set and another. Of an endless set and a small one, of whose elements nothing
     * is known, those look like it that look like an element of the endless one.
     */
    Enumerability or(Enumerability other) {
        Predicate<Value> either = isEnumerable() == other.isEnumerable()
                ? like.or(other.like)
                : (isEnumerable() ? other : this).like.or(ATOM);
        return new Enumerability(size.or(other.size), either);
    }

    boolean isEnumerable() {
        return size.compareTo(Size.LARGE) <= 0;
    }

    private static final class Reading {
        private final Map<Bound, Enumerability> known;
        private final Set<Definition> open = new HashSet<>();

        Reading(Map<Bound, Enumerability> known) {
            this.known = new HashMap<>(known);
        }

        Enumerability of(Expr node) {
            if (node instanceof Expr.Let || node instanceof Expr.Instantiated) {
                return of(node.parts().get(node.parts().size() - 1));
            } else if (node instanceof Expr.Op op) {
                return ofOperator(op);
            } else if (node instanceof Expr.Bind bind && bind.binder() == Binder.FILTER) {
                return of(bind.ranges().get(0).set());
            } else if (node instanceof Expr.Bind bind && bind.binder() == Binder.IMAGE) {
                return bind.ranges().stream().allMatch(range -> of(range.set()).isEnumerable()) ? SMALL
                        : new Enumerability(Size.OUT_OF_REACH, v -> true);
            } else if (node instanceof Expr.Fields fields && fields.set()) {
                return records(fields);
            } else if (node instanceof Expr.Case arms) {
                return Stream.concat(arms.values().stream(), Stream.ofNullable(arms.other())).map(this::of).reduce(Enumerability::or)
                        .orElse(SMALL);
            } else if (node instanceof Expr.Call call) {
                return call.symbol() instanceof Definition definition ? ofDefined(definition, call.arguments())
                        : known.getOrDefault(call.symbol(), SMALL);
            }
            return SMALL;
        }

        private Enumerability ofOperator(Expr.Op op) {
            return switch (op.operator()) {
                case STRING -> new Enumerability(Size.ENDLESS, Value.Str.class::isInstance);
                case SUBSETS -> {
                    Enumerability elements = of(op.operand(0));
                    yield new Enumerability(Size.LARGE.or(elements.size()), v -> v instanceof Value.SetOf s
                            && s.elements().stream().allMatch(elements.like()));
                }
                case UNION -> union(op.operand(0));
                case FUNCTIONS -> functions(of(op.operand(0)), of(op.operand(1)));
                case PRODUCT -> tuples(op.operands());
                case CUP -> of(op.operand(0)).or(of(op.operand(1)));
                case CAP -> both(of(op.operand(0)), of(op.operand(1)));
                case DIFFERENCE -> of(op.operand(0));
                case IF -> of(op.operand(1)).or(of(op.operand(2)));
                default -> SMALL;
            };
        }

        private Enumerability ofDefined(Definition definition, List<Expr> args) {
            switch (definition.source().module() + "!" + definition.source().name()) {
                case "Naturals!Nat" -> {
                    return new Enumerability(Size.ENDLESS, v -> v instanceof Value.Int i && i.value() >= 0);
                }
                case "Integers!Int" -> {
                    return new Enumerability(Size.ENDLESS, Value.Int.class::isInstance);
                }
                case "TLC!Any" -> {
                    return new Enumerability(Size.ENDLESS, v -> true);
                }
                case "Reals!Real" -> {
                    return new Enumerability(Size.OUT_OF_REACH, v -> true);
                }
                case "Sequences!Seq" -> {
                    Enumerability elements = of(args.get(args.size() - 1));
                    return new Enumerability(Size.ENDLESS.or(elements.size()), v -> v instanceof Value.Tup t
                            && t.elements().stream().allMatch(elements.like()));
                }
                default -> {
                    // A standard module's operator is TLC's own, and its text says little.
                    if (definition.source().builtIn() || !open.add(definition)) {
                        return SMALL;
                    }
                    List<Enumerability> passed = args.stream().map(this::of).toList();
                    for (int i = 0; i < passed.size(); i++) {
                        known.put(definition.parameters().get(i), passed.get(i));
                    }
                    Enumerability body = of(definition.body());
                    open.remove(definition);
                    return body;
                }
            }
        }

        private Enumerability union(Expr sets) {
            if (sets.is(Builtin.SET)) {
                return sets.parts().stream().map(this::of).reduce(SMALL, Enumerability::or);
            } else if (sets instanceof Expr.Bind image && image.binder() == Binder.IMAGE) {
                Enumerability range = of(image);
                return range.isEnumerable() ? of(image.body()) : range;
            }
            Enumerability elements = of(sets);
            return elements.isEnumerable() ? SMALL : new Enumerability(Size.OUT_OF_REACH, v -> true);
        }

        private static Enumerability functions(Enumerability domain, Enumerability range) {
            Size size = domain.isEnumerable() ? Size.LARGE.or(range.size()) : Size.OUT_OF_REACH;
            Predicate<Value> in = range.like();
            return new Enumerability(size, v ->
                    v instanceof Value.Fun f && f.entries().stream().map(Value.Entry::value).allMatch(in)
                    || v instanceof Value.Rec r && r.fields().values().stream().allMatch(in)
                    || v instanceof Value.Tup t && t.elements().stream().allMatch(in));
        }

        private Enumerability records(Expr.Fields set) {
            Map<String, Predicate<Value>> fields = new HashMap<>();
            Size size = Size.SMALL;
            for (int i = 0; i < set.names().size(); i++) {
                Enumerability field = of(set.values().get(i));
                size = size.or(field.size());
                fields.put(set.names().get(i), field.like());
            }
            return new Enumerability(size, v -> v instanceof Value.Rec r && r.fields().keySet().equals(fields.keySet())
                    && r.fields().entrySet().stream().allMatch(f -> fields.get(f.getKey()).test(f.getValue())));
        }

        private Enumerability tuples(List<Expr> factors) {
            List<Predicate<Value>> elements = new ArrayList<>();
            Size size = Size.SMALL;
            for (Expr factor : factors) {
                Enumerability one = of(factor);
                size = size.or(one.size());
                elements.add(one.like());
            }
            return new Enumerability(size, v -> {
                if (!(v instanceof Value.Tup t) || t.elements().size() != elements.size()) {
                    return false;
                }
                for (int i = 0; i < elements.size(); i++) {
                    if (!elements.get(i).test(t.elements().get(i))) {
                        return false;
                    }
                }
                return true;
            });
        }

        private static Enumerability both(Enumerability a, Enumerability b) {
            Size size = a.isEnumerable() || b.isEnumerable()
                    ? (a.isEnumerable() ? a : b).size()
                    : a.size().or(b.size());
            return new Enumerability(size, a.like().and(b.like()));
        }
    }
}
