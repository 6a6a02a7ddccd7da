package dev.synod.spec.syntax;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Looks for a change of one token, near the place where SANY stops, after which it accepts the text. Likelier changes come first. */
@NullMarked
final class TokenRepairs {
    /** SANY may consume some tokens before it notices a mistake, and it looks ahead of where it stops. */
    private static final List<Integer> OFFSETS = List.of(0, -1, 1, -2, 2, -3, 3, 4, 5, 6, 7, 8);
    /** Bounds the time for a very long definition. */
    private static final int MOST_TOKENS_PARSED = 60_000;
    private static final Map<String, List<String>> CONFUSED = Map.of("=", List.of("==", "|->", "<-"), "==", List.of("="),
            "->", List.of("|->", "=>"), "|->", List.of("->", ":", "="), ":", List.of("|->", "->"), ":=", List.of("==", "=", "|->"),
            "in", List.of("\\in"), "and", List.of("/\\"), "or", List.of("\\/"), "=>", List.of("->", "|->"));
    private static final String NAME = "name";
    /** The operator with the lowest precedence, which fits wherever any infix operator does. */
    private static final String OPERATOR = "=>";
    private static final List<String> MISSING = List.of(NAME, ":", "|->", "->", ",", OPERATOR, "\\in", "=", "!", "EXCEPT", "<-",
            "[]", "\\E", "LET", "IF", "(", "[", "{", "<<");
    private static final Pattern HEAD = Pattern.compile("(.*\\bLET |LOCAL )?\\w+( \\( [^=]* \\)| \\[ .* ])?");

    private final List<Lexeme> lexemes;
    private final List<Integer> near;

    private record Repair(List<Lexeme> changed, Slip slip) {
    }

    TokenRepairs(List<Lexeme> lexemes, int stop) {
        this.lexemes = lexemes;
        this.near = OFFSETS.stream().map(offset -> stop + offset).filter(index -> index > 0 && index < lexemes.size()).toList();
    }

    /** Tries the likeliest changes: a repeated token, a definition without a name, and a token taken for another. */
    Optional<Slip> ofConfusion() {
        return first(near.stream().flatMap(this::repeated)).or(() -> first(near.stream().flatMap(this::named)))
                .or(() -> first(near.stream().flatMap(this::replaced)));
    }

    /** Many changes of one token make a text parse, and few make it valid. So such a change is only a question. */
    private static Slip guess(Lexeme at, String question) {
        return new Slip(at, "the text around " + at.quoted() + " does not parse", question);
    }

    /** Tries a missing, an extra and a misplaced token. */
    Optional<Slip> ofOthers() {
        return first(near.stream().flatMap(index -> inserted(index, "=="))).or(() -> first(near.stream().flatMap(this::bulleted)))
                .or(() -> first(near.stream().flatMap(this::finished))).or(() -> first(near.stream().flatMap(this::anyChange)));
    }

    /** Completes the expression before a line at the margin. SANY takes {@code x = Next ==} for the definition of an infix operator. */
    private Stream<Repair> finished(int index) {
        return lexemes.get(index).column() == 1 ? inserted(index, NAME) : Stream.empty();
    }

    /** Gives a line the bullet of the list above it, and indents the line behind that. */
    private Stream<Repair> bulleted(int index) {
        Lexeme first = lexemes.get(index);
        Optional<Lexeme> above = lexemes.subList(0, index).stream()
                .filter(lexeme -> lexeme.is("/\\", "\\/") && lexeme.column() <= first.column()).reduce((earlier, later) -> later);
        if (above.isEmpty() || !first.equals(startOfLine(index))) {
            return Stream.empty();
        }
        Lexeme bullet = above.get();
        int indentation = first.column() == bullet.column() ? 1 : 0;
        List<Lexeme> changed = new ArrayList<>(lexemes);
        changed.set(index, first.movedTo(first.line(), first.column() + indentation));
        changed.add(index, bullet.movedTo(first.line(), bullet.column()));
        return Stream.of(new Repair(changed, guess(first,
                "Is an operator missing before this line? If it is an item of the list, begin it with " + bullet.text())));
    }

    private Stream<Repair> anyChange(int index) {
        Stream<Repair> insertions = MISSING.stream().flatMap(text -> inserted(index, text));
        return Stream.concat(insertions, Stream.concat(swapped(index), Stream.of(deleted(index,
                guess(lexemes.get(index), "Should it be deleted, or is something missing that belongs with it?")))));
    }

    private Optional<Slip> first(Stream<Repair> repairs) {
        return repairs.limit(MOST_TOKENS_PARSED / lexemes.size()).filter(repair -> ParseFailure.of(repair.changed()).isEmpty())
                .map(Repair::slip).findFirst();
    }

