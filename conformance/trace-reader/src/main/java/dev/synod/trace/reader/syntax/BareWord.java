package dev.synod.trace.reader.syntax;

import java.math.BigInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.BooleanNode;
import synod.shaded.jackson.databind.node.StringNode;

/** A value of a text log that is not in quotes. Without a type it is an integer or a truth value if it looks like one. */
@NullMarked
public final class BareWord extends StringNode {
    private static final long serialVersionUID = 1L;
    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9]\\d{0," + (InputLimits.DIGITS - 1) + "}");

    private final @Nullable String cutFrom;

    /** Creates a whole word. */
    public BareWord(String text) {
        this(text, null);
    }

    /** Creates the value of a group that may have taken only a part of a number or a word. */
    BareWord(String text, @Nullable String cutFrom) {
        super(text);
        this.cutFrom = cutFrom;
    }

    /** Returns the text of which this is only a part; null if it is whole. */
    @Nullable String cutFrom() {
        return cutFrom;
    }

    /** Returns the JSON value that the word looks like. */
    JsonNode guessed() {
        String text = stringValue(null);
        return INTEGER.matcher(text).matches() ? JsonTrees.integer(new BigInteger(text))
                : text.equals("true") || text.equals("false") ? BooleanNode.valueOf(text.equals("true")) : new StringNode(text);
    }
}
