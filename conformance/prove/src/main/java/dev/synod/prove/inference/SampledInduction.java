package dev.synod.prove.inference;

import dev.synod.engine.model.PlainValues;
import dev.synod.engine.model.Transition;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.prove.counterexamples.Candidate;
import dev.synod.prove.counterexamples.Judge;
import dev.synod.prove.encoding.sorted.FlatModule;
import dev.synod.prove.instance.FiniteInstance;
import dev.synod.prove.instance.Instances;
import dev.synod.prove.instance.SafetyClaim;
import dev.synod.prove.instance.Sample;
import dev.synod.prove.instance.Walks;
import dev.synod.prove.logic.Deadline;
import dev.synod.prove.obligations.induction.Induction;
import dev.synod.prove.obligations.induction.ProofModule;
import dev.synod.prove.search.Premise;
import dev.synod.prove.search.Premise.Role;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.ResolvedSpec;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tests an induction with the engine alone, on reachable states of small instances and on variations of them. */
@NullMarked
public final class SampledInduction {
    private static final List<Integer> SIZES = List.of(1, 2, 3);
    private static final int REACHED = 150;
    private static final int VARIED = 600;

    private final ResolvedSpec spec;
    private final Map<String, Expr> conjuncts = new LinkedHashMap<>();
    private final Map<String, Expr> properties = new LinkedHashMap<>();
    private final List<ProofModule.Conjunct> held;
    private final String next;
    private final Path module;
    private final List<Path> library;
    private final Judge judge;
    private final Random random = new Random(Walks.SEED);
    private final Set<Sample> reached = new LinkedHashSet<>();
    private final Map<Premise, Candidate> refuted = new LinkedHashMap<>();

    /** Prepares the test of an induction, which need not have a translation, for the invariant of a name. */
    public SampledInduction(Induction induction, String invariant, Path module, List<Path> library) {
        FlatModule flat = induction.specification();
        this.module = module;
        this.library = library;
        spec = flat.resolved();
        held = induction.proof().conjuncts();
        next = induction.whole();
        judge = new Judge(flat, module, library, induction);
        List<Expr> written = Exprs.conjuncts(spec.definition(invariant).orElseThrow().body());
        List<ProofModule.Conjunct> named = ProofModule.of(flat, invariant).conjuncts();
        IntStream.range(0, named.size()).forEach(i -> conjuncts.put(named.get(i).name(), written.get(i)));
        conjuncts.keySet().retainAll(held.stream().map(ProofModule.Conjunct::name).toList());
        SafetyClaim.of(spec).stream().flatMap(claim -> claim.properties().stream())
                .forEach(property -> properties.put(ProofModule.name(flat.formula(property)), property));
    }

    /** Returns the reachable states that the search has seen. */
    public List<Sample> reached() {
        return List.copyOf(reached);
    }

    /**
     * Returns a counterexample for each premise that has one to which the reference evaluator does not object.
     *
     * @param sizes the constant sets that have a fixed number of elements
     */
    public Map<Premise, Candidate> search(Map<String, Integer> sizes, Duration limit) {
        List<SafetyClaim> claims = SafetyClaim.of(spec);
        if (claims.isEmpty()) {
            return refuted;
        }
        Instances instances = new Instances(spec, claims.get(0).behaviour(), (constant, value) -> !sizes.containsKey(constant)
                || value instanceof SetValue set && set.isEnumerable() && sizes.get(constant).equals(set.explicit().size()));
        Duration each = limit.dividedBy(SIZES.size());
        Set<Map<String, Value>> seen = new HashSet<>();
        for (int size : SIZES) {
            briefly(each, () -> instances.guess(size, true, random).filter(instance -> seen.add(instance.constants()))
                    .ifPresent(instance -> test(instance, each)));
        }
        if (reached.isEmpty()) {
            briefly(limit, () -> instances.ofModels(module, library).forEach(instance -> test(instance, each)));
        }
        return refuted;
    }

    private static void briefly(Duration limit, Runnable task) {
        Deadline.within(limit, () -> {
            try {
                task.run();
            } catch (EvalException | LimitException e) {
                // A value is infinite, so that it can be neither compared nor shown.
            }
            return true;
        }, false);
    }

