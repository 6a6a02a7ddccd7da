package dev.synod.trace.reader;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.ValueRewriter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A behaviour in the Informal Trace Format, in the terms of one specification. The format leaves two things open, and the specification
 * decides both before any step is validated: which variable a qualified name of Quint is, and how a variant is represented.
 */
@NullMarked
final class ItfStates extends ForwardingTrace {
    private static final String QUALIFIER = "::";

    private final Map<String, String> names = new LinkedHashMap<>();
    private final ValueRewriter variants;
    private final TraceHeader header;

    /**
     * Creates the view.
     *
     * @param variables  the variables of the specification
     * @param isFunction whether it represents the variant with a tag as a function from the tag, and not as a record
     */
    ItfStates(TraceSource states, List<String> variables, Predicate<String> isFunction) {
        super(states);
        for (String logged : states.header().shared()) {
            String variable = variable(logged, variables);
            if (names.containsValue(variable)) {
                throw new TraceFormatException(name(), 1, 0, logged + ", a second name for the variable " + variable,
                        "one name for each variable", "Say which is which in a mapping with \"log\":\"itf\" (--mapping)");
            }
            names.put(logged, variable);
        }
        variants = new ValueRewriter(value -> variant(value, isFunction));
        TraceHeader given = variants.in(states.header());
        header = given.withShared(List.copyOf(names.values())).withInitial(renamed(given.initial()));
    }

    /** Matches {@code main::C::n} with {@code main_C_n}, {@code C_n} or {@code n}. A name without a match stays, and is refused later. */
    private static String variable(String logged, List<String> variables) {
        List<String> parts = List.of(logged.split(QUALIFIER, -1));
        return IntStream.range(0, parts.size()).mapToObj(from -> String.join("_", parts.subList(from, parts.size())))
                .filter(variables::contains).findFirst().orElse(logged);
    }

    private static Value variant(Value value, Predicate<String> isFunction) {
        Map<String, Value> fields = new HashMap<>(value instanceof Value.Rec record ? record.fields() : Map.of());
        if (value instanceof Value.Partial partial && partial.isRecord()) {
            partial.entries().forEach(entry -> fields.put(((Value.Str) entry.key()).value(), entry.value()));
        }
        Value content = fields.get("value");
        if (fields.size() != 2 || content == null || !(fields.get("tag") instanceof Value.Str tag) || !isFunction.test(tag.value())) {
            return value;
        }
        return value instanceof Value.Partial ? new Value.Partial(List.of(new Value.Entry(tag, content)))
                : Value.rec(Map.of(tag.value(), content));
    }

    private Map<String, Value> renamed(Map<String, Value> state) {
        Map<String, Value> all = new LinkedHashMap<>();
        state.forEach((logged, value) -> all.put(names.getOrDefault(logged, logged), value));
        return all;
    }

    @Override
    public TraceHeader header() {
        return header;
    }

    @Override
    public @Nullable TraceEvent next() {
        TraceEvent event = source.next();
        return event == null ? null : variants.in(event.withState(renamed(event.state())));
    }
}
