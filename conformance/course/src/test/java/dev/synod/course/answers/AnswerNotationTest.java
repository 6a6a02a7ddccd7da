package dev.synod.course.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An answer counts in any ordinary notation, and no notation makes a wrong one right. */
@NullMarked
class AnswerNotationTest {
    private static final AnswerNotation PAIRS = new AnswerNotation(List.of("x y"), List.of(), List.of());
    private static final AnswerNotation CUT = new AnswerNotation(List.of("p9 7", "p8>p9 3"), List.of(), List.of());

    private static List<List<String>> entries(AnswerNotation notation, String text) {
        AnswerNotation.Reading reading = notation.read("answer.txt", text);
        assertThat(reading.unreadable()).isEmpty();
        return reading.entries().stream().map(Map.Entry::getKey).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a c", "C A", "(a, c)", "{a,c}", "[a; c]", "<<a, c>>", "<a,c>", "a || c", "a\u2225c", "a-c",
        "a <-> c", "a and c", "a\tc\r\n", "\ufeffa\u00a0c", "- a, c", "3. a c", "\"a\",\"c\"", "a/c # why", "(a, c),"})
    void aPairHasManyNotations(String text) {
        assertThat(entries(PAIRS, text)).containsExactly(List.of("a", "c"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{(a, c), (b, e)}", "a c; b e", "a||c, b||e", "{\n(a,c),\n(b,e)\n}"})
    void aLineMayHaveSeveralPairs(String text) {
        assertThat(entries(PAIRS, text)).containsExactly(List.of("a", "c"), List.of("b", "e"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"p2>p3 1", "P2 -> P3: 1", "p2\u2192p3 = 1", "p3 <- p2 1", "p2 to p3, 1", "(p2, p3): 1",
        "1 p2>p3", "p2-p3 1", "(p3) <- (p2): 1", "from p2 to p3: 1"})
    void aChannelKeepsItsDirection(String text) {
        assertThat(entries(CUT, text)).containsExactly(List.of("1", "p2>p3"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"p3>p2 1", "p2 <- p3 1", "p2<p3 1", "(p3, p2): 1", "p2>p3 -1", "p2>p3 1.5",
        "(p2) <- (p3): 1"})
    void anotherDirectionOrNumberIsAnotherEntry(String text) {
        assertThat(entries(CUT, text)).hasSize(1).doesNotContain(List.of("1", "p2>p3"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ac", "a -> c", "a c e", "a is concurrent with c", "My answer:", "a \u227a c",
        "a \u27f9 c", "a \u2226 c", "a !|| c", "<a> -> <c>"})
    void aLineOfAnotherFormIsNamedAndIsNoEntry(String line) {
        AnswerNotation.Reading reading = PAIRS.read("answer.txt", "# pairs\n" + line);

        assertThat(reading.entries()).isEmpty();
        assertThat(reading.unreadable()).singleElement().asString().startsWith("answer.txt:2: cannot read \"" + line);
    }

    @Test
    void bracketsInASampleOnlySeparate() {
        assertThat(entries(new AnswerNotation(List.of("(x, y)"), List.of(), List.of()), "(c, a)\na c")).containsOnly(List.of("a", "c"));
    }

    @Test
    void punctuationInTheRightAnswerKeepsItsMeaning() {
        AnswerNotation sums = new AnswerNotation(List.of(), List.of(), List.of("n+1 rounds"));

        assertThat(entries(sums, "Rounds: N+1")).isEqualTo(entries(sums, "n+1 rounds"));
        assertThat(entries(sums, "n-1 rounds")).isNotEqualTo(entries(sums, "n+1 rounds"));
    }
}
