package dev.synod.web.report;

import dev.synod.replay.ReplayListener;
import dev.synod.replay.Replayer;
import dev.synod.replay.StateChanges;
import dev.synod.replay.result.ReplayResult;
import dev.synod.spec.library.RuleModules;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.ForwardingTrace;
import dev.synod.trace.reader.TraceSource;
import dev.synod.web.report.Messages.Channel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * Replays a trace and notes what the page shows of each event: what was logged, which event sent what it received, and
 * how the specification's state changed. States are noted as changes, so that a long trace takes no more than what
 * happens in it; they are compressed part by part, and the page reads the parts that it needs.
 */
final class TraceRecord extends ForwardingTrace {
    /** The most events of a trace that are shown, unless chosen otherwise. */
    static final long MOST_EVENTS = 200_000;
    /** How many events a part of the page's data holds. */
    static final int PART = 1_000;
    /** The number of events that are shown behind the last one that was looked at. */
    private static final int BEHIND = 40;

    /** The most digits of a number that is taken for a position in a queue, or for the copies in a bag. */
    private static final int MOST_DIGITS = 6;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final int VALUE = 0;
    private static final int SET = 1;
    private static final int ADDED = 2;
    private static final int REMOVED = 3;
    private static final int GONE = 4;
    private static final int OPEN = 5;

    private final long first;
    private final long most;
    private final Messages messages;
    private final LoggedMessages loggedMessages;
    private final Names nodes = new Names();
    private final Names actions = new Names();
    private final List<Integer> nodeOf = new ArrayList<>();
    private final List<Integer> actionOf = new ArrayList<>();
    private final List<String> eventParts = new ArrayList<>();
    private final List<String> changeParts = new ArrayList<>();
    private final Changes changes = new Changes();
    private ObjectNode events = NODES.objectNode();
    private TraceEvent pending;
    private boolean begun;
    private long leftOut;
    private long lookedAt;

    /** Numbers for texts, in the order in which they come. */
    private static final class Names {
        private final Map<String, Integer> numbers = new LinkedHashMap<>();

        int of(String name) {
            return numbers.computeIfAbsent(name, n -> numbers.size());
        }

        ArrayNode json() {
            ArrayNode array = NODES.arrayNode();
            numbers.keySet().forEach(array::add);
            return array;
        }
    }

    private TraceRecord(TraceSource source, long first, long most) {
        super(source);
        this.first = first;
        this.most = most;
        this.messages = new Messages(source.header().nullConstant());
        this.loggedMessages = new LoggedMessages(source.header().nullConstant());
    }

    /**
     * The result of a trace's replay.
     *
     * @param result  the replay's result
     * @param summary what the page knows of the trace at once
     * @param index   which event is whose, as the page holds it
     * @param events  what was logged, part by part
     * @param changes how the state changed, part by part
     */
    record Recorded(ReplayResult result, ObjectNode summary, String index, List<String> events, List<String> changes) {}

    /**
     * Replays a trace.
     *
     * @param first the number of the first event to be shown
     * @param most  how many events to show at most; the replay goes to the end all the same
     */
    static Recorded of(TraceSource source, Replayer replayer, long first, long most) {
        TraceRecord record = new TraceRecord(source, first, most);
        ReplayResult result = replayer.replay(record, record.listener());
        record.flush();
        record.behind();
        return record.recorded(result);
    }

    /** Returns a trace of which not even the header could be read. */
    static Recorded unusable(String name, String error) {
        return new Recorded(ReplayResult.unusable(name, error), NODES.objectNode().put("rows", 0), null, List.of(),
                List.of());
    }

    private ReplayListener listener() {
        return (count, session) -> {
            if ((pending == null ? 0 : pending.n()) == first - 1) {
                session.changes(changes);
                begin();
            } else if (isShown(pending)) {
                session.changes(changes);
                messages.mayHave(session.possibleArguments(pending));
            }
        };
    }

    /** Ends the first row: the state before all events that are shown. */
    private void begin() {
        messages.begin();
        changes.endOfRow();
        begun = true;
    }

    private boolean isShown(TraceEvent event) {
        return event != null && event.n() >= first && nodeOf.size() < most;
    }

