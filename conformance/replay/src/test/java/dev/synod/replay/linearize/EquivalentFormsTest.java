package dev.synod.replay.linearize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.Replayer;
import dev.synod.replay.history.Linearizer;
import dev.synod.replay.linearize.Clients.Call;
import dev.synod.replay.linearize.HistoryCheck.Verdict;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.TraceRule;
import dev.synod.replay.source.SpecFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The way in which a specification is written decides neither the verdict nor the coverage. */
class EquivalentFormsTest {
    private static final long SEED = Long.getLong("synod.seed", 1);
    private static final int ROUNDS = Integer.getInteger("synod.histories", 4);

    @TempDir
    private Path folder;

    /** The operations that clients draw, their keys, and a bug for {@link Clients#seedBug} that no timeout explains. */
    enum Service {
        SET("ADD REMOVE HAS", 20, "*ADD HAS"),
        SET_WITH_SIZE("ADD REMOVE HAS SIZE", 20, "*ADD HAS"),
        GROWING_SET("INSERT INSERT INSERT ALL", 1, "*INSERT ALL"),
        POOL("INSERT TAKE SIZE", 1, "INSERT *TAKE TAKE"),
        MAP("PUT PUT GET GET CAS DELETE", 50, "PUT *PUT GET"),
        MAP_WITH_SIZE("PUT PUT GET GET DELETE COUNT", 50, "PUT *PUT GET"),
        LOCK("LOCK UNLOCK", 1, "*LOCK LOCK"),
        LOCKS("LOCK UNLOCK", 5, "*LOCK LOCK"),
        FENCED_LOCK("FENCE UNLOCK", 1, "*FENCE UNLOCK FENCE"),
        FENCED_LOCKS("FENCE UNLOCK", 5, "*FENCE UNLOCK FENCE"),
        STORE("WRITE READ TXN", 5, "WRITE *WRITE READ"),
        WIDE_STORE("WRITE READ TXN", 100, "WRITE *WRITE READ"),
        REPEATED_REVISION("WRITE READ", 20, "*WRITE WRITE"),
        SILENT_STORE("SEND READ", 5, "SEND *SEND READ");

        private final String names;
        private final int keys;
        private final String bug;

        Service(String names, int keys, String bug) {
            this.names = names;
            this.keys = keys;
            this.bug = bug;
        }

        List<Operation> operations() {
            return Stream.of(names.split(" ")).map(Operation::valueOf).toList();
        }

        boolean locks() {
            return names.contains("LOCK");
        }
    }

    private static Random random(Service service, long seed) {
        return new Random(new SplittableRandom(100 * seed + service.ordinal()).nextLong());
    }

    private static Path reworded(Path folder, Service service, Random random) throws IOException {
        return Files.writeString(folder.resolve("M.tla"), new Wording(random).module(service.operations()));
    }

    private static HistoryCheck.Result check(Service service, Path history, Path module, int candidates) throws IOException {
        return HistoryCheck.of(history, new HistoryCheck.Request(module, new SpecFolders(List.of()), null, List.of(), Set.of(), null,
                List.of(), candidates), service.locks() ? "p" : null, Duration.ZERO,
                TraceRule.DEFAULT);
    }

    /** Gives some call the result of another. */
    private static void confuse(List<Call> calls, Random random) {
        List<Call> shuffled = new ArrayList<>(calls.stream().filter(call -> !call.lost).toList());
        Collections.shuffle(shuffled, random);
        shuffled.stream().flatMap(call -> shuffled.stream().filter(other -> other.operation == call.operation
                && !Objects.equals(other.result, call.result)).map(other -> List.of(call, other))).findFirst()
                .ifPresent(pair -> pair.get(0).result = pair.get(1).result);
    }

    /** A low limit on candidates sends a small history through the guesses and the projections. */
    @Tag("sweep")
    @Test
    void everyFormAgreesWithBruteForce() throws IOException {
        Map<Verdict, Integer> seen = new TreeMap<>();
        for (Service service : Service.values()) {
            for (long seed = SEED; seed < SEED + ROUNDS; seed++) {
                Random random = random(service, seed);
                Clients clients = new Clients(service.operations(), Math.min(2, service.keys), 3, 25, random);
                clients.run(14, 14);
                if (random.nextInt(3) > 0) {
                    confuse(clients.ended, random);
                }
                int tick = random.nextInt(4) == 0 ? 3 : 1;
                Verdict right = clients.isLinearizable(tick) ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE;
                seen.merge(right, 1, Integer::sum);
                Path history = Files.write(folder.resolve("history.json"), clients.lines(tick));
                HistoryCheck.Result result = check(service, history, reworded(folder, service, random), Linearizer.CANDIDATES);
                assertThat(result.verdict()).as("%s, seed %d: %s", service, seed, result.lines()).isEqualTo(right);
                assertThat(check(service, history, reworded(folder, service, random), 3 + random.nextInt(8)).verdict())
                        .as("%s, seed %d, few candidates", service, seed).isIn(right, Verdict.UNKNOWN);
            }
        }
        System.out.println("seed " + SEED + ": " + seen);
        assertThat(seen).hasSize(2);
    }

