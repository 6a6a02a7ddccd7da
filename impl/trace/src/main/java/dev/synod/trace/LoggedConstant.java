package dev.synod.trace;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A constant whose value is the set of the ids that a run logs.
 *
 * @param type      the class of the ids, or null
 * @param arguments the arguments whose values are ids, as {@code j} or {@code Submit.j}
 */
@NullMarked
record LoggedConstant(String name, @Nullable Class<?> type, List<String> arguments) {

    /** Collects the ids of one trace. Any thread may use it. */
    static final class Ids {
        private final List<LoggedConstant> constants;
        private final ValueConversion conversion;
        private final Map<String, Set<Value>> ids = new HashMap<>();

        Ids(List<LoggedConstant> constants, ValueConversion conversion) {
            this.constants = constants;
            this.conversion = conversion;
        }

        /** Returns the value of an object, and notes the ids in it. */
        Value convert(@Nullable Object object) {
            return conversion.of(object, constants.isEmpty() ? null : this::object);
        }

        void object(Object object) {
            for (LoggedConstant constant : constants) {
                if (constant.type != null && constant.type.isInstance(object)) {
                    add(constant, conversion.of(object));
                }
            }
        }

        void argument(String action, String argument, Value value) {
            for (LoggedConstant constant : constants) {
                if (constant.arguments.contains(argument) || constant.arguments.contains(action + "." + argument)) {
                    add(constant, value);
                }
            }
        }

        private synchronized void add(LoggedConstant constant, Value id) {
            if (!id.equals(Value.NULL)) {
                ids.computeIfAbsent(constant.name, key -> new LinkedHashSet<>()).add(id);
            }
        }

        synchronized int size() {
            int size = 0;
            for (Set<Value> some : ids.values()) {
                size += some.size();
            }
            return size;
        }

        /** Returns a header with the sets. Its source names them, so that the traces of several processes can be merged. */
        synchronized TraceHeader addedTo(TraceHeader header) {
            Map<String, Value> values = new LinkedHashMap<>(header.constants());
            for (LoggedConstant constant : constants) {
                Set<Value> all = new LinkedHashSet<>(values.get(constant.name) instanceof Value.SetOf given ? given.elements() : List.of());
                all.addAll(ids.getOrDefault(constant.name, Set.of()));
                values.put(constant.name, Value.set(all));
            }
            Map<String, Value> source = new LinkedHashMap<>(header.source());
            source.put("loggedConstants", Value.set(constants.stream().map(constant -> Value.of(constant.name)).distinct().toList()));
            return header.withConstants(values).withSource(source);
        }
    }
}
