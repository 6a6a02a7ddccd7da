package dev.synod.prove.inference;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.prove.instance.FiniteInstance;
import dev.synod.prove.instance.Sample;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The sorts, variables and constants of a specification, with the types that they have in reachable states. */
@NullMarked
final class Signature {
    private static final int MOST_SORTS = 6;
    private static final int MOST_SUFFIXES = 6;

    final ResolvedSpec spec;
    /** The constant sets, each with the type of its elements. */
    final Map<Sort, Shape> sorts = new LinkedHashMap<>();
    /** For a set of sets such as the quorums, the sort of their members. */
    final Map<Sort, Sort> families = new LinkedHashMap<>();
    final List<Typed> state = new ArrayList<>();
    /** The constants that are neither sorts nor placeholders such as {@code None}. */
    final List<Typed> constants = new ArrayList<>();
    /** One state of each instance. */
    final List<Sample> instances;
    private final List<Sort> known;
    private final List<Term> named = new ArrayList<>();
    /** The sorts on which variables of the specification are functions. */
    private final Set<Sort> indices = new HashSet<>();
    private final Map<Object, String> stems = new HashMap<>();
    private final Map<List<Shape>, Boolean> comparable = new HashMap<>();
    private final Map<List<Shape>, Boolean> fitting = new HashMap<>();

    /** Takes the formulas of the specification and its properties, and at least one reachable state. */
    Signature(List<Expr> formulas, List<Sample> reached) {
        spec = reached.get(0).instance().engine().spec();
        Map<FiniteInstance, Sample> firsts = new LinkedHashMap<>();
        reached.forEach(sample -> firsts.putIfAbsent(sample.instance(), sample));
        instances = List.copyOf(firsts.values());
        known = Sort.ofConstants(spec, formulas, instances).stream().limit(MOST_SORTS).toList();
        List<Term> declared = spec.names().values().stream()
                .filter(name -> FiniteInstance.isOutsider(name) || spec.constants().contains(name) && name.arity() == 0)
                .sorted(Comparator.comparing(Symbol::name)).map(name -> Term.constant(name.name(), Exprs.name(name))).toList();
        declared.stream().filter(this::isPlaceholder).forEach(named::add);
        known.forEach(sort -> sorts.put(sort, shape(sample -> Stream.of(sort.set().elements(sample).toArray()))));
        sorts.forEach((family, shape) -> Stream.ofNullable(shape.element).flatMap(member -> member.narrowest().stream()).findFirst()
                .ifPresent(sort -> families.put(family, sort)));
        declared.stream().filter(name -> !named.contains(name) && known.stream().noneMatch(sort -> sort.set().text().equals(name.text())))
                .forEach(name -> constants.add(constant(name.value(instances.get(0)) instanceof FunctionValue ? name : name.dearer(1))));
        for (dev.synod.engine.Variable variable : reached.get(0).instance().engine().variables()) {
            Term term = new Term(variable.name(), 0, 1L << variable.index(), 0, (sample, bound) -> sample.state().get(variable));
            Shape shape = new Shape(reached.stream().map(sample -> new Shape.Seen(Objects.requireNonNull(firsts.get(sample.instance())),
                    sample.state().get(variable))).toList(), known, named);
            state.add(new Typed(term, shape));
            indices.addAll(shape.key == null ? List.of() : shape.key.narrowest());
        }
    }

    private boolean isPlaceholder(Term constant) {
        return instances.stream().allMatch(sample -> constant.value(sample) instanceof Atom value
                && known.stream().noneMatch(sort -> sort.set().elements(sample).contains(value)));
    }

    private Shape shape(Function<Sample, Stream<Value>> values) {
        return new Shape(instances.stream().flatMap(sample -> values.apply(sample).map(value -> new Shape.Seen(sample, value))).toList(),
                known, named);
    }

