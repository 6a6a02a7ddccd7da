package dev.synod.engine.value;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A string or a model value. {@link Atoms} creates them. */
@NullMarked
public final class Atom extends Value {
    /** The rank of a text that occurs neither in the specification nor in its constants. */
    static final int UNRANKED = Integer.MAX_VALUE;

    private final String text;
    private final int rank;
    private final char type;

    Atom(Kind kind, String text, int rank) {
        super(kind);
        this.text = text;
        this.rank = rank;
        this.type = kind == Kind.MODEL && text.length() > 2 && text.charAt(1) == '_' ? text.charAt(0) : 0;
        hash = computeHash();
    }

    /** Returns whether a value is a string. */
    public static boolean isString(@Nullable Value value) {
        return value != null && value.kind() == Kind.STRING;
    }

    /** Returns the text of a value that must be a string. */
    public static String string(Value value) {
        if (!isString(value)) {
            throw ValueText.expected("a string", value);
        }
        return ((Atom) value).text;
    }

    /** Returns the characters of the string, or the name of the model value. */
    public String text() {
        return text;
    }

    int rank() {
        return rank;
    }

    /** Returns the type that TLC reads off a model value's name such as {@code n_1}; zero if it has none. */
    char type() {
        return type;
    }

    @Override
    protected long computeHash() {
        long sum = mix((kind() == Kind.MODEL ? 0 : 3) + 0x2545F4914F6CDD1DL);
        for (int i = 0; i < text.length(); i++) {
            sum = mix(sum + text.charAt(i));
        }
        return sum | 1;
    }

    @Override
    protected boolean equalTo(Value other) {
        return text.equals(((Atom) other).text);
    }
}
