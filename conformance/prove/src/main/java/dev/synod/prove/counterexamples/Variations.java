package dev.synod.prove.counterexamples;

import dev.synod.prove.encoding.sorted.Kind;
import dev.synod.prove.encoding.sorted.Knowledge;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Changes values a little: a number by one, an element more or less in a set, a value from elsewhere in the place of another.
 *
 * <p>What comes of it is always of the kind that the variable has, and a function that keeps its domain in every step has it still.
 * That much an induction shows without any conjunct ({@code Induction}), so that a value of another kind would speak for none.
 */
public final class Variations {
    /** What stands at the end of the name of a variable for the values of its function. */
    private static final String VALUES = "[]";
    /** A value that no constant has, and no text of the specification. */
    private static final Value FOREIGN = Value.of("foreign");
    /** One in so many changes takes something that is nowhere else. */
    private static final int SELDOM = 8;
    private static final int MOST = 500;
    private static final Kind.Rec NO_SHAPE = new Kind.Rec(new TreeMap<>());

    private final Map<String, Kind> kinds;
    private final Set<String> domains;
    private final IntFunction<List<Kind>> boxed;
    private final Random random;
    /** What there is of each kind. */
    private final Map<Kind, Set<Value>> known = new HashMap<>();
    private final Map<Kind, List<Value>> drawn = new HashMap<>();

    /**
     * Prepares to change values.
     *
     * @param kinds   the kind of each variable
     * @param domains the functions of the state whose domain no step changes, as {@code Values.domains} has them
     * @param boxed   the kinds of the values that are members of a sort, such as tokens where a variable is a token or {@code NONE}
     */
    public Variations(Map<String, Kind> kinds, Set<String> domains, IntFunction<List<Kind>> boxed, Random random) {
        this.boxed = boxed;
        this.kinds = kinds;
        this.domains = domains;
        this.random = random;
    }

    /** Takes note of a value that a variable may have, and of all in it. */
    public void learn(String variable, Value value) {
        learn(kinds.get(variable), value);
    }

    private void learn(Kind kind, Value value) {
        Set<Value> all = known.computeIfAbsent(kind, k -> new LinkedHashSet<>());
        if (all.size() >= MOST || !all.add(value)) {
            return;
        }
        drawn.remove(kind);
        if (kind instanceof Kind.Thing thing) {
            inside(thing, value).ifPresent(k -> learn(k, value));
            return;
        }
        if (kind instanceof Kind.SetOf set && value instanceof Value.SetOf elements) {
            elements.elements().forEach(e -> learn(set.element(), e));
        } else if (kind instanceof Kind.Fun fun) {
            pairs(value).forEach((key, result) -> {
                learn(fun.argument(), key);
                learn(fun.result(), result);
            });
        } else if (kind instanceof Kind.Seq row && value instanceof Value.Tup tuple) {
            tuple.elements().forEach(e -> learn(row.element(), e));
        } else if (kind instanceof Kind.Tuple parts && value instanceof Value.Tup tuple) {
            for (int i = 0; i < parts.parts().size(); i++) {
                learn(parts.parts().get(i), tuple.elements().get(i));
            }
        } else if (value instanceof Value.Rec record) {
            shape(kind, record).fields().forEach((name, field) -> learn(field, record.fields().get(name)));
        }
    }

    /** Returns the kind as which a value is a member of a sort; empty if it is one of those of which nothing is known. */
    private Optional<Kind> inside(Kind.Thing thing, Value value) {
        return boxed.apply(thing.sort()).stream().filter(k -> value instanceof Value.Int ? k == Kind.Simple.INT
                : value instanceof Value.Str ? k == Kind.Simple.STR : value instanceof Value.SetOf ? k instanceof Kind.SetOf
                : value instanceof Value.Tup ? k instanceof Kind.Seq || k instanceof Kind.Tuple
                : value instanceof Value.Rec record ? !shape(k, record).fields().isEmpty() : value instanceof Value.Fun && k instanceof Kind.Fun)
                .findFirst();
    }

    /** Returns the pairs of a function, which is a tuple or a record where its arguments allow it. */
    private static Map<Value, Value> pairs(Value function) {
        Map<Value, Value> pairs = new LinkedHashMap<>();
        if (function instanceof Value.Fun fun) {
            fun.entries().forEach(e -> pairs.put(e.key(), e.value()));
        } else if (function instanceof Value.Tup tuple) {
            tuple.elements().forEach(e -> pairs.put(Value.of(pairs.size() + 1L), e));
        } else if (function instanceof Value.Rec record) {
            record.fields().forEach((name, value) -> pairs.put(Value.of(name), value));
        }
        return pairs;
    }

    private static Kind.Rec shape(Kind kind, Value.Rec record) {
        return kind instanceof Kind.Rec || kind instanceof Kind.OneOf
                ? Knowledge.shapes(kind).stream().filter(s -> s.fields().keySet().equals(record.fields().keySet())
                        && !(s.fields().get("type") instanceof Kind.Literal type && !Value.of(type.value()).equals(record.fields().get("type"))))
                        .findFirst().orElse(NO_SHAPE) : NO_SHAPE;
    }

    /** Returns another value that a variable may have, most often one that differs in one place. */
    public Value of(String variable, Value value) {
        return of(kinds.get(variable), value, variable);
    }

