package dev.synod.junit.simulation;

import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Schedule.Kind;
import dev.synod.trace.binding.CallSites;
import dev.synod.trace.binding.EventWatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * What a failure shows of a run beyond its trace: the fate of each message, and the code that logged each step. Only
 * runs that may be reported collect this.
 */
@NullMarked
final class RunDetails implements EventWatcher {
    /** A long stall has tens of thousands of heartbeats, which no page could show. */
    private static final int MOST_MESSAGES = 2_500;
    private static final int MOST_AFTER_THE_FAULTS = 1_000;
    private static final int MOST_NAMED = 12;

    /** What has become of a message. */
    enum Fate { PENDING, DELIVERED, LOST, CUT, DOWN }

    /** One copy of a message. */
    final class Copy {
        private final ObjectNode json = JsonNodeFactory.instance.objectNode();
        private final long sent;

        private Copy(long sent) {
            this.sent = sent;
        }

        void ends(Fate fate) {
            json.put("fate", fate.name().toLowerCase(Locale.ROOT));
        }

        /** Notes that it has reached its receiver, who takes it or not. */
        void arrives(Fate fate, long time) {
            ends(fate);
            json.put("arrived", time).put("arrivedAfter", events.get()).put("arrival", ++arrivals);
        }
    }

    private record Send(List<String> link, long time, int number) {
    }

    private final Map<Send, String> texts = new HashMap<>();
    private final List<Copy> copies = new ArrayList<>();
    private final CallSites sites = new CallSites(RunDetails::isOfSimulator);
    private final AtomicInteger events = new AtomicInteger();
    private int arrivals;

    @Override
    public Runnable placing() {
        events.incrementAndGet();
        return sites.placing();
    }

    /** Returns the code that has logged each event. */
    CallSites sites() {
        return sites;
    }

    /** A test may be in the simulator's package, but not in its jar. */
    private static boolean isOfSimulator(Class<?> type) {
        return type.getPackageName().equals(RunDetails.class.getPackageName()) && Objects.equals(
                type.getProtectionDomain().getCodeSource(), RunDetails.class.getProtectionDomain().getCodeSource());
    }

    /** Takes, among others, the message's number among those on its link in its millisecond; zero if it never left. */
    Copy sent(String from, String to, @Nullable Object message, long time, int number, boolean isDuplicate) {
        Copy copy = new Copy(time);
        String text = StepHistory.text(message);
        texts.put(new Send(List.of(from, to), time, number), text);
        copy.json.put("from", from).put("to", to).put("text", text)
                .put("sent", time).put("sentAfter", events.get());
        if (isDuplicate) {
            copy.json.put("duplicate", true);
        }
        copy.ends(Fate.PENDING);
        copies.add(copy);
        return copy;
    }

    /** Returns rows that name the messages of a schedule's last losses, duplicates and delays, each after a line break. */
    String messagesOf(Schedule schedule) {
        List<Event> faults = schedule.events().stream().filter(event -> event.kind().isOfLink()).toList();
        if (faults.size() > MOST_NAMED) {
            faults = faults.stream().filter(event -> event.kind() != Kind.DELAY).toList();
        }
        StringBuilder rows = new StringBuilder();
        for (Event fault : faults.subList(Math.max(0, faults.size() - MOST_NAMED), faults.size())) {
            String text = texts.get(new Send(fault.names(), fault.time(), Math.max(1, fault.send())));
            if (text != null) {
                rows.append("\n  %-10s%s: %s".formatted(rows.isEmpty() ? "messages" : "", fault, text));
            }
        }
        return rows.toString();
    }

    /** Returns the record {@code source.simulation} of a kept trace, which formats.md describes. */
    ObjectNode json(List<String> nodes, Schedule schedule, List<Long> times, long end, boolean restarts) {
        ObjectNode run = JsonNodeFactory.instance.objectNode();
        nodes.forEach(run.putArray("nodes")::add);
        times.forEach(run.putArray("times")::add);
        // In virtual time the last task may come before the end of the schedule.
        long until = Math.max(end, schedule.end());
        run.put("end", until);
        schedule.healthy().ifPresent(healthy -> run.put("faultsEnd", healthy.time()));

        long faultsEnd = schedule.healthy().map(Event::time).orElse(Long.MAX_VALUE);
        int underFaults = (int) copies.stream().filter(copy -> copy.sent < faultsEnd).count();
        int last = Math.min(copies.size(), underFaults + MOST_AFTER_THE_FAULTS);
        List<Copy> shown = copies.subList(Math.max(0, last - MOST_MESSAGES), last);
        run.put("omitted", copies.size() - shown.size());
        ArrayNode messages = run.putArray("messages");
        shown.forEach(copy -> messages.add(copy.json));

        ArrayNode faults = run.putArray("faults");
        LinkFaults links = new LinkFaults(schedule, false);
        for (Event event : schedule.events()) {
            boolean isShown = switch (event.kind()) {
                case CRASH, PARTITION, CUT, HOLD, DEAF, MUTE, EPOCH, QUORUM -> true;
                case REQUEST, LOSE, DUPLICATE, DELAY, HEALTHY -> false;
            };
            if (isShown && event.time() <= until) {
                boolean isForEver = event.kind() == Kind.CRASH && !restarts;
                ObjectNode fault = faults.addObject();
                fault.put("kind", event.kind().word());
                event.names().forEach(fault.putArray("nodes")::add);
                fault.put("from", event.time()).put("until", isForEver ? until : Math.min(until, links.endOf(event)));
            }
        }
        return run;
    }
}