    /** Returns the event by which a run with faults outside its system model has violated an invariant; 0 if there is none. */
    static long recordedViolation(TraceHeader header) {
        return header.source().get("faultsViolateAt") instanceof Value.Str event && event.value().matches("\\d{1,18}")
                ? Long.parseLong(event.value()) : 0;
    }

    /** Records the events after the one at which the replay ended: they show how the run went on. */
    private void behind() {
        lookedAt = nodeOf.size();
        try {
            long violation = recordedViolation(source.header());
            for (long i = 0, last = 0; i < BEHIND || last < violation; i++) {
                TraceEvent event = source.next();
                if (event == null) {
                    break;
                }
                last = event.n();
                pending = event;
                flush();
            }
        } catch (TraceFormatException e) {
            // The verdict is on what came before.
            pending = null;
        }
    }

    private void flush() {
        if (pending == null) {
            return;
        }
        if (!isShown(pending)) {
            leftOut++;
            pending = null;
            return;
        }
        if (!begun) {
            begin();
        }
        nodeOf.add(nodes.of(pending.node()));
        actionOf.add(pending.action() == null ? -1 : actions.of(pending.action()));
        events.withArray("args").add(arguments(pending));
        events.withArray("state").add(logged(pending));
        ObjectNode clock = NODES.objectNode();
        if (pending.clock() != null) {
            pending.clock().forEach(clock::put);
        }
        events.withArray("clock").add(clock);
        events.withArray("line").add(lineOf);
        events.withArray("sent").add(sent(pending));
        messages.event(pending);
        loggedMessages.event(pending, messages.sources().get(nodeOf.size() - 1));
        changes.endOfRow();
        pending = null;
        if (nodeOf.size() % PART == 0) {
            endOfPart();
        }
    }

    private void endOfPart() {
        eventParts.add(Compressed.of(events));
        events = NODES.objectNode();
        changeParts.add(changes.endOfPart());
    }

    private static ArrayNode arguments(TraceEvent event) {
        ArrayNode array = NODES.arrayNode();
        if (event.details().instance() != null) {
            array.add("instance").add(event.details().instance().key().toString());
        }
        if (event.args() != null) {
            event.args().forEach((name, value) -> array.add(name).add(value.toString()));
        }
        return array;
    }

    /** Returns each message of an event, followed by its addressees. */
    private static ArrayNode sent(TraceEvent event) {
        ArrayNode array = NODES.arrayNode();
        event.sent().forEach(each -> array.add(each.message().toString())
                .add(each.to().stream().map(LoggedMessages::name).collect(Collectors.joining(", "))));
        return array;
    }

    private static ArrayNode logged(TraceEvent event) {
        ArrayNode array = NODES.arrayNode();
        event.state().forEach((name, value) -> {
            if (value != Value.UNLOGGED) {
                array.add(name).add(value.toString());
            }
        });
        return array;
    }

    private Recorded recorded(ReplayResult result) {
        if (nodeOf.size() % PART != 0 || changes.isPending()) {
            endOfPart();
        }
        ObjectNode index = NODES.objectNode();
        index.set("nodes", nodes.json());
        index.set("actions", actions.json());
        ints(index.putArray("node"), nodeOf);
        ints(index.putArray("action"), actionOf);
        if (loggedMessages.isEmpty()) {
            arrows(index, messages.sources(), messages.arrivals(), messages.neverReceived());
        } else {
            arrows(index, loggedMessages.sources(), loggedMessages.arrivals(), loggedMessages.neverReceived());
            ArrayNode further = index.putArray("further");
            loggedMessages.further().forEach(rows -> ints(further.addArray(), rows));
        }
        ObjectNode summary = NODES.objectNode();
        summary.put("first", first);
        summary.put("rows", nodeOf.size());
        summary.put("lookedAt", lookedAt);
        summary.put("leftOut", leftOut);
        summary.put("part", PART);
        summary.put("parts", eventParts.size());
        ArrayNode networks = summary.putArray("networks");
        messages.networks().forEach(networks::add);
        return new Recorded(result, summary, Compressed.of(index), eventParts, changeParts);
    }

    private static void arrows(ObjectNode index, List<Integer> sources, List<Messages.Arrival> arrivals, List<Integer> unheard) {
        ints(index.putArray("from"), sources);
        ints(index.putArray("arrival"), arrivals.stream().map(Enum::ordinal).toList());
        ints(index.putArray("unheard"), unheard);
    }

