package dev.synod.junit.model;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The number of enabled calls of each action, with what a test has checked of the guards. The summaries are released records that can take
 * no further component, so their map of calls carries this.
 */
@NullMarked
final class CallCounts extends AbstractMap<String, Long> {
    final Map<String, Long> refused;
    final Set<String> untestedGuards;
    /** What a test with threads adds to its summary. */
    final String remarks;
    private final Map<String, Long> enabled;

    private CallCounts(Map<String, Long> enabled, Map<String, Long> refused, Set<String> untestedGuards, String remarks) {
        this.remarks = remarks;
        this.enabled = Collections.unmodifiableMap(enabled);
        this.refused = Collections.unmodifiableMap(refused);
        this.untestedGuards = Collections.unmodifiableSet(untestedGuards);
    }

    /** Takes a test of whether an action has a guard that only a refusal would have tested. */
    static CallCounts of(Map<String, Long> enabled, Map<String, Long> refused, Predicate<String> guarded) {
        return new CallCounts(enabled, refused, enabled.keySet().stream()
                .filter(action -> !refused.containsKey(action) && guarded.test(action))
                .collect(Collectors.toCollection(LinkedHashSet::new)), "");
    }

    static CallCounts of(Map<String, Long> calls) {
        return calls instanceof CallCounts counts ? counts : new CallCounts(calls, Map.of(), Set.of(), "");
    }

    CallCounts with(String remark) {
        return new CallCounts(enabled, refused, untestedGuards, remarks + remark);
    }

    /** Returns the end of a summary. */
    String guards() {
        return (refused.isEmpty() ? "" : ", refused " + refused) + (untestedGuards.isEmpty() ? ""
                : "; guards not tested: " + String.join(", ", untestedGuards) + " (no disabled call was tried; see @Refuses)");
    }

    @Override
    public Set<Entry<String, Long>> entrySet() {
        return enabled.entrySet();
    }
}
