package dev.synod.prove.solver;

import static dev.synod.prove.logic.Terms.eq;
import static dev.synod.prove.logic.Terms.implies;
import static dev.synod.prove.logic.Terms.in;
import static dev.synod.prove.logic.Terms.number;

import com.microsoft.z3.Context;
import dev.synod.prove.encoding.Encoder;
import dev.synod.prove.encoding.Style;
import dev.synod.prove.encoding.Style.Option;
import dev.synod.prove.logic.Deadline;
import dev.synod.prove.logic.Op;
import dev.synod.prove.logic.Term;
import dev.synod.prove.logic.Terms;
import dev.synod.prove.logic.UnsupportedException;
import dev.synod.prove.obligations.Coalescing;
import dev.synod.prove.obligations.Enabledness;
import dev.synod.prove.obligations.Fact;
import dev.synod.prove.obligations.Leaf;
import dev.synod.prove.schemas.Schemas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tries to prove a leaf in the one-sorted encoding. No single encoding suits all obligations, so each style gets a short time, the goal is
 * split, and the time grows in rounds.
 */
@NullMarked
public final class Search {
    private static final Duration FIRST = Duration.ofMillis(80);
    private static final int GROWTH = 4;
    private static boolean warm;

    private final List<Attempt> attempts;
    private final List<Goal> alternatives = new ArrayList<>();
    private final List<String> scripts = new ArrayList<>();
    private Duration slice = FIRST;

    /**
     * One way to give a sequent to the solver.
     *
     * @param models  whether quantifiers are instantiated from candidate models too, and not only by triggers
     * @param context a context to reuse; null for a new one, in which the outcome depends on nothing earlier
     */
    public record Attempt(Style style, boolean models, @Nullable Context context) {
        /** The attempts in the order in which they are made. */
        public static final List<Attempt> ALL = Stream.concat(
                Style.PORTFOLIO.stream().map(style -> new Attempt(style, style.has(Option.INTEGERS), null)),
                Stream.of(new Attempt(Style.PORTFOLIO.get(0), true, null))).toList();

        private boolean refutes(String script) {
            return context == null ? Z3.refutes(script, models) : Z3.refutesAgain(context, script, models);
        }
    }

    /** A sequent, the attempts that may still succeed with more time, and its parts. */
    private static final class Goal {
        private final Sequent sequent;
        private final List<Attempt> attempts;
        private @Nullable List<Goal> parts;
        private @Nullable List<String> proof;

        Goal(Sequent sequent, List<Attempt> attempts) {
            this.sequent = sequent;
            this.attempts = new ArrayList<>(attempts);
            proof = sequent.isTrivial() ? List.of() : null;
        }

        boolean isExhausted() {
            return proof == null && parts != null && (parts.isEmpty() ? attempts.isEmpty() : parts.stream().anyMatch(Goal::isExhausted));
        }

        boolean prove(Duration slice) {
            List<Attempt> untried = new ArrayList<>(attempts);
            if (parts == null) {
                List<Attempt> all = List.copyOf(untried);
                run(untried.remove(0), slice);
                parts = proof != null ? List.of() : sequent.split().stream().map(part -> new Goal(part, all)).toList();
            }
            if (parts.isEmpty()) {
                untried.forEach(attempt -> run(attempt, slice));
            } else if (proof == null && parts.stream().allMatch(part -> part.prove(slice))) {
                proof = parts.stream().flatMap(part -> Objects.requireNonNull(part.proof).stream()).toList();
            }
            return proof != null;
        }

        private void run(Attempt attempt, Duration slice) {
            if (proof != null) {
                return;
            }
            Deadline.checkNow();
            String script = Encoder.encode(sequent.facts(), sequent.goal(), attempt.style());
            Deadline.within(slice, () -> Optional.of(attempt.refutes(script)), Optional.<Boolean>empty()).ifPresent(proved -> {
                attempts.remove(attempt);
                proof = proved ? List.of(script) : null;
            });
        }
    }

    /**
     * Prepares the first-order forms of a leaf.
     *
     * @throws UnsupportedException if its goal has none
     */
    public Search(Leaf leaf) {
        this(leaf, Attempt.ALL);
    }

