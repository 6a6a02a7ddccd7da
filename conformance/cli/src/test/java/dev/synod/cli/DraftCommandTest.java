package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A drafted mapping validates its log, and rejects a tampered one. */
class DraftCommandTest {
    @TempDir
    private Path folder;

    @Tag("sweep")
    @Test
    void namesAndArgumentsThatMatchNothingAreFoundByReplay() throws IOException {
        Path module = Files.writeString(folder.resolve("Shelf.tla"), """
                ---- MODULE Shelf ----
                EXTENDS Integers
                VARIABLE held
                Init == held = [p \\in {"ann", "bob"} |-> 0]
                Borrow(p, k) == held[p] = 0 /\\ held' = [held EXCEPT ![p] = k]
                Return(p, k) == held[p] = k /\\ held' = [held EXCEPT ![p] = 0]
                Next == \\E p \\in {"ann", "bob"}, k \\in 1..5 : Borrow(p, k) \\/ Return(p, k)
                ====
                """);
        List<String> logs = List.of("""
                {"op":"out","seq":11,"user":"ann","books":3}
                {"op":"out","seq":12,"user":"bob","books":2}
                {"op":"in","seq":13,"user":"ann","books":3}
                {"op":"in","seq":14,"user":"bob","books":2}
                """, """
                2026-01-31 10:15:00,120 INFO ann borrows 3 books
                2026-01-31 10:15:01,120 INFO bob borrows 2 books
                2026-01-31 10:15:04,120 INFO ann returned 3 books, late=false
                2026-01-31 10:15:05,120 INFO bob returned 2 books, late=true
                """);
        for (String text : logs) {
            Path log = Files.writeString(folder.resolve("shelf.log"), text);
            Path mapping = folder.resolve(logs.indexOf(text) + ".json");
            assertThat(CommandRun.of(List.of("draft", log, "--spec", module, "--out", mapping)).ending(0))
                    .contains("it explains the log", "not checked: " + (text.startsWith("{") ? "/seq" : "/late"));
            List<?> replay = List.of("replay", log, "--spec", module, "--mapping", mapping, "--incomplete");
            assertThat(CommandRun.of(replay).ending(0)).contains("ok, 4 events");
            Files.writeString(log, text.replaceFirst("\\b3\\b", "4"));
            CommandRun.of(replay).ending(1);
        }
    }

    private String draftOfCounter(String text) throws IOException {
        Path module = Files.writeString(folder.resolve("Counter.tla"), """
                ---- MODULE Counter ----
                EXTENDS Integers
                VARIABLE total
                Init == total = 0
                Add(k) == total' = total + k
                Take(k) == total >= k /\\ total' = total - k
                Next == \\E k \\in 1..3 : Add(k) \\/ Take(k)
                ====
                """);
        Path log = Files.writeString(folder.resolve("counter.log"), text.replace('\'', '"'));
        return CommandRun.of(List.of("draft", log, "--spec", module, "--out", folder.resolve("counter.json"))).ending(0);
    }

    @Test
    void aFieldThatIsCheckedInSomeLinesOnlyIsListed() throws IOException {
        assertThat(draftOfCounter("""
                {'op':'Add','k':2,'host':'x'}
                {'op':'Take','k':3,'host':'y'}
                stopped
                """)).containsPattern("not checked: .*/k \\(in \"(Add|Take)\"\\)").contains("/host", "lines of other text");
    }

    @Tag("sweep")
    @Test
    void aSortedLogIsNotSaidToBeExplainedFurtherThanItWasReplayed() throws IOException {
        StringBuilder log = new StringBuilder();
        for (int i = 1; i <= 2_001; i++) {
            log.append("{'op':'Take','host':'a','clock':{'a':").append(i).append(",'b':1}}\n");
        }
        assertThat(draftOfCounter(log + "{'op':'Add','host':'b','clock':{'b':1}}\n")).contains("no guess explains the log up to line");
    }

