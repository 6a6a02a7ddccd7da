package dev.synod.replay;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.ForwardingTrace;
import dev.synod.trace.reader.TraceSource;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Leaves out the fields that an ALIAS has added to the states of TLC's counterexample. */
@NullMarked
final class AliasedStates extends ForwardingTrace {
    private final List<String> variables;

    private AliasedStates(TraceSource source, List<String> variables) {
        super(source);
        this.variables = variables;
    }

    /** Returns a trace without such fields. One that has no variable at all stays as it is, and is refused. */
    static TraceSource plain(TraceSource trace, SpecEngine checker) {
        List<String> fields = trace.header().shared();
        List<String> variables = Value.of("TLC").equals(trace.header().source().get("tool")) ? checker.outline().variables() : fields;
        return variables.containsAll(fields) || Collections.disjoint(variables, fields) ? trace : new AliasedStates(trace, variables);
    }

    @Override
    public TraceHeader header() {
        TraceHeader header = source.header();
        List<String> shared = header.shared().stream().filter(variables::contains).toList();
        return header.withInitial(kept(header.initial())).withShared(shared);
    }

    @Override
    public @Nullable TraceEvent next() {
        TraceEvent event = source.next();
        return event == null ? null : event.withState(kept(event.state()));
    }

    @Override
    public List<String> notes() {
        return Stream.concat(source.notes().stream(), Stream.of("these fields are not variables, as from an ALIAS, and are not checked: "
                + source.header().shared().stream().filter(name -> !variables.contains(name)).collect(Collectors.joining(", ")))).toList();
    }

    private Map<String, Value> kept(Map<String, Value> state) {
        Map<String, Value> kept = new LinkedHashMap<>(state);
        kept.keySet().retainAll(variables);
        return kept;
    }
}
