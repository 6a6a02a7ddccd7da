package tlc2.tool.extension;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.UserObj;
import tlc2.value.impl.UserValue;
import tlc2.value.impl.Value;

/**
 * A JSON number that is not a 32-bit integer. Logs often have such numbers in fields that the specification does not read, so reading
 * one is not an error. Computing with it is, and TLC's message then shows it with {@link Launch#JSON_NUMBER}.
 */
@NullMarked
public final class JsonNumber extends UserObj {
    private static final Pattern SHOWN = Pattern.compile(Pattern.quote(Launch.JSON_NUMBER) + "([^)]*)\\)");
    private static final int MOST_ZEROS = 100;

    private final BigDecimal number;

    /** Equal numbers get the same digits, so that their strings are equal too. */
    private JsonNumber(BigDecimal number) {
        BigDecimal shortest = number.stripTrailingZeros();
        this.number = shortest.scale() < 0 && shortest.scale() > -MOST_ZEROS ? shortest.setScale(0) : shortest;
    }

    static Value of(BigDecimal number) {
        try {
            return IntValue.gen(number.intValueExact());
        } catch (ArithmeticException e) {
            return new UserValue(new JsonNumber(number));
        }
    }

    /** Returns the number that a value stands for; null for any other value. */
    static @Nullable BigDecimal in(Value value) {
        return value instanceof UserValue user && user.userObj instanceof JsonNumber json ? json.number : null;
    }

    /** Replaces {@code ToString}, so that the mark does not get into a string. */
    public static Object text(Value value) {
        String text = value.toStringUnchecked();
        return new StringValue(text.contains(Launch.JSON_NUMBER) ? SHOWN.matcher(text).replaceAll("$1") : text);
    }

    @Override
    public int compareTo(Value other) {
        BigDecimal theirs = in(other);
        if (theirs == null) {
            throw unusable();
        }
        return number.compareTo(theirs);
    }

    @Override
    public boolean member(Value element) {
        throw unusable();
    }

    @Override
    public boolean isFinite() {
        throw unusable();
    }

    private RuntimeException unusable() {
        return Launch.error("Attempted to compute with " + this);
    }

    @Override
    public StringBuffer toString(StringBuffer text, int offset, boolean swallow) {
        return text.append(Launch.JSON_NUMBER).append(number).append(')');
    }
}
