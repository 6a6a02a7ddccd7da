package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The content of the page that {@code synod report} writes for modules with theorems. */
@NullMarked
@Tag("sweep")
class ProofReportTest {
    private static final String RELAY = """
            EXTENDS Integers
            CONSTANT N
            VARIABLES a, b, c
            Count == a' = a + 1 /\\ UNCHANGED <<b, c>>
            Copy == b' = a /\\ UNCHANGED <<a, c>>
            Next == Count \\/ Copy \\/ (c' = b /\\ UNCHANGED <<a, b>>)
            Spec == a = N /\\ b = N /\\ c = N /\\ [][Next]_<<a, b, c>>
            TypeOK == a \\in Int /\\ b \\in Int /\\ c \\in Int
            \\* The copy lags <script>alert("behind")</script>
            Behind == b <= a
            Last == c <= b
            Invariant == %s
            THEOREM Ordered == Spec => [](c <= a)
            """;
    private static final String COUNTER = """
            EXTENDS Integers, TLAPS
            VARIABLE x
            Next == x' = x + 1
            Spec == x = 0 /\\ [][Next]_x
            TypeOK == x \\in Nat
            Small == x < 3
            Four == x < 4
            """;

    @TempDir
    private Path temp;
    private Path specs;

    @BeforeEach
    void makeFolder() throws IOException {
        specs = Files.createDirectories(temp.resolve("specs"));
    }

    private Path module(String name, String units) throws IOException {
        return Files.writeString(specs.resolve(name + ".tla"), "---- MODULE " + name + " ----\n" + units + "\n====\n");
    }

    private CommandRun run(Path... subjects) {
        List<Object> arguments = new ArrayList<>(
                List.of("report", "--specs", specs, "--out", temp.resolve("out"), "--work", temp.resolve("work")));
        arguments.addAll(List.of(subjects));
        return CommandRun.of(arguments);
    }

    private String page(int status, Path... subjects) throws IOException {
        run(subjects).ending(status);
        return Files.readString(temp.resolve("out/index.html"));
    }

    /** Returns what a reader sees, with a bar after each cell. */
    private static String text(String page) {
        return page.replaceAll("</t[dh]>", "|").replaceAll("</(tr|h\\d|p|pre)>", "\n").replaceAll("<[^>]*>", "");
    }

    @Test
    void theGridSaysWhatEachCaseNeeds() throws IOException {
        String page = page(0, module("Relay", RELAY.formatted("TypeOK /\\ Behind /\\ Last")));

        assertThat(text(page)).contains("Relay proved", "Ordered proved", "provided that N is an integer", "Z3", """
                |Init|Count|Copy|the rest of Next|
                1 TypeOK|✓|✓|✓|✓|
                2 Behind|✓|1|1|✓|
                3 Last|✓|✓|1, 2|1|
                """, "It follows from TypeOK (1), Behind (2), Last (3).", "2 Behind\nThe copy lags &lt;script&gt;");
        assertThat(page).doesNotContain("<script", "http:", "https:", "What is not proved");
    }

    @Test
    void aCellThatFailsLeadsToItsCounterexample() throws IOException {
        String page = page(1, module("Relay", RELAY.formatted("TypeOK /\\ Last") + "ASSUME 1 = 1"));

        assertThat(text(page)).contains("Relay not proved", "Ordered not proved", "2 Last|✓|✓|✗ #1|1|", "#1 Copy keeps Last",
                "the step Copy leads to", "not proved from the invariant: ✗ #2", "ASSUME 1 = 1");
        assertThat(page).contains("href=\"#m0-problem-1\"", "id=\"m0-problem-1\"");
    }

    @Test
    void aFolderWithoutModelsShowsItsWrittenProofs() throws IOException {
        module("Good", "EXTENDS Naturals THEOREM Grows == \\A n \\in Nat : n + 1 > n OBVIOUS");
        assertThat(text(page(0))).contains("Good proved", "Grows proved");

        module("Steps", "EXTENDS Naturals\nTHEOREM Positive == \\A n \\in Nat : n > 0\n<1> TAKE n \\in Nat\n\\* Zero is forgotten.\n"
                + "<1>1. n # 0 OBVIOUS\n<1> QED BY <1>1");
        module("Torn", "THEOREM ( OBVIOUS");
        assertThat(text(page(1, specs))).contains("Grows proved", "Positive not proved", "Zero is forgotten.",
                "1. n # 0 OBVIOUS\ndoes not follow", "n = 0", "QED BY &lt;1&gt;1\nproved", "Torn invalid");
    }

    @Test
    void aProofThatAssumesItsModelAwayIsNotShownAsProved() throws IOException {
        module("Cell", "EXTENDS Naturals CONSTANT N VARIABLE x Spec == x = N /\\ [][x' = x]_x");
        Files.writeString(specs.resolve("Cell.cfg"), "SPECIFICATION Spec CONSTANT N = 2");
        Path proof = module("Cell_proof", "EXTENDS Cell\nASSUME N = 1\nInvariant == x = 1\nTHEOREM One == Spec => []Invariant");

        assertThat(text(page(3, proof))).contains("Cell_proof not proved", "added by the proof\nASSUME N = 1",
                "The constants of Cell.cfg violate").doesNotContain("One proved");
    }