    /** Returns a value of a kind that is somewhere in the states that are known. */
    private Value any(Kind kind, Value otherwise) {
        List<Value> all = drawn.computeIfAbsent(kind, k -> List.copyOf(known.getOrDefault(k, Set.of())));
        return all.isEmpty() ? otherwise : all.get(random.nextInt(all.size()));
    }

    private Value of(Kind kind, Value value, String place) {
        if (kind instanceof Kind.Fun fun) {
            return function(fun, pairs(value), place);
        } else if (kind == Kind.Simple.BOOL) {
            return Value.of(value.equals(Value.of(false)));
        } else if (kind == Kind.Simple.INT && value instanceof Value.Int number && random.nextBoolean()) {
            return Value.of(number.value() + (random.nextBoolean() ? 1 : -1));
        } else if (kind instanceof Kind.Thing thing && inside(thing, value).isPresent() && random.nextBoolean()) {
            return of(inside(thing, value).get(), value, "");
        } else if (kind == Kind.Simple.STR || kind instanceof Kind.Thing) {
            return random.nextInt(SELDOM) == 0 ? FOREIGN : any(kind, FOREIGN);
        } else if (kind instanceof Kind.Literal || random.nextInt(SELDOM) == 0) {
            return any(kind, value);
        } else if (kind instanceof Kind.SetOf set && value instanceof Value.SetOf elements) {
            return Value.set(new LinkedHashSet<>(changed(set.element(), elements.elements())));
        } else if (kind instanceof Kind.Seq row && value instanceof Value.Tup tuple) {
            return Value.tup(changed(row.element(), tuple.elements()));
        } else if (kind instanceof Kind.Tuple parts && value instanceof Value.Tup tuple && !parts.parts().isEmpty()) {
            List<Value> elements = new ArrayList<>(tuple.elements());
            int at = random.nextInt(elements.size());
            elements.set(at, of(parts.parts().get(at), elements.get(at), ""));
            return Value.tup(elements);
        } else if (value instanceof Value.Rec record && !shape(kind, record).fields().isEmpty()) {
            Kind.Rec shape = shape(kind, record);
            String name = List.copyOf(shape.fields().keySet()).get(random.nextInt(shape.fields().size()));
            Map<String, Value> fields = new LinkedHashMap<>(record.fields());
            fields.put(name, of(shape.fields().get(name), fields.get(name), ""));
            return Value.rec(fields);
        }
        return any(kind, value);
    }

    /** Returns some elements with one more, one less, or another one. */
    private List<Value> changed(Kind kind, List<Value> elements) {
        List<Value> changed = new ArrayList<>(elements);
        int at = random.nextInt(elements.size() + 1);
        if (at == elements.size()) {
            Value more = any(kind, null);
            if (more != null) {
                // In a sequence it may stand anywhere.
                changed.add(random.nextInt(elements.size() + 1), random.nextBoolean() ? more : of(kind, more, ""));
            }
        } else if (random.nextBoolean()) {
            changed.remove(at);
        } else {
            changed.set(at, of(kind, elements.get(at), ""));
        }
        return changed;
    }

    private Value function(Kind.Fun kind, Map<Value, Value> pairs, String place) {
        boolean keepsDomain = domains.contains(place);
        if (!keepsDomain && random.nextInt(2) == 0 || pairs.isEmpty()) {
            Value key = keepsDomain ? null : any(kind.argument(), null);
            if (key != null && pairs.remove(key) == null) {
                pairs.put(key, any(kind.result(), Value.of(1L)));
            }
        } else {
            Value key = List.copyOf(pairs.keySet()).get(random.nextInt(pairs.size()));
            pairs.put(key, of(kind.result(), pairs.get(key), place + VALUES));
        }
        return Value.fun(pairs);
    }

    /** Returns the values that have one part less than another: an element of a set or a sequence, or an argument of a function. */
    List<Value> less(String variable, Value value) {
        return less(kinds.get(variable), value, variable);
    }

    private List<Value> less(Kind kind, Value value, String place) {
        List<Value> all = new ArrayList<>();
        if (kind instanceof Kind.Thing thing) {
            return inside(thing, value).map(k -> less(k, value, "")).orElse(List.of());
        } else if (kind instanceof Kind.Fun fun) {
            Map<Value, Value> pairs = pairs(value);
            pairs.forEach((key, result) -> {
                if (!domains.contains(place)) {
                    Map<Value, Value> rest = new LinkedHashMap<>(pairs);
                    rest.remove(key);
                    all.add(Value.fun(rest));
                }
                less(fun.result(), result, place + VALUES).forEach(l -> {
                    Map<Value, Value> smaller = new LinkedHashMap<>(pairs);
                    smaller.put(key, l);
                    all.add(Value.fun(smaller));
                });
            });
        } else if (kind instanceof Kind.SetOf && value instanceof Value.SetOf set) {
            without(set.elements()).forEach(rest -> all.add(Value.set(rest)));
        } else if (kind instanceof Kind.Seq && value instanceof Value.Tup tuple) {
            without(tuple.elements()).forEach(rest -> all.add(Value.tup(rest)));
        }
        return all;
    }

    private static List<List<Value>> without(List<Value> elements) {
        return IntStream.range(0, elements.size()).mapToObj(i -> {
            List<Value> rest = new ArrayList<>(elements);
            rest.remove(i);
            return rest;
        }).toList();
    }
}