    private static void ints(ArrayNode array, List<Integer> values) {
        values.forEach(v -> array.add(v.intValue()));
    }

    // -- the trace, as the replay reads it ---------------------------------------------------------------------------

    private long lineOf;

    @Override
    public TraceEvent next() {
        flush();
        TraceEvent event = source.next();
        pending = event;
        lineOf = source.line();
        return event;
    }

    // -- the state ---------------------------------------------------------------------------------------------------

    /**
     * The changes of the state as numbers: what happened, to which part, with which text. A part of the data brings along
     * the names that it is the first to use. Its first row, in the first part, is the initial state.
     */
    private final class Changes implements StateChanges {
        private final Map<List<String>, Integer> cells = new HashMap<>();
        private final Map<String, Integer> texts = new HashMap<>();
        private final Map<List<String>, String> values = new HashMap<>();
        /** The functions that begin with an entry that is no message, such as the empty mailbox of node 1. They are no queues. */
        private final Set<List<String>> tables = new HashSet<>();
        private ArrayNode newCells = NODES.arrayNode();
        private ArrayNode newTexts = NODES.arrayNode();
        private ArrayNode rows = NODES.arrayNode();
        private ArrayNode row = NODES.arrayNode();

        @Override
        public void value(List<String> path, String value) {
            row.add(VALUE).add(cell(path)).add(text(value));
            moved(path, values.put(path, value), value);
        }

        @Override
        public void set(List<String> path) {
            row.add(SET).add(cell(path)).add(0);
        }

        @Override
        public void added(List<String> path, String element) {
            row.add(ADDED).add(cell(path)).add(text(element));
            gained(new Channel(path, false), element, 1);
        }

        @Override
        public void removed(List<String> path, String element) {
            row.add(REMOVED).add(cell(path)).add(text(element));
            gained(new Channel(path, false), element, -1);
        }

        @Override
        public void gone(List<String> path) {
            row.add(GONE).add(cell(path)).add(0);
            moved(path, values.remove(path), null);
        }

        @Override
        public void open(String variable) {
            row.add(OPEN).add(cell(List.of(variable))).add(0);
        }

        /** Notes that a value may have left a variable or come to it: a message, or in a bag the number of copies of one. */
        private void moved(List<String> path, String before, String after) {
            List<String> around = path.subList(0, path.size() - 1);
            if (messages.sources().isEmpty() && after != null && !Canonical.isStructured(after)) {
                tables.add(around);
            }
            // A message stays in its queue when it moves up.
            boolean isQueued = count(path.get(path.size() - 1)) > 0 && !tables.contains(around);
            Channel channel = new Channel(isQueued ? around : path, isQueued);
            if (before != null) {
                gained(channel, before, -1);
            }
            if (after != null) {
                gained(channel, after, 1);
            }
            int counted = count(after) - count(before);
            if (path.size() > 1 && counted != 0) {
                gained(new Channel(around, false), path.get(path.size() - 1), counted);
            }
        }

        private void gained(Channel channel, String text, int more) {
            // The bundled rules have no network: their variables hold commands, which would look like messages.
            if (!RuleModules.SPECS.contains(header().spec())) {
                messages.gained(channel, text, more);
            }
        }

        private int count(String value) {
            boolean isCount = value != null && !value.isEmpty() && value.length() <= MOST_DIGITS;
            for (int i = 0; isCount && i < value.length(); i++) {
                isCount = value.charAt(i) >= '0' && value.charAt(i) <= '9';
            }
            return isCount ? Integer.parseInt(value) : 0;
        }

        private int cell(List<String> path) {
            return cells.computeIfAbsent(path, p -> {
                ArrayNode names = newCells.addArray();
                p.forEach(names::add);
                return cells.size();
            });
        }

        private int text(String value) {
            return texts.computeIfAbsent(value, v -> {
                newTexts.add(v);
                return texts.size();
            });
        }

        void endOfRow() {
            rows.add(row);
            row = NODES.arrayNode();
        }

        boolean isPending() {
            return !rows.isEmpty();
        }

        String endOfPart() {
            ObjectNode part = NODES.objectNode();
            part.set("cells", newCells);
            part.set("texts", newTexts);
            part.set("rows", rows);
            newCells = NODES.arrayNode();
            newTexts = NODES.arrayNode();
            rows = NODES.arrayNode();
            return Compressed.of(part);
        }
    }
}
