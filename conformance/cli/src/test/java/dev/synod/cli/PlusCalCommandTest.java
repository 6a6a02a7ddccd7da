package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import dev.synod.spec.pluscal.PlusCalModule;
import dev.synod.spec.pluscal.Renewal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.shaded.jackson.databind.JsonNode;

/** What the commands say about an algorithm in a module that the model extends. */
class PlusCalCommandTest {
    private static final String MODULE = """
            ---- MODULE Counter ----
            EXTENDS Integers, TLC
            (* --algorithm counter
            variables count = 0;
            define
              \\* No update is lost.
              Correct == (\\A t \\in 1..2 : pc[t] = "Done") => count = 2
            end define;
            process thread \\in 1..2
            variables tmp = 0;
            begin
              Get: tmp := count;
              Inc:
                count := tmp + 1;
            end process;
            end algorithm; *)
            ====
            """;
    private static final String ACCEPTANCE = "\\* synod: accept stale-translation: a script makes Inc atomic\n";

    @TempDir
    private Path folder;

    private Path write(String statement, String config) throws IOException {
        String text = Renewal.of(PlusCalModule.of(MODULE.replace("count := tmp + 1", statement)).orElseThrow()).orElseThrow().text();
        Files.writeString(folder.resolve("MC.tla"), "---- MODULE MC ----\nEXTENDS Counter\nOwn == Init /\\ [][Next]_vars\n====\n");
        Files.writeString(folder.resolve("MC.cfg"), config);
        return Files.writeString(folder.resolve("Counter.tla"), text);
    }

    private static void edit(Path file, String old, String now) throws IOException {
        Files.writeString(file, Files.readString(file).replace(old, now));
    }

    private CommandRun check(String engine, String... more) {
        return CommandRun.of(Stream.concat(Stream.of("check", folder.resolve("MC.tla"), "--engine", engine), Stream.of(more)).toList());
    }

    private String printed(String engine, int status) {
        return check(engine).ending(status).replaceAll("\\s+", " ");
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {"tlc", "synod"})
    void anAlgorithmNeedsNoTranslationInItsFile(String engine) throws IOException {
        Path module = write("count := tmp + 1", "SPECIFICATION Spec INVARIANT Correct");
        Files.writeString(module, MODULE);
        assertThat(printed(engine, 1)).contains("comment No update is lost.", "cause Counter.tla:7:50 count = 2",
                "Counter.tla:12:3 (label Get, process thread)", "Counter.tla:13:3 (label Inc, process thread)");
        assertThat(module).hasContent(MODULE);
    }

    @Test
    void aProcedureWithoutReturnIsNamed() throws IOException {
        Path module = write("skip", "SPECIFICATION Spec");
        Files.writeString(module, MODULE.replace("Integers", "Integers, Sequences").replace("count := tmp + 1", "call add()")
                .replace("end define;", "end define; procedure add() begin Add: count := 1 end procedure;"));
        assertThat(printed("synod", 1)).contains("the end of procedure add without a return").doesNotContain("CHECK_DEADLOCK");
    }

    @Tag("sweep")
    @Test
    void parseReportsAnAlgorithmThatIsBrokenOrNewerThanItsTranslation() throws IOException {
        Path module = write("count := tmp + 1", "");
        edit(module, "count := tmp + 1", "count := tmp + 2");
        assertThat(CommandRun.of("parse", module.toString()).ending(1)).contains("[stale-translation]");
        Files.writeString(module, MODULE.replace("count := tmp", "count = tmp"));
        assertThat(CommandRun.of("parse", module.toString()).ending(1)).contains("Counter.tla:14:", "PlusCal");
    }

