package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the history of the page on linearizability. */
class LinearizeCommandTest {
    @TempDir
    Path folder;

    private final StringWriter out = new StringWriter();
    private String history;
    private Path module;

    @BeforeEach
    void readThePage() throws IOException {
        history = Files.readAllLines(Path.of("../docs/linearizability.md")).stream().filter(line -> line.startsWith("    {\"process\""))
                .map(String::strip).collect(Collectors.joining("\n", "", "\n"));
        module = Files.writeString(folder.resolve("Stack.tla"), """
                ---- MODULE Stack ----
                EXTENDS Naturals, Sequences
                VARIABLE items
                Init == items = <<>>
                Push(x) == items' = <<x>> \\o items
                Pop(x) == items # <<>> /\\ x = Head(items) /\\ items' = Tail(items)
                Next == \\E x \\in Nat : Push(x) \\/ Pop(x)
                ====
                """);
    }

    private int synod(String... arguments) {
        return new CommandLine(new SynodCommand()).setOut(new PrintWriter(out)).execute(arguments);
    }

    @Test
    void eachOfSeveralFilesGetsItsVerdict() throws IOException {
        String good = Files.writeString(folder.resolve("good.json"), history).toString();
        String bad = Files.writeString(folder.resolve("bad.json"), history.replace("pop\",\"value\":1", "pop\",\"value\":2")).toString();
        assertThat(synod("linearize", "missing.json", bad, good, "--spec", module.toString(), "--json", "--time-limit", "1h")).isOne();
        assertThat(out.toString()).startsWith("[").containsSubsequence("\"unusable\"", "\"not-linearizable\"", "\"linearizable\"");
    }

    @Test
    void theTimeLimitEndsASearch() throws IOException {
        Files.writeString(module, Files.readString(module).replace("Push(x) ==", "Push(x) == (\\A i, j \\in 1..999999 : i + j > x) /\\"));
        String file = Files.writeString(folder.resolve("history.json"), history).toString();
        assertThat(synod("linearize", file, "--spec", module.toString(), "--time-limit", "100ms")).isEqualTo(3);
        assertThat(out.toString()).contains("Raise --time-limit");
    }

    @Test
    void theLayoutAndTheEncodingDoNotMatter() throws IOException {
        Path file = folder.resolve("history.json");
        for (byte[] bytes : new byte[][] {history.getBytes(StandardCharsets.UTF_8), history.getBytes(StandardCharsets.UTF_16),
            ("\uFEFF" + history.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_8),
            ("[" + history.strip().replace("\n", ",\n") + "]").getBytes(StandardCharsets.UTF_8)}) {
            assertThat(synod("linearize", Files.write(file, bytes).toString(), "--spec", module.toString())).isZero();
        }
        assertThat(out.toString().lines()).hasSize(4).allMatch(line -> line.endsWith("linearizable, 2 calls"));
    }

    @Test
    void aWrongResultIsExplainedAndItsTimelineWritten() throws IOException {
        Path file = Files.writeString(folder.resolve("history.json"), history.replace("\"pop\",\"value\":1", "\"pop\",\"value\":2"));
        Path timeline = folder.resolve("stack.timeline.json");
        assertThat(synod("linearize", file.toString(), "--spec", module.toString(), "--timeline", timeline.toString())).isOne();
        assertThat(out.toString()).contains("not linearizable: line 4, Pop(2) by process 1", "Stack.tla:6");
        assertThat(timeline).content().contains("Pop(2)");
    }
}
