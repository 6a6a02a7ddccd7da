package dev.synod.prove.search;

import static dev.synod.prove.logic.Terms.implies;

import dev.synod.prove.kernel.Goal;
import dev.synod.prove.kernel.LeafProof;
import dev.synod.prove.logic.Deadline;
import dev.synod.prove.logic.Op;
import dev.synod.prove.logic.Term;
import dev.synod.prove.logic.Terms;
import dev.synod.prove.logic.UnsupportedException;
import dev.synod.prove.obligations.Fact;
import dev.synod.prove.obligations.Leaf;
import dev.synod.spec.resolved.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Proposes to the kernel the lemmas by which theorems {@code Spec => []P} follow from an inductive invariant. */
@NullMarked
public final class InductionSearch {
    private static final String RECURSION = "the assumptions about recursive functions";

    private final LeafProof proof;
    private final Proposal invariant;
    private final @Nullable Path cache;
    private final Duration limit;
    private final Executor pool;
    private final List<Term> initial = new ArrayList<>();
    private final List<Term> constraints;
    private final List<Term> steps = new ArrayList<>();
    private final List<Term> properties;
    private final Map<String, Term> types = new LinkedHashMap<>();

    /** A premise of the induction that is being tried. */
    private record Lemma(String description, String about, LeafProof proof, CompletableFuture<Boolean> proved) {
    }

    private InductionSearch(LeafProof proof, Proposal invariant, @Nullable Path cache, Duration limit, Executor pool) {
        this.cache = cache;
        this.proof = proof;
        this.invariant = invariant;
        this.limit = limit;
        this.pool = pool;
        List<Term> theorems = Terms.conjuncts(Leaf.expand(proof.leaf().goal(), name -> name.level() == Level.TEMPORAL)).stream()
                .filter(theorem -> theorem.is(Op.IMPLIES)).toList();
        List<Term> behavior = theorems.stream().flatMap(theorem -> Terms.conjuncts(theorem.arg(0)).stream()).distinct().toList();
        constraints = boxed(behavior, Level.STATE);
        behavior.stream().filter(part -> part.level().atMost(Level.STATE)).forEach(initial::add);
        initial.addAll(constraints);
        constraints.stream().map(Terms::prime).forEach(steps::add);
        steps.addAll(boxed(behavior, Level.ACTION));
        List<Term> claimed = theorems.stream().flatMap(each -> Terms.conjuncts(each.arg(1)).stream()).toList();
        // A formula about constants has lost its box.
        properties = Stream.concat(boxed(claimed, Level.STATE).stream(), claimed.stream().filter(Term::isRigid)).toList();
    }

    private static List<Term> boxed(List<Term> formulas, Level highest) {
        return formulas.stream().filter(formula -> formula.is(Op.ALWAYS) && formula.arg(0).level().atMost(highest))
                .map(formula -> formula.arg(0)).distinct().toList();
    }

    /**
     * Tries to complete the proof of a conjunction of theorems about one specification.
     *
     * @param limit the processor time for each case of a lemma
     * @param each  receives the description of each lemma about the invariant, and whether it is proved; returns whether to go on
     */
    public static void prove(LeafProof proof, Proposal invariant, @Nullable Path cache, Duration limit, BiPredicate<String, Boolean> each) {
        ExecutorService pool = Search.pool();
        try {
            new InductionSearch(proof, invariant, cache, limit, pool).prove(each);
        } finally {
            pool.shutdownNow();
        }
    }

    private void prove(BiPredicate<String, Boolean> each) {
        List<Lemma> ofTypes = inductiveTypes();
        Map<String, Term> known = new LinkedHashMap<>();
        List<Lemma> lemmas = new ArrayList<>();
        invariant.conjuncts().forEach((name, conjunct) -> {
            lemmas.add(start(name + " holds initially", name, known, initial, conjunct, limit));
            known.put(name, conjunct);
        });
        for (Term property : properties) {
            if (!known.containsValue(property)) {
                lemmas.add(start("the invariant implies " + name(property), name(property), typed(known), constraints, property, limit));
                known.put(name(property), property);
            }
        }
        Map<String, Term> earlier = new LinkedHashMap<>();
        invariant.conjuncts().forEach((name, conjunct) -> {
            Map<String, Term> premises = typed(known);
            hints(name).forEach(hint -> hint.stream().sorted().filter(earlier::containsKey)
                    .forEach(other -> premises.put(other, earlier.get(other))));
            lemmas.add(start("every step preserves " + name, name, premises, steps, Terms.prime(conjunct), limit));
            earlier.put(name + "'", Terms.prime(conjunct));
        });
        if (lemmas.stream().allMatch(lemma -> each.test(lemma.description(), lemma.proved().join()))
                && lemmas.stream().allMatch(lemma -> lemma.proved().join())) {
            List<LeafProof> cited = Stream.concat(ofTypes.stream(), lemmas.stream()).map(Lemma::proof).toList();
            Deadline.within(limit, () -> proof.byTemporalLogic(cited), false);
        }
    }

