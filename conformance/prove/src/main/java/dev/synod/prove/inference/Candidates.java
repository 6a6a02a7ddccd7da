package dev.synod.prove.inference;

import dev.synod.engine.value.Value;
import dev.synod.prove.instance.Sample;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Proposes the lemma that best excludes some counterexamples to induction and holds in all sampled reachable states. */
@NullMarked
final class Candidates {
    private static final int MOST_REFUTATIONS = 60;
    private static final double MOST_STATES = 0.9;
    private static final double MANY_STATES = 0.4;
    private static final int SHORTEST = 2;
    private static final int SHORT = 3;
    private static final int LONG_COST = 10;

    private final ReachableStates reachable;
    private final Vocabulary vocabulary;
    private final List<Scope> scopes;
    private final Random random;
    private final IdentityHashMap<Scope, TruthTable> tables = new IdentityHashMap<>();
    /** The searches for the present counterexamples. */
    private final IdentityHashMap<Scope, CubeSearch> searches = new IdentityHashMap<>();
    /** The sums, and the clauses that were proposed before. */
    private final Set<Lemma> known = new LinkedHashSet<>();
    private final Set<Lemma> rejected = new HashSet<>();
    /** States that may not be reachable, but that no inductive set of candidates excludes. */
    private final List<Sample> tolerated = new ArrayList<>();
    /** The state variables of which a lemma for the present counterexamples must read at least one. */
    private long touched;
    private long tried;

    /** The largest scope and the most literals of a clause. */
    enum Width {
        NARROW(6, 5), WIDE(8, 6);

        private final int scope;
        private final int literals;

        Width(int scope, int literals) {
            this.scope = scope;
            this.literals = literals;
        }
    }

    /** The state variables that a clause may read, its largest scope and its most literals. */
    private record Pass(long slice, int scope, int literals) {
    }

    private record Scored(@Nullable Lemma lemma, double score) {
        double share(List<Sample> unwanted) {
            return lemma == null ? 0 : Candidates.share(lemma, unwanted);
        }

        boolean isLong() {
            return lemma == null || lemma.cost() >= LONG_COST;
        }
    }

    Candidates(Signature signature, Guards guards, ReachableStates reachable, Random random) {
        this.reachable = reachable;
        this.random = random;
        vocabulary = new Vocabulary(signature, guards, reachable.all(), random);
        scopes = Scopes.of(signature, Width.WIDE.scope);
    }

    void add(Lemma lemma) {
        tried++;
        known.add(lemma);
    }

    void reject(Lemma lemma) {
        rejected.add(lemma);
    }

    boolean isPlausible(Lemma lemma) {
        return !rejected.contains(lemma) && violation(lemma).isEmpty();
    }

    /** From now on, proposes only lemmas that hold in some further states. */
    void tolerate(Collection<Sample> states) {
        tolerated.addAll(states);
    }

    /** Forgets the tolerated states, and returns whether there were any. */
    boolean forgetTolerated() {
        if (tolerated.isEmpty()) {
            return false;
        }
        tolerated.clear();
        tables.clear();
        return true;
    }

    long tried() {
        return tried + searches.values().stream().mapToLong(CubeSearch::tried).sum();
    }

    /** Returns how many lemmas have held in the sampled states. */
    int survivors() {
        return known.size();
    }

    /**
     * Returns a lemma that excludes the first of some states, and many of the others.
     *
     * @param slice   the state variables that it is about, unless no good lemma about them exists
     * @param related further variables; it must read one of these or of the slice
     */
    Optional<Lemma> excluding(List<Sample> unwanted, long slice, long related, Width width) {
        searches.values().forEach(search -> tried += search.tried());
        searches.clear();
        touched = slice | related;
        Scored best = new Scored(null, 0);
        for (Lemma lemma : known) {
            double score = lemma.holds(unwanted.get(0)) ? 0 : CubeSearch.score(share(lemma, unwanted), lemma.cost());
            if (score > best.score && isEligible(lemma) && isPlausible(lemma)) {
                best = new Scored(lemma, score);
            }
        }
        // Short clauses come first, because a good one bounds the search for long ones.
        for (int literals = SHORTEST; literals <= width.literals + 1; literals++) {
            if (literals <= width.literals && (literals <= SHORT || best.share(unwanted) < MOST_STATES || best.isLong())) {
                best = improved(best, unwanted, new Pass(slice, width.scope, literals));
            }
            if (literals > SHORT && (best.share(unwanted) < MANY_STATES || literals == SHORT + 1 && best.isLong())) {
                best = improved(best, unwanted, new Pass(Slices.ALL, width.scope, literals - 1));
            }
        }
        return Optional.ofNullable(best.lemma);
    }

    private boolean isEligible(Lemma lemma) {
        return (lemma.reads() & touched) != 0 && !rejected.contains(lemma);
    }

    static double share(Lemma lemma, List<Sample> unwanted) {
        return (double) unwanted.stream().filter(state -> !lemma.holds(state)).count() / unwanted.size();
    }

    private Scored improved(Scored toBeat, List<Sample> unwanted, Pass pass) {
        Scored best = toBeat;
        for (Scope scope : scopes) {
            boolean promising = scope.size() <= pass.scope && (scope.reads() & ~pass.slice) == 0
                    && CubeSearch.ceiling(scope, pass.literals <= SHORT ? 1 : pass.literals) > best.score;
            if (promising && scope.anyMatch(unwanted.get(0), scope.stages(List.of()), new Value[Term.SLOTS], any -> true)) {
                TruthTable table = tables.computeIfAbsent(scope,
                        key -> new TruthTable(scope, vocabulary.atoms(scope), reachable.all(), random));
                CubeSearch search = searches.computeIfAbsent(scope,
                        key -> new CubeSearch(table, unwanted, this::isEligible));
                best = improved(best, search, table, pass);
            }
        }
        return best;
    }

    /** Each clause that the table allows and a state refutes adds a row to the table. */
    private Scored improved(Scored best, CubeSearch search, TruthTable table, Pass pass) {
        for (int refuted = 0; refuted < MOST_REFUTATIONS; refuted++) {
            Clause clause = search.above(best.score, pass.literals, pass.slice).orElse(null);
            if (clause == null) {
                break;
            }
            Optional<Sample> witness = violation(clause);
            if (witness.isEmpty()) {
                known.add(clause);
                return new Scored(clause, search.bestScore());
            } else if (!table.add(witness.get(), clause.violation(witness.get()).orElseThrow())) {
                rejected.add(clause);
            }
        }
        return best;
    }

    private Optional<Sample> violation(Lemma lemma) {
        return tolerated.stream().filter(state -> !lemma.holds(state)).findFirst().or(() -> reachable.violation(lemma));
    }
}
