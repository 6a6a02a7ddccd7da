package dev.synod.trace;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** How an enum constant such as {@code IN_DOUBT} is written as a string of the specification. */
@NullMarked
public enum EnumSpelling {
    /** {@code "inDoubt"}, the default in traces. */
    LOWER_CAMEL,
    /** {@code "InDoubt"}. */
    UPPER_CAMEL,
    /** {@code "in_doubt"}. */
    LOWER_CASE,
    /** {@code "IN_DOUBT"}: the name as it is declared. */
    NAME;

    private static final ClassValue<Value[][]> VALUES = new ClassValue<>() {
        @Override
        protected Value[][] computeValue(Class<?> type) {
            return Arrays.stream(values()).map(spelling -> Arrays.stream(type.getEnumConstants())
                    .map(constant -> Value.of(spelling.spell(((Enum<?>) constant).name()))).toArray(Value[]::new)).toArray(Value[][]::new);
        }
    };

    @SuppressWarnings("EnumOrdinal")
    Value of(Enum<?> constant) {
        return VALUES.get(constant.getDeclaringClass())[ordinal()][constant.ordinal()];
    }

    private String spell(String name) {
        return switch (this) {
            case NAME -> name;
            case LOWER_CASE -> name.toLowerCase(Locale.ROOT);
            case LOWER_CAMEL, UPPER_CAMEL -> camelCase(name);
        };
    }

    private String camelCase(String name) {
        StringBuilder text = new StringBuilder();
        boolean capital = this == UPPER_CAMEL;
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c == '_') {
                capital |= text.length() > 0;
            } else {
                text.append(capital ? Character.toUpperCase(c) : Character.toLowerCase(c));
                capital = false;
            }
        }
        return text.toString();
    }
}
