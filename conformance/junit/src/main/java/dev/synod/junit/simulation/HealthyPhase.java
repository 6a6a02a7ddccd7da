package dev.synod.junit.simulation;

import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Schedule.Kind;
import dev.synod.runtime.system.Chance;
import dev.synod.trace.Printable;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The part of a run after its faults: the new requests, and which healthy nodes have yet to execute one. */
@NullMarked
final class HealthyPhase {
    private static final int ROUNDS = 30;
    /** The second half of the rounds is so much slower, because requests may keep interrupting each other. */
    private static final int SLOWDOWN = 4;
    private static final int LONGEST_TEXT = 200;

    private record Step(long time, String action, Map<String, Value> arguments) {
        @Override
        public String toString() {
            return "logged " + new TraceEvent(1, TraceEvent.NOBODY, null, action, arguments, Map.of()).describe()
                    + " at " + time;
        }
    }

    private record Send(long time, String to, @Nullable Object message) {
        @Override
        public String toString() {
            return "sent to " + to + " at " + time + ": " + Printable.line(String.valueOf(message), LONGEST_TEXT);
        }
    }

    private final Event healthy;
    private final List<String> waiting;
    private final List<String> missingSteps;
    private final Runnable onProgress;
    /** For each command, whether it was first requested in this phase. An old one may run again after a restart. */
    private final Map<Value, Boolean> isNew = new HashMap<>();
    private final Map<String, Step> lastSteps = new HashMap<>();
    private final Map<String, Send> lastSends = new HashMap<>();
    private int earlierRequests = Integer.MAX_VALUE;
    private boolean usesNumbers;

    HealthyPhase(Event healthy, ProgressOptions options, Runnable onProgress) {
        this.onProgress = onProgress;
        this.healthy = healthy;
        this.waiting = new ArrayList<>(options.executors(healthy.names()));
        this.missingSteps = new ArrayList<>(options.awaited());
    }

    /** Starts the phase after so many requests, and returns its own requests. */
    List<Event> begin(int requests, Chance chance) {
        earlierRequests = requests;
        List<Event> events = new ArrayList<>();
        int pauses = healthy.names().size() * ROUNDS / 2 * (1 + SLOWDOWN);
        long pause = Math.max(1, healthy.duration() / (pauses + SLOWDOWN));
        long time = healthy.time();
        for (int round = 0; round < ROUNDS; round++) {
            // In a fixed order, an adapter that turns every second request into a read might give a leader only reads.
            for (String node : chance.shuffled(healthy.names())) {
                time += round < ROUNDS / 2 ? pause : SLOWDOWN * pause;
                events.add(new Event(Kind.REQUEST, List.of(node), time, 0));
            }
        }
        return events;
    }

    /** Returns whether a run must go on at a time, to wait for progress. */
    boolean waitsAt(long time) {
        return !hasProgressed() && time < healthy.time() + healthy.duration();
    }

    private boolean hasProgressed() {
        return waiting.isEmpty() && missingSteps.isEmpty();
    }

    /** Notes a step of a node, in this phase or before it. */
    void logged(String node, long time, String action, Map<String, Value> arguments) {
        lastSteps.put(node, new Step(time, action, arguments));
        Value command = arguments.get("c");
        // A step may name its action with the instance that it comes from.
        String name = action.substring(action.lastIndexOf('!') + 1);
        if (command != null && name.equals("Request")) {
            isNew.putIfAbsent(command, time > healthy.time());
        } else if (command != null && name.equals("Execute")) {
            executed(node, isNew.getOrDefault(command, false));
        }
        boolean isHealthy = time > healthy.time() && healthy.names().contains(node);
        if (isHealthy && missingSteps.removeAll(List.of(action, name)) && hasProgressed()) {
            onProgress.run();
        }
    }

    void sent(String node, long time, String to, @Nullable Object message) {
        lastSends.put(node, new Send(time, to, message));
    }

    /** Notes that a node has executed the request with a number. */
    void executed(String node, int request) {
        usesNumbers = true;
        executed(node, request > earlierRequests);
    }

    private void executed(String node, boolean ofThisPhase) {
        if (ofThisPhase && waiting.remove(node) && hasProgressed()) {
            onProgress.run();
        }
    }

    /** Returns the diagnostic of a finished run with so many requests in all; null if it has made progress. */
    @Nullable String stall(List<String> nodes, Schedule schedule, int requests) {
        if (hasProgressed()) {
            return null;
        }
        List<String> lines = new ArrayList<>();
        String others = schedule.events().stream().filter(event -> event.time() >= healthy.time())
                .map(HealthyPhase::condition).collect(Collectors.joining());
        lines.add("  healthy   " + String.join(", ", healthy.names()) + " since " + healthy.time() + " ms" + others);
        String missing = waiting.isEmpty() ? "no healthy node logged " + String.join(" or ", missingSteps) + " for"
                : String.join(", ", waiting) + " executed none of";
        lines.add("  waiting   " + missing + " the " + (requests - earlierRequests) + " requests of the next "
                + healthy.duration() + " ms");
        for (String node : nodes) {
            String label = node.equals(nodes.get(0)) ? "  last      " : "            ";
            lines.add(label + node + " " + Objects.toString(lastSteps.get(node), "logged nothing"));
            lines.add("            " + node + " " + Objects.toString(lastSends.get(node), "sent nothing"));
        }
        if (!usesNumbers && !isNew.containsValue(true)) {
            lines.add("  note      progress is seen only if the adapter logs Request(c) with a new command c and "
                    + "Execute(a, c), or calls Host.executed");
        }
        return String.join("\n", lines);
    }

    private static String condition(Event event) {
        LastingEvent lasting = event.lasting();
        if (lasting == LastingEvent.DEAF || lasting == LastingEvent.MUTE) {
            return "; " + event.names().get(0) + " is " + lasting.word();
        }
        return event.kind() == Kind.CRASH ? "; " + event.names().get(0) + " is down" : "";
    }
}
