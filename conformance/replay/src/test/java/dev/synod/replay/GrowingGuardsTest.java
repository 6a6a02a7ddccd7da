package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Guards over values that grow with a trace keep their meaning, and visit few elements. Nothing here is timed. */
class GrowingGuardsTest {
    private static final String MESSAGES = """
            ---- MODULE Slots ----
            EXTENDS Integers, FiniteSets
            VARIABLES sent, last
            Init == sent = {[type |-> "prepare"]} /\\ last = 0
            Is(m, t, s) == m.type = t /\\ m.at.slot = s
            Sent(t) == {m \\in sent : m.type = t}
            Send(s) == sent' = sent \\cup {[type |-> "propose", at |-> [slot |-> s]]} /\\ UNCHANGED last
            Check(s) == %s /\\ UNCHANGED sent /\\ last' = s
            Next == \\E s \\in Int : Send(s) \\/ Check(s)
            ====
            """;
    private static final String FUNCTION = """
            ---- MODULE Log ----
            EXTENDS Integers, Sequences, TLC
            VARIABLE log
            Init == log = [p \\in {"a"} |-> <<>>]
            Put(s, v) == log' = [log EXCEPT !["a"] = %s]
            Has(s, v) == s \\in DOMAIN log["a"] /\\ log["a"][s] = v /\\ UNCHANGED log
            Long(s) == Len(log["a"]) = s /\\ Append(log["a"], 0)[s + 1] = 0 /\\ UNCHANGED log
            Next == \\E s, v \\in Int : Put(s, v) \\/ Has(s, v) \\/ Long(s)
            ====
            """;

    @TempDir
    Path folder;

    /** Sends so many slots, checks the older half of them, and then one that was never sent. */
    private ReplayResult replay(String guard, int slots) {
        return replay(guard, slots, false);
    }

    /** On the path, the guard's quantifier reaches to the end of the action, and so is decomposed with it. */
    private ReplayResult replay(String guard, int slots, boolean onPath) {
        TestTrace trace = TestTrace.of(folder, MESSAGES.formatted(onPath ? guard : "(" + guard + ")"));
        for (int slot = 0; slot < slots; slot++) {
            trace.event("a", "Send", "{'s':" + slot + "}", "{}").event("a", "Check", "{'s':" + slot / 2 + "}", "{}");
        }
        return trace.event("a", "Check", "{'s':-1}", "{}").replay();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "\\E m \\in sent : m.type = \"propose\" /\\ m.at.slot = s",
        "\\E m \\in sent : Is(m, \"propose\", s)",
        "\\E m \\in Sent(\"propose\") : s = m.at.slot",
        "\\E k \\in {1}, m \\in sent : Is(m, \"propose\", s)",
        "\\E m \\in sent : Is(m, \"propose\", s) /\\ last' = m.at.slot",
        "~ \\A m \\in sent : m.type = \"propose\" => m.at.slot # s",
        "Cardinality({m \\in sent : Is(m, \"propose\", s)}) = 1"})
    @Tag("sweep")
    void anElementIsLookedUpByItsFields(String guard) {
        ReplayResult result = replay(guard, 6_000);
        assertThat(result.verdict()).isInstanceOf(Verdict.Diverged.class);
        assertThat(result.events()).isEqualTo(12_000);
        assertThat(result.warnings()).noneMatch(warning -> warning.contains("has visited"));
    }

    @Test
    @Tag("sweep")
    void anActionThatBeginsWithItsMessageLooksItUp() {
        ReplayResult result = replay("\\E m \\in sent : Is(m, \"propose\", s)", 6_000, true);
        assertThat(result.verdict()).isInstanceOf(Verdict.Diverged.class);
        assertThat(result.events()).isEqualTo(12_000);
        assertThat(result.warnings()).noneMatch(warning -> warning.contains("has visited"));
    }

    @Test
    @Tag("sweep")
    void aGuardThatStillScansIsNamed() {
        assertThat(replay("\\E m \\in sent : m.type = \"propose\" /\\ m.at.slot + 1 = s + 1", 6_000).warnings())
                .anySatisfy(warning -> assertThat(warning)
                .contains("m.at.slot + 1 = s + 1 (Slots.tla:8:", "has visited", "Select elements by an equation"));
    }

    @Test
    @Tag("sweep")
    void aScanForAnArgumentSaysToLogIt() {
        assertThat(replay("\\E m \\in sent : m.type = \"propose\" /\\ m.at.slot + 1 = s + 1", 3_500, true).warnings())
                .anySatisfy(warning -> assertThat(warning).contains("has visited", "Log the argument m, or fields"));
    }

    /** None of these equations holds of all the elements that matter. */
    @ParameterizedTest
    @ValueSource(strings = {
        "\\E m \\in Sent(\"propose\") : m.at.slot = s + 9999 \\/ m.at.slot = s",
        "\\E m \\in Sent(\"propose\") : ~ (m.at.slot = -5) /\\ m.at.slot - s = 0",
        "\\E m \\in Sent(\"propose\") : \\E t \\in {-7, s} : m.at.slot = t",
        "\\E m \\in Sent(\"propose\") : LET t == m.at.slot IN m.at.slot = t /\\ t = s",
        "\\E m \\in Sent(\"propose\") : m.at.slot - s = 0 /\\ \\A k \\in {} : m.at.slot = -5",
        "~ \\A m \\in Sent(\"propose\") : m.at.slot = -5 \\/ m.at.slot - s # 0"})
    void noOtherEquationNarrowsTheSet(String guard) {
        ReplayResult result = replay(guard, 400);
        assertThat(result.verdict()).isInstanceOf(Verdict.Diverged.class);
        assertThat(result.events()).isEqualTo(800);
    }

    @Test
    void anEquationWithALaterIdentifierDoesNotNarrowAnAction() {
        String guard = "\\E m \\in sent : \\E t \\in {-7, s} : Is(m, \"propose\", t)";
        assertThat(replay(guard, 400, true).events()).isEqualTo(800);
    }

    @Test
    void anEquationThatIsUndefinedForOneElementStaysUndecided() {
        assertThat(replay("\\E m \\in sent : m.at.slot = s", 400).verdict()).isInstanceOf(Verdict.Unknown.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            0; 7; (s :> v) @@ @
            1; 7; (s :> v) @@ @
            1; 1; @ @@ (s :> v)
            1; 7; [t \\in {s, 1} |-> IF t = s THEN v ELSE 1] @@ @
            """)
    void aFunctionThatGrowsKeepsItsEntries(int first, int overwritten, String growth) {
        TestTrace trace = TestTrace.of(folder, FUNCTION.formatted(growth));
        for (int slot = first; slot <= 600; slot++) {
            trace.event("a", "Put", "{'s':" + slot + ",'v':1}", "{}");
        }
        trace.event("a", "Put", "{'s':300,'v':7}", "{}").event("a", "Has", "{'s':300,'v':" + overwritten + "}", "{}")
                .event("a", "Has", "{'s':" + first + ",'v':1}", "{}").event("a", "Has", "{'s':600,'v':1}", "{}");
        if (first == 1) {
            trace.event("a", "Long", "{'s':600}", "{}");
        }
        trace.isOk();
        trace.event("a", "Has", "{'s':601,'v':1}", "{}").diverges();
    }
}
