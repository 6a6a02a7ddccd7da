package dev.synod.replay;

import dev.synod.trace.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Compares the value that a skipped step logs for a variable with the value in an instance. The two may differ by the elements
 * and entries of outsiders, of whom the instance knows nothing.
 *
 * @param namesOutsider whether an element or a key is an outsider's
 */
@NullMarked
record SharedValues(Predicate<Value> namesOutsider) {

    /** Returns whether a logged value or change leaves all that the instance knows as it is. */
    boolean keeps(Value logged, Value known) {
        return switch (logged) {
            case Value.Unlogged _ -> true;
            case Value.Except change -> agree(change.changed(), known) && change.gone().stream().allMatch(namesOutsider);
            case Value.Partial some -> agree(some.entries(), known);
            case Value.Updates changes -> changes.updates().stream().allMatch(this::concernsOutsiders);
            default -> projection(logged).equals(projection(known));
        };
    }

    /** Returns the same for the entry of one node. The instance knows nothing of a node that its function lacks. */
    boolean keepsAt(String node, Value logged, Value function) {
        return entries(function).stream().filter(entry -> InstanceConstants.name(entry.key()).equals(node))
                .allMatch(entry -> keeps(logged, entry.value()));
    }

    /** Returns the entries of a function in any of its forms; none for another value. */
    private static List<Value.Entry> entries(Value value) {
        return switch (value) {
            case Value.Fun function -> function.entries();
            case Value.Rec record -> record.fields().entrySet().stream()
                    .map(field -> new Value.Entry(Value.of(field.getKey()), field.getValue())).toList();
            case Value.Tup(List<Value> elements) -> IntStream.range(0, elements.size())
                    .mapToObj(index -> new Value.Entry(Value.of(index + 1), elements.get(index))).toList();
            default -> List.of();
        };
    }

    private boolean agree(List<Value.Entry> entries, Value known) {
        return projection(known) instanceof Map<?, ?> function && function.entrySet().containsAll(projection(entries).entrySet());
    }

    private boolean concernsOutsiders(Value.Update update) {
        return update.path().stream().anyMatch(namesOutsider) || switch (update.operation()) {
            case UNCHANGED -> true;
            case ADD_ELEMENTS -> update.argument() instanceof Value.SetOf added && added.elements().stream().allMatch(namesOutsider);
            case ADD_ELEMENT, REMOVE_ELEMENT, APPEND_ELEMENT, REMOVE_KEY, ADD_TO_BAG, REMOVE_FROM_BAG ->
                    namesOutsider.test(update.argument());
            case REPLACE, CLEAR, CLEAR_BAG, UPDATE_RECORD, ADD, SUBTRACT -> false;
        };
    }

    /** Returns a value without the outsiders' parts, in a form that is equal for all ways of writing the value. */
    private Object projection(Value value) {
        return switch (value) {
            case Value.SetOf set -> set.elements().stream().filter(namesOutsider.negate()).map(this::projection)
                    .collect(Collectors.toSet());
            case Value.Fun _, Value.Rec _, Value.Tup _ -> projection(entries(value));
            default -> InstanceConstants.name(value);
        };
    }

    private Map<Object, Object> projection(List<Value.Entry> entries) {
        Map<Object, Object> function = new HashMap<>();
        entries.stream().filter(entry -> !namesOutsider.test(entry.key()))
                .forEach(entry -> function.put(projection(entry.key()), projection(entry.value())));
        return function;
    }
}
