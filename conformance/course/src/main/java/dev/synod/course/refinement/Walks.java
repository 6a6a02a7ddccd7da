package dev.synod.course.refinement;

import dev.synod.course.refinement.Inclusion.Difference;
import dev.synod.course.refinement.Inclusion.Prefix;
import dev.synod.course.refinement.MappedSpec.Node;
import dev.synod.engine.value.Value;
import dev.synod.runtime.system.Chance;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Random walks of one specification, followed in another. Uniform walks spend their steps on crashes and new ballots, and never reach the
 * end of a protocol. So each walk draws a weight for each kind of step, and half of them continue an earlier one after a rare kind.
 */
@NullMarked
final class Walks {
    private static final int LENGTH = 40;
    private static final int LONGEST_PREFIX = 100;
    private static final int[] WEIGHTS = {1, 64, 512, 512};
    private static final int TRIES = 20;

    private final MappedSpec included;
    private final Inclusion inclusion;
    private final Chance chance;
    /** The walks so far, by the kind of their last step. */
    private final Map<BitSet, List<Prefix>> prefixes = new LinkedHashMap<>();

    Walks(MappedSpec included, Inclusion inclusion, long seed) {
        this.included = included;
        this.inclusion = inclusion;
        this.chance = new Chance(seed);
    }

    /** Searches breadth first, and then walks from the initial states unless that was exhaustive. */
    Optional<Difference> search(int mostStates) {
        return inclusion.breadthFirst(included, mostStates, view -> true, new ArrayList<>()).or(() -> inclusion.wasExhaustive()
                ? Optional.empty() : difference(inclusion.starts(included), Inclusion.SUCCESSORS * mostStates));
    }

    /** Searches the steps from the states that have some views, and then walks from the last of these states. */
    Optional<Difference> near(Set<Value> views, int mostStates) {
        List<Prefix> reached = new ArrayList<>();
        return inclusion.breadthFirst(included, mostStates, views::contains, reached)
                .or(() -> difference(reached.subList(reached.size() * 3 / 4, reached.size()), Inclusion.SUCCESSORS * mostStates / 3));
    }

    /** Walks from some starts until about so many steps are compared, which are all that lead away from a walk's states. */
    private Optional<Difference> difference(List<Prefix> starts, int comparisons) {
        for (int compared = 0; compared < comparisons && !starts.isEmpty(); compared++) {
            Prefix at = any(prefixes.isEmpty() || chance.oneIn(2) ? starts : rare());
            Map<BitSet, Integer> weights = new HashMap<>();
            for (int i = 0; i < LENGTH && !included.successors(at.node()).isEmpty(); i++) {
                for (Node node : included.successors(at.node())) {
                    compared++;
                    Prefix longer = inclusion.extended(at, node);
                    if (longer.possible().isEmpty()) {
                        return Optional.of(longer.difference());
                    }
                }
                Node from = at.node();
                at = inclusion.extended(at, weighted(from, weights));
                if (at.steps() < LONGEST_PREFIX) {
                    prefixes.computeIfAbsent(Views.changed(from.view, at.node().view), kind -> new ArrayList<>()).add(at);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the most steps, up to a limit, in some random behaviours that both specifications allow. */
    int longestCommon(int limit) {
        int longest = 0;
        for (int i = 0; i < TRIES && longest < limit; i++) {
            List<Prefix> next = allowed(inclusion.starts(included));
            while (!next.isEmpty() && longest < limit) {
                Prefix at = any(next);
                longest = Math.max(longest, at.steps());
                next = allowed(included.successors(at.node()).stream().map(node -> inclusion.extended(at, node)).toList());
            }
        }
        return longest;
    }

    private static List<Prefix> allowed(List<Prefix> all) {
        return all.stream().filter(prefix -> !prefix.possible().isEmpty()).toList();
    }

    private List<Prefix> rare() {
        List<List<Prefix>> kinds = List.copyOf(prefixes.values());
        List<Prefix> one = any(kinds);
        List<Prefix> other = any(kinds);
        return one.size() < other.size() ? one : other;
    }

    private Node weighted(Node from, Map<BitSet, Integer> weights) {
        List<Node> chosen = included.successors(from);
        Map<BitSet, List<Node>> kinds = chosen.stream()
                .collect(Collectors.groupingBy(node -> Views.changed(from.view, node.view), LinkedHashMap::new, Collectors.toList()));
        int total = 0;
        for (Map.Entry<BitSet, List<Node>> kind : kinds.entrySet()) {
            int weight = weights.computeIfAbsent(kind.getKey(), key -> WEIGHTS[chance.below(WEIGHTS.length)]);
            total += weight;
            chosen = chance.below(total) < weight ? kind.getValue() : chosen;
        }
        return any(chosen);
    }

    private <T> T any(List<T> choices) {
        return choices.get(chance.below(choices.size()));
    }
}
