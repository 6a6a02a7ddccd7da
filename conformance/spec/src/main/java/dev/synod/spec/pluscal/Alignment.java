package dev.synod.spec.pluscal;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Pairs the tokens of the translation in a file with those of a fresh one, definition by definition. Where a definition differs, only the
 * whole lines before the first difference and after the last are paired.
 */
@NullMarked
final class Alignment {
    static final int NONE = -1;

    private final AsciiText text;
    private final List<Token> written;
    private final List<Token> fresh;
    private final int[] partners;
    private final List<Unit> writtenUnits;
    private final Map<String, Unit> freshUnits;

    /** A definition or a declaration of variables, by the indices of its first token, of the first of its body, and of its last. */
    record Unit(String name, int first, int body, int last) {
    }

    Alignment(AsciiText text, List<Token> written, AsciiText freshText, List<Token> fresh) {
        this.text = text;
        this.written = written;
        this.fresh = fresh;
        partners = new int[written.size()];
        Arrays.fill(partners, NONE);
        // The file may be indented otherwise, so it is divided by the names that begin lines in the fresh translation.
        Set<String> names = fresh.stream().filter(token -> beginsLine(freshText, token)).map(Token::word).collect(Collectors.toSet());
        freshUnits = units(fresh, token -> names.contains(token.word()));
        Map<String, Unit> units = units(written, token -> names.contains(token.word()) || beginsLine(text, token));
        writtenUnits = List.copyOf(units.values());
        writtenUnits.forEach(unit -> freshUnit(unit.name()).ifPresent(other -> pair(unit, other)));
    }

    private static boolean beginsLine(AsciiText text, Token token) {
        return token.isName() && (token.span().from() == 0 || text.text.charAt(token.span().from() - 1) == '\n');
    }

    /** Of several units with one name, all but the last get primes. They are declarations, or definitions in a LET. */
    private static Map<String, Unit> units(List<Token> tokens, Predicate<Token> mayBegin) {
        Map<String, Unit> units = new HashMap<>();
        int last = tokens.size() - 1;
        for (int at = last; at >= 0; at--) {
            int body = mayBegin.test(tokens.get(at)) && !Token.is(tokens, at - 1, "LET") ? body(tokens, at) : NONE;
            if (body != NONE) {
                String name = tokens.get(at).word();
                while (units.containsKey(name)) {
                    name += "'";
                }
                units.put(name, new Unit(name, at, body, last));
                last = at - 1;
            }
        }
        return units;
    }

    private static int body(List<Token> tokens, int name) {
        int at = name + 1;
        if (Token.is(tokens, name, "VARIABLES")) {
            return at;
        }
        if (Token.is(tokens, at, "(")) {
            do {
                at += 2;
            } while (Token.is(tokens, at, ","));
            at++;
        }
        return Token.is(tokens, at, "==") ? at + 1 : NONE;
    }

    private void pair(Unit unit, Unit other) {
        int most = Math.min(unit.last() - unit.first(), other.last() - other.first()) + 1;
        int before = pairLines(unit.first(), other.first(), 1, most);
        pairLines(unit.last(), other.last(), -1, most - before);
    }

    /** Pairs equal tokens in one direction, up to the line of the first difference, and returns their number. */
    private int pairLines(int start, int otherStart, int step, int most) {
        int count = 0;
        while (count < most && Token.is(fresh, otherStart + count * step, written.get(start + count * step).word())) {
            count++;
        }
        while (count > 0 && count < most && line(start + count * step) == line(start + (count - 1) * step)) {
            count--;
        }
        for (int index = 0; index < count; index++) {
            partners[start + index * step] = otherStart + index * step;
        }
        return count;
    }

    private int line(int token) {
        return text.line(written.get(token).span().from());
    }

    /** Returns the fresh token for the first of some written ones, if all are there in the same order; else {@link #NONE}. */
    int partner(int first, int last) {
        boolean unbroken = IntStream.rangeClosed(first, last).allMatch(at -> partners[at] == partners[first] + at - first);
        return unbroken ? partners[first] : NONE;
    }

    Optional<Unit> writtenUnit(int token) {
        return writtenUnits.stream().filter(unit -> unit.first() <= token && token <= unit.last()).findFirst();
    }

    Optional<Unit> freshUnit(String name) {
        return Optional.ofNullable(freshUnits.get(name));
    }
}
