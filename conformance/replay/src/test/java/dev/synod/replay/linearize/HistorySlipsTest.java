package dev.synod.replay.linearize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.linearize.HistoryCheck.Verdict;
import dev.synod.replay.source.SpecFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A misspelt string is found also if the actions take or build other strings. */
class HistorySlipsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "opened"                                                | opened  | NOT_LINEARIZABLE
            "opened"                                                | opend   | UNKNOWN
            "opened" /\\ Assert(name # "", ToString(name))           | opend   | UNKNOWN
            "opened" /\\ Assert(name # "", ToString(name))           | openedd | UNKNOWN
            "opened" /\\ Assert(name # "", "no " \\o ToString(name))  | openedd | UNKNOWN
            "open" \\o "s"                                           | opens   | NOT_LINEARIZABLE
            "open" \\o "ed"                                          | opens   | UNKNOWN
            "open" \\o name                                          | opens   | LINEARIZABLE
            LET Join(s) == s \\o ToString(Len(name)) IN Join("open") | open2   | LINEARIZABLE
            """)
    void onlyAStringThatNoActionCanBuildIsASlip(String assigned, String compared, Verdict expected) throws IOException {
        Files.writeString(folder.resolve("Door.cfg"), "INIT Init NEXT Next INVARIANT Safe");
        Path module = Files.writeString(folder.resolve("Door.tla"), """
                ---- MODULE Door ----
                EXTENDS Sequences, TLC
                VARIABLES door, guest
                Init == door = "closed" /\\ guest = ""
                Open(name) == guest' = name /\\ door' = %s
                Next == \\E name \\in STRING : Open(name)
                Safe == door = "%s" => guest # "eve"
                ====
                """.formatted(assigned, compared));
        Path history = Files.writeString(folder.resolve("history.json"), """
                {"process":0,"type":"invoke","f":"open","value":"eve"}
                {"process":0,"type":"ok","f":"open","value":"eve"}
                """);
        HistoryCheck.Result result = HistoryCheck.of(history,
                new HistoryCheck.Request(module, new SpecFolders(List.of()), null, List.of(), Set.of(), null, List.of(), 100));
        assertThat(result.verdict()).as("%s", result.lines()).isEqualTo(expected);
    }
}
