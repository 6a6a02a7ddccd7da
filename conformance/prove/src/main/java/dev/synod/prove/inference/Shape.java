package dev.synod.prove.inference;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.prove.instance.Sample;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.ResolvedSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The type of a variable or of a part of one, as far as reachable states show it. A value may be of several types at once. */
@NullMarked
final class Shape {
    private static final int FEW_NUMBERS = 3;

    /** The constant sets that values are in. */
    final List<Sort> sorts = new ArrayList<>();
    /** The strings and named constants among the values, and the numbers if there are few. */
    final List<Term> literals = new ArrayList<>();
    final List<Shape> components = new ArrayList<>();
    final List<Variant> variants = new ArrayList<>();
    boolean truth;
    boolean number;
    boolean negative;
    boolean sequence;
    /** Whether the sorts and literals include all values. */
    boolean covered;
    @Nullable Shape element;
    @Nullable Shape key;
    @Nullable Shape range;
    /** The items of a sequence, or the keys of a function whose domain varies, such as a bag. */
    @Nullable Shape item;
    /** The elements, if only some of the values are sets. */
    @Nullable Shape optional;
    /** The distinct values that are neither named nor such sets. */
    final List<Seen> plain;

    /** A value, with a state of the instance in which it occurs. */
    record Seen(Sample instance, Value value) {
    }

    /**
     * The records with the same fields, and the same string in the field that tells kinds apart.
     *
     * @param tag that field; null if there is only one kind
     */
    record Variant(ArraySet names, List<Shape> fields, @Nullable Value tag) {
    }

    /**
     * Finds the type of some values.
     *
     * @param named the constants that are no sets, such as {@code None}
     */
    Shape(Collection<Seen> seen, List<Sort> known, List<Term> named) {
        List<Seen> rest = new ArrayList<>(new LinkedHashSet<>(seen));
        named.stream().filter(name -> rest.removeIf(each -> each.value().equals(name.code().value(each.instance(), new Value[0]))))
                .forEach(literals::add);
        List<Seen> sets = rest.stream().filter(each -> each.value() instanceof SetValue set && set.isEnumerable()).toList();
        if (!sets.isEmpty() && (sets.size() < rest.size() || !literals.isEmpty())) {
            optional = new Shape(parts(sets, value -> elements(((SetValue) value).explicit())), known, named);
            rest.removeAll(Set.copyOf(sets));
        }
        plain = rest;
        boolean mixed = !literals.isEmpty() || optional != null;
        known.stream().filter(sort -> isOf(sort, rest)).forEach(sorts::add);
        List<Value> distinct = rest.stream().map(Seen::value).distinct().toList();
        truth = !mixed && all(rest, BoolValue.class::isInstance);
        number = !mixed && all(rest, IntValue.class::isInstance);
        negative = number && distinct.stream().anyMatch(value -> ((IntValue) value).toBig().signum() < 0);
        if (sorts.isEmpty() && (all(rest, Atom::isString) || number && distinct.size() <= FEW_NUMBERS)) {
            distinct.stream().map(Term::literal).sorted(Comparator.comparing(Term::text)).forEach(literals::add);
            covered = true;
        }
        covered |= !seen.isEmpty() && rest.stream().allMatch(each -> sorts.stream().anyMatch(sort -> contains(sort, each)));
        Function<Function<Value, Stream<Value>>, Shape> inner = parts -> new Shape(parts(rest, parts), known, named);
        if (!mixed && all(rest, value -> value instanceof SetValue set && set.isEnumerable())) {
            element = inner.apply(value -> elements(((SetValue) value).explicit()));
        } else if (!mixed && all(rest, value -> value instanceof FunctionValue function && function.domain().isEnumerable())) {
            functions(rest, inner, known, named);
        }
    }

    private void functions(List<Seen> seen, Function<Function<Value, Stream<Value>>, Shape> inner, List<Sort> known, List<Term> named) {
        boolean onSort = known.stream().anyMatch(sort -> seen.stream()
                .allMatch(each -> sort.set().elements(each.instance()).equals(function(each.value()).keys())));
        long domains = seen.stream().map(each -> function(each.value()).keys()).distinct().count();
        if (!onSort && all(seen, TupleValue.class::isInstance)) {
            sequence = domains > 1;
            item = sequence ? inner.apply(value -> Stream.of(function(value).values())) : null;
            IntStream.range(0, sequence ? 0 : function(seen.get(0).value()).keys().size())
                    .forEach(i -> components.add(inner.apply(value -> Stream.of(function(value).values()[i]))));
        } else if (!onSort && all(seen, value -> ValueText.isRecord(function(value).keys()))) {
            records(seen, domains > 1, known, named);
        } else if (seen.stream().map(each -> List.of(each.instance(), function(each.value()).keys())).distinct().count()
                == seen.stream().map(Seen::instance).distinct().count()) {
            key = inner.apply(value -> elements(function(value).keys()));
            range = inner.apply(value -> Stream.of(function(value).values()));
        } else {
            item = inner.apply(value -> elements(function(value).keys()));
        }
    }