    @Test
    void anAxiomOfAnInstanceIsQuotedAndADischargedAssumptionIsNot() throws IOException {
        module("Axiom", "EXTENDS Naturals Big == CHOOSE n \\in Nat : TRUE\nASSUME Huge == Big > 100\n"
                + "THEOREM Is == Big > 99 BY Huge DEF Big");
        module("Sized", "CONSTANT K\nASSUME Seven == K = 7\nTHEOREM Is == K = 7 BY Seven");
        Path proof = module("User", "EXTENDS Naturals A == INSTANCE Axiom S == INSTANCE Sized WITH K <- 7\n"
                + "THEOREM A!Big > 99 BY A!Is\nTHEOREM 7 = 7 BY S!Is");

        assertThat(text(page(0, proof))).contains("Axiom.tla:3 \nASSUME Huge == Big &gt; 100").doesNotContain("no ASSUME", "K = 7");
    }

    @Test
    void aCellThatMayRestOnAnUnprovedTheoremIsNotShownAsProved() throws IOException {
        String page = page(3, module("Lean", COUNTER + "Invariant == TypeOK /\\ Four\nTHEOREM Hope == Spec => []Small OMITTED\n"
                + "THEOREM Spec => [](x < 5) BY Hope"));

        assertThat(text(page)).contains("2 Four|(✓)|(1)|", "A cell in parentheses may rest on Hope, which is not proved.",
                "but may rest on Hope, which is not proved.");
        assertThat(page).doesNotContain("class=\"alone\"", "class=\"needs\"");
    }

    @Test
    void theGridDoesNotAssumeWhatFollowsFromTheInvariant() throws IOException {
        Path proof = module("Round", COUNTER + """
                Above == x > -2
                Invariant == TypeOK /\\ Above
                THEOREM Typed == Spec => []TypeOK
                THEOREM Again == Spec => []TypeOK
                <1> QED BY Typed, PTL
                THEOREM Spec => [](x > -3) BY Again""");

        assertThat(text(page(0, proof))).contains("2 Above|✓|1|");
    }

    @Test
    void aWrittenProofFromContradictoryAssumptionsIsNotShownAsProved() throws IOException {
        Path proof = module("Absurd", "CONSTANT N\nASSUME N = 1 /\\ N = 2\nTHEOREM Any == FALSE OBVIOUS");

        assertThat(text(page(3, proof))).contains("Any rests on what is not proved", "FALSE OBVIOUS\nrests on what is not proved");
    }

    @Test
    void theConjunctsOfALetAreShown() throws IOException {
        Path proof = module("Let", COUNTER + "Invariant == LET low == 0 IN x \\in Nat /\\ x + 1 # low\nTHEOREM Spec => []TypeOK");

        assertThat(text(page(0, proof))).contains("conjunct 1\nx \\in Nat\n", "conjunct 2\nx + 1 # 0\n");
    }

    @Test
    void aStateThatAFurtherConjunctForbidsIsNotCalledReachable() throws IOException {
        for (String further : List.of("[]Small", "[][x < 2]_x")) {
            Path proof = module("Held", COUNTER + "Invariant == TypeOK /\\ Four\nTHEOREM Spec /\\ " + further + " => []Small");
            assertThat(text(page(1, proof))).contains("That state cannot be reached").doesNotContain("in a reachable state");
        }
        Path loose = module("Held", COUNTER + "Invariant == TypeOK /\\ Four\nTHEOREM Spec /\\ []Four => []Small");
        assertThat(text(page(1, loose))).contains("Small is false in a reachable state");
    }

    @Test
    void aStrictPageHasTheVerdictOfAStrictProof() throws IOException {
        Path proof = module("Cites", COUNTER + "Invariant == TypeOK /\\ x >= 0\nTHEOREM Typed == Spec => []TypeOK BY Small");

        assertThat(text(page(0, proof))).contains("Typed proved");
        assertThat(text(page(3, proof, Path.of("--strict")))).contains("The check of the findings").doesNotContain("Typed proved");
    }

    @Test
    void theUsualReportHasWrittenProofsOfAnyName() throws IOException {
        module("Cell", "VARIABLE x Spec == x = 1 /\\ [][x' = x]_x");
        Files.writeString(specs.resolve("Cell.cfg"), "SPECIFICATION Spec");
        module("Facts", "THEOREM Truth == TRUE OBVIOUS");

        assertThat(page(0)).contains("\"module\":\"Facts.tla\",\"result\":\"NOT_RUN\"");
    }

    @Test
    void aTheoremWithoutAProofIsShownAndAModuleWithoutOneIsRefused() throws IOException {
        Path plain = module("Plain", "One == 1");

        assertThat(text(page(3, module("Stated", "THEOREM Hope == 1 = 1")))).contains("Hope no proof");
        assertThat(run(plain).ending(2)).contains("a module without a theorem");
        assertThat(run(plain, temp.resolve("run.ndjson")).ending(2)).contains("only proofs, or only traces");
    }
}
