package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.shaded.jackson.databind.node.StringNode;

/** Files and layouts as Apalache, the Toolbox and other people's repositories have them. */
@NullMarked
class OtherToolsFilesTest {
    @TempDir
    Path folder;

    @BeforeEach
    void writeSpecification() throws IOException {
        write("pom.xml", "");
        write("Desk.tla", """
                ---- MODULE Desk ----
                CONSTANT Clerk
                VARIABLE busy
                Init == busy = {}
                Take(c) == c \\notin busy /\\ busy' = busy \\cup {c}
                Rest == busy # {} /\\ busy' = {}
                Next == Rest \\/ \\E c \\in Clerk : Take(c)
                ====
                """);
        write("Desk.cfg", "CONSTANT Clerk = {ann, bob}\nINIT Init NEXT Next\n");
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Each state is a clerk or {@code -} for none, with {@code !} after it from where Apalache is in its loop. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            - ann! -!        | 0 | 2 events
            - ann ann! -! ann! | 0 | 3 events
            - ann ann!       | 0 | 1 event
            - ann! bob!      | 1 | busy
            - eve! -!        | 1 | ModelValue_eve
            """)
    void apalachesCounterexampleToATemporalPropertyIsValidated(String states, int status, String printed) throws IOException {
        List<String> written = new ArrayList<>();
        for (String state : states.split(" ", -1)) {
            String busy = state.startsWith("-") ? "" : "\"ModelValue_" + state.replace("!", "") + '"';
            written.add("""
                    {"Clerk": {"#set": ["ModelValue_bob", "ModelValue_ann"]}, "busy": {"#set": [%s]}, "__InLoop": %s,
                     "__saved_busy": {"#set": []}, "__temporal_t_1_unroll": false, "__Live_init": false}"""
                    .formatted(busy, state.endsWith("!")));
        }
        Path file = write("violation.itf.json", """
                {"params": ["Clerk"], "vars": ["__saved_busy", "__InLoop", "busy", "__temporal_t_1_unroll", "__Live_init"],
                 "states": [%s]}""".formatted(String.join(",\n", written)));

        assertThat(CommandRun.of(List.of("replay", file, "--spec", folder.resolve("Desk.tla"), "--cfg", folder.resolve("Desk.cfg")))
                .ending(status)).contains(printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            EXTENDS Desk Few == {1}                              | CONSTANT Clerk <- Few | 0
            VARIABLE busy INSTANCE Desk WITH Clerk <- {1}        | ''                    | 0
            CONSTANT Clerk VARIABLE busy Few == {1} Init == busy = 0 Next == busy' = 1 | CONSTANT Clerk <- Few | 2
            VARIABLE n Init == n = 0 Next == n' = 1 D == INSTANCE Desk WITH Clerk <- {1}, busy <- {n} | '' | 2
            """)
    void aConfigurationNamedAfterTheBaseModuleFindsTheModuleThatUsesIt(String body, String constants, int status) throws IOException {
        write("MCDesk.tla", "---- MODULE MCDesk ----\n" + body + "\n====\n");
        write("Desk.cfg", constants + "\nINIT Init NEXT Next\n");

        String output = CommandRun.of(List.of("check", folder, "--engine", "synod")).ending(status);
        assertThat(output.contains("MCDesk.tla is taken as the module")).as(output).isEqualTo(status == 0);
    }

    @Test
    void aToolboxModelNeedsNoCopyOfItsSpecification() throws IOException {
        Files.delete(folder.resolve("Desk.cfg"));
        write("Desk.toolbox/Model_1/MC.tla", "---- MODULE MC ----\nEXTENDS Desk\nconst_1 == {1}\n====\n");
        write("Desk.toolbox/Model_1/MC.cfg", "CONSTANT Clerk <- const_1 INIT Init NEXT Next");
        write("Desk.toolbox/Desk___Model_1.launch", """
                <launchConfiguration type="org.lamport.tla.toolbox.tool.tlc.modelCheck">
                <stringAttribute key="configurationName" value="Model_1"/><stringAttribute key="specName" value="Desk"/>
                <intAttribute key="modelBehaviorSpecType" value="2"/>
                <stringAttribute key="modelBehaviorInit" value="Init"/><stringAttribute key="modelBehaviorNext" value="Next"/>
                <listAttribute key="modelParameterConstants"><listEntry value="Clerk;;{1};0;0"/></listAttribute>
                </launchConfiguration>
                """);

        assertThat(CommandRun.of(List.of("check", folder, "--engine", "synod")).ending(0)).contains("Desk/Model_1", "1 model: 1 ok");
    }

