package dev.synod.trace;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Turns the objects of a program into values. */
public final class ObjectValues {

    private static final ClassValue<List<Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
            List<Method> accessors = new ArrayList<>();
            for (RecordComponent component : type.getRecordComponents()) {
                // A record may be private to the program.
                component.getAccessor().setAccessible(true);
                accessors.add(component.getAccessor());
            }
            return accessors;
        }
    };

    private static final ClassValue<Map<Object, Value>> CONSTANTS = new ClassValue<>() {
        @Override
        protected Map<Object, Value> computeValue(Class<?> type) {
            Map<Object, Value> values = new LinkedHashMap<>();
            for (Object constant : type.getEnumConstants()) {
                values.put(constant, Value.of(lowerCamelCase(((Enum<?>) constant).name())));
            }
            return values;
        }
    };

    private ObjectValues() {
    }

    /**
     * Returns the value that an object of a program has in a specification: integers, truth values and strings are themselves; a
     * constant of an enum is its name in lower camel case; null and an empty {@link java.util.Optional} are the null constant;
     * sets, lists and arrays, and maps are sets, tuples, and functions; a record is a record; a {@code Value} is what it is.
     *
     * @throws IllegalArgumentException if it is of another class
     */
    public static Value of(Object object) {
        if (object == null) {
            return Value.NULL;
        } else if (object instanceof Value value) {
            return value;
        } else if (object instanceof String || object instanceof Character) {
            return Value.of(object.toString());
        } else if (object instanceof Integer || object instanceof Long || object instanceof Short || object instanceof Byte) {
            return Value.of(((Number) object).longValue());
        } else if (object instanceof Boolean truth) {
            return Value.of(truth.booleanValue());
        } else if (object instanceof Enum<?> constant) {
            return CONSTANTS.get(constant.getDeclaringClass()).get(constant);
        } else if (object instanceof Set<?> set) {
            return new Value.SetOf(all(set));
        } else if (object instanceof Collection<?> list) {
            return new Value.Tup(all(list));
        } else if (object instanceof Object[] array) {
            return new Value.Tup(all(Arrays.asList(array)));
        } else if (object instanceof Map<?, ?> map) {
            List<Value.Entry> entries = new ArrayList<>(map.size());
            map.forEach((key, value) -> entries.add(new Value.Entry(of(key), of(value))));
            return new Value.Fun(entries);
        } else if (object instanceof Record record) {
            return record(record);
        } else if (object instanceof Optional<?> optional) {
            return of(optional.orElse(null));
        } else if (object instanceof BigInteger big) {
            return new Value.BigInt(big);
        }
        throw new IllegalArgumentException("A " + object.getClass().getName() + " has no value in a specification. Use integers,"
                + " truth values, strings, constants of enums, records, lists, sets, maps and Optional, or a Value.");
    }

    /**
     * Returns a record or function of which only the given fields or keys are known.
     *
     * @throws IllegalArgumentException if a key or value is of a class that {@link #of} does not take
     */
    public static Value partial(Map<?, ?> known) {
        return new Value.Partial(((Value.Fun) of(known)).entries());
    }

    private static Value record(Record record) {
        Map<String, Value> fields = new LinkedHashMap<>();
        for (Method accessor : ACCESSORS.get(record.getClass())) {
            try {
                fields.put(accessor.getName(), of(accessor.invoke(record)));
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException("The component " + accessor.getName() + " of the record "
                        + record.getClass().getName() + " cannot be read.", e);
            }
        }
        return new Value.Rec(fields);
    }

    private static List<Value> all(Collection<?> objects) {
        List<Value> values = new ArrayList<>(objects.size());
        for (Object object : objects) {
            values.add(of(object));
        }
        return values;
    }

    private static String lowerCamelCase(String constant) {
        StringBuilder name = new StringBuilder();
        boolean capital = false;
        for (char c : constant.toCharArray()) {
            if (c == '_') {
                capital = name.length() > 0;
            } else {
                name.append(capital ? Character.toUpperCase(c) : Character.toLowerCase(c));
                capital = false;
            }
        }
        return name.toString();
    }
}
