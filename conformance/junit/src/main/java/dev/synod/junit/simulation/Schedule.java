package dev.synod.junit.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
            "(crash|partition|request|lose|duplicate|delay|cut|hold|deaf|mute|epoch|quorum|healthy)"
            + "\\(([^()]+)\\)@(\\d{1,18})(?:\\+(\\d{1,18}))?");
    private static final int MOST_DIGITS_OF_A_SEND = 9;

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
        DUPLICATE,
        /** What the first node sends to the second at this time takes the duration to arrive. */
        DELAY,
        /** What the first node sends to the second is lost for the duration. */
        CUT,
        /** What the first node sends to the second leaves only when the duration is over. */
        HOLD,
        /** What others send to the node is lost for the duration. */
        DEAF,
        /** What the node sends to others is lost for the duration. */
        MUTE,
        /** For the duration only these nodes communicate, and only the timers of the first one fire. */
        EPOCH,
        /** For the duration only these nodes communicate, and all timers fire. */
        QUORUM,
        /** All earlier faults end, and the nodes must make progress within the duration. */
        HEALTHY;

        /** Returns its name in schedules. */
        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Returns whether it happens to messages, so that its events name a sender and a receiver. */
        boolean isOfLink() {
            return this == LOSE || this == DUPLICATE || this == DELAY;
        }

        /** Returns whether it keeps messages from crossing some links in one direction. */
        boolean isOneWay() {
            return this == CUT || this == HOLD || this == DEAF || this == MUTE;
        }

        /** Returns whether its events need distinct nodes and a duration. */
        private boolean isLasting() {
            return isOneWay() || this == EPOCH || this == QUORUM || this == HEALTHY;
        }

        /** Returns whether the number of a send may follow the nodes. */
        private boolean countsSends() {
            return this == CRASH || isOfLink();
        }
    }

    /**
     * One act of the environment.
     *
     * @param nodes the nodes that it concerns. A number may follow them, which counts sends in that millisecond from 1:
     *              {@code lose(a,b,2)} concerns only the second message from a to b, and {@code crash(a,2)} falls
     *              directly after the second message from a to anyone.
     */
    public record Event(Kind kind, List<String> nodes, long time, long duration) {
        /** Checks the number of nodes. */
        public Event {
            nodes = List.copyOf(nodes);
            boolean fits = switch (kind) {
                case CRASH -> nodes.size() == 1 || nodes.size() == 2 && isNumberOfSend(nodes.get(1));
                case LOSE, DUPLICATE, DELAY -> nodes.size() == 2 || nodes.size() == 3 && isNumberOfSend(nodes.get(2));
                case REQUEST, DEAF, MUTE -> nodes.size() == 1;
                case CUT, HOLD -> nodes.size() == 2;
                case EPOCH, QUORUM, HEALTHY -> !nodes.isEmpty();
                case PARTITION -> true;
            };
            if (kind.isLasting() && (!fits || new HashSet<>(nodes).size() < nodes.size())) {
                throw malformed(kind, text(kind, nodes, time, duration));
            }
            if (!fits) {
                throw new IllegalArgumentException(kind + " has the wrong number of nodes: " + nodes);
            }
        }

        /** A run makes thousands of events, so this does without a regular expression. */
        private static boolean isNumberOfSend(String text) {
            boolean isNumber = !text.isEmpty() && text.length() <= MOST_DIGITS_OF_A_SEND && text.charAt(0) != '0';
            for (int i = 0; isNumber && i < text.length(); i++) {
                isNumber = text.charAt(i) >= '0' && text.charAt(i) <= '9';
            }
            return isNumber;
        }

        /** Creates an event, and checks that it has a duration if its kind needs one. */
        static Event of(Kind kind, List<String> nodes, long time, long duration) {
            Event event = new Event(kind, nodes, time, duration);
            if (kind.isLasting() && duration < 1) {
                throw malformed(kind, event.toString());
            }
            return event;
        }

        private static IllegalArgumentException malformed(Kind kind, String found) {
            return new IllegalArgumentException("Expected distinct nodes and a duration, as in " + kind.word()
                    + (kind == Kind.DEAF || kind == Kind.MUTE ? "(a)" : "(a,b)") + "@300+500; found \"" + found + "\".");
        }

        /** Returns whether it is an {@code epoch} or a {@code quorum}. */
        boolean isEpoch() {
            return kind == Kind.EPOCH || kind == Kind.QUORUM;
        }

        /** Returns the nodes without the number of a send. */
        List<String> names() {
            return kind.countsSends() ? nodes.subList(0, kind.isOfLink() ? 2 : 1) : nodes;
        }

        /** Returns the number of the send that it concerns; zero if it has none. */
        int send() {
            return names().size() == nodes.size() ? 0 : Integer.parseInt(nodes.getLast());
        }

        /** Returns this for one send only, or with zero for none in particular. */
        Event forSend(int number) {
            List<String> parts = new ArrayList<>(names());
            if (number > 0) {
                parts.add(String.valueOf(number));
            }
            return new Event(kind, parts, time, duration);
        }

        @Override
        public String toString() {
            return text(kind, nodes, time, duration);
        }

        private static String text(Kind kind, List<String> nodes, long time, long duration) {
            return kind.word() + "(" + String.join(",", nodes) + ")@" + time + (duration == 0 ? "" : "+" + duration);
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
                throw new IllegalArgumentException("Expected crash, partition, request, lose, duplicate, delay, cut, hold, deaf, "
                        + "mute, epoch, quorum or healthy, as in crash(a)@300+500; found \"" + word + "\".");
            }
            List<String> nodes = List.of(event.group(2).split(","));
            long time = Long.parseLong(event.group(3));
            long duration = event.group(4) == null ? 0 : Long.parseLong(event.group(4));
            events.add(Event.of(Kind.valueOf(event.group(1).toUpperCase(Locale.ROOT)), nodes, time, duration));
        }
        long end = Long.parseLong(head.group(2));
        List<Event> healthy = events.stream().filter(event -> event.kind() == Kind.HEALTHY).toList();
        if (healthy.size() > 1 || healthy.stream().anyMatch(event -> event.time() > end)) {
            throw new IllegalArgumentException("Expected at most one event healthy, no later than end=" + end + "; found " + healthy + ".");
        }
        return new Schedule(Long.parseLong(head.group(1)), end, events);
    }

    /** Returns the event from which progress is demanded. */
    Optional<Event> healthy() {
        return events.stream().filter(event -> event.kind() == Kind.HEALTHY).findFirst();
    }

    boolean hasEpochs() {
        return events.stream().anyMatch(Event::isEpoch);
    }

    /** Returns whether timers wait for an epoch that lets them fire. */
    boolean hasLateTimers() {
        return events.stream().anyMatch(event -> event.kind() == Kind.EPOCH);
    }

    /** Returns the prefix before that event. */
    Schedule beforeHealthy() {
        return healthy().map(event -> new Schedule(seed, event.time() - 1, events)).orElse(this);
    }

    static long milliseconds(Duration time) {
        if (time.toMillis() < 1 || time.toMillis() >= Integer.MAX_VALUE) {
            throw new IllegalArgumentException("Expected a time from one millisecond to 24 days; found " + time + ".");
        }
        return time.toMillis();
    }

    @Override
    public String toString() {
        return "seed=" + seed + " end=" + end + events.stream().map(event -> " " + event).collect(Collectors.joining());
    }
}
