package tlc2.tool.repair;

import org.jspecify.annotations.NullMarked;

/** Reads the strings of a configuration as those of a module are read. */
@NullMarked
public final class ConfigStrings {
    private ConfigStrings() {
    }

    /** Returns the characters between the quotes of a literal. The lexer admits six escapes, which mean the same as in Java. */
    public static String characters(String literal, int from, int to) {
        return literal.substring(from, to).translateEscapes();
    }
}