    @Test
    void theMarkOfATranslationIsNoCommentOnAProperty() throws IOException {
        edit(write("count := tmp + 1", "SPECIFICATION Spec INVARIANT Zero"), "====", "Zero == count = 0\n====");
        assertThat(printed("synod", 1)).contains("Zero is false").doesNotContain("TRANSLATION");
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {"tlc", "synod"})
    void aViolationHasItsConjunctAndStepsInTheAlgorithm(String engine) throws IOException {
        write("count := tmp + 1", "SPECIFICATION Spec INVARIANT Correct");
        assertThat(printed(engine, 1)).contains("comment No update is lost.", "cause Counter.tla:7:50 count = 2",
                "Counter.tla:12:3 (label Get, process thread)", "Counter.tla:13:3 (label Inc, process thread)");
        JsonNode step = Json.MAPPER.readTree(check(engine, "--json").out()).at("/models/0/behaviour/1");
        assertThat(step.get("location").asString()).isEqualTo("Counter.tla:35:14");
        assertThat(step.get("pluscal").toString()).contains("\"line\":12", "\"label\":\"Get\"", "\"process\":\"thread\"");
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {"tlc", "synod"})
    void errorsAreInTheAlgorithm(String engine) throws IOException {
        write("count := cuont + 1", "SPECIFICATION Spec");
        assertThat(printed(engine, 2)).contains("at Counter.tla:14:14 (label Inc, process thread)");
        JsonNode error = Json.MAPPER.readTree(check(engine, "--json").out()).at("/models/0/findings/0");
        assertThat(List.of(error.get("line").asInt(), error.at("/pluscal/line").asInt())).containsExactly(41, 14);
        assertThat(CommandRun.of(List.of("eval", "count", folder.resolve("MC.tla"))).ending(2)).contains("Counter.tla:14:14");
        write("count := tmp +", "SPECIFICATION Spec");
        assertThat(printed(engine, 2)).contains("at Counter.tla:14:18");
        assertThat(CommandRun.of(List.of("parse", folder.resolve("MC.tla"))).out()).containsPattern("at +Counter.tla:14:18");
        edit(write("assert tmp > 0", "SPECIFICATION Spec"), "EXTENDS", "\nEXTENDS");
        assertThat(printed(engine, 1)).contains("cause Counter.tla:15:", "assertion at line 15").doesNotContain("line 14");
    }

    @Test
    @Tag("sweep")
    void anInstanceHasItsStepsInTheAlgorithm() throws IOException {
        write("count := tmp + 1", "SPECIFICATION Own INVARIANT Right");
        Files.writeString(folder.resolve("MC.tla"), """
                ---- MODULE MC ----
                VARIABLES n, pc, tmp
                C == INSTANCE Counter WITH count <- n
                Own == C!Spec
                Right == C!Correct
                ====
                """);
        assertThat(printed("tlc", 1)).contains("cause Counter.tla:7:50", "Counter.tla:13:3 (label Inc, process thread)");
    }

    @Test
    void aToolboxModelAdvisesToTranslateTheUsersModule() throws IOException {
        Path module = write("skip", "");
        edit(module, "skip", "count := 1");
        Path launch = Files.writeString(folder.resolve("Counter___First.launch"), """
                <launchConfiguration type="org.lamport.tla.toolbox.tool.tlc.modelCheck">
                <stringAttribute key="specName" value="Counter"/>
                <stringAttribute key="modelBehaviorInit" value="Init"/><stringAttribute key="modelBehaviorNext" value="Next"/>
                </launchConfiguration>
                """);
        assertThat(CommandRun.of(List.of("check", launch)).ending(3))
                .containsPattern("synod translate \\S*" + folder.getFileName() + ".Counter.tla");
    }

    @Test
    void aCarriageReturnEndsTheCommentBeforeDefaultInitValue() throws IOException {
        edit(write("skip end process; process other = 3 variable unset; begin O: skip", "SPECIFICATION Spec"), "\n", "\r");
        assertThat(printed("synod", 0)).contains("1 ok");
    }

    @Test
    void aDeadlockShowsWhereProcessesWait() throws IOException {
        write("await count > 0", "SPECIFICATION Spec");
        assertThat(printed("synod", 1)).contains("Counter.tla:14:11 (label Inc, process thread) await count > 0", "pass its await")
                .doesNotContain("Terminating", "pc[self]");
    }

    @Test
    void fairnessIsAdvisedInPlusCalWhereThatTakesEffect() throws IOException {
        write("skip", "SPECIFICATION Spec PROPERTY Termination");
        assertThat(printed("synod", 1)).contains("write `fair process` for thread").doesNotContain("WF_");
        write("skip", "SPECIFICATION Own PROPERTY Termination");
        assertThat(printed("synod", 1)).contains("WF_").doesNotContain("fair process");
        write("skip end process; fair process waiter = 3 begin W: await count = 1 end process;"
                + " fair process clock = 4 begin T: while TRUE do count := 1 - count end while", "SPECIFICATION Spec PROPERTY Served");
        edit(folder.resolve("MC.tla"), "====", "Served == <>(pc[3] = \"Done\")\n====");
        assertThat(printed("synod", 1)).contains("`fair+ process` for waiter");
    }