    @Test
    void aMappingReadsLogsOfAnyEndingAndDoesNotPassOverADamagedOne() throws IOException {
        Path mapping = write("desk.json", """
                {"format": "synod-mapping/1", "log": "regex", "pattern": "^did (?<did>\\\\w+)$", "action": "/did",
                 "end": {"/did": "bye"}}""");
        write("logs/day1.txt", "did Take\ndid Rest\ndid bye\n");
        write("logs/day2", "did Take\ndid bye\n");
        write("logs/run.sh", "#!/bin/sh\n");
        List<?> replay = List.of("replay", folder.resolve("logs"), "--spec", folder.resolve("Desk.tla"),
                "--cfg", folder.resolve("Desk.cfg"), "--mapping", mapping);
        assertThat(CommandRun.of(replay).ending(0)).contains("2 traces: 2 ok", "not read", "run.sh");

        write("logs/day0.txt", "d Take\ndid Rest\ndid bye\n");
        assertThat(CommandRun.of(replay).ending(2)).contains("day0.txt");

        Files.move(folder.resolve("logs/day0.txt"), folder.resolve("logs/desk.node2"));
        assertThat(CommandRun.of(replay).ending(2)).contains("desk.node2:1");
    }

    @Test
    void besideLogsInJsonADamagedOneIsAnErrorAndADocumentIsNot() throws IOException {
        Path mapping = write("desk.json", """
                {"format": "synod-mapping/1", "action": "/did", "end": {"/did": "bye"}}""");
        write("logs/day1.json", "{\"did\": \"Take\"}\n{\"did\": \"bye\"}\n");
        write("logs/settings.json", "{\n  \"seed\": 7\n}\n");
        List<?> replay = List.of("replay", folder.resolve("logs"), "--spec", folder.resolve("Desk.tla"),
                "--cfg", folder.resolve("Desk.cfg"), "--mapping", mapping);
        assertThat(CommandRun.of(replay).ending(0)).contains("not read", "settings.json");

        write("logs/day2.json", "{\"did\": \"Rest\"\n{\"did\n");
        assertThat(CommandRun.of(replay).ending(2)).contains("day2.json:");
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            [cell EXCEPT ![n] = [at |-> 1]]       ; SYMMETRY Alike ; For SYMMETRY, TLC orders the values in the variable cell
            [cell EXCEPT ![n] = {@, [at |-> 1]}]  ; ''             ; in the variable cell
            """)
    void anErrorWhileTlcOrdersValuesNamesTheVariable(String next, String symmetry, String message) throws IOException {
        Path module = write("Cells.tla", """
                ---- MODULE Cells ----
                EXTENDS TLC
                CONSTANT Node
                VARIABLES done, cell
                Init == done = FALSE /\\ cell = [n \\in Node |-> "blank"]
                Next == \\E n \\in Node : done' = TRUE /\\ cell' = %s
                Alike == Permutations(Node)
                ====
                """.formatted(next));
        write("Cells.cfg", "CONSTANT Node = {a, b} INIT Init NEXT Next " + symmetry);

        assertThat(CommandRun.of(List.of("check", module)).ending(1)).contains(message, "model value").doesNotContain("Exception");
    }

    @Test
    @Tag("sweep")
    void aConvertedTraceParsesOrIsRefused() throws IOException {
        String printable = IntStream.rangeClosed(' ', '~').filter(c -> c != '`').mapToObj(Character::toString)
                .collect(Collectors.joining());
        List<String> texts = List.of(printable, "(* *) *) \\* (*", "\n====\n----\n", "---- MODULE M ----", "\\", "`", "\u007f", "\0",
                "\u00e9");
        for (String text : texts) {
            String quoted = StringNode.valueOf(text).toString();
            Path trace = write("run.ndjson", """
                    {"format":"synod-trace/1","spec":"Desk","constants":{"Clerk":{"#set":[%1$s]}},"observed":[],"source":{%1$s:%1$s}}
                    {"n":1,"node":%1$s,"action":"Take","args":{"c":%1$s}}
                    {"end":true,"events":1}
                    """.formatted(quoted));
            Path module = folder.resolve("Converted.tla");
            Files.deleteIfExists(module);
            CommandRun run = CommandRun.of(List.of("convert", trace, "--to", "tla", "--out", module, "--spec", folder.resolve("Desk.tla")));

            if (text.matches("[^ -~]|`")) {
                assertThat(run.ending(2)).contains("U+00");
                assertThat(module).doesNotExist();
            } else {
                run.ending(0);
                CommandRun.of(List.of("parse", module)).ending(0);
            }
        }
    }
}
