package dev.synod.spec.source;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Replaces by blanks what the parser does not read. All other text keeps its offset. */
@NullMarked
public final class CodeText {
    /** Where the parser begins to read. Nothing before it is TLA+, so that no comment can begin there. */
    private static final Pattern HEADER = Pattern.compile("-{4,} *MODULE");

    private CodeText() {
    }

    /** Blanks the comments of a module, and all that stands before its first line. */
    public static String ofModule(String module) {
        Matcher header = HEADER.matcher(module);
        int start = header.find() ? header.start() : 0;
        return module.substring(0, start).replaceAll("[^\\n]", " ") + withoutComments(module.substring(start));
    }

    /** Blanks the comments of a module or a configuration. Strings and line breaks stay. */
    public static String withoutComments(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        int depth = 0;
        boolean string = false;
        int at = 0;
        while (at < text.length()) {
            char character = text.charAt(at);
            if (string) {
                plain.append(character);
                if (character == '\\' && at + 1 < text.length()) {
                    plain.append(text.charAt(++at));
                } else if (character == '"' || character == '\n') {
                    string = false;
                }
            } else if (character == '(' && text.startsWith("(*", at)) {
                depth++;
                plain.append("  ");
                at++;
            } else if (depth > 0 && character == '*' && text.startsWith("*)", at)) {
                depth--;
                plain.append("  ");
                at++;
            } else if (depth > 0) {
                plain.append(character == '\n' ? '\n' : ' ');
            } else if (character == '\\' && text.startsWith("\\*", at)) {
                while (at < text.length() && !endsLine(text, at)) {
                    plain.append(' ');
                    at++;
                }
                at--;
            } else {
                string = character == '"';
                plain.append(character);
            }
            at++;
        }
        return plain.toString();
    }

    /** The parser also takes a carriage return alone for the end of a line. */
    private static boolean endsLine(String text, int at) {
        return text.charAt(at) == '\n' || text.charAt(at) == '\r' && !text.startsWith("\n", at + 1);
    }
}
