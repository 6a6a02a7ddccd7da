package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.source.PropertyChoice;
import dev.synod.trace.Tracer;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares validation with a model of {@link RowsTest#SHOP} in Java that follows every choice of the uncertain steps. The traces come from
 * a simulated database with earlier rows, rows that are never logged, and seeded faults; {@code -Dsynod.seed} selects them. The model
 * tries several values for each row that is never logged, and a verdict must hold for all of them.
 */
@Tag("sweep")
@Tag("core")
class RowsOracleTest {
    private static final int TRACES = 200;
    private static final List<Integer> KEYS = List.of(1, 2, 3);
    private static final List<String> ACTIONS = List.of("Deposit", "Transfer", "Place", "Pay", "Audit");

    @TempDir
    Path folder;

    private record Cell(String variable, int key) {}

    private record Change(Cell cell, Integer before, Integer after) {}

    private record Call(String action, int first, int second) {}

    private record Event(Call call, List<Change> rows, boolean uncertain) {}

    /** A state, in which a balance of 0 has no row, and whether the way to it has violated the invariant. */
    private record Way(Map<Cell, Integer> rows, boolean violated) {}

    @ParameterizedTest
    @CsvSource({"Bounded,3", "Bounded,300", "Covered,300", "Apart,300", "FewRich,3", "FewRich,300"})
    void verdictsAgree(String invariant, int size) throws IOException {
        long first = Long.getLong("synod.seed", 1);
        Path module = Files.writeString(folder.resolve("Shop.tla"), RowsTest.SHOP);
        Set<String> kinds = new HashSet<>();
        try (Replayer replayer = Replayer.ofModule(module).withProperties(PropertyChoice.NONE.and(List.of(invariant), List.of()))) {
            for (long seed = first; seed < first + TRACES; seed++) {
                boolean startsEmpty = seed % 4 == 0;
                List<Event> events = run(new Random(new SplittableRandom(seed).nextLong()), startsEmpty);
                byte[] trace = written(events, size, startsEmpty);
                ReplayResult result = replayer.replay(TraceReader.of(new ByteArrayInputStream(trace), "generated"));
                String kind = result.verdict().getClass().getSimpleName();
                kinds.add(result.verdict().toString().contains("never logs") ? "Unknown for a row" : kind);
                boolean warns = result.warnings().stream().anyMatch(warning -> warning.contains("never logs"));
                List<Map<Cell, Integer>> starts = startsEmpty ? List.of(Map.of()) : starts(events, !kind.equals("Ok"));
                List<String> possible = starts.stream().map(start -> expected(events, start, invariant)).distinct().toList();
                var verdicts = assertThat(possible).as("-Dsynod.seed=%d: %s%n%s", seed, events, result.verdict());
                if (startsEmpty || starts(events, true).size() == 1) {
                    verdicts.containsExactly(kind + " " + result.events());
                    assertThat(warns).as("-Dsynod.seed=%d", seed).isFalse();
                } else if (kind.equals("Diverged")) {
                    verdicts.allMatch(each -> each.startsWith(kind) && Integer.parseInt(each.split(" ", 2)[1]) <= result.events());
                } else if (kind.equals("Violated")) {
                    verdicts.allMatch(each -> each.startsWith(kind) || each.startsWith("Diverged"));
                } else if (kind.equals("Ok")) {
                    verdicts.anyMatch(each -> each.startsWith(kind)).allMatch(each -> warns || each.startsWith(kind));
                } else {
                    assertThat(kind).isEqualTo("Unknown");
                }
                kinds.add(warns ? "Ok in part" : kind);
            }
        }
        assertThat(kinds).contains("Ok", "Ok in part", "Diverged", "Violated", "Unknown for a row");
    }

    /** Returns the first states that fit the logged old values. An invariant is not checked for orders that are never logged. */
    private static List<Map<Cell, Integer>> starts(List<Event> events, boolean withOrders) {
        Map<Cell, Integer> logged = new HashMap<>();
        for (int i = events.size() - 1; i >= 0; i--) {
            events.get(i).rows().forEach(row -> put(logged, row.cell(), row.before()));
        }
        Set<Cell> seen = events.stream().flatMap(event -> event.rows().stream()).map(Change::cell).collect(Collectors.toSet());
        List<Map<Cell, Integer>> starts = new ArrayList<>(List.of(logged));
        for (int key : KEYS) {
            vary(starts, new Cell("balance", key), seen, List.of(1, 3, 5));
            vary(starts, new Cell("order", key), seen, withOrders ? List.of(1, 2) : List.of());
        }
        return starts;
    }

    private static void vary(List<Map<Cell, Integer>> starts, Cell cell, Set<Cell> seen, List<Integer> values) {
        for (Map<Cell, Integer> start : seen.contains(cell) ? List.<Map<Cell, Integer>>of() : List.copyOf(starts)) {
            for (int value : values) {
                starts.add(new HashMap<>(start));
                starts.get(starts.size() - 1).put(cell, value);
            }
        }
    }

    private static int balance(Map<Cell, Integer> rows, int account) {
        return rows.getOrDefault(new Cell("balance", account), 0);
    }

    private static void add(Map<Cell, Integer> rows, int account, int amount) {
        int sum = balance(rows, account) + amount;
        put(rows, new Cell("balance", account), sum == 0 ? null : sum);
    }

    private static void put(Map<Cell, Integer> rows, Cell cell, Integer value) {
        rows.compute(cell, (key, old) -> value);
    }

    private static boolean isEnabled(Call call, Map<Cell, Integer> rows) {
        boolean ordered = rows.containsKey(new Cell("order", call.first()));
        return switch (call.action()) {
            case "Transfer" -> call.first() != call.second() && balance(rows, call.first()) > 0;
            case "Place" -> !ordered && balance(rows, call.second()) > 0;
            case "Pay" -> ordered;
            case "Audit" -> KEYS.stream().noneMatch(account -> balance(rows, account) == 3);
            default -> true;
        };
    }

    private static Map<Cell, Integer> effect(Call call, Map<Cell, Integer> rows) {
        Map<Cell, Integer> next = new HashMap<>(rows);
        Cell order = new Cell("order", call.first());
        switch (call.action()) {
            case "Deposit" -> add(next, call.first(), 1);
            case "Transfer" -> {
                add(next, call.first(), -1);
                add(next, call.second(), 1);
            }
            case "Place" -> next.put(order, call.second());
            case "Pay" -> add(next, Objects.requireNonNullElse(next.remove(order), 1), -1);
            default -> { }
        }
        return next;
    }

    private static boolean holds(String invariant, Map<Cell, Integer> rows) {
        List<Integer> buyers = KEYS.stream().map(key -> rows.get(new Cell("order", key))).filter(Objects::nonNull).toList();
        return switch (invariant) {
            case "Bounded" -> KEYS.stream().allMatch(account -> balance(rows, account) >= 0 && balance(rows, account) <= 4);
            case "Covered" -> buyers.stream().allMatch(account -> balance(rows, account) > 0);
            case "Apart" -> Set.copyOf(buyers).size() == buyers.size();
            default -> KEYS.stream().filter(account -> balance(rows, account) > 2).count() < 2;
        };
    }

    private static List<Event> run(Random random, boolean startsEmpty) {
        Map<Cell, Integer> database = new HashMap<>();
        for (int key : startsEmpty && random.nextInt(10) > 0 ? List.<Integer>of() : KEYS) {
            add(database, key, random.nextInt(20) == 0 ? 5 : random.nextInt(3));
            put(database, new Cell("order", key), random.nextInt(4) == 0 ? 1 + random.nextInt(3) : null);
        }
        List<Event> events = new ArrayList<>();
        for (int left = random.nextInt(25); left > 0; left--) {
            Call call = new Call(ACTIONS.get(random.nextInt(ACTIONS.size())), 1 + random.nextInt(3), 1 + random.nextInt(3));
            int fault = random.nextInt(50);
            boolean ignoresGuard = fault < 3;
            boolean omitsRow = fault == 3;
            boolean logs = fault != 4;
            boolean saves = fault != 5;
            if (!isEnabled(call, database) && !ignoresGuard) {
                continue;
            }
            Map<Cell, Integer> next = effect(call, database);
            List<Change> rows = rows(database, next, random);
            boolean uncertain = random.nextInt(3) == 0;
            if (logs) {
                events.add(new Event(call, rows.stream().skip(omitsRow ? 1 : 0).toList(), uncertain));
            }
            if (saves && (!uncertain || random.nextBoolean())) {
                database = next;
            }
        }
        return events;
    }

    /** Returns the rows that change, and now and then one that does not. */
    private static List<Change> rows(Map<Cell, Integer> before, Map<Cell, Integer> after, Random random) {
        return KEYS.stream().flatMap(key -> Stream.of(new Cell("balance", key), new Cell("order", key)))
                .map(cell -> new Change(cell, before.get(cell), after.get(cell)))
                .filter(row -> !Objects.equals(row.before(), row.after()) || random.nextInt(15) == 0).toList();
    }

    /** Writes the events, and one more that reads further rows, so that both tables have about the given size. */
    private static byte[] written(List<Event> events, int size, boolean startsEmpty) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Set<Integer> accounts = new TreeSet<>(IntStream.rangeClosed(1, size).boxed().toList());
        Tracer.Description description = Tracer.of("Shop").constant("Account", accounts).rows("balance", "order");
        try (Tracer tracer = (startsEmpty ? description.rowsStartAsInit() : description).to(bytes)) {
            for (Event event : events) {
                Call call = event.call();
                Tracer.Step step = tracer.step(call.action());
                switch (call.action()) {
                    case "Deposit" -> step.arg("a", call.first());
                    case "Transfer" -> step.arg("a", call.first()).arg("b", call.second());
                    case "Place" -> step.arg("o", call.first()).arg("a", call.second());
                    case "Pay" -> step.arg("o", call.first());
                    default -> { }
                }
                event.rows().forEach(row -> step.row(row.cell().variable(), row.cell().key(), row.before(), row.after()));
                if (event.uncertain()) {
                    step.logUncertain();
                } else {
                    step.log();
                }
            }
            Tracer.Step others = tracer.stutter();
            IntStream.rangeClosed(4, startsEmpty ? 0 : size).forEach(key -> others.row("order", key, key, key).row("balance", key, 0, 0));
            others.log();
        }
        return bytes.toByteArray();
    }

    private static String expected(List<Event> events, Map<Cell, Integer> start, String invariant) {
        Set<Way> ways = Set.of(new Way(start, !holds(invariant, start)));
        for (int i = 0; i < events.size(); i++) {
            ways = after(events.get(i), ways, invariant);
            if (ways.isEmpty()) {
                return "Diverged " + i;
            }
        }
        int all = events.size() + 1;
        if (ways.stream().noneMatch(Way::violated)) {
            return "Ok " + all;
        }
        return (ways.stream().allMatch(Way::violated) ? "Violated " : "Unknown ") + all;
    }

    private static Set<Way> after(Event event, Set<Way> ways, String invariant) {
        Set<Way> next = new HashSet<>(event.uncertain() ? ways : Set.of());
        for (Way way : ways) {
            Map<Cell, Integer> logged = new HashMap<>(way.rows());
            event.rows().forEach(row -> put(logged, row.cell(), row.after()));
            boolean hasOldValues = event.rows().stream().allMatch(row -> Objects.equals(way.rows().get(row.cell()), row.before()));
            if (hasOldValues && isEnabled(event.call(), way.rows()) && effect(event.call(), way.rows()).equals(logged)) {
                next.add(new Way(logged, way.violated() || !holds(invariant, logged)));
            }
        }
        return next;
    }
}
