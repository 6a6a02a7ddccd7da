package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.check.WorkFiles;
import dev.synod.files.Json;
import dev.synod.spec.cache.ProofResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.shaded.jackson.databind.JsonNode;

/** Every module of a folder that has a proof is checked, and only what the kernel confirms is called proved. */
@NullMarked
class ProveFolderTest {
    @TempDir
    private Path temp;
    private Path folder;

    @BeforeEach
    void write() throws IOException {
        folder = Files.createDirectories(temp.resolve("specs"));
    }

    private Path module(String name, String units) throws IOException {
        return Files.writeString(folder.resolve(name + ".tla"), "---- MODULE " + name + " ----\n" + units + "\n====\n");
    }

    private String prove(int status, String... options) {
        return CommandRun.of(Stream.concat(Stream.of("prove", "--specs", folder.toString()), Stream.of(options)).toArray(String[]::new))
                .ending(status);
    }

    @Test
    void theNameOfAModuleDoesNotMatter() throws IOException {
        module("Base", "EXTENDS Naturals VARIABLE x Spec == x = 0 /\\ [][x' = x]_x THEOREM Spec => [](x = 0) \\* BY nothing");
        module("Automatic", "EXTENDS Base Invariant == x = 0 THEOREM Spec => []Invariant");
        module("Steps", "EXTENDS Base THEOREM Wrong == 1 = 2 OBVIOUS");

        assertThat(prove(1)).contains("no proofs: Base", "Always true", "Wrong is not proved");
        assertThat(prove(0, "--exclude", "St*")).contains("Excluded: Steps").doesNotContain("Wrong");
        assertThat(prove(2, "--exclude", "Stpes")).contains("matches no module");
    }

    @Test
    void aModuleThatDoesNotParseStopsNoOther() throws IOException {
        module("A", "THEOREM ( OBVIOUS");
        module("B", "THEOREM Right == TRUE OBVIOUS");

        assertThat(prove(2)).contains("A.tla", "Right is proved");
    }

    @Test
    void aFailureOfTheProverStopsNoOtherModule() throws IOException {
        String chain = IntStream.range(0, 5000).mapToObj(i -> "D" + (i + 1) + " == ~~D" + i + "\n").collect(Collectors.joining());
        module("A", "D0 == TRUE\n" + chain + "THEOREM D5000 OBVIOUS");
        module("B", "THEOREM Right == TRUE OBVIOUS");

        assertThat(prove(3)).contains("the prover failed", "Right is proved");
    }

    @Test
    void anUnconfirmedTheoremIsNotCalledProved() throws IOException {
        Path module = module("Sizes", "EXTENDS Integers, Bags THEOREM Absent == CopiesIn(1, SetToBag({2})) = 0 OBVIOUS");

        assertThat(prove(3, "--time-limit", "2s")).contains("Absent is unconfirmed", "unknown: the kernel confirms",
                "[unconfirmed-proof]").doesNotContain("proved");
        assertThat(new ProofResults(WorkFiles.defaultFolder(folder)).of(module)).isEqualTo(ProofResults.Result.UNCONFIRMED);
        JsonNode json = Json.MAPPER.readTree(prove(3, "--json"));
        assertThat(Stream.of("/verdict", "/modules/0/verdict", "/modules/0/theorems/0/leaves/0/status").map(key -> json.at(key).asString()))
                .containsExactly("unknown", "unknown", "unconfirmed");
        assertThat(json.at("/modules/0/theorems/0/proved").asBoolean()).isFalse();
    }

    @Test
    void norIsAnUnconfirmedInvariantAlwaysTrue() throws IOException {
        module("Size", """
                EXTENDS Integers, FiniteSets CONSTANT Node ASSUME Cardinality(Node) > 0 VARIABLE x
                Invariant == x \\in 0 .. 1
                THEOREM x = 0 /\\ [][x' = 1 - x]_x => [](x =< Cardinality(Node))""");

        assertThat(prove(3, "--time-limit", "1s")).contains("[unconfirmed-proof]", "Unconfirmed, for all values of Node")
                .doesNotContain("proved", "Always true");
        assertThat(prove(3, "--time-limit", "1s", "--needed")).contains("[unconfirmed-proof]");
    }

    @Test
    void aMissingModuleIsLookedForNearby() throws IOException {
        module("Count", "VARIABLE n");
        Files.writeString(Files.createDirectories(folder.resolve("proofs")).resolve("Steps.tla"),
                "---- MODULE Steps ----\nEXTENDS Count\nTHEOREM n = n OBVIOUS\n====\n");

        assertThat(prove(2)).contains("There is one in " + folder, "--library").doesNotContain("Unknown location");
    }