    private void records(List<Seen> seen, boolean several, List<Sort> known, List<Term> named) {
        Value tag = !several ? null : elements(function(seen.get(0).value()).keys())
                .filter(name -> all(seen, value -> Atom.isString(function(value).get(name)))).findFirst().orElse(null);
        Map<Object, List<Seen>> kinds = seen.stream().collect(Collectors.groupingBy(
                each -> tag == null ? "" : function(each.value()).apply(tag), LinkedHashMap::new, Collectors.toList()));
        for (List<Seen> kind : kinds.values()) {
            ArraySet names = function(kind.get(0).value()).keys();
            if (all(kind, value -> function(value).keys().equals(names))) {
                variants.add(new Variant(names, elements(names)
                        .map(name -> new Shape(parts(kind, value -> Stream.of(function(value).apply(name))), known, named)).toList(), tag));
            }
        }
    }

    /** Numbers belong to a sort only if they fill it: a counter that stays small is no process. */
    private static boolean isOf(Sort sort, List<Seen> seen) {
        if (all(seen, value -> value.kind() == Value.Kind.MODEL)) {
            return seen.stream().anyMatch(each -> contains(sort, each));
        }
        return !seen.isEmpty() && seen.stream().allMatch(each -> contains(sort, each)) && seen.stream()
                .collect(Collectors.groupingBy(Seen::instance, Collectors.counting())).entrySet().stream()
                .allMatch(count -> 2 * count.getValue() > sort.set().elements(count.getKey()).size());
    }

    private static boolean contains(Sort sort, Seen seen) {
        return sort.set().elements(seen.instance()).contains(seen.value());
    }

    private static boolean all(List<Seen> seen, Predicate<Value> test) {
        return !seen.isEmpty() && seen.stream().map(Seen::value).allMatch(test);
    }

    private static List<Seen> parts(List<Seen> seen, Function<Value, Stream<Value>> parts) {
        return seen.stream().flatMap(each -> parts.apply(each.value()).map(part -> new Seen(each.instance(), part))).toList();
    }

    private static FunctionValue function(Value value) {
        return ((FunctionValue) value).table();
    }

    private static Stream<Value> elements(ArraySet set) {
        return IntStream.range(0, set.size()).mapToObj(set::get);
    }

    /** Returns the set of all values of this type, if the specification has names for it. */
    Optional<Term> type(ResolvedSpec spec) {
        Shape inSet = element;
        if (truth) {
            return Optional.of(new Term("BOOLEAN", 0, 0, (sample, bound) -> ArraySet.BOOLEAN));
        } else if (covered) {
            Stream<Term> listed = literals.isEmpty() ? Stream.of()
                    : Stream.of(Term.of("{" + Term.joined(literals, ", ") + "}", 0, literals, ArraySet::of));
            List<Term> sets = new ArrayList<>(Stream.concat(sorts.stream().map(Sort::set), listed).toList());
            subsets(spec).ifPresent(sets::add);
            return optional != null && subsets(spec).isEmpty() ? Optional.empty() : Optional.of(union(sets));
        } else if (sequence && item != null) {
            return item.type(spec)
                    .map(set -> Term.of("Seq(" + set.text() + ")", 0, List.of(set), sets -> Sets.sequences((SetValue) sets[0])));
        } else if (number) {
            String name = negative ? "Int" : "Nat";
            return spec.definition(name).map(set -> Term.constant(name, Exprs.name(set)));
        } else if (inSet != null) {
            return inSet.type(spec).map(set -> Term.of("SUBSET " + set.text(), 0, List.of(set), sets -> Sets.subsets((SetValue) sets[0])));
        } else if (key != null && range != null) {
            return types(List.of(key, range), spec).map(sets -> Term.of("[" + Term.joined(sets, " -> ") + "]", 0, sets,
                    values -> Sets.functions((SetValue) values[0], (SetValue) values[1])));
        } else if (components.size() > 1) {
            ArraySet indices = Sets.interval(IntValue.of(1), IntValue.of(components.size())).explicit();
            return types(components, spec).filter(sets -> sets.stream().noneMatch(set -> set.text().startsWith("SUBSET")))
                    .map(sets -> product("(" + Term.joined(sets, " \\X ") + ")", indices, sets));
        }
        List<Term> kinds = variants.stream().flatMap(variant -> types(variant.fields(), spec)
                .map(sets -> product(Term.fields(variant.names(), " : ", sets), variant.names(), sets)).stream()).toList();
        return kinds.isEmpty() || kinds.size() < variants.size() ? Optional.empty() : Optional.of(union(kinds));
    }

    /** Returns the type of the values that are sets, if others are not. */
    Optional<Term> subsets(ResolvedSpec spec) {
        return Optional.ofNullable(optional).flatMap(shape -> shape.type(spec))
                .map(set -> Term.of("(SUBSET " + set.text() + ")", 0, List.of(set), sets -> Sets.subsets((SetValue) sets[0])));
    }

    private static Optional<List<Term>> types(List<Shape> shapes, ResolvedSpec spec) {
        return Optional.of(shapes.stream().flatMap(shape -> shape.type(spec).stream()).toList()).filter(all -> all.size() == shapes.size());
    }

    private static Term product(String text, ArraySet domain, List<Term> sets) {
        return Term.of(text, 0, sets, values -> Sets.product(domain, Arrays.copyOf(values, values.length, SetValue[].class)));
    }

    private static Term union(List<Term> sets) {
        return sets.size() == 1 ? sets.get(0) : Term.of("(" + Term.joined(sets, " \\cup ") + ")", 0, sets,
                values -> Arrays.stream(values).map(SetValue::cast).reduce(ArraySet.EMPTY, Sets::union));
    }
}
