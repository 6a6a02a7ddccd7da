package dev.synod.junit.simulation;

import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Schedule.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The faults that a send brings about, as a schedule gives them or as they are drawn. They are keyed by the link or the
 * sender and by the time, so that removing one fault moves as little else as possible.
 */
@NullMarked
final class SendFaults {
    /** What a node sends in one millisecond: on one link, or to anyone. */
    private record Sends(List<String> nodes, long time) {
    }

    private final RandomFaults random;
    private final List<Event> happened;
    private final Map<Sends, List<Event>> planned = new HashMap<>();
    private final Map<Sends, Integer> counts = new HashMap<>();

    /** Takes the list to which it adds the faults that happen. */
    SendFaults(RandomFaults random, List<Event> happened) {
        this.random = random;
        this.happened = happened;
    }

    /** Returns whether an event waits for a send, and not for its time alone. */
    static boolean awaitsSend(Event event) {
        return event.kind().isOfLink() || event.send() > 0;
    }

    void plan(Event event) {
        planned.computeIfAbsent(new Sends(event.names(), event.time()), key -> new ArrayList<>()).add(event);
    }

    /** Counts a message, and returns its faults. The usual delay is the one that it has without a fault. */
    List<Event> ofMessage(List<String> link, long time, long usualDelay) {
        Sends sends = new Sends(link, time);
        int number = counts.merge(sends, 1, Integer::sum);
        List<Event> faults = new ArrayList<>(given(sends, number));
        if (!planned.containsKey(sends) && !link.get(0).equals(link.get(1))) {
            random.ofMessage(link, time, number == 1).stream()
                    .filter(fault -> fault.kind() != Kind.DELAY || fault.duration() != usualDelay)
                    .forEach(fault -> faults.add(fault.forSend(number)));
        }
        faults.stream().filter(fault -> fault.send() > 0 || number == 1).forEach(happened::add);
        return faults;
    }

    /** Counts a send of a node, and returns the crash that follows it. */
    Optional<Event> crashAfter(String node, long time) {
        Sends sends = new Sends(List.of(node), time);
        int number = counts.merge(sends, 1, Integer::sum);
        Optional<Event> crash = given(sends, number).stream().findFirst()
                .or(() -> random.afterSend(node, time).map(drawn -> drawn.forSend(number)));
        crash.ifPresent(happened::add);
        return crash;
    }

    private List<Event> given(Sends sends, int number) {
        return planned.getOrDefault(sends, List.of()).stream()
                .filter(fault -> fault.send() == 0 || fault.send() == number).toList();
    }

    /** Returns an event without the number of its message, if that was the only one on its link at its time. */
    Event shortened(Event event) {
        boolean alone = event.kind().isOfLink() && counts.getOrDefault(new Sends(event.names(), event.time()), 0) == 1;
        return alone ? event.forSend(0) : event;
    }
}
