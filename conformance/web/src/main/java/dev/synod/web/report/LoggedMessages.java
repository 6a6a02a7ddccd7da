package dev.synod.web.report;

import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import dev.synod.web.report.Messages.Arrival;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the events that receive what a trace logs under {@code sent}. An event receives a message that was sent to its
 * node and is among its arguments. What {@link Messages} infers from clocks and states only chooses among logged sends.
 */
@NullMarked
final class LoggedMessages {
    /** A value without parts may be anything, so it is taken for a message only under these names. */
    private static final Set<String> MESSAGE_PARAMETERS = Set.of("m", "msg", "message");
    /** Only the latest of equal messages are compared, so that heartbeats do not take quadratic time. */
    private static final int MOST_COPIES = 200;

    /** A message with its addressee, which is null if it is not logged. */
    private record Letter(@Nullable String to, String message) {}

    /** One copy of a message. Its count is that of the sender's own clock, or 0 without clocks. */
    private static final class Copy {
        private final int row;
        private final String sender;
        private final long count;
        private final Letter letter;
        private boolean received;
        private boolean perhapsReceived;

        Copy(int row, TraceEvent event, Letter letter) {
            this.row = row;
            this.sender = event.node();
            this.count = event.clock() == null ? 0 : event.clock().getOrDefault(sender, 0L);
            this.letter = letter;
        }

        boolean isFor(TraceEvent event) {
            boolean isEarlier = event.clock() == null || count <= event.clock().getOrDefault(sender, 0L);
            return isEarlier && (letter.to() == null || letter.to().equals(event.node()));
        }
    }

    private final @Nullable String nullConstant;
    private final Map<Letter, List<Copy>> copies = new HashMap<>();
    private final List<List<Copy>> sentIn = new ArrayList<>();
    private final List<Integer> sources = new ArrayList<>();
    private final List<Arrival> arrivals = new ArrayList<>();
    private final List<List<Integer>> further = new ArrayList<>();
    /** The latest row of each sender that each receiver has received from. */
    private final Map<List<String>, Integer> latest = new HashMap<>();
    /** The last row that does not log its arguments, and so may have received anything. */
    private int lastWithoutArguments = Messages.NONE;
    private boolean isAnyAnArgument;

    LoggedMessages(@Nullable String nullConstant) {
        this.nullConstant = nullConstant;
    }

    /** Returns whether no event has logged a message. */
    boolean isEmpty() {
        return copies.isEmpty();
    }

    /**
     * Takes the next event.
     *
     * @param inferred the row that sent what it receives according to clocks and states, or {@link Messages#NONE}
     */
    void event(TraceEvent event, int inferred) {
        int row = sentIn.size();
        List<Copy> sent = new ArrayList<>();
        for (SentMessage each : event.sent()) {
            String message = Canonical.of(each.message(), nullConstant);
            if (each.to().isEmpty()) {
                sent.add(new Copy(row, event, new Letter(null, message)));
            }
            each.to().forEach(node -> sent.add(new Copy(row, event, new Letter(name(node), message))));
        }
        List<Copy> received = isEmpty() ? List.of() : receivedBy(event, inferred, sent);
        sources.add(received.isEmpty() ? Messages.NONE : received.get(0).row);
        arrivals.add(received.isEmpty() ? Arrival.PLAIN : arrival(received.get(0), event.node()));
        received.stream().skip(1).forEach(copy -> further.add(List.of(copy.row, row)));
        received.forEach(copy -> copy.received = true);
        if (event.args() == null && received.isEmpty()) {
            lastWithoutArguments = row;
        }
        sent.forEach(copy -> copies.computeIfAbsent(copy.letter, letter -> new ArrayList<>(1)).add(copy));
        sentIn.add(List.copyOf(sent));
    }