    @Tag("sweep")
    @ParameterizedTest
    @EnumSource(names = {"SET_WITH_SIZE", "MAP", "FENCED_LOCKS", "STORE"})
    void everyFormCountsTheSameActionsInATrace(Service service) throws IOException {
        Random random = random(service, SEED);
        Clients clients = new Clients(service.operations().subList(1, service.operations().size()), 2, 1, 0, random);
        clients.run(12, 12);
        Map<String, Long> counts = new HashMap<>();
        service.operations().forEach(operation -> counts.put(operation.title(), 0L));
        List<String> lines = new ArrayList<>();
        lines.add("{\"format\":\"synod-trace/1\",\"spec\":\"M\",\"constants\":{},\"observed\":[],\"source\":{}}");
        for (Call call : clients.ended) {
            counts.merge(call.operation.title(), 1L, Long::sum);
            String arguments = call.operation.parameters.stream().map(name -> "\"" + name + "\":" + call.argument(name))
                    .collect(Collectors.joining(","));
            lines.add("{\"n\":%d,\"node\":\"a\",\"action\":\"%s\",\"args\":{%s},\"state\":{}}".formatted(lines.size(),
                    call.operation.title(), arguments));
        }
        lines.add("{\"end\":true,\"events\":12}");
        for (int form = 0; form < ROUNDS; form++) {
            try (Replayer replayer = Replayer.ofModule(reworded(folder, service, random))) {
                ReplayResult result = replayer.replay(Files.write(folder.resolve("run.ndjson"), lines));
                assertThat(result.exitCode()).as("seed %d: %s", SEED, result.verdict()).isZero();
                assertThat(result.actions()).as("seed %d", SEED).isEqualTo(counts);
            }
        }
    }

    /** With one candidate the beam fails at once, and the projections are tried. */
    @Tag("sweep")
    @Test
    void noProjectionRefutesAGoodHistory() throws IOException {
        for (Service service : Service.values()) {
            for (long seed = SEED; seed < SEED + ROUNDS / 3; seed++) {
                Random random = random(service, seed);
                Clients clients = new Clients(service.operations(), Math.min(3, service.keys), 3, 20, random);
                clients.run(30, 30);
                Path history = Files.write(folder.resolve("history.json"), clients.lines(1));
                assertThat(check(service, history, reworded(folder, service, random), 1).verdict()).as("%s, seed %d", service, seed)
                        .isNotEqualTo(Verdict.NOT_LINEARIZABLE);
            }
        }
    }

    @Test
    void anUnknownNamesWhatCouplesTheKeys() throws IOException {
        Service service = Service.SET_WITH_SIZE;
        Clients clients = new Clients(service.operations(), 4, 4, 20, random(service, 1));
        clients.run(60, 60);
        Path history = Files.write(folder.resolve("history.json"), clients.lines(1));
        Path module = reworded(folder, service, random(service, 1));
        Files.writeString(module, Files.readString(module).replace("r = Cardinality", "r = 2 * Cardinality"));
        assertThat(check(service, history, module, 1).lines().get(0)).containsPattern("unknown.*blocked by 2 . Cardinality.*M.tla:");
    }

    /** With {@code -Dsynod.keep=DIR}, the histories stay there for measurements. */
    @Tag("deep")
    @ParameterizedTest
    @EnumSource
    void decidesAThousandCallsWithTimeouts(Service service) throws IOException {
        Path own = write(service, SEED, Path.of(System.getProperty("synod.keep", folder.toString())));
        assertThat(check(service, own.resolve("good.json"), own.resolve("M.tla"), Linearizer.CANDIDATES).verdict()).as("seed %d", SEED)
                .isEqualTo(Verdict.LINEARIZABLE);
        assertThat(check(service, own.resolve("bad.json"), own.resolve("M.tla"), Linearizer.CANDIDATES).verdict()).as("seed %d", SEED)
                .isEqualTo(Verdict.NOT_LINEARIZABLE);
    }

    /** Writes a module with a good and a bad history, and returns their folder. */
    static Path write(Service service, long seed, Path parent) throws IOException {
        Path own = Files.createDirectories(parent.resolve(service.name()));
        reworded(own, service, random(service, seed));
        for (String name : List.of("good", "bad")) {
            Clients clients = new Clients(service.operations(), service.keys, 5, 5, random(service, seed));
            clients.run(800, 1_000);
            while (service.locks() && clients.has(0)) {
                clients.run(clients.ended.size() + 1, Integer.MAX_VALUE);
            }
            if (name.equals("bad")) {
                clients.seedBug(service.bug, service.bug.contains("HAS") ? service.keys : 0);
            }
            clients.finish(1_000);
            Files.write(own.resolve(name + ".json"), clients.lines(1));
        }
        return own;
    }
}
