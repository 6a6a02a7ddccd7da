package dev.synod.trace.reader;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A regular expression whose named groups are the fields of a record. It also takes what Python, Go and JavaScript allow and Java does
 * not: {@code (?P<name>...)}, underscores in names, and braces that are no quantifier.
 */
@NullMarked
final class NamedGroups {
    private static final Pattern TOKEN = Pattern.compile(
            "\\\\Q.*?\\\\E|\\\\[pPx]\\{\\w*}|\\\\.|\\[\\^?]?(?:\\\\.|[^]\\\\])*+]|\\{\\d+(?:,\\d*)?}|(\\{)|\\(\\?P?<([A-Za-z_][\\w.-]*)>");
    /** How many characters a match may look at, besides this many for each character of the text. */
    private static final long STEPS = 20_000_000;
    private static final long STEPS_A_CHARACTER = 1_000;

    private final String source;
    private final Pattern pattern;
    private final List<String> names = new ArrayList<>();

    NamedGroups(String source) throws Mismatch {
        this.source = source;
        String java = TOKEN.matcher(source).replaceAll(token -> {
            if (token.group(2) == null) {
                return Matcher.quoteReplacement(token.group(1) == null ? token.group() : "\\{");
            }
            names.add(token.group(2));
            return "(?<g" + (names.size() - 1) + ">";
        });
        try {
            pattern = Pattern.compile(java, Pattern.MULTILINE);
        } catch (PatternSyntaxException e) {
            throw new Mismatch(source + " (" + e.getDescription() + ")", "a regular expression");
        }
    }

    /** A match: the groups that took part in it, and where it is in the text. */
    record Match(ObjectNode fields, int start, int end) {}

    List<String> names() {
        return names;
    }

    /** Returns the first match from an index on; null if there is none. */
    @Nullable Match find(String text, int from) throws Mismatch {
        Matcher matcher = pattern.matcher(new Metered(text));
        try {
            if (!matcher.find(from)) {
                return null;
            }
        } catch (StackOverflowError | IllegalStateException e) {
            throw new Mismatch("text on which " + source + " backtracks too much", "a simpler regular expression");
        }
        ObjectNode fields = JsonTrees.NODES.objectNode();
        for (int i = 0; i < names.size(); i++) {
            String group = matcher.group("g" + i);
            if (group != null) {
                fields.set(names.get(i), new BareWord(group));
            }
        }
        return new Match(fields, matcher.start(), matcher.end());
    }

    @Override
    public String toString() {
        return source;
    }

    /** A text that refuses to be looked at without end. */
    private static final class Metered implements CharSequence {
        private final String text;
        private long left;

        Metered(String text) {
            this.text = text;
            left = STEPS + Math.min(STEPS * 10, STEPS_A_CHARACTER * text.length());
        }

        @Override
        public char charAt(int index) {
            if (left-- < 0) {
                throw new IllegalStateException("too many steps");
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
