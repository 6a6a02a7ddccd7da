package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.Attempt;
import dev.synod.replay.result.Verdict;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A false guard over quorums or messages is explained by its closest candidate. */
class QuorumExplanationTest {
    private static final String MODULE = """
            ---- MODULE Ballots ----
            EXTENDS Naturals
            VARIABLES sent, top
            Quorum == {{"a", "b"}, {"a", "c"}, {"b", "c"}}
            M(p, b, v) == [from |-> p, bal |-> b, val |-> v]
            Init == sent = {M("b", 1, 7), M("c", 1, 2), M("c", 5, 3), M("a", 9, 4)} /\\ top = 6
            Heard(Q, b) == {m \\in sent : m.bal = b /\\ m.from \\in Q}
            Covers(Q, b) == \\A p \\in Q : \\E m \\in Heard(Q, b) : m.from = p
            Go(b, v) == %s
            Next == \\E b, v \\in Nat : Go(b, v)
            ====
            """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            1 | \\E Q \\in Quorum : Covers(Q, b) /\\ \\A m \\in Heard(Q, b) : m.val <= v | {"b", "c"} & 7 <= 2
            5 | \\E Q \\in Quorum : Covers(Q, b) | "c"}; for p = & m.from = p, but "c" =
            4 | \\E Q \\in Quorum : Covers(Q, b) | Heard(Q, b) is empty & m.bal = b
            5 | \\E Q \\in Quorum : Q \\subseteq {m.from : m \\in Heard(Q, b)} | Q = { & "c"} \\subseteq {"c"} is false
            5 | \\E m \\in sent : m.bal > top /\\ m.bal = b | 5 > 6 is false
            5 | ~ \\E m \\in sent : m.bal = b | is true for m = [ & val
            5 | \\E Q \\in Quorum : \\A p \\in Q : ~ Covers({"c"}, top - 1) | is true & with top - 1 = 5
            5 | \\E m \\in {} : m = b | {} is empty
            """)
    void theReasonHasTheCandidateAndTheComparison(int ballot, String guard, String expected) {
        assertThat(reason("(" + guard + ") /\\ UNCHANGED <<sent, top>>", ballot, 6))
                .containsSubsequence(expected.split(" & ", -1));
    }

    @ParameterizedTest
    @CsvSource({"%s /\\ UNCHANGED sent", "UNCHANGED sent /\\ %s", "top > 0 /\\ (top = 0 \\/ %s) /\\ UNCHANGED sent"})
    void theLoggedBallotIsBlamedAndNotAnother(String action) {
        String receive = "(\\E m \\in sent : m.val > 0 /\\ m.bal > top /\\ top' = m.bal)";

        assertThat(reason(action.formatted(receive), 0, 5)).contains("5 > 6 is false");
    }

    private String reason(String action, int ballot, int top) {
        Verdict verdict = TestTrace.of(folder, MODULE.formatted(action)).shared("top")
                .event("a", "Go", "{'b':" + ballot + ",'v':2}", "{'top':" + top + "}").replay().verdict();
        return ((Verdict.Diverged) verdict).divergence().attempts().stream().map(Attempt::reason)
                .filter(reason -> !reason.startsWith("6 = 0")).findFirst().orElseThrow();
    }
}