    /** Prepares a search that makes only some of the attempts. */
    public Search(Leaf leaf, List<Attempt> attempts) {
        this.attempts = attempts;
        List<Term> facts = new ArrayList<>();
        for (Fact fact : leaf.facts()) {
            if (fact.formula() != null) {
                facts.add(leaf.expand(fact.formula()));
                if (fact.holdsForAnyNextState() && leaf.pragmas().stream().anyMatch(pragma -> pragma.startsWith("ENABLED"))) {
                    facts.add(Enabledness.consequence(leaf.expand(fact.formula())));
                }
            }
        }
        Term goal = leaf.expand(leaf.goal());
        if (facts.contains(goal)) {
            alternatives.add(new Goal(new Sequent(List.of(), Terms.TRUE), attempts));
            return;
        }
        boolean enabled = Stream.concat(facts.stream(), Stream.of(goal))
                .anyMatch(formula -> formula.has(part -> part.is(Op.ENABLED) || part.is(Op.COMPOSITION)));
        // As in TLAPS, a proof that names operators to expand gets only those.
        Set<Op> asked = Map.of("ExpandENABLED", Op.ENABLED, "ExpandCdot", Op.COMPOSITION).entrySet().stream()
                .filter(entry -> leaf.pragmas().contains(entry.getKey())).map(Map.Entry::getValue).collect(Collectors.toSet());
        List<Set<Op>> choices = List.of(asked, asked.isEmpty() ? Set.of(Op.ENABLED) : Set.of());
        for (Set<Op> expanding : choices.subList(0, enabled ? 2 : 1)) {
            add(facts, goal, new Coalescing(expanding));
        }
    }

    /** Loads the solver and the encoder, which takes longer than most leaves do. */
    public static synchronized void warmUp() {
        if (!warm) {
            Term number = Terms.fresh("n");
            Term set = Terms.of(Op.RANGE, number(0), number);
            Term goal = implies(in(number, Terms.of(Op.NAT)), eq(Terms.of(Op.CUP, set, Terms.of(Op.SET, number)), set));
            warm = new Goal(new Sequent(List.of(), new Coalescing(Set.of()).formula(goal)).opened(), Attempt.ALL)
                    .prove(Duration.ofSeconds(10));
        }
    }

    private void add(List<Term> facts, Term goal, Coalescing coalescing) {
        List<Term> usable = new ArrayList<>();
        for (Term fact : facts) {
            try {
                usable.add(coalescing.formula(fact));
            } catch (UnsupportedException e) {
                // Leaving out a fact is sound.
            }
        }
        Term whole = coalescing.formula(goal);
        Sequent opened = new Sequent(usable, whole).opened();
        Map<Boolean, List<Term>> kinds = opened.facts().stream().collect(Collectors.partitioningBy(fact -> fact.has(t -> t.is(Op.SCHEMA))));
        List<Term> plain = Objects.requireNonNull(kinds.get(false));
        List<Term> goals = new ArrayList<>(List.of(whole));
        for (Term rest = whole; rest.is(Op.IMPLIES); rest = rest.body()) {
            goals.add(rest.body());
        }
        goals.add(opened.goal());
        List<List<Term>> instances = Objects.requireNonNull(kinds.get(true)).stream().map(schema -> Schemas.instances(schema, plain, goals)
                .stream().filter(instance -> !instance.has(t -> t.is(Op.SCHEMA))).toList()).toList();
        int most = instances.stream().mapToInt(List::size).max().orElse(0);
        for (int count : most > 1 ? List.of(1, most) : List.of(most)) {
            List<Term> all = Stream.concat(plain.stream(), instances.stream().flatMap(some -> some.stream().limit(count))).toList();
            alternatives.add(new Goal(new Sequent(all, opened.goal()), attempts));
        }
    }

    /** Returns the text that determines the outcome, as a key for the cache. */
    public String fingerprint() {
        return alternatives.stream().map(goal -> Encoder.encode(goal.sequent.facts(), goal.sequent.goal(), Style.PORTFOLIO.get(0)))
                .collect(Collectors.joining("(reset)\n"));
    }

    /** Returns whether no solver is needed. */
    public boolean isTrivial() {
        return alternatives.stream().anyMatch(goal -> goal.sequent.isTrivial());
    }

    /** Searches until it succeeds, has nothing left to try, or the current {@link Deadline} ends it. It can be resumed. */
    public boolean prove() {
        for (; !attempts.isEmpty() && !alternatives.stream().allMatch(Goal::isExhausted); slice = slice.multipliedBy(GROWTH)) {
            for (Goal goal : alternatives) {
                if (goal.prove(slice)) {
                    scripts.addAll(Objects.requireNonNull(goal.proof));
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the scripts that were found unsatisfiable, or else the first encoding of the whole leaf. */
    public List<String> scripts() {
        Sequent whole = alternatives.get(0).sequent;
        return scripts.isEmpty() ? List.of(Encoder.encode(whole.facts(), whole.goal(), Style.PORTFOLIO.get(0))) : List.copyOf(scripts);
    }
}