    private List<Copy> receivedBy(TraceEvent event, int inferred, List<Copy> sent) {
        List<Copy> hinted = inferred == Messages.NONE ? List.of()
                : sentIn.get(inferred).stream().filter(copy -> copy.isFor(event)).toList();
        Map<String, Value> arguments = event.args() == null ? Map.of() : event.args();
        List<Copy> received = new ArrayList<>();
        for (Map.Entry<String, Value> argument : arguments.entrySet()) {
            String message = Canonical.of(argument.getValue(), nullConstant);
            boolean isSentHere = sent.stream().anyMatch(copy -> copy.letter.equals(new Letter(null, message)));
            if (!isSentHere && (Canonical.isStructured(message) || MESSAGE_PARAMETERS.contains(argument.getKey()))) {
                // Equal messages of several senders are told apart by an argument that names one of them.
                List<Copy> candidates = preferring(copiesOf(message, event), copy -> !copy.sender.equals(event.node())
                        && arguments.values().stream().anyMatch(other -> name(other).equals(copy.sender)));
                Copy hint = hinted.stream().filter(copy -> copy.letter.message().equals(message))
                        .min((a, b) -> Boolean.compare(a.received, b.received)).orElse(null);
                Copy copy = choose(candidates, hint);
                if (copy != null) {
                    received.add(copy);
                    continue;
                }
            }
            received.addAll(inbox(argument.getValue(), event));
        }
        isAnyAnArgument |= !received.isEmpty();
        if (received.isEmpty() && !hinted.isEmpty()) {
            // The message is not logged in the same form at both ends, but the inferred sender did send to this node.
            received.add(hinted.stream().filter(copy -> !copy.received).findFirst().orElse(hinted.get(0)));
        }
        return received;
    }

    /** Returns the messages of a round, if an argument maps senders to what they have sent last. */
    private List<Copy> inbox(Value argument, TraceEvent event) {
        Map<String, Value> bySender = new TreeMap<>();
        if (argument instanceof Value.Fun function) {
            function.entries().forEach(entry -> bySender.put(name(entry.key()), entry.value()));
        } else if (argument instanceof Value.Rec record) {
            bySender.putAll(record.fields());
        }
        List<Copy> received = new ArrayList<>();
        bySender.forEach((sender, message) -> copiesOf(Canonical.of(message, nullConstant), event).stream()
                .filter(copy -> copy.sender.equals(sender)).reduce((earlier, later) -> later).ifPresent(received::add));
        return received;
    }

    private List<Copy> copiesOf(String message, TraceEvent event) {
        List<Copy> all = copies.getOrDefault(new Letter(event.node(), message),
                copies.getOrDefault(new Letter(null, message), List.of()));
        List<Copy> recent = new ArrayList<>(all.subList(Math.max(0, all.size() - MOST_COPIES), all.size()));
        recent.removeIf(copy -> !copy.isFor(event));
        return recent;
    }

    /**
     * Chooses among equal messages the oldest that is still in flight, which explains the receipt without assuming a
     * duplicate; none if its sender is uncertain.
     */
    private static @Nullable Copy choose(List<Copy> candidates, @Nullable Copy hint) {
        if (hint != null && !hint.received) {
            return hint;
        }
        List<Copy> inFlight = preferring(candidates, copy -> !copy.received);
        List<Copy> possible = preferring(inFlight, copy -> hint != null && copy.sender.equals(hint.sender));
        if (possible.isEmpty()) {
            return hint;
        } else if (possible.size() > 1 && possible.stream().map(copy -> copy.sender).distinct().count() > 1) {
            possible.forEach(copy -> copy.perhapsReceived = true);
            return null;
        }
        return possible.stream().filter(copy -> !copy.received).findFirst().orElse(possible.get(possible.size() - 1));
    }

    private static List<Copy> preferring(List<Copy> all, Predicate<Copy> wanted) {
        return all.size() > 1 && all.stream().anyMatch(wanted) ? all.stream().filter(wanted).toList() : all;
    }

    private Arrival arrival(Copy copy, String receiver) {
        List<String> link = List.of(copy.sender, receiver);
        int before = latest.getOrDefault(link, Messages.NONE);
        latest.put(link, Math.max(before, copy.row));
        // A message without an addressee may be read by many nodes, and each of them for the first time.
        if (copy.received && (copy.letter.to() != null || before == copy.row)) {
            return Arrival.REPEATED;
        }
        return copy.row < before ? Arrival.OVERTAKEN : Arrival.PLAIN;
    }

    /** Returns a node as events name it. */
    static String name(Value node) {
        return node instanceof Value.Str text ? text.value() : node.toString();
    }

    /** Returns for each event the row of the event that sent what it received, or {@link Messages#NONE}. */
    List<Integer> sources() {
        return sources;
    }

    /** Returns for each event how that message arrived. */
    List<Arrival> arrivals() {
        return arrivals;
    }

    /** Returns the other messages of events that receive several, each as the rows of its sender and its receiver. */
    List<List<Integer>> further() {
        return further;
    }

    /** Returns the rows of which no message is received; none if the trace does not show what is received. */
    List<Integer> neverReceived() {
        return IntStream.range(Math.max(0, lastWithoutArguments), isAnyAnArgument ? sentIn.size() : 0)
                .filter(row -> !sentIn.get(row).isEmpty()
                        && sentIn.get(row).stream().noneMatch(copy -> copy.received || copy.perhapsReceived))
                .boxed().toList();
    }
}