    @ParameterizedTest
    @CsvSource({"MC.cfg, SPECIFICATION", "Counter.tla, EXTENDS"})
    void anAcceptedTranslationIsCheckedAndKept(String file, String before) throws IOException {
        Path module = write("count := tmp + 1", "SPECIFICATION Spec INVARIANT Correct");
        edit(module, "tmp[self] + 1", "count + 1");
        assertThat(printed("synod", 3)).contains("[stale-translation]", "synod: accept stale-translation");
        edit(folder.resolve(file), before, ACCEPTANCE + before);
        assertThat(check("synod", "--strict").ending(0)).contains("[edited-translation]").doesNotContain("synod translate");
        assertThat(CommandRun.of(List.of("translate", module)).ending(0)).contains("the edited translation is kept");
        edit(module, "count + 1", "count + 2");
        assertThat(printed("synod", 1)).contains("Inc(self = ", "(label Inc, process thread)");
        edit(module, "count + 2", "tmp[self] + 1");
        assertThat(printed("synod", 1)).contains("[obsolete-acceptance]");
    }

    @ParameterizedTest
    @CsvSource({"MC.cfg, SPECIFICATION", "Counter.tla, EXTENDS"})
    void theAdvisedAcceptanceEndsWhenTheAlgorithmChanges(String file, String before) throws IOException {
        Path module = write("count := tmp + 1", "SPECIFICATION Spec INVARIANT Correct");
        edit(module, "tmp[self] + 1", "count + 1");
        String advised = printed("synod", 3).replaceFirst(".*(.. synod: accept .*?)REASON.*", "$1by hand\n");
        edit(folder.resolve(file), before, advised + before);
        assertThat(printed("synod", 0)).contains("[edited-translation]").doesNotContain("are ignored");
        edit(module, "tmp + 1", "tmp + 2");
        assertThat(printed("synod", 3)).contains("algorithm has changed").doesNotContain("synod translate");
        assertThat(CommandRun.of(List.of("translate", module)).out()).contains("WRONG", "algorithm has changed");
        assertThat(module).content().contains("count + 1");
    }

    @Test
    void aDeadLabelIsReportedInPlusCalAndAcceptedByItsTranslation() throws IOException {
        write("if count > 7 then Dead: count := 1 end if", "SPECIFICATION Spec\n");
        assertThat(printed("synod", 0)).contains("the label Dead is never reached", "this branch of Inc").doesNotContain("pc[", "pc'");
        edit(folder.resolve("MC.cfg"), "\n", "\n\\* synod: accept dead-action Dead `pc[self] = \"Dead\"`: rare\n");
        assertThat(printed("synod", 0)).doesNotContain("[dead-action]", "[obsolete-acceptance]");
    }

    @Test
    void aTraceLeavesTheSpecificationInTheAlgorithm() throws IOException {
        Path module = write("await count > 0", "SPECIFICATION Spec");
        Path trace = Files.writeString(folder.resolve("run.ndjson"), """
                {"format": "synod-trace/1", "spec": "Counter", "constants": {}, "observed": []}
                {"n": 1, "node": "a", "action": "Get", "args": {"self": 1}}
                {"n": 2, "node": "a", "action": "Inc", "args": {"self": 1}}
                """);
        assertThat(CommandRun.of(List.of("replay", trace, "--spec", module)).ending(1))
                .contains("Counter.tla:14:11 (label Inc, process thread)");
    }

    @ParameterizedTest
    @ValueSource(strings = {" Other: by hand", ":", ": REASON"})
    void anAcceptanceForAnotherModuleOrWithoutAReasonIsNone(String rest) throws IOException {
        edit(write("count := tmp + 1", "SPECIFICATION Spec \\* synod: accept stale-translation" + rest), "tmp[self] + 1", "count + 1");
        assertThat(check("synod").ending(3)).contains("[stale-translation]");
    }
}
