package dev.synod.prove.inference;

import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.prove.instance.Sample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The lemma that some premises imply one of some conclusions, for all values of the variables of a scope. */
@NullMarked
final class Clause implements Lemma {
    private final Scope scope;
    /** The conditions that are never true together. */
    private final List<Condition> cube;
    private final Condition[][] stages;
    private final String text;
    private final long reads;
    private final int cost;

    Clause(Scope scope, List<Condition> premises, List<Condition> conclusions) {
        this.scope = scope;
        cube = Stream.concat(premises.stream(), conclusions.stream().map(Condition::not)).toList();
        stages = scope.stages(cube);
        text = scope.text() + implication(Stream.concat(scope.kinds().stream(), premises.stream()).toList(), conclusions);
        reads = cube.stream().mapToLong(each -> each.term().reads()).reduce(scope.reads(), (a, b) -> a | b);
        cost = scope.cost() + cube.stream().mapToInt(Clause::cost).sum();
    }

    /** Returns what a literal adds to the cost of a clause. */
    static int cost(Condition literal) {
        return 1 + literal.term().cost();
    }

    private static String implication(List<Condition> premises, List<Condition> conclusions) {
        if (conclusions.isEmpty() && premises.isEmpty()) {
            return "FALSE";
        } else if (conclusions.isEmpty()) {
            int last = premises.size() - 1;
            return implication(premises.subList(0, last), List.of(premises.get(last).not()));
        }
        String conclusion = conclusions.size() == 1 ? conclusions.get(0).bare() : joined(conclusions, " \\/ ");
        return premises.isEmpty() ? conclusion : joined(premises, " /\\ ") + " => " + conclusion;
    }

    private static String joined(List<Condition> conditions, String operator) {
        return conditions.stream().map(Condition::text).collect(Collectors.joining(operator));
    }

    /** Returns whether it has a variable over a constant set that it does not use. */
    boolean hasIdleVariable() {
        long used = Stream.concat(cube.stream().map(Condition::term), scope.variables().stream().map(variable -> variable.sort().set()))
                .mapToLong(Term::variables).reduce(0, (a, b) -> a | b);
        return scope.variables().stream().anyMatch(variable -> variable.sort().set().reads() == 0 && !variable.isIn(used));
    }

    /** Returns values of the variables for which it is false in a state. */
    Optional<Value[]> violation(Sample sample) {
        Value[] bound = new Value[Term.SLOTS];
        return scope.anyMatch(sample, stages, bound, any -> true) ? Optional.of(bound) : Optional.empty();
    }

    /** Returns, for each literal, the test whether only that literal may keep a state from violating the clause. */
    List<Predicate<Sample>> nearMisses() {
        if (cube.isEmpty()) {
            return List.of(any -> true);
        }
        return cube.stream().map(missing -> scope.stages(cube.stream().filter(other -> !other.equals(missing)).toList()))
                .<Predicate<Sample>>map(rest -> sample -> scope.anyMatch(sample, rest, new Value[Term.SLOTS], any -> true)).toList();
    }

    /** Returns the part of a state that violates it, as a formula with values in place of the variables over constant sets. */
    String violatedPart(Sample sample) {
        Value[] bound = violation(sample).orElseThrow();
        Map<String, String> values = new HashMap<>();
        List<String> facts = new ArrayList<>();
        for (Variable variable : scope.variables()) {
            Value value = bound[variable.index()];
            Term set = variable.sort().set();
            if (value instanceof FunctionValue record) {
                record.keys().forEach(name -> values.put(variable.term().field(name).text(), ValueText.brief(record.apply(name))));
            }
            values.put(variable.name(), ValueText.brief(value));
            if (set.reads() != 0) {
                facts.add(variable.name() + " \\in " + set.text());
            }
        }
        // What reads no state variable can be seen from the values.
        Stream.concat(scope.kinds().stream(), cube.stream()).filter(each -> each.term().reads() != 0)
                .forEach(each -> facts.add(each.text()));
        return Variable.replaced(String.join(" /\\ ", facts), values);
    }

    @Override
    public boolean holds(Sample sample) {
        return violation(sample).isEmpty();
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public long reads() {
        return reads;
    }

    @Override
    public int cost() {
        return cost;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Clause clause && text.equals(clause.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }
}
