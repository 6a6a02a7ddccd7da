package dev.synod.trace.reader.mapping;

import dev.synod.trace.EventDetails;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Applies a replacement to every value of a header or an event, and to every part of these values.
 *
 * @param replacement receives a value whose parts have been replaced already
 */
@NullMarked
public record ValueRewriter(UnaryOperator<Value> replacement) {
    public TraceHeader in(TraceHeader header) {
        return header.withConstants(in(header.constants())).withInitial(in(header.initial()));
    }

    public TraceEvent in(TraceEvent event) {
        EventDetails old = event.details();
        List<EventDetails.Check> checks = old.checks().stream()
                .map(check -> new EventDetails.Check(check.expression(), in(check.value()), check.before())).toList();
        TraceEvent step = new TraceEvent(event.n(), event.node(), event.clock(), event.action(),
                event.args() == null ? null : in(event.args()), in(event.state()),
                old.with(checks, in(old.bindings()), old.othersOpen()), event.sends());
        return event.sent().isEmpty() ? step : step.withSent(event.sent().stream().map(this::in).toList());
    }

    private SentMessage in(SentMessage sent) {
        return new SentMessage(sent.to().stream().map(this::in).toList(), in(sent.message()));
    }

    public Value in(Value value) {
        return replacement.apply(withPartsReplaced(value));
    }

    private Value withPartsReplaced(Value value) {
        if (value instanceof Value.SetOf set) {
            return new Value.SetOf(set.elements().stream().map(this::in).toList());
        } else if (value instanceof Value.Tup tuple) {
            return new Value.Tup(tuple.elements().stream().map(this::in).toList());
        } else if (value instanceof Value.Rec record) {
            return new Value.Rec(in(record.fields()));
        } else if (value instanceof Value.Fun function) {
            return new Value.Fun(function.entries().stream().map(e -> new Value.Entry(in(e.key()), in(e.value()))).toList());
        } else if (value instanceof Value.Partial partial) {
            return new Value.Partial(partial.entries().stream().map(e -> new Value.Entry(in(e.key()), in(e.value()))).toList());
        }
        return value;
    }

    private Map<String, Value> in(Map<String, Value> values) {
        Map<String, Value> all = new LinkedHashMap<>();
        values.forEach((name, value) -> all.put(name, in(value)));
        return all;
    }
}