    private void lock(String configuration) throws IOException {
        module("Lock", """
                EXTENDS Integers CONSTANT N ASSUME N \\in Nat VARIABLE x
                Next == x < N /\\ x' = x + 1
                Spec == x = 0 /\\ [][Next]_x
                Leap == x = 0 /\\ x' = 5
                Zero == x = 0
                Few == x \\in 0 .. 1""");
        module("Lock_proof", "EXTENDS Lock\nASSUME N < 2\nInvariant == Few\nTHEOREM Spec => []Few");
        Files.writeString(folder.resolve("Lock.cfg"), "SPECIFICATION Spec " + configuration);
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            CONSTANT N = 1 INVARIANT Few;                    0; The proof adds ASSUME N < 2
            CONSTANT N = 1 INVARIANT Zero;                   0; The proof adds ASSUME N < 2
            CONSTANT N = 2 INVARIANT Misspelt;               3; Lock.cfg cannot be loaded
            CONSTANT N = 2;                                  3; The constants of Lock.cfg violate ASSUME N < 2
            CONSTANT N = 1 Next <- Leap INVARIANTS Zero Few; 3; Lock.cfg violates Few
            """)
    void aProofMustAgreeWithTheModelBesideIt(String configuration, int status, String report) throws IOException {
        lock(configuration);

        assertThat(prove(status)).contains(report).doesNotContain("adds ASSUME N \\in Nat");
        assertThat(prove(status, "--suggest")).contains(report);
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {"IsInt /\\ y \\in Int", "IsInt"})
    void aSuggestionHasTheProvisosOfAPlainRun(String invariant) throws IOException {
        module("Count_proof", "EXTENDS Integers CONSTANT N VARIABLES x, y IsInt == x \\in Int\nInvariant == " + invariant
                + "\nSpec == x = N /\\ y = 1 /\\ [][x' = x + y /\\ y' = y]_<<x, y>>\nTHEOREM Spec => []IsInt");

        assertThat(prove(0, "--suggest")).contains("provided that N is an integer");
    }

    @Test
    void aWrittenLemmaLeavesTheOtherTheoremsAutomatic() throws IOException {
        module("Steady", """
                VARIABLE x Invariant == x = 0
                LEMMA Same == x = x OBVIOUS
                THEOREM x = 0 /\\ [][x' = x]_x => []Invariant""");

        assertThat(prove(0)).contains("Same is proved", "Steady:4 is proved");
        assertThat(prove(0, "--json")).contains("\"theorems\"", "\"obligations\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            N == 3                  ; Always true: Invariant
            CONSTANT N ASSUME N = 3 ; Always true, for all values of N that satisfy the assumptions: Invariant
            """)
    void onlyDeclaredConstantsAreCalledArbitrary(String size, String claim) throws IOException {
        module("Few", "EXTENDS Naturals " + size + " VARIABLE x Invariant == x \\in 0..3 THEOREM x = N /\\ [][x' = x]_x => []Invariant");
        assertThat(prove(0)).contains(claim);
    }

    @Test
    void anInferredTypeIsPartOfTheClaim() throws IOException {
        module("Typed", "EXTENDS Integers CONSTANT K VARIABLE x Invariant == x \\in Int THEOREM x = K + 1 /\\ [][x' = x]_x => []Invariant");
        assertThat(prove(0)).contains("for all values of K that satisfy the assumptions, provided that K is an integer: Invariant");
    }

    @ParameterizedTest
    @ValueSource(strings = {"EXTENDS Guess THEOREM Spec => [](x >= 0)", "EXTENDS Claim Invariant == x \\in Nat", "EXTENDS Guess, Claim"})
    void anInvariantOrATheoremMayBeInherited(String units) throws IOException {
        module("Shop", "EXTENDS Integers VARIABLE x Spec == x = 3 /\\ [][x > 0 /\\ x' = x - 2]_x");
        module("Guess", "EXTENDS Shop Invariant == x \\in Nat");
        module("Claim", "EXTENDS Shop THEOREM Spec => [](x >= 0)");
        module("Both", units);
        module("Repeated", "EXTENDS Both");
        assertThat(prove(1)).contains("x = -1", "no proofs: Claim").doesNotContain("Repeated");
    }

    @Test
    void aTheoremWhoseModuleCannotBeReadIsNotPassedOver() throws IOException {
        module("A", "EXTENDS Absent THEOREM Spec => []Safe");
        module("B", "THEOREM Right == TRUE OBVIOUS");
        assertThat(prove(2)).contains("Absent", "Right is proved");
    }
}
