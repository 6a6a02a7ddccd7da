package dev.synod.engine.value;

import org.jspecify.annotations.NullMarked;

/** TRUE or FALSE. There are only these two objects. */
@NullMarked
public final class BoolValue extends Value {
    public static final BoolValue TRUE = new BoolValue(true);
    public static final BoolValue FALSE = new BoolValue(false);

    private final boolean value;

    private BoolValue(boolean value) {
        super(Kind.BOOLEAN);
        this.value = value;
        hash = computeHash();
    }

    /** Returns the value for a Java boolean. */
    public static BoolValue of(boolean value) {
        return value ? TRUE : FALSE;
    }

    /** Returns the truth of a value, which must be a boolean. */
    public static boolean truth(Value value) {
        if (value instanceof BoolValue bool) {
            return bool.value;
        }
        throw ValueText.expected("a boolean", value);
    }

    /** Returns the Java boolean. */
    public boolean value() {
        return value;
    }

    @Override
    protected long computeHash() {
        return value ? 0x51ED270B7F4A7C15L : 0x51ED270B7F4A7C14L;
    }

    @Override
    protected boolean equalTo(Value other) {
        return false;
    }
}
