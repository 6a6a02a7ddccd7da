package dev.synod.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The goal checks proofs in steps as they are written, and fails the build for each that shows nothing. */
class ProveMojoTest {
    private static final String PROOF = """
            ---- MODULE Lamp_proof ----
            EXTENDS Integers, TLAPS
            VARIABLE on
            Init == on = 0
            Next == on' = 1 - on
            Spec == Init /\\ [][Next]_on
            Inv == on \\in {0, 1}
            THEOREM Lit == Spec => []Inv
            <1>1. Init => Inv
              %s
            <1>2. Inv /\\ [Next]_on => Inv'
              BY DEF Inv, Next
            <1> QED
              BY <1>1, <1>2, PTL DEF Spec
            ====
            """;

    @TempDir
    private Path folder;
    private final GoalKit.KeptLog log = new GoalKit.KeptLog();
    private final ProveMojo mojo = new ProveMojo();

    @BeforeEach
    void bind() throws Exception {
        mojo.setLog(log);
        GoalKit.bind(mojo, "prove", folder);
        GoalKit.set(mojo, "work", folder.resolve("target/synod").toFile());
        GoalKit.set(mojo, "specs", folder.toFile());
        GoalKit.set(mojo, "timeout", "1s");
    }

    private void proof(String first) throws Exception {
        Files.writeString(folder.resolve("Lamp_proof.tla"), PROOF.formatted(first));
    }

    @Test
    void aProofInStepsHolds() throws Exception {
        proof("BY DEF Init, Inv");
        mojo.execute();
        assertThat(log.lines).anySatisfy(line -> assertThat(line).startsWith("INFO ").endsWith("Lamp_proof.tla: ok, 3 leaves"));
    }

    @Test
    void aStepThatDoesNotFollowFailsTheBuild() throws Exception {
        proof("BY DEF Init");
        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class).hasMessageContaining("Lamp_proof.tla");
        assertThat(log.lines).anySatisfy(line -> assertThat(line).contains("<1>1 of Lit"))
                .anySatisfy(line -> assertThat(line).contains("It follows if you add: DEF Inv"));
    }

    @Test
    void everyModuleWithAProofIsCheckedAlsoAfterAnInvalidOne() throws Exception {
        GoalKit.set(mojo, "tlapm", "no-such-tlapm");
        Files.writeString(folder.resolve("Cut.tla"), "---- MODULE Cut ----\nTHEOREM ( OBVIOUS\n====\n");
        Files.writeString(folder.resolve("Steps.tla"), PROOF.formatted("BY DEF Init").replace("Lamp_proof", "Steps"));
        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class).hasMessageContaining("Cut.tla, Steps.tla");
        assertThat(log.lines).anySatisfy(line -> assertThat(line).contains("It follows if you add: DEF Inv"));
    }

    @Test
    void noModuleIsSkippedForItsNameOrPlace() throws Exception {
        GoalKit.set(mojo, "tlapm", "no-such-tlapm");
        String wrong = "---- MODULE %s ----\nTHEOREM FALSE OBVIOUS\n====\n";
        Files.writeString(Files.createDirectory(folder.resolve(".drafts")).resolve("Draft.tla"), wrong.formatted("Draft"));
        Files.writeString(folder.resolve("Bags.tla"), wrong.formatted("Bags"));
        Files.writeString(folder.resolve("First.tla"), "---- MODULE First ----\n====\n" + wrong.formatted("Second"));
        Files.writeString(folder.resolve("Loud.TLA"), wrong.formatted("Loud"));
        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class)
                .hasMessageContaining("Draft.tla, Bags.tla, First.tla, Loud.TLA");
    }

    @Test
    void aFalseTheoremWhoseInvariantIsInALibraryFailsTheBuild(@TempDir Path library) throws Exception {
        Files.writeString(library.resolve("Switch.tla"), """
                ---- MODULE Switch ----
                VARIABLE on
                Spec == on = TRUE /\\ [][on' = FALSE]_on
                StaysOn == on = TRUE
                Invariant == StaysOn
                ====
                """);
        Files.writeString(folder.resolve("Claim.tla"), "---- MODULE Claim ----\nEXTENDS Switch\nTHEOREM Spec => []StaysOn\n====\n");
        GoalKit.set(mojo, "tlapm", "no-such-tlapm");
        GoalKit.set(mojo, "libraryPath", library.toString());
        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class).hasMessageContaining("Claim.tla");
        assertThat(log.lines).anySatisfy(line -> assertThat(line).contains("StaysOn"));
    }

    @Test
    void soDoesAStepWhoseProofIsLeftOut() throws Exception {
        proof("OMITTED");
        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class);
        assertThat(log.lines).anySatisfy(line -> assertThat(line).endsWith("Lamp_proof.tla: UNKNOWN"))
                .anySatisfy(line -> assertThat(line).contains("The proof is OMITTED"));
    }

    @Tag("sweep")
    @Test
    void aProofThatTheKernelCannotConfirmFailsTheBuildOnRequest() throws Exception {
        Files.writeString(folder.resolve("Up_proof.tla"), """
                ---- MODULE Up_proof ----
                EXTENDS Integers
                CONSTANT Untyped
                VARIABLE x
                Invariant == x >= Untyped
                THEOREM x = Untyped /\\ [][x' = x + 1]_x => []Invariant
                ====
                """);
        mojo.execute();
        GoalKit.set(mojo, "kernelOnly", true);
        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class);
        assertThat(log.lines).anySatisfy(line -> assertThat(line).contains("unknown: the kernel confirms that Invariant holds initially"));
    }

    @Tag("sweep")
    @Test
    void anUnconfirmedProofFailsTheBuild() throws Exception {
        Files.writeString(folder.resolve("Bag_proof.tla"),
                "---- MODULE Bag_proof ----\nEXTENDS Integers, Bags\nTHEOREM CopiesIn(1, SetToBag({2})) = 0 OBVIOUS\n====\n");
        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class);
        assertThat(log.lines).anySatisfy(line -> assertThat(line).contains("unknown: the kernel confirms the proof"));
    }

    /** A module whose theorem has no proof defines an invariant, and the goal does the induction. */
    @Test
    void theInductionIsDoneWhereNobodyWroteIt() throws Exception {
        Files.writeString(folder.resolve("Lamp_proof.tla"), PROOF.formatted("").replaceAll("(?s)<1>1.*====", "====")
                .replace("Inv", "Invariant"));
        mojo.execute();
        assertThat(log.lines).anySatisfy(line -> assertThat(line).matches("INFO .*Lamp_proof.tla: ok, \\d+ obligations"));
    }
}
