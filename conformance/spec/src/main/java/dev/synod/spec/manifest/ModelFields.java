package dev.synod.spec.manifest;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the fields of a model that manifests and siblings' files have in common. */
final class ModelFields {

    static final String RUNTIME = "runtime";
    static final String RESULT = "result";
    static final String WORKERS = "workers";
    static final String DISTINCT_STATES = "distinctStates";
    static final String TOTAL_STATES = "totalStates";
    static final String STATE_DEPTH = "stateDepth";

    private static final Pattern TIME = Pattern.compile("(\\d\\d):(\\d\\d):(\\d\\d)");
    private static final String UNKNOWN = "unknown";

    private ModelFields() {
    }

    static LocatedJson required(LocatedJson json, String key) {
        LocatedJson field = json.fields().get(key);
        if (field == null) {
            throw json.wrong("an object without the key \"" + key + '"', "the key \"" + key + '"', "add it");
        }
        return field;
    }

    /** Returns the fields of an object that has no others than these. */
    static Map<String, LocatedJson> known(LocatedJson json, Set<String> keys) {
        json.fields().forEach((name, field) -> {
            if (!keys.contains(name)) {
                throw field.wrong("the key \"" + name + "\", which the schema does not have",
                        "one of " + String.join(", ", new TreeSet<>(keys)), "correct its spelling, or remove it");
            }
        });
        return json.fields();
    }

    /** Returns how long a proof takes. A manifest gives a time, or a bound in minutes as tlaplus/Examples does. */
    static Optional<Duration> proofRuntime(LocatedJson proof) {
        LocatedJson minutes = known(proof, Set.of("runtime", "maxRuntimeMinutes")).get("maxRuntimeMinutes");
        return minutes == null ? runtime(required(proof, "runtime"))
                : Optional.of(Duration.ofMinutes(Math.min(Integer.MAX_VALUE, minutes.natural())));
    }

    static SearchMode mode(LocatedJson json) {
        if (json.isObject()) {
            known(json, Set.of("simulate"));
            LocatedJson simulate = required(json, "simulate");
            known(simulate, Set.of("traceCount"));
            return new SearchMode.Simulate(required(simulate, "traceCount").number());
        }
        return switch (json.text()) {
            case "exhaustive search" -> new SearchMode.Exhaustive();
            case "generate" -> new SearchMode.Generate();
            case "symbolic" -> new SearchMode.Symbolic();
            default -> throw json.not("\"exhaustive search\", \"generate\", \"symbolic\" or {\"simulate\": ...}");
        };
    }

    static ExpectedResult result(LocatedJson json) {
        return ExpectedResult.of(json.text())
                .orElseThrow(() -> json.not("one of " + String.join(", ", ExpectedResult.labels())));
    }

    static Optional<Duration> runtime(LocatedJson json) {
        String text = json.text();
        if (text.equals(UNKNOWN)) {
            return Optional.empty();
        }
        Matcher time = TIME.matcher(text);
        if (!time.matches()) {
            throw json.not("hours, minutes and seconds as 00:00:00, or \"unknown\"");
        }
        return Optional.of(Duration.ofHours(Long.parseLong(time.group(1)))
                .plusMinutes(Long.parseLong(time.group(2))).plusSeconds(Long.parseLong(time.group(3))));
    }

    static Optional<Workers> workers(LocatedJson json) {
        if (json == null) {
            return Optional.empty();
        }
        if (json.isText() && json.text().equals("auto")) {
            return Optional.of(Workers.AUTO);
        }
        if (!json.isText()) {
            long count = json.natural();
            if (count >= 1 && count <= Integer.MAX_VALUE) {
                return Optional.of(Workers.of((int) count));
            }
        }
        throw json.not("an integer, 1 or more, or \"auto\"");
    }

    static OptionalLong count(LocatedJson json) {
        return json == null ? OptionalLong.empty() : OptionalLong.of(json.natural());
    }

    static OptionalInt depth(LocatedJson json) {
        return json == null ? OptionalInt.empty()
                : OptionalInt.of((int) Math.min(Integer.MAX_VALUE, json.natural()));
    }

    /** Returns whether a model takes too long for every build, according to its recorded runtime. */
    static boolean isDeep(Optional<Duration> runtime) {
        return runtime.isEmpty() || runtime.get().compareTo(Model.QUICK) > 0;
    }
}
