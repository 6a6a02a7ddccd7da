package dev.synod.replay;

import dev.synod.trace.EventDetails;
import dev.synod.trace.HeaderOptions;
import dev.synod.trace.Printable;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.ValueRewriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Says which instances an event belongs to, and what each sees of it.
 * <ol>
 * <li>An event with a key is a step of that instance. One without is a <i>shared</i> step, of all instances.
 * <li>A record with the instance's key in its field loses the field. One with another key keeps it, and so is no message of the
 *     specification.
 * <li>A keyed step's message with another key is sent in a stuttering step of that other instance, and so passes only as a retransmission.
 * <li>In a shared step, an instance gets the messages with its key. If there are none, it gets those without a key.
 * </ol>
 *
 * @param name       the field of messages, or the argument of a partitioned trace
 * @param byArgument whether the trace is partitioned: each event has the key as an argument, which the specification sees
 */
@NullMarked
record InstanceEvents(String name, boolean byArgument) {
    /** Returns how a trace is divided; null if it is not. */
    static @Nullable InstanceEvents of(TraceHeader header, @Nullable String by) {
        HeaderOptions.Instances instances = header.options().instances();
        return instances != null ? new InstanceEvents(instances.field(), false) : by == null ? null : new InstanceEvents(by, true);
    }

    /** Returns the key of a step; null for a shared one. */
    @Nullable Value keyOf(TraceEvent event) {
        if (byArgument) {
            return event.args() == null ? null : event.args().get(name);
        }
        EventDetails.Instance instance = event.details().instance();
        return instance == null ? null : instance.key();
    }

    /**
     * Returns the keys that an event names: its own, and then those of its messages.
     *
     * @throws TraceFormatException if one cannot be a key
     */
    Set<Value> keysIn(TraceEvent event, String trace, long line) {
        Value own = keyOf(event);
        // Of other values two may be written in different ways and mean the same.
        if (byArgument && !(own instanceof Value.Str || own instanceof Value.Int)) {
            throw new TraceFormatException(trace, line, 0, own == null ? "an event without the argument " + name : name + " = " + own,
                    "a string or a number that says to which part the event belongs",
                    "Log the argument, or replay the trace as a whole (without --by)");
        }
        Set<Value> keys = keysIn(event);
        for (Value key : keys) {
            if (!isKey(key)) {
                throw new TraceFormatException(trace, line, 0, "the key " + Printable.line(key.toString(), 80) + " of an instance",
                        "a string, a number, or a record or tuple of these", "Log another key, or none for a step of all instances");
            }
        }
        return keys;
    }

    Set<Value> keysIn(TraceEvent event) {
        Set<Value> keys = new LinkedHashSet<>(2);
        keys.add(keyOf(event));
        event.sent().forEach(sent -> keys.add(keyOf(sent)));
        keys.remove(null);
        return keys;
    }

    /**
     * Refuses a new key if the trace also has it as a number in place of a string, or the reverse.
     *
     * @throws TraceFormatException if it does
     */
    static void requireOneType(Value key, Predicate<Value> isKnown, String trace, long line) {
        Value namesake = key instanceof Value.Int number ? Value.of(number.toString())
                : key instanceof Value.Str text && text.value().matches("-?\\d{1,18}") ? Value.of(Long.parseLong(text.value())) : null;
        if (namesake != null && isKnown.test(namesake)) {
            throw new TraceFormatException(trace, line, 0, "the instances " + namesake + " and " + key, "one type for each key",
                    "Log the key with one type in all steps and messages");
        }
    }

    private static boolean isKey(Value value) {
        if (value instanceof Value.Rec record) {
            return record.fields().values().stream().allMatch(InstanceEvents::isKey);
        } else if (value instanceof Value.Tup tuple) {
            return tuple.elements().stream().allMatch(InstanceEvents::isKey);
        }
        return value instanceof Value.Str || value instanceof Value.Int || value instanceof Value.Model || value instanceof Value.Bool;
    }

    /** Returns the key of a message; null if it has none. */
    @Nullable Value keyOf(SentMessage sent) {
        Value message = sent.message();
        if (byArgument) {
            return null;
        } else if (message instanceof Value.Rec record) {
            return record.fields().get(name);
        }
        List<Value.Entry> entries = message instanceof Value.Fun function ? function.entries()
                : message instanceof Value.Partial partial ? partial.entries() : List.of();
        return entries.stream().filter(this::isKeyField).map(Value.Entry::value).findFirst().orElse(null);
    }

