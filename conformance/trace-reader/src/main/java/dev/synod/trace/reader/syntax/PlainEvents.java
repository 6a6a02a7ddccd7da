package dev.synod.trace.reader.syntax;

import dev.synod.trace.PlainValues;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads events that are written as {@link TraceWriter} writes them. Of anything else, and of anything that may be wrong, it
 * says nothing, and the JSON parser reads the line: that one alone knows what is an error, and tells where.
 */
public final class PlainEvents extends PlainValues {
    private static final byte[] NODE = ascii(",\"node\":");
    private static final byte[] CLOCK = ascii(",\"clock\":");
    private static final byte[] ACTION = ascii(",\"action\":");
    private static final byte[] ARGS = ascii(",\"args\":");
    private static final byte[] STATE = ascii(",\"state\":");
    private static final byte[] SENT = ascii(",\"sent\":[");
    private static final byte[] START = ascii("{\"n\":");

    private final NameLists nodes = new NameLists(name -> true);
    private final NameLists arguments = new NameLists(name -> true);
    private final NameLists sentKeys = new NameLists(name -> true);
    private final NameLists variables;
    private final String[] names = new String[64];
    private final long[] counts = new long[64];

    /** @param loggable the variables that an event's state may hold */
    public PlainEvents(Set<String> loggable) {
        variables = new NameLists(loggable::contains);
    }

    /**
     * Returns the event on a line, or null if the JSON parser must read it.
     *
     * @param n the number that the event must bear
     */
    public TraceEvent read(byte[] buffer, int start, int length, long n) {
        begin(buffer, start, length);
        try {
            return event(n);
        } catch (NotPlain e) {
            return null;
        }
    }

    private TraceEvent event(long n) {
        expect(START);
        if (number() != n) {
            throw NotPlain.INSTANCE;
        }
        expect(NODE);
        String node = string().value();
        Map<String, Long> clock = null;
        String action = null;
        Map<String, Value> args = null;
        Map<String, Value> state = Map.of();
        if (skip(CLOCK)) {
            clock = clock();
        }
        if (skip(ACTION)) {
            action = string().value();
        }
        if (skip(ARGS)) {
            args = fields(arguments);
            if (args.size() > InputLimits.ARGUMENTS) {
                throw NotPlain.INSTANCE;
            }
        }
        if (skip(STATE)) {
            state = fields(variables);
        }
        TraceEvent event = new TraceEvent(n, node, clock, action, args, state);
        if (skip(SENT)) {
            event = event.withSent(restOfSent());
        }
        expect('}');
        if (!atEnd()) {
            throw NotPlain.INSTANCE;
        }
        return event;
    }

    private List<SentMessage> restOfSent() {
        List<Value> entries = new ArrayList<>(2);
        do {
            entries.add(new Value.Rec(fields(sentKeys)));
        } while (skip(','));
        expect(']');
        try {
            return SentMessage.fromValue(new Value.Tup(entries));
        } catch (IllegalArgumentException e) {
            throw NotPlain.INSTANCE;
        }
    }

    private Map<String, Long> clock() {
        expect('{');
        int size = 0;
        if (!skip('}')) {
            do {
                if (size == counts.length) {
                    throw NotPlain.INSTANCE;
                }
                names[size] = string().value();
                expect(':');
                counts[size] = number();
                size++;
            } while (skip(','));
            expect('}');
        }
        return new ClockEntries(nodes.of(names, 0, size), Arrays.copyOf(counts, size));
    }
}