    /** Drops guessed types until the rest is preserved together with the invariant, and returns the lemmas that say so. */
    private List<Lemma> inductiveTypes() {
        types.putAll(TypeGuesses.of(proof.leaf().expand(Terms.of(Op.AND, initial)), invariant.kinds()));
        Duration brief = limit.dividedBy(4);
        while (true) {
            List<Lemma> lemmas = new ArrayList<>();
            types.forEach((name, type) -> {
                lemmas.add(start(name, name, Map.of(), initial, type, brief));
                lemmas.add(start(name, name, typed(invariant.conjuncts()), steps, Terms.prime(type), brief));
            });
            List<String> failed = lemmas.stream().filter(lemma -> !lemma.proved().join()).map(Lemma::about).toList();
            if (failed.isEmpty()) {
                return lemmas;
            }
            failed.forEach(types::remove);
        }
    }

    private Map<String, Term> typed(Map<String, Term> conjuncts) {
        Map<String, Term> all = new LinkedHashMap<>(conjuncts);
        all.putAll(types);
        return all;
    }

    private String name(Term property) {
        return property.is(Op.CALL) && property.args().isEmpty() ? property.toString() : "property " + (properties.indexOf(property) + 1);
    }

    /**
     * Starts to prove an implication.
     *
     * @param optional the premises that a case may do without
     */
    private Lemma start(String description, String about, Map<String, Term> optional, List<Term> given, Term conclusion, Duration time) {
        Map<String, Term> premises = new LinkedHashMap<>(optional);
        // The second conjunct keeps the conclusion whole until the actions are split, so that it is recognised among the premises.
        LeafProof lemma = proof.lemma(implies(Terms.of(Op.AND, Stream.concat(premises.values().stream(), given.stream()).toList()),
                Terms.and(conclusion, Terms.TRUE)));
        Set<String> typed = Set.copyOf(types.keySet());
        return new Lemma(description, about, lemma, CompletableFuture.supplyAsync(() -> {
            try {
                for (LeafProof.FirstOrder form : lemma.firstOrder(List.of(Set.of(Op.ENABLED)))) {
                    Goal goal = form.with(List.of());
                    if ((cache == null || !lemma.recall(cache)) && selection(form, about, premises, typed, time).prove(goal)
                            && cache != null) {
                        lemma.remember(cache);
                    }
                }
                return lemma.isProved();
            } catch (UnsupportedException | StackOverflowError e) {
                return false;
            }
        }, pool));
    }

    private FactSelection selection(LeafProof.FirstOrder form, String about, Map<String, Term> premises, Set<String> typed,
            Duration time) {
        Map<String, Set<Term>> facts = new LinkedHashMap<>();
        premises.forEach((name, formula) -> facts.put(name, new HashSet<>(Terms.conjuncts(form.translation(formula)))));
        Set<String> assumptions = new HashSet<>();
        for (Fact fact : proof.leaf().facts()) {
            for (Term part : Terms.conjuncts(form.translation(Objects.requireNonNull(fact.formula())))) {
                // A recursive function gives the solver instances without end.
                String name = part.has(inner -> inner.is(Op.CHOOSE) && inner.body().is(Op.EQ)) ? RECURSION : fact.label();
                if (part.has(inner -> inner.is(Op.ALL) || inner.is(Op.EXISTS) || inner.is(Op.CHOOSE))) {
                    assumptions.add(name);
                    facts.computeIfAbsent(name, key -> new HashSet<>()).add(part);
                }
            }
        }
        assumptions.remove(RECURSION);
        // The first conjunct usually gives the types.
        Set<String> usual = union(union(typed, Set.of(about)), invariant.conjuncts().keySet().stream().limit(1).toList());
        List<Set<String>> guesses = new ArrayList<>();
        hints(about).forEach(hint -> guesses.add(union(usual, hint)));
        guesses.add(union(usual, premises.keySet()));
        List<Set<String>> likely = new ArrayList<>(List.of(usual));
        guesses.forEach(guess -> likely.addAll(List.of(union(guess, assumptions), guess)));
        likely.add(union(usual, assumptions));
        return new FactSelection(facts,
                likely.stream().map(names -> names.stream().filter(facts::containsKey).collect(Collectors.toSet())).distinct().toList(),
                time);
    }

    private List<Set<String>> hints(String about) {
        return invariant.hints().getOrDefault(about, List.of());
    }

    private static Set<String> union(Set<String> names, Collection<String> more) {
        return Stream.concat(names.stream(), more.stream()).collect(Collectors.toSet());
    }
}