    private boolean isKeyField(Value.Entry entry) {
        return entry.key() instanceof Value.Str field && field.value().equals(name);
    }

    /** Returns whether an event is a step of all instances. A stuttering step that only sends messages with keys is none. */
    boolean isShared(TraceEvent event) {
        boolean saysNothing = event.details().stutter() && event.state().isEmpty() && event.details().checks().isEmpty()
                && event.details().bindings().isEmpty() && !hasKeylessMessage(event);
        return keyOf(event) == null && !saysNothing;
    }

    boolean hasKeylessMessage(TraceEvent event) {
        return event.sent().stream().anyMatch(sent -> keyOf(sent) == null);
    }

    /**
     * Returns what an instance sees of an event.
     *
     * @param key       null for an instance that no event has named yet
     * @param takesStep whether the step is the instance's, and not only some of its messages
     */
    TraceEvent seenBy(TraceEvent event, @Nullable Value key, boolean takesStep) {
        if (byArgument) {
            return event;
        }
        boolean isOwn = keyOf(event) != null;
        boolean getsKeyless = takesStep && (isOwn || key == null || event.sent().stream().noneMatch(sent -> key.equals(keyOf(sent))));
        EventDetails details = !takesStep ? new EventDetails(List.of(), Map.of(), false, true, event.details().time()) : event.details();
        if (key != null && details.instance() == null) {
            details = details.withInstance(new EventDetails.Instance(key, Map.of(), false));
        }
        Map<String, Value> args = !takesStep || event.args() == null ? null : withoutKey(event.args(), key);
        TraceEvent seen = new TraceEvent(event.n(), event.node(), event.clock(), takesStep ? event.action() : null, args,
                takesStep ? withoutKey(event.state(), key) : Map.of(), details, event.sends());
        return event.sent().isEmpty() ? seen
                : seen.withSent(messages(event.sent(), key, getsKeyless)).withFailed(messages(event.failed(), key, getsKeyless));
    }

    private List<SentMessage> messages(List<SentMessage> all, @Nullable Value key, boolean getsKeyless) {
        List<SentMessage> own = new ArrayList<>(all.size());
        for (SentMessage sent : all) {
            Value named = keyOf(sent);
            if (named == null ? getsKeyless : named.equals(key)) {
                own.add(new SentMessage(sent.to(), withoutKey(sent.message(), key)));
            }
        }
        return own;
    }

    /** Most values have no key, and these are returned as they are. */
    private Map<String, Value> withoutKey(Map<String, Value> values, @Nullable Value key) {
        if (values.values().stream().noneMatch(value -> hasKey(value, key))) {
            return values;
        }
        Map<String, Value> changed = new LinkedHashMap<>();
        values.forEach((field, value) -> changed.put(field, withoutKey(value, key)));
        return changed;
    }

    private boolean hasKey(Value value, @Nullable Value key) {
        List<Value.Entry> entries = value instanceof Value.Fun function ? function.entries()
                : value instanceof Value.Partial partial ? partial.entries() : List.of();
        Collection<Value> parts = value instanceof Value.Rec record ? record.fields().values()
                : value instanceof Value.SetOf set ? set.elements() : value instanceof Value.Tup tuple ? tuple.elements() : List.of();
        boolean found = key != null && value instanceof Value.Rec record && key.equals(record.fields().get(name));
        for (Value.Entry entry : entries) {
            found = found || isKeyField(entry) && entry.value().equals(key) || hasKey(entry.key(), key) || hasKey(entry.value(), key);
        }
        for (Value part : parts) {
            found = found || hasKey(part, key);
        }
        return found;
    }

    private Value withoutKey(Value whole, @Nullable Value key) {
        return !hasKey(whole, key) ? whole : new ValueRewriter(value -> withoutField(value, key)).in(whole);
    }

    private Value withoutField(Value value, @Nullable Value key) {
        Predicate<Value.Entry> stays = entry -> !(isKeyField(entry) && entry.value().equals(key));
        if (value instanceof Value.Rec record && Objects.equals(key, record.fields().get(name))) {
            Map<String, Value> fields = new LinkedHashMap<>(record.fields());
            fields.remove(name);
            return new Value.Rec(fields);
        } else if (value instanceof Value.Fun function) {
            return new Value.Fun(function.entries().stream().filter(stays).toList());
        }
        return value instanceof Value.Partial partial ? new Value.Partial(partial.entries().stream().filter(stays).toList()) : value;
    }
}
