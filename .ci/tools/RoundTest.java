import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Tests the project's own shards, and the selection of checks in a small repository. {@code .ci/plan} runs it. */
final class RoundTest {
    private static final Checkout PROJECT = new Checkout(Path.of("."));
    private static final String TESTS = "conformance/m/src/test/java/p/";
    private static final String SWEEP = "@Tag(\"sweep\")\n";

    private Checkout small;

    public static void main(String[] arguments) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(
                LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(RoundTest.class)).build(), listener);
        TestExecutionSummary summary = listener.getSummary();
        summary.printFailuresTo(new PrintWriter(System.out, true), 8);
        System.out.println("RoundTest: " + summary.getTestsSucceededCount() + " passed, " + summary.getTotalFailureCount() + " failed");
        System.exit(summary.getTestsSucceededCount() > 0 && summary.getTotalFailureCount() == 0 ? 0 : 1);
    }

    @BeforeEach
    void createRepository(@TempDir Path root) throws IOException {
        small = new Checkout(root);
        small.git("init", "--quiet");
        write(TESTS + "Core.java", SWEEP + "@Tag(\"core\")");
        write(TESTS + "One.java", SWEEP);
        write(TESTS + "Two.java", SWEEP);
        write("specs/f/two-words/manifest.json", "{}");
        write("specs/f/two-words/A_proof.tla", "EXTENDS Naturals,\n  B");
        write("specs/f/two-words/B.tla", "I == INSTANCE A");
        write("specs/f/two-words/C_proof.tla", "EXTENDS Family");
        write("specs/g/other/manifest.json", "{}");
        write("conformance/course/labs/lock/lab.json", "{}");
        commit();
        raiseTo(1);
    }

    @Test
    void theCoreAndTheFourShardsOfTheProjectAreEverything() {
        Inventory inventory = new Inventory(PROJECT);
        Set<Check> run = new HashSet<>(new Round(PROJECT, List.of("1", "2", "3", "4")).selected());
        assertTrue(run.addAll(inventory.checks().stream().filter(inventory::isCore).toList()));

        assertEquals(inventory.checks(), run);
        assertEquals(inventory.checks(), Set.copyOf(new Round(PROJECT, List.of("all")).selected()));
    }

    @Test
    void roundsTakeTheShardsInTurnWithNewSeeds() throws IOException {
        List<String> expected = List.of("p.Core specs/f/two-words/A_proof.tla specs/f/two-words/C_proof.tla", "p.Core lock service",
                "p.Core p.Two two-words", "p.Core p.One other archive");
        Set<Integer> seeds = new HashSet<>();
        for (int round = 2; round <= 5; round++) {
            raiseTo(round);
            assertEquals(expected.get(round - 2), selected());
            seeds.add(round().seed());
        }
        assertEquals(4, seeds.size());
    }

    @Test
    void aClassThatSamplesAlgorithmsRunsInEveryShard() throws IOException {
        write(TESTS + "Sampling.java", SWEEP + "AlgorithmSample.names()");

        assertEquals("p.One p.Sampling other archive", selected("1"));
        assertEquals(List.of("**/*$*", "p/Core.java", "p/One.java"), round("4").excludes());
    }

    @Test
    void whatChangedRunsUntilTheRoundIsRaised() throws IOException {
        write(TESTS + "Two.java", SWEEP + "// edited");
        commit();
        write("impl/algorithms/src/main/java/dev/synod/algorithms/f/twowords/Machine.java", "");
        write("conformance/course/labs/lock/lab.json", "{ }");
        assertEquals("p.Core p.One p.Two two-words other lock archive", selected());

        commit();
        raiseTo(5);
        assertEquals("p.Core p.One other archive", selected());
    }

    @Test
    void changedRecordingsSelectTheScriptThatRunsThem() throws IOException {
        raiseTo(2);
        write("impl/algorithms/src/test/java/dev/synod/algorithms/f/twowords/TwoWordsRecordings.java", "");
        assertEquals(List.of("archive"), selected(Check.Kind.SCRIPT));
        assertEquals(List.of(), selected(Check.Kind.ALGORITHM));
        write("traces/f/two-words/run.ndjson", "");
        assertEquals(List.of("two-words"), selected(Check.Kind.ALGORITHM));
    }

    @Test
    void aSharedModuleSelectsTheAlgorithmsThatImportIt() throws IOException {
        write("specs/g/other/D.tla", "EXTENDS Family");
        write("specs/g/lib/Family.tla", "EXTENDS Network");
        write("specs/f/two-words/A.tla", "EXTENDS Rings");
        commit();
        raiseTo(3);
        write("specs/lib/Unused.tla", "");
        write("specs/f/two-words/C_proof.tla", "");
        write("specs/lib/README.md", "");
        assertEquals(List.of(), selected(Check.Kind.ALGORITHM));
        write("specs/lib/Network.tla", "");
        assertEquals(List.of("other"), selected(Check.Kind.ALGORITHM));
        write("specs/lib/Rings.tla", "");
        assertEquals(List.of("two-words", "other"), selected(Check.Kind.ALGORITHM));
    }

    @Test
    void aChangedModuleSelectsTheProofsThatImportIt() throws IOException {
        assertEquals(List.of(), selected(Check.Kind.PROOF));
        write("specs/f/two-words/A.tla", "");
        assertEquals(List.of("specs/f/two-words/A_proof.tla"), selected(Check.Kind.PROOF));
        write("specs/f/lib/Family.tla", "");
        assertEquals(List.of("specs/f/two-words/A_proof.tla", "specs/f/two-words/C_proof.tla"), selected(Check.Kind.PROOF));
    }

    @Test
    void aSharedLemmaSelectsTheProofsOfEveryFamily() throws IOException {
        write("specs/g/other/D_proof.tla", "EXTENDS Family");
        write("specs/g/lib/Family.tla", "EXTENDS Lemmas_proof");
        commit();
        raiseTo(5);
        write("specs/lib/Lemmas_proof.tla", "");
        assertEquals(3, selected(Check.Kind.PROOF).size());
    }

    @Test
    void aChangedModelSelectsTheProofsBesideIt() throws IOException {
        write("specs/g/other/D_proof.tla", "");
        write("specs/g/other/MCD.tla", "EXTENDS Sizes");
        commit();
        raiseTo(5);
        write("specs/lib/Sizes.tla", "");
        assertEquals(List.of("specs/g/other/D_proof.tla"), selected(Check.Kind.PROOF));
        write("specs/f/two-words/A.cfg", "");
        assertEquals(3, selected(Check.Kind.PROOF).size());
    }

    @Test
    void aCommentHidesNoImport() throws IOException {
        write("specs/g/other/D_proof.tla", "EXTENDS D, \\* why\n (* a (* nested *)\n one *) Lemmas");
        commit();
        raiseTo(5);
        write("specs/lib/Lemmas.tla", "");
        assertEquals(List.of("specs/g/other/D_proof.tla"), selected(Check.Kind.PROOF));
    }

    @Test
    void deepCasesContinueWhereTheLastTurnEnded() throws IOException {
        write(TESTS + "Listed.java", "@Tag(\"deep\")");
        write(TESTS + "New.java", "@Tag(\"deep\")");
        write(DeepList.FILE, "2/3 4 p.Listed");
        assertEquals(List.of(turn("p.New", 0, 1)), round().deepTurns());
        raiseTo(5);
        assertEquals(List.of(turn("p.Listed", 4, 4), turn("p.New", 4, 1)), round().deepTurns());
    }

    private static DeepList.Turn turn(String type, int first, int count) {
        return new DeepList.Turn("conformance/m", type, first, count);
    }

    private Round round(String... arguments) {
        return new Round(small, List.of(arguments));
    }

    private String selected(String... arguments) {
        return round(arguments).selected().stream().map(Check::name).collect(Collectors.joining(" "));
    }

    private List<String> selected(Check.Kind kind) {
        return Round.names(round().selected(), kind);
    }

    private void raiseTo(int round) throws IOException {
        write(Checkout.ROUND, round + "\n");
        commit();
    }

    private void write(String file, String text) throws IOException {
        Path path = small.root().resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    private void commit() {
        small.git("add", "--all");
        small.git("-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgSign=false", "commit", "-qm", "Change");
    }
}
