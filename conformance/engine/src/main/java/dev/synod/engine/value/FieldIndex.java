package dev.synod.engine.value;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A growing list of elements, divided by the fields that are asked for. Each part is such an index again, and is updated on demand. */
@NullMarked
public final class FieldIndex<T> {
    /** So many elements are not divided further. */
    private static final int FEW = 8;

    /** A field of elements. Equal fields share their part of the index. */
    public interface Field<T> {
        /** Returns its value in an element; null if the element lacks it. */
        @Nullable T of(T element);

        /** Returns the type of its value in an element. */
        Object type(T element);

        /** Returns whether an element of some type may be left out if it does not have the wanted value. */
        boolean excludes(Object type, T wanted);
    }

    private static final class Division<T> {
        private final Map<@Nullable T, FieldIndex<T>> parts = new HashMap<>();
        private final Set<Object> types = new HashSet<>();
        private int size;
    }

    private final List<T> elements = new ArrayList<>(1);
    private @Nullable Map<Field<T>, Division<T>> divisions;

    FieldIndex() {
    }

    int size() {
        return elements.size();
    }

    void add(T element) {
        elements.add(element);
    }

    /** Returns the elements with the wanted values, and perhaps others. The list is valid until the next call. */
    List<T> candidates(Map<? extends Field<T>, T> wanted) {
        FieldIndex<T> index = this;
        for (Map.Entry<? extends Field<T>, T> field : wanted.entrySet()) {
            index = index.size() <= FEW ? index : index.part(field.getKey(), field.getValue());
        }
        return index.elements;
    }

    private FieldIndex<T> part(Field<T> field, T wanted) {
        divisions = divisions == null ? new HashMap<>() : divisions;
        Division<T> division = divisions.computeIfAbsent(field, key -> new Division<>());
        for (; division.size < size(); division.size++) {
            T element = elements.get(division.size);
            division.types.add(field.type(element));
            division.parts.computeIfAbsent(field.of(element), key -> new FieldIndex<>()).add(element);
        }
        return division.types.stream().allMatch(type -> field.excludes(type, wanted))
                ? division.parts.getOrDefault(wanted, new FieldIndex<>()) : this;
    }
}