    /** Returns a closed constant term with its type. */
    Typed constant(Term term) {
        return new Typed(term, shape(sample -> Stream.ofNullable(term.value(sample))));
    }

    Shape elements(Sort sort) {
        return Objects.requireNonNull(sorts.get(sort));
    }

    /** Returns the sorts that lemmas quantify over. A subset of another sort needs no variables unless it is a function's domain. */
    List<Sort> quantified() {
        return known.stream().filter(sort -> indices.contains(sort) || known.stream().noneMatch(other -> !other.equals(sort)
                && !elements(sort).number && elements(other).values.containsAll(elements(sort).values))).toList();
    }

    /** Returns whether the values of a type are numbers that name processes. */
    boolean isIdentifier(Shape shape) {
        return shape.number && !Collections.disjoint(shape.sorts, indices);
    }

    /** Returns whether it makes sense to compare the values of two types. The number of a process is not compared with a clock. */
    boolean areComparable(Shape one, Shape other) {
        return comparable.computeIfAbsent(List.of(one, other), pair -> {
            if (!one.number || !other.number) {
                return one.plain.stream().anyMatch(seen -> other.values.contains(seen) && !isEmpty(seen.value()));
            }
            return isIdentifier(one) == isIdentifier(other) || (isIdentifier(one) ? staysNear(other, one) : staysNear(one, other));
        });
    }

    private static boolean isEmpty(Value value) {
        return value.equals(ArraySet.EMPTY) || value.equals(TupleValue.EMPTY);
    }

    /** A loop index, or a variable that is 0 for nobody, leaves the identifiers by at most one. */
    private boolean staysNear(Shape numbers, Shape identifiers) {
        Set<Shape.Seen> all = elements(identifiers.narrowest().get(0)).values;
        return numbers.plain.stream().allMatch(seen -> IntStream.rangeClosed(-1, 1)
                .anyMatch(by -> all.contains(new Shape.Seen(seen.instance(), IntValue.cast(seen.value()).plus(IntValue.of(by))))));
    }

    /** Returns whether a term can be the argument of a function whose keys have some type. */
    boolean fits(Typed argument, Shape key) {
        Shape shape = argument.shape();
        boolean counter = shape.number && shape.sorts.isEmpty() && (argument.term().reads() | argument.term().variables()) != 0;
        return !counter
                && fitting.computeIfAbsent(List.of(shape, key), pair -> !shape.values.isEmpty() && key.values.containsAll(shape.values));
    }

    /** Returns the name, without a number, of the variables of a sort. */
    String stem(Sort sort) {
        String letter = sort.set().text().replaceAll("[^A-Za-z]", "").concat("i").substring(0, 1);
        return stem(sort, families.containsKey(sort) ? letter.toUpperCase(Locale.ROOT) : letter.toLowerCase(Locale.ROOT));
    }

    /** Returns a name that is free in the module and among the sorts, also with a number after it. */
    String stem(String wanted) {
        known.forEach(this::stem);
        return stem(wanted, wanted);
    }

    private String stem(Object owner, String wanted) {
        Stream<String> choices = Stream.concat(Stream.of(wanted, "j", "k", "u", "w", "z"), Stream.iterate(wanted, name -> name + wanted));
        return stems.computeIfAbsent(owner, key -> choices.filter(name -> !stems.containsValue(name) && !spec.names().containsKey(name)
                && IntStream.rangeClosed(1, MOST_SUFFIXES).noneMatch(i -> spec.names().containsKey(name + i))).findFirst().orElseThrow());
    }

    /** Returns a lemma that states the type of each variable whose type has a name. */
    List<Lemma> types() {
        return state.stream().flatMap(each -> each.shape().type(spec).map(type -> Condition.in(each.term(), type)).stream())
                .<Lemma>map(typed -> new Lemma.Stated(typed.text(), typed.term().reads(), sample -> typed.holds(sample, new Value[0])))
                .toList();
    }
}
