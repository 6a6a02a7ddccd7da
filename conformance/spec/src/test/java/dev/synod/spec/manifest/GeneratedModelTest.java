package dev.synod.spec.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each edit of a Toolbox model makes the files that were generated before it stale. */
class GeneratedModelTest {
    private static final String LAUNCH = """
            <launchConfiguration type="org.lamport.tla.toolbox.tool.tlc.modelCheck">
            <stringAttribute key="specName" value="Room"/>
            <intAttribute key="modelBehaviorSpecType" value="1"/>
            <stringAttribute key="modelBehaviorSpec" value="Spec"/>
            <stringAttribute key="modelBehaviorInit" value="Init"/>
            <stringAttribute key="modelParameterNewDefinitions" value="Most == 10"/>
            <stringAttribute key="modelParameterContraint" value="Few"/>
            <stringAttribute key="postCondition" value=""/>
            <listAttribute key="modelCorrectnessInvariants"><listEntry value="1Fits"/><listEntry value="0Typed"/></listAttribute>
            <listAttribute key="modelParameterConstants">
            <listEntry value="Guest;;{a, b};1;1"/><listEntry value="Key;;{k};1;1"/>
            </listAttribute>
            <listAttribute key="modelParameterDefinitions">
            <listEntry value="Doors;;2;0;0"/><listEntry value="Nobody;;Nobody;1;0"/>
            </listAttribute>
            </launchConfiguration>
            """;
    private static final String MODULE = """
            ---- MODULE MC ----
            EXTENDS Room, TLC
            CONSTANTS
            a, b
            ----
            CONSTANTS
            k
            ----
            const_1 == {a, b}
            ----
            const_2 == {k}
            ----
            symm_3 == Permutations(const_1) \\union Permutations(const_2)
            ----
            Most == 10
            ----
            def_ov_4 == 2
            ----
            ====
            """;
    private static final String CONFIGURATION = """
            CONSTANTS a = a b = b k = k Guest <- const_1 Key <- const_2 Doors <- def_ov_4 Nobody = Nobody
            SYMMETRY symm_3 SPECIFICATION Spec CONSTRAINT Few INVARIANT Fits
            """;

    @TempDir
    Path folder;

    private Optional<String> difference(String launch, String configuration) throws IOException {
        Path generated = Files.createDirectories(folder.resolve("Room.toolbox/Model_1"));
        Files.writeString(generated.resolve("MC.tla"), MODULE);
        Files.writeString(generated.resolve("MC.cfg"), configuration);
        return new GeneratedModel(Files.writeString(generated.resolveSibling("Room___Model_1.launch"), launch)).difference();
    }

    @Test
    void freshFilesDoNotDiffer() throws IOException {
        assertThat(difference(LAUNCH, CONFIGURATION)).isEmpty();
        assertThat(difference(LAUNCH, CONFIGURATION + "INVARIANT Typed")).isEmpty();
    }

    @Test
    void filesThatSkipTheCheckForDeadlockDiffer() throws IOException {
        assertThat(difference(LAUNCH, CONFIGURATION + "CHECK_DEADLOCK FALSE")).contains("lack the check for deadlock");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            <listEntry value="Doors;;2;0;0"/>       ¦ ''                            ¦ still replace Doors
            <listEntry value="Nobody;;Nobody;1;0"/> ¦ ''                            ¦ still replace Nobody
            Doors;;2                                ¦ Doors;;3                      ¦ lack Doors = 3
            {k};1;1                                 ¦ {k};1;0                       ¦ have another SYMMETRY
            Most == 10                              ¦ Most == 1                     ¦ lack the model's definition of Most
            Most == 10                              ¦ ASSUME Doors = 3              ¦ lack the model's additional definitions
            0Typed                                  ¦ 1Typed                        ¦ lack Typed
            value="Few"                             ¦ value=""                      ¦ have another CONSTRAINT
            "postCondition" value=""                ¦ "postCondition" value="Whole" ¦ lack Whole
            value="1"                               ¦ value="2"                     ¦ have another SPECIFICATION
            """)
    void anEditOfTheModelIsNoticed(String before, String after, String expected) throws IOException {
        assertThat(difference(LAUNCH.replace(before, after), CONFIGURATION)).contains(expected);
    }
}
