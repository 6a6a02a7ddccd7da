package dev.synod.course.refinement;

import dev.synod.course.refinement.Inclusion.Possible;
import dev.synod.course.refinement.Inclusion.Prefix;
import dev.synod.course.refinement.MappedSpec.Node;
import dev.synod.engine.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Searches a behaviour of the reference after which a mutant has other steps. The mutant's counterexample guides the search. It often
 * cannot be followed exactly, since its model starts in a prepared state or merges steps.
 *
 * <p>This is best-first width search: states that have a fact which is new among those at the same
 * distance come first, and among them the closest.
 */
@NullMarked
final class GuidedSearch {
    /** One missing fact weighs as much as so many steps of the guide. */
    private static final int STEPS_PER_FACT = 2;

    private final MappedSpec reference;
    private final Inclusion inReference;
    private final Inclusion inMutant;
    /** For each fact, the states of the guide that have it. */
    private final Map<Long, List<Integer>> wanted = new HashMap<>();
    private final int[] sizes;
    private final Map<Integer, Set<Long>> factsByDistance = new HashMap<>();
    private final Set<Node> reached = new HashSet<>();
    private final Queue<Candidate> waiting = new PriorityQueue<>(Comparator.comparing(Candidate::known)
            .thenComparingInt(Candidate::distance).thenComparingInt(Candidate::facts).thenComparingInt(one -> one.prefix().node().id));

    private record Candidate(Prefix prefix, Possible wrong, boolean known, int distance, int facts) { }

    GuidedSearch(MappedSpec reference, MappedSpec mutant, List<Value> guide) {
        this.reference = reference;
        inReference = new Inclusion(reference);
        inMutant = new Inclusion(mutant);
        sizes = new int[guide.size()];
        for (int i = 0; i < sizes.length; i++) {
            for (long fact : Views.facts(guide.get(i))) {
                wanted.computeIfAbsent(fact, key -> new ArrayList<>()).add(i);
                sizes[i]++;
            }
        }
    }

    Optional<List<Node>> run(int mostStates) {
        inReference.starts(reference).forEach(start -> add(start, inMutant.first(start.node().view)));
        while (reached.size() < mostStates && !waiting.isEmpty()) {
            Candidate from = waiting.remove();
            Node last = from.prefix().node();
            if (!inReference.after(from.prefix().possible()).keySet().equals(inMutant.after(from.wrong()).keySet())) {
                return Optional.of(from.prefix().path());
            }
            for (Node node : reference.successors(last)) {
                if (!reached.contains(node)) {
                    add(inReference.extended(from.prefix(), node), inMutant.next(from.wrong(), last.view, node.view));
                }
            }
        }
        return Optional.empty();
    }

    private void add(Prefix prefix, Possible wrong) {
        reached.add(prefix.node());
        long[] facts = Views.facts(prefix.node().view);
        int distance = distance(facts);
        Set<Long> seen = factsByDistance.computeIfAbsent(distance, key -> new HashSet<>());
        boolean known = true;
        for (long fact : facts) {
            known &= !seen.add(fact);
        }
        waiting.add(new Candidate(prefix, wrong, known, distance, facts.length));
    }

    /** Estimates the way to the end of the guide, through any of its states. */
    private int distance(long[] facts) {
        int[] missing = sizes.clone();
        for (long fact : facts) {
            wanted.getOrDefault(fact, List.of()).forEach(state -> missing[state]--);
        }
        int distance = Integer.MAX_VALUE;
        for (int i = 0; i < missing.length; i++) {
            distance = Math.min(distance, STEPS_PER_FACT * missing[i] + missing.length - i);
        }
        return distance;
    }
}