    /** Returns the draft for a log of workers, which it must accept, and reject once a text is replaced. */
    private String draftOfWorkers(String text, String right, String wrong) throws IOException {
        Path module = Files.writeString(folder.resolve("Pool.tla"), """
                ---- MODULE Pool ----
                EXTENDS FiniteSets
                VARIABLES phase, done
                Init == phase = [w \\in {"a", "b"} |-> "idle"] /\\ done = {}
                Start(w) == phase[w] = "idle" /\\ phase' = [phase EXCEPT ![w] = "started"] /\\ UNCHANGED done
                Stop(w) == phase[w] = "started" /\\ phase' = [phase EXCEPT ![w] = "stopped"] /\\ done' = done \\cup {w}
                Next == \\E w \\in {"a", "b"} : Start(w) \\/ Stop(w)
                ====
                """);
        Path log = Files.writeString(folder.resolve("pool.log"), text);
        Path mapping = folder.resolve("pool.json");
        CommandRun.of(List.of("draft", log, "--spec", module, "--out", mapping)).ending(0);
        List<?> replay = List.of("replay", log, "--spec", module, "--mapping", mapping, "--incomplete");
        CommandRun.of(replay).ending(0);
        Files.writeString(log, text.replace(right, wrong));
        CommandRun.of(replay).ending(1);
        return Files.readString(mapping);
    }

    @Test
    void theValuesOfAVariableAreNeitherActionsNorNodes() throws IOException {
        assertThat(draftOfWorkers("""
                {"phase":{"a":"idle","b":"idle"},"doneCount":0}
                {"phase":{"a":"started","b":"idle"},"doneCount":0}
                {"phase":{"a":"stopped","b":"idle"},"doneCount":1}
                """, ":1", ":2")).contains("Cardinality(done)", "every field is read").doesNotContain("\"node\"");
    }

    @Test
    void anOutcomeNamesItsActionAndADroppedVariableIsReported() throws IOException {
        assertThat(draftOfWorkers("""
                {"worker":"a","outcome":"stopped","doneCount":7}
                {"worker":"b","outcome":"stopped","doneCount":8}
                """, "\"b\"", "\"a\"")).contains("\"stopped\": \"Stop\"", "/doneCount may be done, but the replay did not confirm it");
    }

    @Test
    void fieldsAreMatchedByNameAndShape() throws IOException {
        Path module = Files.writeString(folder.resolve("Vote.tla"), """
                ---- MODULE Vote ----
                EXTENDS Integers
                CONSTANT Server
                VARIABLES currentTerm, heard, secret
                Init == currentTerm = [s \\in Server |-> 0] /\\ heard = {} /\\ secret = 0
                StartElection(s) == currentTerm' = [currentTerm EXCEPT ![s] = @ + 1] /\\ UNCHANGED <<heard, secret>>
                Hear(s, peer) == heard' = heard \\cup {peer} /\\ UNCHANGED <<currentTerm, secret>>
                Crash == secret' = 1 /\\ UNCHANGED <<currentTerm, heard>>
                Next == Crash \\/ \\E s, t \\in Server : StartElection(s) \\/ Hear(s, t)
                ====
                """);
        Path config = Files.writeString(folder.resolve("Vote.cfg"), "INIT Init NEXT Next CONSTANT Server = {a, b}");
        String text = """
                10:15 INFO {"level":"info","node":"a","event":"start_election","state":{"term":"1","heard":[]}}
                java.io.IOException: slow disk
                10:16 INFO {"level":"info","node":"b","event":"hears","peer":"a","state":{"term":"0","heard":["a"]}}
                """;
        Path log = Files.writeString(folder.resolve("run.log"), text);
        Path mapping = folder.resolve("map.json");

        CommandRun.of(List.of("draft", log, "--spec", module, "--cfg", config, "--out", mapping)).ending(0);

        assertThat(Files.readString(mapping)).contains("\"prefix\": true", "\"start_election\": \"StartElection\",\n",
                "\"hears\": \"Hear\"  // GUESS", "\"as\": \"node\", \"type\": \"Int\"", "Set(MODEL)", "TODO: no line matches Crash",
                "TODO: no field matches secret", "TODO: nothing matches /level");
        List<?> replay = List.of("replay", log, "--spec", module, "--cfg", config, "--mapping", mapping, "--incomplete");
        assertThat(CommandRun.of(replay).ending(0)).contains("ok, 2 events");
        Files.writeString(log, text.replace("\"peer\":\"a\"", "\"peer\":\"b\""));
        CommandRun.of(replay).ending(1);
        assertThat(CommandRun.of(List.of("draft", log, "--spec", module, "--out", mapping)).ending(2)).contains("exists already");
    }
}
