package dev.synod.replay.linearize;

import dev.synod.engine.State;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.Value;
import dev.synod.replay.linearize.Term.Absent;
import dev.synod.replay.linearize.Transition.Write;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Which entries are present in every state, and which functions keep their domains. It assumes that they stay as in the initial state. If
 * no write that was found under the assumptions breaks one, they hold by induction.
 */
@NullMarked
final class StableShapes {
    private final State initial;
    private final Set<Location> replaced = new HashSet<>();
    private final Set<Location> deleted = new HashSet<>();
    private final Set<Location> resized = new HashSet<>();
    private final Set<Location> assumedPresent = new HashSet<>();
    private final Set<Location> assumedDomains = new HashSet<>();

    StableShapes(State initial) {
        this.initial = initial;
    }

    private @Nullable Value first(Location location) {
        try {
            return location.in(initial);
        } catch (EvalException e) {
            return null;
        }
    }

    private boolean stays(Location location) {
        return location.prefixes().limit(location.depth()).noneMatch(replaced::contains) && !deleted.contains(location);
    }

    private boolean keepsDomain(Location location) {
        return stays(location) && !replaced.contains(location) && !resized.contains(location);
    }

    boolean isPresent(Location location) {
        if (!assumedPresent.contains(location) && first(location) != null && stays(location)) {
            assumedPresent.add(location);
        }
        return assumedPresent.contains(location);
    }

    boolean hasDomain(Location location, @Nullable Value domain) {
        boolean has = first(location) instanceof FunctionValue function && function.domain().equals(domain) && keepsDomain(location);
        if (has) {
            assumedDomains.add(location);
        }
        return has;
    }

    /** Returns whether the assumptions hold for some writes, and withdraws those that do not. */
    boolean confirm(Stream<Write> writes) {
        writes.forEach(write -> {
            Location location = write.location().plain();
            replaced.add(location);
            if (write.value() instanceof Absent) {
                deleted.add(write.location());
            }
            if (location.depth() > 0 && (deleted.contains(location) || first(location) == null)) {
                resized.add(location.prefix(location.depth() - 1));
            }
        });
        boolean lost = assumedPresent.removeIf(location -> !stays(location));
        return !assumedDomains.removeIf(location -> !keepsDomain(location)) && !lost;
    }
}