    private void test(FiniteInstance instance, Duration limit) {
        instance.initialStates().stream().limit(REACHED).forEach(state -> note(Role.INITIATION, null, new Sample(instance, state)));
        Set<Sample> own = new LinkedHashSet<>();
        briefly(limit.dividedBy(SIZES.size()), () -> Walks.collect(instance, REACHED, random, own));
        reached.addAll(own);
        own.stream().filter(this::satisfies).forEach(this::test);
        new Mutation(List.copyOf(own), numbers(), random).visit(this::satisfies, VARIED, sample -> {
            test(sample);
            return false;
        });
    }

    private void test(Sample before) {
        note(Role.PROPERTY, before, before);
        before.successors().forEach(after -> note(Role.CONSECUTION, before, after));
    }

    private boolean satisfies(Sample sample) {
        Deadline.checkNow();
        return conjuncts.values().stream().allMatch(conjunct -> BoolValue.TRUE.equals(sample.value(conjunct)));
    }

    /** Returns the numerals of the specification and the invariant. A guard or a bound is usually wrong near one of them. */
    private List<IntValue> numbers() {
        Set<IntValue> found = new LinkedHashSet<>(List.of(IntValue.of(0)));
        Set<Definition> entered = new HashSet<>();
        Stream.of(conjuncts.values(), properties.values(), List.of(SafetyClaim.of(spec).get(0).behaviour())).flatMap(Collection::stream)
                .forEach(formula -> Exprs.reach(formula, entered, part -> {
                    if (part instanceof Expr.Literal literal && literal.value() instanceof BigInteger number) {
                        found.add(IntValue.of(number));
                    }
                }));
        return List.copyOf(found);
    }

    private void note(Role role, @Nullable Sample before, Sample after) {
        Deadline.checkNow();
        (role == Role.PROPERTY ? properties : conjuncts).forEach((name, goal) -> {
            Premise premise = new Premise(role, name);
            if (!refuted.containsKey(premise) && BoolValue.FALSE.equals(after.value(goal))) {
                Candidate found = candidate(premise, before, after);
                if (judge.objection(found, held).isEmpty()) {
                    refuted.put(premise, found);
                }
            }
        });
    }

    private Candidate candidate(Premise premise, @Nullable Sample before, Sample after) {
        FiniteInstance instance = after.instance();
        Map<String, dev.synod.trace.Value> constants = plain(instance, instance.constants());
        if (before == null) {
            return new Candidate(constants, Map.of(), "", Map.of(), plain(after), premise.goal(), "", Optional.empty(),
                    "It is an initial state, so " + premise.goal() + " is not an invariant");
        }
        String reachability = reached.contains(before) ? "That state is reachable, so " + premise.goal() + " is not an invariant"
                : "It is unknown whether that state is reachable: it is not among the sampled ones (seed " + Walks.SEED + ")";
        if (premise.role() == Role.PROPERTY) {
            return new Candidate(constants, plain(before), "", Map.of(), Map.of(), premise.goal(), "", Optional.empty(), reachability);
        }
        Optional<Transition> step = instance.transition(before.state(), after.state())
                .filter(taken -> spec.names().containsKey(taken.action()));
        return new Candidate(constants, plain(before), step.map(Transition::action).orElse(next),
                plain(instance, step.map(Transition::arguments).orElse(Map.of())), plain(after), premise.goal(), "", Optional.empty(),
                reachability);
    }

    private static Map<String, dev.synod.trace.Value> plain(Sample sample) {
        Map<String, Value> state = new LinkedHashMap<>();
        sample.instance().engine().variables().forEach(variable -> state.put(variable.name(), sample.state().get(variable)));
        return plain(sample.instance(), state);
    }

    private static Map<String, dev.synod.trace.Value> plain(FiniteInstance instance, Map<String, Value> values) {
        PlainValues converter = new PlainValues(instance.engine().atoms());
        Map<String, dev.synod.trace.Value> all = new LinkedHashMap<>();
        values.forEach((name, value) -> all.put(name, converter.plain(value)));
        return all;
    }
}
