package dev.synod.junit.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Everything that determines a run. {@link #parse} reads what {@link #toString} writes, such as
 * {@code seed=7 end=5000 crash(a)@300+500 lose(a,b)@912}. Times are virtual milliseconds.
 *
 * @param seed determines the latencies of messages and the nodes' random numbers
 * @param end  the time at which the run stops
 */
@NullMarked
public record Schedule(long seed, long end, List<Event> events) {
    private static final Pattern HEAD = Pattern.compile("\\s*seed=(-?\\d{1,19})\\s+end=(\\d{1,18})(.*)", Pattern.DOTALL);
    private static final Pattern EVENT = Pattern.compile(
            "(crash|partition|request|lose|duplicate)\\(([^()]+)\\)@(\\d{1,18})(?:\\+(\\d{1,18}))?");

    /** What the environment does. */
    public enum Kind {
        /** The node crashes, and restarts after the duration. */
        CRASH,
        /** The nodes are cut off from the others for the duration. */
        PARTITION,
        /** The node receives a client's request. */
        REQUEST,
        /** What the first node sends to the second at this time is lost. */
        LOSE,
        /** What the first node sends to the second at this time arrives a second time, after the duration. */
        DUPLICATE
    }

    /** One act of the environment. */
    public record Event(Kind kind, List<String> nodes, long time, long duration) {
        /** Checks the number of nodes. */
        public Event {
            nodes = List.copyOf(nodes);
            if (kind != Kind.PARTITION && nodes.size() != (kind == Kind.LOSE || kind == Kind.DUPLICATE ? 2 : 1)) {
                throw new IllegalArgumentException(kind + " has the wrong number of nodes: " + nodes);
            }
        }

        @Override
        public String toString() {
            return kind.name().toLowerCase(Locale.ROOT) + "(" + String.join(",", nodes) + ")@" + time
                    + (duration == 0 ? "" : "+" + duration);
        }
    }

    /** Sorts the events by time, and drops those after the end. */
    public Schedule {
        long last = end;
        events = events.stream().filter(event -> event.time() <= last).sorted(Comparator.comparingLong(Event::time)).toList();
    }

    /**
     * Reads a schedule.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static Schedule parse(String text) {
        Matcher head = HEAD.matcher(text);
        if (!head.matches()) {
            throw new IllegalArgumentException("A schedule starts with seed=NUMBER end=MILLISECONDS; found \"" + text + "\".");
        }
        List<Event> events = new ArrayList<>();
        for (String word : head.group(3).isBlank() ? new String[0] : head.group(3).strip().split("\\s+")) {
            Matcher event = EVENT.matcher(word);
            if (!event.matches()) {
                throw new IllegalArgumentException("Expected crash, partition, request, lose or duplicate, as in crash(a)@300+500; found \""
                        + word + "\".");
            }
            events.add(new Event(Kind.valueOf(event.group(1).toUpperCase(Locale.ROOT)), List.of(event.group(2).split(",")),
                    Long.parseLong(event.group(3)), event.group(4) == null ? 0 : Long.parseLong(event.group(4))));
        }
        return new Schedule(Long.parseLong(head.group(1)), Long.parseLong(head.group(2)), events);
    }

    @Override
    public String toString() {
        return "seed=" + seed + " end=" + end + events.stream().map(event -> " " + event).collect(Collectors.joining());
    }
}
