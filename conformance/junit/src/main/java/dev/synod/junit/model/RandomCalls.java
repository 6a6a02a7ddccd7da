package dev.synod.junit.model;

import dev.synod.runtime.system.Chance;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Chooses the calls of one walk. Each walk weighs the actions differently, so that some fill a queue and others drain it. */
@NullMarked
final class RandomCalls {
    private final Chance chance;
    private final Map<String, Integer> weights = new HashMap<>();

    RandomCalls(Chance chance) {
        this.chance = chance;
    }

    /** Chooses an action, and then its arguments. */
    Call among(List<Call> calls) {
        Map<String, List<Call>> byAction = calls.stream()
                .collect(Collectors.groupingBy(Call::action, LinkedHashMap::new, Collectors.toList()));
        int ticket = chance.below(byAction.keySet().stream().mapToInt(this::weight).sum());
        for (Map.Entry<String, List<Call>> action : byAction.entrySet()) {
            ticket -= weight(action.getKey());
            if (ticket < 0) {
                return action.getValue().get(chance.below(action.getValue().size()));
            }
        }
        throw new AssertionError("the ticket exceeds the sum of the weights");
    }

    private int weight(String action) {
        return weights.computeIfAbsent(action, key -> 1 << chance.below(4));
    }
}
