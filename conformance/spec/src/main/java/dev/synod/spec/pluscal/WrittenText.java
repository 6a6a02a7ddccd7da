package dev.synod.spec.pluscal;

import dev.synod.spec.finding.Place;
import dev.synod.spec.index.DefinitionText;
import dev.synod.spec.index.ModuleIndex;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An algorithm or the formulas of a module, as the user wrote them. Comments and the translation are blanked out, so
 * the lines are those of the file.
 *
 * @param index     the index of that text
 * @param namesFrom the offset from which the translation's variables and actions are in scope
 */
@NullMarked
record WrittenText(String file, ModuleIndex index, int namesFrom) {
    /** A word is no name in a string, in {@code r.field}, in {@code [field |-> 1]} or in {@code [field : S]}. */
    private static final Pattern NO_NAME =
            Pattern.compile(PlainStrings.STRING + "|(?<!\\.)\\.\\s*\\w+|[\\[,]\\s*\\w+\\s*(?:\\|->|:(?![>:]))");

    /** What binds a name, and the offset at which that ends. */
    sealed interface Binder {
        int end();
    }

    /** A quantifier such as {@code \A p, q \in S}, with the text of its set. */
    record Quantifier(String set, int end) implements Binder { }

    /** A parameter of an operator, with its position from 0. */
    record Parameter(String operator, int position, int end) implements Binder { }

    String text() {
        return index.text();
    }

    Stream<MatchResult> find(String regex) {
        return Pattern.compile(regex).matcher(text()).results();
    }

    /** Returns where a variable or an action of the translation is named. */
    Stream<MatchResult> usesOf(String name) {
        return word(name).matcher(onlyNames(text())).results().filter(use -> use.start() >= namesFrom);
    }

    Place place(int offset) {
        return new Place(file, (int) text().substring(0, offset + 1).lines().count(), 0);
    }

    /** Returns the bodies of the definitions of a name. */
    Stream<String> definitionsOf(String name) {
        return index.definitions().stream().filter(each -> each.name().equals(name) && each.parameters().isEmpty())
                .map(each -> index.text(each.body()));
    }

    /** Returns whether the name of a definition begins at an offset. */
    boolean definesAt(int offset) {
        return index.definitions().stream().anyMatch(each -> each.at().start() == offset);
    }

    /** Returns the formula around an offset: the whole definition, or else the line. */
    String formulaAround(int offset) {
        int lineEnd = (text() + "\n").indexOf('\n', offset);
        return index.definitions().stream().filter(each -> each.contains(offset)).findFirst()
                .map(each -> index.text(each.body()))
                .orElseGet(() -> text().substring(text().lastIndexOf('\n', offset) + 1, lineEnd));
    }

    /**
     * Returns what binds a name at an offset. Scopes are not known here, so the result is empty if a binder of another
     * form may have taken over the name.
     */
    Optional<Binder> bindingOf(String written, int offset) {
        String name = written.strip();
        String quantified = "(?:\\s*,\\s*\\w+)*\\s*\\\\in\\b([^:|]*?)(?=:|\\||(?:,\\s*\\w+\\s*)+\\\\in\\b)";
        int definition = index.definitions().stream().filter(DefinitionText::topLevel)
                .mapToInt(each -> each.head().start()).filter(at -> at <= offset).max().orElse(0);
        Stream<Binder> quantifiers = find(word(name) + quantified).filter(found -> found.start() >= definition)
                .map(found -> new Quantifier(found.group(1), found.end()));
        Stream<Binder> parameters = index.definitions().stream()
                .filter(each -> each.head().start() >= definition && each.parameters().contains(name))
                .map(each -> new Parameter(each.name(), each.parameters().indexOf(name), each.head().end()));
        return Stream.concat(quantifiers, parameters).filter(binder -> binder.end() <= offset)
                .max(Comparator.comparingInt(Binder::end)).filter(binder -> !isBoundAgain(name, binder.end(), offset));
    }

    /** Looks for a LET, a LAMBDA or a tuple that binds a name before its use, and for {@code {e : p \in S}}. */
    private boolean isBoundAgain(String bound, int from, int use) {
        String text = text();
        Pattern name = word(bound);
        boolean isDefined = index.definitions().stream()
                .anyMatch(each -> each.name().equals(bound) && from <= each.at().start() && each.head().end() <= use);
        String before = name + "[\\w\\s,]*>>\\s*\\\\in\\b|\\bLAMBDA\\b[\\w\\s,]*" + name;
        String after = "(?:[^:{}]++|\\{[^{}]*+})*+:(?:[^:{}]*[,<])?\\s*" + name + "[\\w\\s,>]*\\\\in\\b";
        boolean isInSet = balance(text.substring(from, use)) > 0;
        return isDefined || Pattern.compile(before).matcher(text).region(from, use).find()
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
