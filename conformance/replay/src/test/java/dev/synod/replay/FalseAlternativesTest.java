package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Merged logs get their verdict where all alternatives inside of an action are false for an event. */
@NullMarked
class FalseAlternativesTest {
    private static final String MODULE = """
            ---- MODULE Counters ----
            EXTENDS Naturals
            VARIABLES count, writes
            Node == {"a", "b", "c", "d"}
            Init == count = [n \\in Node |-> 0] /\\ writes = 0
            Add(op) == op = "add" /\\ writes' = writes + 1
            Clear(op) == op = "clear" /\\ writes' = 0
            Apply(n, op) == \\/ op = "get" /\\ UNCHANGED <<count, writes>>
                            \\/ (%s) /\\ op = "add" /\\ count' = [count EXCEPT ![n] = @ + 1]
            Scan(n, first, last) == first = count["a"] /\\ last = count["c"] /\\ UNCHANGED <<count, writes>>
            Next == \\E n \\in Node : (\\E op \\in {"get", "add"} : Apply(n, op)) \\/ \\E first, last \\in 0..9 : Scan(n, first, last)
            ====
            """;

    @TempDir
    private Path folder;

    private Path log(String node, List<String> steps) throws IOException {
        List<String> lines = new ArrayList<>(List.of("{'format':'synod-trace/1','spec':'Counters','constants':{},'observed':['count'],"
                + "'self':'n'}"));
        for (String step : steps) {
            lines.add("{'n':%d,'node':'%s','clock':{'%2$s':%1$d},%s}".formatted(lines.size(), node, step));
        }
        lines.add("{'end':true,'events':" + steps.size() + "}");
        return Files.write(folder.resolve(node + ".ndjson"), lines.stream().map(line -> line.replace('\'', '"')).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Add(op) \\/ Clear(op)", "(Add(op) \\/ Clear(op)) \\/ (Clear(op) \\/ Add(op))",
        "IF writes < 99 THEN Add(op) \\/ Clear(op) ELSE Clear(op)", "CASE writes < 99 -> Add(op) \\/ Clear(op) [] OTHER -> Clear(op)",
        "\\E k \\in {op} : Add(k) \\/ Clear(k)", "LET Either == Add(op) \\/ Clear(op) IN Either"})
    void correctLogsPassAndWrongOnesFail(String alternatives) throws IOException {
        List<String> steps = new ArrayList<>(List.of("'action':'Apply','args':{'op':'get'}"));
        for (int count = 1; count <= 6; count++) {
            steps.add("'action':'Apply','args':{'op':'add'},'state':{'count':" + count + "}");
        }
        try (Replayer replayer = Replayer.ofModule(Files.writeString(folder.resolve("Counters.tla"), MODULE.formatted(alternatives)))) {
            for (int last : List.of(6, 7)) {
                List<String> scan = List.of("'action':'Scan','args':{'first':0,'last':" + last + "}");
                List<Path> logs = List.of(log("a", steps), log("b", steps), log("c", steps), log("d", scan));
                assertThat(replayer.replayMerged(logs, TraceFormats.OWN).exitCode()).isEqualTo(last == 6 ? 0 : 1);
            }
        }
    }
}
