package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Place;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An algorithm or the formulas of a module, as the user wrote them. Comments and the translation are blanked out, so
 * the lines are those of the file.
 *
 * @param namesFrom the offset from which the translation's variables and actions are in scope
 */
@NullMarked
record WrittenText(String file, String text, int namesFrom) {
    /** A word is no name in a string, in {@code r.field}, in {@code [field |-> 1]} or in {@code [field : S]}. */
    private static final Pattern NO_NAME =
            Pattern.compile(PlainStrings.STRING + "|(?<!\\.)\\.\\s*\\w+|[\\[,]\\s*\\w+\\s*(?:\\|->|:(?![>:]))");
    /** The head of a definition, up to its {@code ==}. */
    private static final String HEAD = "\\b\\w+\\s*(?:\\([^()]*\\))?\\s*==(?!=)";

    Stream<MatchResult> find(String regex) {
        return Pattern.compile(regex).matcher(text).results();
    }

    /** Returns where a variable or an action of the translation is named. */
    Stream<MatchResult> usesOf(String name) {
        return word(name).matcher(onlyNames(text)).results().filter(use -> use.start() >= namesFrom);
    }

    Place place(int offset) {
        return new Place(file, (int) text.substring(0, offset + 1).lines().count(), 0);
    }

    /** Returns the bodies of the definitions of a name. */
    Stream<String> definitionsOf(String name) {
        return find(word(name) + "\\s*==(?!=)((?s:.*?))(?=" + HEAD + "|\\bIN\\b|\\n\\S|\\z)")
                .map(found -> found.group(1));
    }

    /**
     * Returns what binds a name {@code p} at an offset. For {@code \A p, q \in S}, group 1 is {@code S}. For
     * {@code Op(a, p) ==}, group 2 is {@code Op} and group 3 has the parameters before {@code p}. Scopes are not
     * known here, so the result is empty if a binder of another form may have taken over the name.
     */
    Optional<MatchResult> bindingOf(String name, int offset) {
        String quantified = "(?:\\s*,\\s*\\w+)*\\s*\\\\in\\b([^:|]*?)(?=:|\\||(?:,\\s*\\w+\\s*)+\\\\in\\b)";
        String parameter = "\\b(\\w+)\\s*\\(([\\w\\s,]*?)" + word(name.strip()) + "[\\w\\s,]*\\)\\s*==(?!=)";
        int definition = find("(?m)^" + HEAD).mapToInt(MatchResult::start).filter(at -> at <= offset).max().orElse(0);
        return find(word(name.strip()) + quantified + "|" + parameter)
                .filter(binding -> binding.start() >= definition && binding.end() <= offset)
                .reduce((earlier, later) -> later)
                .filter(binding -> !isBoundAgain(word(name.strip()), binding.end(), offset));
    }

    /** Looks for a LET, a LAMBDA or a tuple that binds a name before its use, and for {@code {e : p \in S}}. */
    private boolean isBoundAgain(Pattern name, int from, int use) {
        String before = name + "(?:\\s*==|[\\w\\s,]*>>\\s*\\\\in\\b)|\\bLAMBDA\\b[\\w\\s,]*" + name;
        String after = "(?:[^:{}]++|\\{[^{}]*+})*+:(?:[^:{}]*[,<])?\\s*" + name + "[\\w\\s,>]*\\\\in\\b";
        boolean isInSet = balance(text.substring(from, use)) > 0;
        return Pattern.compile(before).matcher(text).region(from, use).find()
                || (isInSet && Pattern.compile(after).matcher(text).region(use, text.length()).lookingAt());
    }

    /** Returns how many more braces a text opens than it closes. */
    static int balance(String text) {
        return text.replace("}", "").length() - text.replace("{", "").length();
    }

    static String onlyNames(String text) {
        return NO_NAME.matcher(text).replaceAll(found -> blank(found.group()));
    }

    static String blank(String text) {
        return text.replaceAll("[^\\n]", " ");
    }

    static Pattern word(String name) {
        return Pattern.compile("(?<![\\w\\\\])" + Pattern.quote(name) + "\\b");
    }
}
