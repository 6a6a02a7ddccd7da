package dev.synod.tlc;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lexical rules that TLA+ modules and TLC configurations share. */
public final class TlaSource {

    /** Where the parser begins to read. Nothing before it is TLA+, so that no comment can begin there. */
    private static final Pattern HEADER = Pattern.compile("-{4,} *MODULE");

    private TlaSource() {
    }

    /**
     * Replaces by blanks what the parser does not read of a module: comments, and all that stands before its first line. That line is
     * read also where it seems to stand in a comment.
     *
     * @param module the text of a module
     * @return text of the same length without comments; never null
     */
    public static String ofModule(String module) {
        Matcher header = HEADER.matcher(module);
        int start = header.find() ? header.start() : 0;
        return module.substring(0, start).replaceAll("[^\\n]", " ") + withoutComments(module.substring(start));
    }

    /**
     * Replaces comments by blanks: {@code \*} to the end of the line, and {@code (* *)}, which nest. Text inside
     * strings stays, and so do line breaks.
     *
     * @param text the text of a module or a configuration
     * @return text of the same length without comments; never null
     */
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