    private Stream<Repair> repeated(int index) {
        Lexeme at = lexemes.get(index);
        // Of two equal brackets, one more often lacks its partner.
        boolean repeats = at.is(lexemes.get(index - 1).text()) && !at.is("(", ")", "[", "]", "{", "}", "<<", ">>");
        Slip twice = new Slip(at, at.quoted() + " is written twice", "Delete it, or add what belongs with it");
        return repeats ? Stream.of(deleted(index, twice)) : Stream.empty();
    }

    private Stream<Repair> named(int index) {
        Lexeme first = lexemes.get(index);
        if (!first.equals(startOfLine(index)) || !first.is("==", "(")) {
            return Stream.empty();
        }
        boolean defines = lexemes.stream().anyMatch(lexeme -> lexeme.line() == first.line() && lexeme.is("=="));
        List<Lexeme> changed = new ArrayList<>(lexemes);
        changed.add(index, Lexemes.single(NAME).movedTo(first.line(), first.column()));
        return defines ? Stream.of(new Repair(changed, new Slip(first, "this definition has no name", "Add it"))) : Stream.empty();
    }

    private Repair deleted(int index, Slip slip) {
        List<Lexeme> changed = new ArrayList<>(lexemes);
        changed.remove(index);
        return new Repair(changed, slip);
    }

    private Stream<Repair> replaced(int index) {
        Lexeme wrong = lexemes.get(index);
        if (wrong.is("==") && startOfLine(index).column() == 1 && followsHead(index)) {
            return Stream.empty();
        }
        List<String> meant = CONFUSED.getOrDefault(wrong.text(), List.of());
        return meant.stream().filter(right -> !right.equals("==") || mayDefine(index)).map(right -> {
            List<Lexeme> changed = new ArrayList<>(lexemes);
            changed.set(index, Lexemes.single(right).movedTo(wrong.line(), wrong.column()));
            String question = "Is `" + right + "` meant instead of " + wrong.quoted() + "?";
            if (right.equals("==")) {
                question += " To define an operator, write == after its name. A single = compares";
            } else if (wrong.is("==")) {
                question += " To compare, or to give a variable its next value, write =. A double == begins a definition";
            }
            return new Repair(changed, guess(wrong, question));
        });
    }

    private Stream<Repair> inserted(int index, String text) {
        Lexeme before = lexemes.get(index - 1);
        Lexeme after = lexemes.get(index);
        if (text.equals("==") && !mayDefine(index)) {
            return Stream.empty();
        }
        List<Lexeme> changed = new ArrayList<>(lexemes);
        changed.add(index, Lexemes.single(text).movedTo(before.line(), before.endColumn() + 1));
        String between = " missing between " + before.quoted() + " and " + after.quoted() + "?";
        Slip slip = switch (text) {
            case NAME -> guess(before, "Is a name or an expression missing after " + before.quoted() + ", or should that be deleted?");
            case OPERATOR -> guess(after, "Is an operator" + between + " Two conditions are joined with /\\ or \\/");
            case "," -> guess(after, "Is a comma or an operator" + between);
            case "\\E" -> guess(after, "Is \\A, \\E or CHOOSE missing before " + after.quoted() + "?");
            default -> guess(before, "Is `" + text + "`" + between);
        };
        return Stream.of(new Repair(changed, slip));
    }

    /** Returns whether the line before a token looks like the left side of a definition. SANY lets one begin anywhere in a line. */
    private boolean followsHead(int index) {
        List<Lexeme> before = lexemes.subList(lexemes.indexOf(startOfLine(index - 1)), index);
        return HEAD.matcher(before.stream().map(Lexeme::text).collect(Collectors.joining(" "))).matches();
    }

    private boolean mayDefine(int index) {
        // Some modules indent all their definitions.
        int margin = IntStream.range(0, lexemes.size()).filter(at -> lexemes.get(at).is("==", "VARIABLE", "VARIABLES"))
                .map(at -> startOfLine(at).column()).min().orElse(Integer.MAX_VALUE);
        return followsHead(index) && (startOfLine(index - 1).column() <= margin || isInLet(index));
    }

    private boolean isInLet(int index) {
        List<String> before = lexemes.subList(0, index).stream().map(Lexeme::text).toList();
        return Collections.frequency(before, "LET") > Collections.frequency(before, "IN");
    }

    private Lexeme startOfLine(int index) {
        int line = lexemes.get(index).line();
        return lexemes.stream().filter(lexeme -> lexeme.line() == line).findFirst().orElseThrow();
    }

    private Stream<Repair> swapped(int index) {
        Lexeme first = lexemes.get(index - 1);
        Lexeme second = lexemes.get(index);
        List<Lexeme> changed = new ArrayList<>(lexemes);
        changed.set(index - 1, second.movedTo(first.line(), first.column()));
        changed.set(index, first.movedTo(second.line(), second.column()));
        return Stream.of(new Repair(changed, guess(first, "Are " + first.quoted() + " and " + second.quoted() + " in the wrong order?")));
    }
}
