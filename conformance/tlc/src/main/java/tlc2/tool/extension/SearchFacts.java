package tlc2.tool.extension;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tlc2.TLCGlobals;
import tlc2.tool.AbstractChecker;
import tlc2.tool.ModelChecker;
import tlc2.tool.Simulator;
import tlc2.util.FP64;
import tlc2.util.IdThread;
import tlc2.value.RandomEnumerableValues;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/** The settings and statistics of the running search, as {@code TLCGet} returns them. */
@NullMarked
final class SearchFacts {
    private static final Instant FEATURES_OF = Instant.parse("2026-04-29T00:00:00Z");

    private SearchFacts() {
    }

    /** Returns the value for a key; null for the keys that TLC answers itself. */
    static @Nullable Value of(String key) {
        Simulator simulator = TLCGlobals.simulator;
        return switch (key) {
            case "config" -> Call.record(simulator != null ? settings(simulator) : settings(TLCGlobals.mainChecker));
            case "stats" -> Call.record(statistics());
            case "all" -> registers(simulator != null ? ((List<?>) Members.get(Simulator.class, "workers", simulator)).toArray()
                    : (Object[]) Members.get(AbstractChecker.class, "workers", TLCGlobals.mainChecker));
            case "generated" -> statistics().get(key);
            case "diameter" -> simulator != null ? statistics().get("traces") : null;
            default -> null;
        };
    }

    /** Specifications test the revision to see whether TLC has a feature, so it has the date of the TLC whose features Synod adds. */
    static Value revision() {
        return Call.record(Map.of("timestamp", IntValue.gen((int) FEATURES_OF.getEpochSecond()), "date",
                new StringValue(FEATURES_OF.toString()), "calver", new StringValue("2026.04.29.000000"), "count", IntValue.gen(0),
                "tag", new StringValue("synod")));
    }

    /** Returns for each numbered register the values that the workers have. */
    private static Value registers(Object[] workers) {
        Map<Integer, List<Value>> all = new TreeMap<>();
        for (Object worker : workers) {
            Object[] values = worker instanceof IdThread ? (Object[]) Members.get(IdThread.class, "localValues", worker) : new Object[0];
            for (int i = 0; i < values.length; i++) {
                if (values[i] instanceof Value value) {
                    all.computeIfAbsent(i, index -> new ArrayList<>()).add(value);
                }
            }
        }
        return new FcnRcdValue(all.keySet().stream().map(IntValue::gen).toArray(Value[]::new),
                all.values().stream().map(Call::tuple).toArray(Value[]::new), true);
    }

    private static Map<String, Value> settings(String mode, Object deadlock) {
        return new HashMap<>(Map.of("mode", new StringValue(mode), "deadlock", Call.bool((Boolean) deadlock),
                "worker", IntValue.gen(TLCGlobals.getNumWorkers()), "install", new StringValue(installation()),
                "seed", new StringValue(Long.toString(RandomEnumerableValues.getSeed())),
                "fingerprint", new StringValue(Long.toString(FP64.getIrredPoly()))));
    }

    private static String installation() {
        return TLCGlobals.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    }

    private static Map<String, Value> settings(AbstractChecker checker) {
        Map<String, Value> settings = settings("bfs", Members.get(AbstractChecker.class, "checkDeadlock", checker));
        settings.put("depth", IntValue.gen(-1));
        return settings;
    }

    private static Map<String, Value> settings(Simulator simulator) {
        Map<String, Value> settings = settings("simulate", Members.get(Simulator.class, "checkDeadlock", simulator));
        settings.put("seed", new StringValue(Members.get(Simulator.class, "seed", simulator).toString()));
        settings.put("depth", count(simulator, "traceDepth"));
        settings.put("traces", count(simulator, "traceNum"));
        return settings;
    }

    private static Map<String, Value> statistics() {
        Map<String, Value> statistics = new HashMap<>(Map.of("worker", IntValue.gen(IdThread.GetId(0)), "duration", stock("duration")));
        if (TLCGlobals.simulator != null) {
            statistics.put("traces", count(TLCGlobals.simulator, "numOfGenTraces"));
            statistics.put("generated", count(TLCGlobals.simulator, "numOfGenStates"));
        } else if (TLCGlobals.mainChecker instanceof ModelChecker checker) {
            List.of("diameter", "distinct", "queue").forEach(key -> statistics.put(key, stock(key)));
            statistics.put("generated", count(checker.getStatesGenerated()));
            statistics.put("initial", count((Long) Members.get(ModelChecker.class, "numberOfInitialStates", checker)));
        }
        return statistics;
    }

    private static Value stock(String key) {
        return tlc2.module.TLC.TLCGet(new StringValue(key));
    }

    private static Value count(Simulator simulator, String field) {
        return count(((Number) Members.get(Simulator.class, field, simulator)).longValue());
    }

    /** A count that TLC's integers cannot hold, such as an unlimited one, is -1. */
    private static Value count(long count) {
        return IntValue.gen(count > Integer.MAX_VALUE ? -1 : (int) count);
    }
}
