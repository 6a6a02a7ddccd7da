package dev.synod.replay.search;

import dev.synod.replay.search.EventFootprints.Access;
import dev.synod.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * The uncertain steps on which no later event has depended yet. Each would double the states. But steps commute unless one writes what the
 * other accesses, so such a step can wait for the first event that conflicts with it, which as a rule also shows whether it happened.
 */
@NullMarked
final class PostponedSteps {
    private static final Comparator<Step> IN_ORDER = Comparator.comparingLong(Step::position);

    record Step(long position, TraceEvent event, long line, Set<Access> accesses) {}

    private final EventFootprints footprints;
    private final NavigableSet<Step> steps = new TreeSet<>(IN_ORDER);
    private final Map<Access, Set<Step>> byAccess = new HashMap<>();
    /** The same without regard to the keys. */
    private final Map<Access, Set<Step>> byVariable = new HashMap<>();
    private long positions;

    PostponedSteps(EventFootprints footprints) {
        this.footprints = footprints;
    }

    boolean isEmpty() {
        return steps.isEmpty();
    }

    void add(DecodedEvent event, long line) {
        Step step = step(event, line);
        steps.add(step);
        indexes(step).forEach(index -> index.add(step));
    }

    /** Removes and returns the steps that must be taken before an event, in their order. */
    Collection<Step> removeBefore(DecodedEvent event, long line) {
        return removeConflicting(step(event, line), true);
    }

    /** Removes and returns some steps, none of which conflicts with one that stays. */
    Collection<Step> removeGroup() {
        Step first = steps.first();
        remove(first);
        Set<Step> group = removeConflicting(first, false);
        group.add(first);
        return group;
    }

    private Step step(DecodedEvent event, long line) {
        positions++;
        return new Step(positions, event.event(), line, footprints.of(event, line));
    }

    private Set<Step> removeConflicting(Step start, boolean onlyEarlier) {
        Set<Step> found = new TreeSet<>(IN_ORDER);
        Deque<Step> unexplored = new ArrayDeque<>(List.of(start));
        while (!unexplored.isEmpty()) {
            Step step = unexplored.remove();
            for (Step other : conflicting(step)) {
                if (!onlyEarlier || other.position() < step.position()) {
                    remove(other);
                    found.add(other);
                    unexplored.add(other);
                }
            }
        }
        return found;
    }

    private Set<Step> conflicting(Step step) {
        Set<Step> found = new TreeSet<>(IN_ORDER);
        for (Access access : step.accesses()) {
            addOverlapping(access, true, found);
            if (access.writes()) {
                addOverlapping(access, false, found);
            }
        }
        return found;
    }

    private void addOverlapping(Access access, boolean writers, Set<Step> found) {
        Access whole = new Access(access.variable(), null, writers);
        if (access.key() == null) {
            found.addAll(byVariable.getOrDefault(whole, Set.of()));
        } else {
            found.addAll(byAccess.getOrDefault(whole, Set.of()));
            found.addAll(byAccess.getOrDefault(new Access(access.variable(), access.key(), writers), Set.of()));
        }
    }

    private void remove(Step step) {
        steps.remove(step);
        indexes(step).forEach(index -> index.remove(step));
    }

    private List<Set<Step>> indexes(Step step) {
        List<Set<Step>> indexes = new ArrayList<>();
        for (Access access : step.accesses()) {
            Access whole = new Access(access.variable(), null, access.writes());
            indexes.add(byAccess.computeIfAbsent(access, _ -> new TreeSet<>(IN_ORDER)));
            indexes.add(byVariable.computeIfAbsent(whole, _ -> new TreeSet<>(IN_ORDER)));
        }
        return indexes;
    }
}
