import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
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
    private static final String TABLE = """
            core 1 class p.Core
            1 1 class p.First
            2 1 class p.Second
            3 1 algorithm two-words
            3 1 algorithm other
            4 1 lab lock
            4 1 script service
            4 1 script archive
            """;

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
        for (String name : List.of("Core", "First", "Second")) {
            write(TESTS + name + ".java", SWEEP);
        }
        write("specs/f/two-words/manifest.json", "{}");
        write("specs/f/two-words/A_proof.tla", "EXTENDS Naturals,\n  B");
        write("specs/f/two-words/B.tla", "I == INSTANCE A");
        write("specs/f/two-words/C_proof.tla", "EXTENDS Family");
        write("specs/g/other/manifest.json", "{}");
        write("conformance/course/labs/lock/lab.json", "{}");
        write(Shards.FILE, TABLE);
        commit();
        raiseTo(1);
    }

    @Test
    void theCoreAndTheFourShardsOfTheProjectAreEverything() {
        Inventory inventory = new Inventory(PROJECT);
        Shards shards = new Shards(PROJECT.rows(Shards.FILE), inventory);
        Set<Check> run = new HashSet<>();
        inventory.checks().stream().filter(check -> shards.group(check).equals(Shards.CORE)).forEach(run::add);
        Shards.NUMBERS.forEach(number -> run.addAll(new Round(PROJECT, List.of(number)).selected()));

        assertEquals(inventory.checks(), run);
        assertEquals(List.of("**/*$*"), new Round(PROJECT, List.of("all")).excludes());
    }

    @Test
    void theShardsOfTheProjectCostTheSame() {
        Shards shards = new Shards(PROJECT.rows(Shards.FILE), new Inventory(PROJECT));
        IntSummaryStatistics seconds = Shards.NUMBERS.stream().mapToInt(shards::seconds).summaryStatistics();

        assertTrue(seconds.getMax() <= 1.1 * seconds.getMin(), "move checks in " + Shards.FILE + " to a cheaper shard: " + seconds);
    }

    @Test
    void roundsTakeTheShardsInTurnWithNewSeeds() throws IOException {
        List<String> expected = List.of("p.Core p.Second", "p.Core two-words other", "p.Core lock service archive", "p.Core p.First");
        Set<Integer> seeds = new HashSet<>();
        for (int round = 2; round <= 5; round++) {
            raiseTo(round);
            assertEquals(expected.get(round - 2), selected());
            seeds.add(round().seed());
        }
        assertEquals(4, seeds.size());
    }

    @Test
    void aClassOnNoListAlwaysRuns() throws IOException {
        write(TESTS + "New.java", SWEEP);

        assertEquals("p.First p.New", selected("1"));
        assertEquals(List.of("**/*$*", "p/Core.java", "p/First.java"), round("2").excludes());
    }

    @Test
    void whatChangedRunsUntilTheRoundIsRaised() throws IOException {
        write(TESTS + "Second.java", SWEEP + "// edited");
        commit();
        write("impl/algorithms/src/main/java/dev/synod/algorithms/f/twowords/Machine.java", "");
        write("conformance/course/labs/lock/lab.json", "{ }");
        assertEquals("p.Core p.First p.Second two-words lock", selected());

        commit();
        raiseTo(5);
        assertEquals("p.Core p.First", selected());
    }

    @Test
    void aSharedModuleSelectsTheAlgorithmsThatImportIt() throws IOException {
        write("specs/g/other/D.tla", "EXTENDS Family");
        write("specs/g/lib/Family.tla", "EXTENDS Network");
        write("specs/f/two-words/A.tla", "EXTENDS Rings");
        commit();
        raiseTo(5);
        write("specs/lib/Unused.tla", "");
        write("specs/f/two-words/C_proof.tla", "");
        write("specs/lib/README.md", "");
        assertEquals("p.Core p.First", selected());
        write("specs/lib/Network.tla", "");
        assertEquals("p.Core p.First other", selected());
        write("specs/lib/Rings.tla", "");
        assertEquals("p.Core p.First two-words other", selected());
    }

    @Test
    void aChangedModuleSelectsTheProofsThatImportIt() throws IOException {
        assertEquals(List.of(), round().changedProofs());
        write("specs/f/two-words/A.tla", "");
        assertEquals(List.of("specs/f/two-words/A_proof.tla"), round().changedProofs());
        write("specs/f/lib/Family.tla", "");
        assertEquals(List.of("specs/f/two-words/A_proof.tla", "specs/f/two-words/C_proof.tla"), round().changedProofs());
    }

    @Test
    void aSharedLemmaSelectsTheProofsOfEveryFamilyAndTheProverAll() throws IOException {
        write("specs/g/other/D_proof.tla", "EXTENDS Family");
        write("specs/g/lib/Family.tla", "EXTENDS Lemmas_proof");
        commit();
        raiseTo(2);
        write("specs/lib/Lemmas_proof.tla", "");
        assertEquals(3, round().changedProofs().size());
        write("conformance/prove/src/main/java/Kernel.java", "");
        assertEquals(4, round().changedProofs().size());
    }

    @Test
    void theProversModulesAndARunOfEverythingSelectAllProofs() throws IOException {
        assertEquals(2, round("all").changedProofs().size());
        for (String module : List.of("spec", "tlc", "engine", "evaluate")) {
            assertEquals(2, ChangedProofs.of(small, Set.of("conformance/" + module + "/src/main/java/A.java")).size(), module);
        }
    }

    @Test
    void aChangedModelSelectsTheProofsBesideIt() throws IOException {
        write("specs/g/other/D_proof.tla", "");
        write("specs/g/other/MCD.tla", "EXTENDS Sizes");
        commit();
        raiseTo(2);
        write("specs/lib/Sizes.tla", "");
        assertEquals(List.of("specs/g/other/D_proof.tla"), round().changedProofs());
        write("specs/f/two-words/A.cfg", "");
        assertEquals(3, round().changedProofs().size());
    }

    @Test
    void aCommentHidesNoImport() throws IOException {
        write("specs/g/other/D_proof.tla", "EXTENDS D, \\* why\n (* a (* nested *)\n one *) Lemmas");
        commit();
        raiseTo(2);
        write("specs/lib/Lemmas.tla", "");
        assertEquals(List.of("specs/g/other/D_proof.tla"), round().changedProofs());
    }

    @Test
    void aTableThatWouldLoseACheckIsRefused() throws IOException {
        write(TESTS + "Sampling.java", SWEEP + "AlgorithmSample.names()");
        write(TESTS + "New.java", SWEEP);
        for (String row : List.of("5 1 class p.New", "1 1 class p.Gone", "2 1 class p.First", "1 1 class p.Sampling")) {
            write(Shards.FILE, TABLE + row);
            assertTrue(assertThrows(IllegalArgumentException.class, this::round).getMessage().contains(row));
        }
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
