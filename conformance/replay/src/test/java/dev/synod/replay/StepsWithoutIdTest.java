package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.ReplayResult;
import dev.synod.trace.reader.Mapping;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Splits random logs by their ids, and compares each verdict with a direct simulation of the records. */
@Tag("sweep")
class StepsWithoutIdTest {
    private static final long SEED = Long.getLong("synod.seed", 1);
    private static final String SPEC = """
            ---- MODULE Record ----
            VARIABLES phase, durable
            Init == phase = "new" /\\ durable = FALSE
            Write == phase = "new" /\\ phase' = "written" /\\ UNCHANGED durable
            Sync == phase = "written" /\\ durable' = TRUE /\\ UNCHANGED phase
            Ack == phase = "written" /\\ durable /\\ phase' = "acked" /\\ UNCHANGED durable
            Next == Write \\/ Sync \\/ Ack
            ====
            """;

    /** How the order of the steps is given. Node b writes, node a acknowledges, and both sync. */
    enum Layout {
        IN_ORDER("'ignore':['/n','/t','/c']", 700), BY_TIME("'ignore':['/c'],'node':'/n','time':'/t','order':'time'", 20),
        MERGED_BY_TIME("'ignore':['/c'],'node':'/n','time':'/t'", 20), MERGED_BY_CLOCK("'ignore':['/t'],'node':'/n','clock':'/c'", 20);

        private final String keys;
        /** In order, enough of them for runs to be reported while the log is read. */
        private final int records;

        Layout(String keys, int records) {
            this.keys = keys;
            this.records = records;
        }
    }

    private record Line(String node, String text) {}

    @TempDir
    private Path folder;
    private final List<Line> lines = new ArrayList<>();
    private final Map<String, Integer> clock = new HashMap<>(Map.of("a", 0, "b", 0));

    private void log(String node, String fields) {
        clock.merge(node, 1, Integer::sum);
        lines.add(new Line(node, "{%s,'n':'%s','t':%d,'c':{'a':%d,'b':%d}}".formatted(fields, node, lines.size(), clock.get("a"),
                clock.get("b")).replace('\'', '"')));
    }

    /** Logs some records, and returns the exit status that each deserves. */
    private Map<String, Integer> simulate(int records) {
        Random random = new Random(SEED);
        Map<Integer, Boolean> durable = new TreeMap<>();
        Map<String, Integer> expected = new TreeMap<>();
        for (int written = 0; written < records || !durable.isEmpty();) {
            int choice = random.nextInt(4);
            if (choice == 0) {
                log(random.nextBoolean() ? "a" : "b", "'e':'Sync'");
                durable.replaceAll((id, before) -> true);
            } else if (written < records && (choice == 1 || durable.isEmpty())) {
                durable.put(++written, false);
                log("b", "'e':'Write','id':" + written);
            } else {
                int id = List.copyOf(durable.keySet()).get(random.nextInt(durable.size()));
                expected.put("[id=" + id + "]", durable.remove(id) ? 0 : 1);
                log("a", "'e':'Ack','id':" + id);
            }
        }
        return expected;
    }

    private List<Path> write(Layout layout, boolean merge) throws IOException {
        if (layout == Layout.BY_TIME) {
            lines.sort(Comparator.comparing(Line::node).reversed());
        }
        List<Path> files = new ArrayList<>();
        for (Map.Entry<String, String> log : lines.stream().collect(Collectors.groupingBy(line -> merge ? line.node() : "all",
                TreeMap::new, Collectors.mapping(Line::text, Collectors.joining("\n", "", "\n")))).entrySet()) {
            files.add(Files.writeString(folder.resolve(log.getKey() + ".log"), log.getValue()));
        }
        return files;
    }

    @ParameterizedTest
    @EnumSource
    void aStepWithoutAnIdBelongsToTheRunsThatAreOpen(Layout layout) throws IOException {
        Map<String, Integer> expected = simulate(layout.records);
        assertThat(expected).as("seed %d", SEED).containsValues(0, 1);
        boolean merge = layout == Layout.MERGED_BY_TIME || layout == Layout.MERGED_BY_CLOCK;
        List<Path> files = write(layout, merge);
        for (String first : List.of("'first':{'/e':'Write'},", "")) {
            String mapping = "{'format':'synod-mapping/1','action':'/e','runs':{" + first + "'by':'/id','last':{'/e':'Ack'}},"
                    + layout.keys;
            TraceFormats formats = TraceFormats.of(Mapping.of((mapping + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8), "m"),
                    Map.of());
            try (Replayer replayer = Replayer.ofModule(Files.writeString(folder.resolve("Record.tla"), SPEC))) {
                Map<String, Integer> found = replayer.replayRuns(files, merge, formats).stream().collect(Collectors.toMap(
                        run -> run.trace().substring(Math.max(0, run.trace().lastIndexOf('['))), ReplayResult::exitCode));
                assertThat(found).as("seed %d", SEED).isEqualTo(expected);
            }
        }
    }
}
