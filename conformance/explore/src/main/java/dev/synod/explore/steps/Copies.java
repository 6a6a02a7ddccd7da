package dev.synod.explore.steps;

import dev.synod.runtime.values.RecordShape;
import dev.synod.runtime.values.Sets;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes equal copies of states and messages that share no number, string or record with the original. Java shares boxed numbers up to
 * 127, and a simulation shares what it passes on, so that {@code ==} in the place of {@code equals} fails only in long or distributed runs.
 */
@NullMarked
final class Copies {

    private static final Class<?> SORTED_SET = Sets.empty().getClass();
    private static final ClassValue<List<Class<?>>> TYPES = new ClassValue<>() {
        @Override
        protected List<Class<?>> computeValue(Class<?> type) {
            return Stream.of(type.getRecordComponents()).<Class<?>>map(RecordComponent::getType).toList();
        }
    };

    private Copies() {
    }

    /** Returns a copy. Only collections declared as a Map, Set or List are copied, since code may rely on the class of others. */
    @SuppressWarnings({"removal", "deprecation", "BoxedPrimitiveConstructor"}) // Only the constructors make a new box for a small number.
    static @Nullable Object of(@Nullable Object value) {
        if (value instanceof Integer number) {
            return new Integer(number);
        } else if (value instanceof Long number) {
            return new Long(number);
        } else if (value instanceof String text) {
            return new String(text.toCharArray());
        } else if (value instanceof Record record) {
            return record(record);
        }
        return value;
    }

    /** Returns a copy of a record. */
    @SuppressWarnings("unchecked") // The shape makes a record of the same class.
    static <R extends Record> R record(R record) {
        RecordShape shape = RecordShape.of(record.getClass());
        @Nullable Object[] values = new Object[shape.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = component(shape.value(record, i), TYPES.get(record.getClass()).get(i));
        }
        return (R) shape.newInstance(values);
    }

    private static @Nullable Object component(@Nullable Object value, Class<?> declared) {
        if (value instanceof Map<?, ?> map && declared == Map.class) {
            Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>();
            map.forEach((key, image) -> copy.put(of(key), of(image)));
            return Collections.unmodifiableMap(copy);
        } else if (value instanceof Set<?> set && declared == Set.class) {
            return SORTED_SET.isInstance(set) ? Sets.copyOf(all(set)) : Collections.unmodifiableSet(new LinkedHashSet<>(all(set)));
        } else if (value instanceof List<?> list && declared == List.class) {
            return Collections.unmodifiableList(all(list));
        }
        return declared.isPrimitive() ? value : of(value);
    }

    private static List<@Nullable Object> all(Collection<?> elements) {
        List<@Nullable Object> copies = new ArrayList<>(elements.size());
        elements.forEach(element -> copies.add(of(element)));
        return copies;
    }
}
