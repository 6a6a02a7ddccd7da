package dev.synod.engine.compile;

import dev.synod.spec.resolved.Position;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Counts the elements that long loops visit, so that a slow validation can name its cause. For one thread. */
@NullMarked
public final class Scans {
    private static final int LONG = 500;

    private final Map<Position, Long> visited = new HashMap<>();

    /** Counts one run of a loop. */
    public void add(Position loop, long elements) {
        if (elements >= LONG) {
            visited.merge(loop, elements, Long::sum);
        }
    }

    /** Returns the loop that has visited the most elements, with their number. */
    public Optional<Map.Entry<Position, Long>> longest() {
        return visited.entrySet().stream().max(Map.Entry.comparingByValue());
    }

    /** Begins to count anew. */
    public void clear() {
        visited.clear();
    }
}
