package dev.synod.trace.reader.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * A regular expression whose named groups are the fields of a record. It also takes what Python, Go and JavaScript allow and Java does
 * not: {@code (?P<name>...)}, underscores in names, and braces that are no quantifier.
 */
@NullMarked
public final class NamedGroups {
    private static final Pattern TOKEN = Pattern.compile(
            "\\\\Q.*?\\\\E|\\\\[pPx]\\{\\w*}|\\\\.|\\[\\^?]?(?:\\\\.|[^]\\\\])*+]|\\{\\d+(?:,\\d*)?}|(\\{)|\\(\\?P?<([A-Za-z_][\\w.-]*)>");
    private static final Pattern BRACKET = Pattern.compile(
            "\\\\Q.*?\\\\E|\\\\.|\\[\\^?]?(?:\\\\.|[^]\\\\])*+]|\\((?:\\?P?<([A-Za-z_][\\w.-]*)>)?|\\)");
    private static final Pattern WORD = Pattern.compile("\\p{L}{2}");
    /** How many characters a match may look at, besides this many for each character of the text. */
    private static final long STEPS = 20_000_000;
    private static final long STEPS_A_CHARACTER = 1_000;

    private final String source;
    private final Pattern pattern;
    private final List<String> names = new ArrayList<>();

    public NamedGroups(String source) throws Mismatch {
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
    public record Match(ObjectNode fields, int start, int end) {}

    public List<String> names() {
        return names;
    }

    /** Returns the first match from an index on; null if there is none. */
    public @Nullable Match find(String text, int from) throws Mismatch {
        Matcher matcher = match(text, from);
        if (matcher == null) {
            return null;
        }
        ObjectNode fields = JsonTrees.NODES.objectNode();
        for (int i = 0; i < names.size(); i++) {
            String group = matcher.group("g" + i);
            if (group != null) {
                fields.set(names.get(i), new BareWord(group, cutFrom(text, matcher, "g" + i)));
            }
        }
        return new Match(fields, matcher.start(), matcher.end());
    }

    private @Nullable Matcher match(String text, int from) throws Mismatch {
        Matcher matcher = pattern.matcher(new Metered(text));
        try {
            return matcher.find(from) ? matcher : null;
        } catch (StackOverflowError | IllegalStateException e) {
            throw new Mismatch("text on which " + source + " backtracks too much", "a simpler regular expression");
        }
    }

    /** Returns the number or word of which a group has taken a part while the pattern ignores the rest; null if there is none. */
    private @Nullable String cutFrom(String text, Matcher found, String group) throws Mismatch {
        for (int rest : Tokens.continuations(text, found.start(group), found.end(group))) {
            // Digits behind a separator are not ignored if another group reads them.
            int last = rest == found.end(group) && !Character.isLetterOrDigit(text.charAt(rest)) ? rest + 1 : rest;
            if (IntStream.range(0, names.size()).noneMatch(i -> found.start("g" + i) <= last && rest < found.end("g" + i))
                    && isIgnored(text, rest, found, group)) {
                return Tokens.around(text, found.start(group), found.end(group));
            }
        }
        return null;
    }

    /** Returns whether the match would be the same with any other character at an index. */
    private boolean isIgnored(String text, int index, Matcher found, String group) throws Mismatch {
        Matcher other = match(text.substring(0, index) + '\u0001' + text.substring(index + 1), found.start());
        return other != null && other.start() == found.start() && other.end() == found.end() && other.start(group) == found.start(group)
                && other.end(group) == found.end(group);
    }

    /**
     * Returns a pattern that more lines match.
     *
     * @param last    the group after which it ends; null if it is not to end early
     * @param relaxed the groups that may also match any other word
     */
    public NamedGroups loosened(@Nullable String last, Predicate<String> relaxed) throws Mismatch {
        StringBuilder text = new StringBuilder();
        List<String> open = new ArrayList<>();
        Matcher token = BRACKET.matcher(source);
        while (token.find()) {
            token.appendReplacement(text, "");
            if (token.group().startsWith("(")) {
                open.add(token.group(1) == null ? "" : token.group(1));
            }
            String closed = token.group().equals(")") && !open.isEmpty() ? open.remove(open.size() - 1) : "";
            text.append(!closed.isEmpty() && relaxed.test(closed) ? "|\\S*)" : token.group());
            if (closed.equals(last)) {
                return new NamedGroups(text + ")".repeat(open.size()));
            }
        }
        return new NamedGroups(token.appendTail(text).toString());
    }

    /** Returns whether the pattern spells out a word outside of its named groups. */
    public boolean hasWords() {
        return WORD.matcher(source.replaceAll("\\(\\?P?<[^)]*+\\)|\\\\.|\\[[^]]*+]", " ")).find();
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
