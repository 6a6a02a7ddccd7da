package dev.synod.course.refinement;

import dev.synod.course.refinement.MappedSpec.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Whether every behaviour of a specification ends, without any fairness. */
@NullMarked
public enum Termination {
    /** There are finitely many states, and no cycle. */
    ALWAYS,
    /** There is a cycle, or a behaviour that only the instance's largest number ends. */
    NOT_ALWAYS,
    /** There are too many states, and no cycle among the first ones or at the end of some random walks. */
    UNKNOWN;

    static Termination of(MappedSpec spec, int mostStates) {
        spec.path(spec.initial(), mostStates, node -> false);
        Set<Node> expanded = spec.expanded();
        Map<Node, Integer> incoming = new HashMap<>();
        expanded.forEach(node -> spec.successors(node).forEach(next -> incoming.merge(next, 1, Integer::sum)));
        List<Node> sorted = new ArrayList<>(expanded.stream().filter(node -> !incoming.containsKey(node)).toList());
        for (int i = 0; i < sorted.size(); i++) {
            for (Node next : spec.successors(sorted.get(i))) {
                if (incoming.merge(next, -1, Integer::sum) == 0 && expanded.contains(next)) {
                    sorted.add(next);
                }
            }
        }
        if (sorted.size() < expanded.size() || expanded.stream().anyMatch(node -> node.leavesInstance)) {
            return NOT_ALWAYS;
        }
        if (expanded.size() == spec.size()) {
            return ALWAYS;
        }
        // The grader's walks go deeper than this search, and would blame a correct solution for a cycle that they end in.
        boolean cycles = new FairEnds(spec, mostStates).of(List.of(), 1).stream().anyMatch(end -> end.loop() < end.states().size() - 1);
        return cycles ? NOT_ALWAYS : UNKNOWN;
    }
}
