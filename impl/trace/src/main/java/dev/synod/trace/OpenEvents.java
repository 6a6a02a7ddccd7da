package dev.synod.trace;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * The written events whose steps may still send messages. Each living thread has one, so their outboxes report their own changes, and
 * only the ends of threads are polled. All methods but {@link #hasNews} are for the tracer's thread.
 */
@NullMarked
final class OpenEvents {
    private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    /** Some hundred times what it costs to poll one event, so that polling takes less than 1% of a core with any number of threads. */
    private static final long PAUSE_NANOS_PER_EVENT = TimeUnit.MICROSECONDS.toNanos(100);

    /** By the numbers of their events. */
    private final Map<Long, Outbox> outboxes = new HashMap<>();
    /** The events whose outboxes may have changed since their last line. */
    private final Set<Long> changed = new ConcurrentSkipListSet<>();
    private long nextPoll = System.nanoTime();

    /**
     * Returns what the next line of an event says about its messages, and keeps the event if it stays open.
     *
     * @param isLast whether the trace ends, which closes the outbox
     */
    Outbox.Part take(long event, Outbox outbox, boolean isLast) {
        if (isLast) {
            outbox.close();
        }
        Outbox.Part part = outbox.take(() -> changed.add(event));
        if (part.open()) {
            outboxes.put(event, outbox);
        } else {
            outboxes.remove(event);
        }
        return part;
    }

    /** Passes on the send lines that are due, each with its event's number. At the end of the trace, each open event has one. */
    void takeNews(boolean isLast, BiConsumer<Long, Outbox.Part> lines) {
        if (isLast) {
            changed.addAll(outboxes.keySet());
        }
        for (long event : List.copyOf(changed)) {
            changed.remove(event);
            Outbox outbox = outboxes.get(event);
            if (outbox != null && (isLast || outbox.hasNews())) {
                lines.accept(event, take(event, outbox, isLast));
            }
        }
    }

    /** Returns whether a send line may be due. */
    boolean hasNews() {
        return !changed.isEmpty();
    }

    /** Looks for events whose threads have ended, unless it has done so recently. */
    void pollEndedThreads() {
        if (outboxes.isEmpty() || System.nanoTime() - nextPoll < 0) {
            return;
        }
        long stillOpen = 0;
        for (Map.Entry<Long, Outbox> event : outboxes.entrySet()) {
            if (event.getValue().isClosed()) {
                changed.add(event.getKey());
            } else {
                stillOpen++;
            }
        }
        nextPoll = System.nanoTime() + Math.max(SHORTEST_PAUSE_NANOS, stillOpen * PAUSE_NANOS_PER_EVENT);
    }

    /** Returns when {@link #pollEndedThreads} is due; 0 if no event is open. */
    long millisToNextPoll() {
        return outboxes.isEmpty() ? 0 : Math.max(0, TimeUnit.NANOSECONDS.toMillis(nextPoll - System.nanoTime())) + 1;
    }
}
