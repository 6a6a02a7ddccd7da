package dev.synod.audit;

import com.sun.management.OperatingSystemMXBean;
import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.SerializationFeature;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * The processor time that each algorithm takes in a build: for its quick models, its audit and its tests. Written by whoever
 * spends it into the folder for recorded results; shown to whoever asks. A share that is too large fails no build, since what it
 * takes to do the same varies with the machine and with what else that does; it is named.
 */
public final class Costs {

    /** The name under which everything is counted that belongs to no algorithm. */
    private static final String KIT = "(Synod)";
    private static final Duration MODELS = Duration.ofSeconds(8);
    private static final Duration AUDIT = Duration.ofSeconds(4);
    private static final Duration TESTS = Duration.ofSeconds(30);
    /**
     * How many times its share an algorithm may take before it is named, since a busy machine needs more processor time for the
     * same work.
     */
    private static final double GENEROSITY = 1.5;
    private static final ObjectMapper JSON = Json.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
    private static final String ENDING = ".json";
    private static final String FORMAT = "%-24s  %9s  %9s  %9s";

    private final Path work;

    /** @param work the folder for recorded results */
    public Costs(Path work) {
        this.work = work;
    }

    /**
     * The processor time of an algorithm, or of a specification without a machine. What was not measured is null.
     *
     * @param algorithm its name
     * @param models    its models, when they were last run
     * @param audit     its schedules, mutants and recorded traces in the last audit, without what the compiler and the
     *                  collector took, which all share
     * @param tests     its tests, when they were last run
     */
    public record Share(String algorithm, Duration models, Duration audit, Duration tests) {
        /**
         * Returns this share with the time of the tests only. A build with its tests has more models and schedules than the other
         * two shares are for.
         */
        public Share ofTests() {
            return new Share(algorithm, null, null, tests);
        }
    }

    /** Returns the processor time of this virtual machine so far, with all its threads. */
    public static Duration processorTime() {
        return Duration.ofNanos(((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getProcessCpuTime());
    }

    /** Returns the processor time of this thread so far. */
    static Duration threadTime() {
        return Duration.ofNanos(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }

    /** Records what an audit took. */
    void record(String algorithm, Duration models, Duration audit) {
        ObjectNode node = JSON.createObjectNode();
        node.put("models", models.toMillis());
        node.put("audit", audit.toMillis());
        try {
            write(folder().resolve(algorithm + ENDING), node);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the shares in the order of the names, and last that of the kit itself.
     *
     * @throws IOException if a file cannot be read
     */
    public List<Share> shares() throws IOException {
        Map<String, JsonNode> audits = new TreeMap<>();
        for (Path file : files(folder())) {
            String name = file.getFileName().toString();
            audits.put(name.substring(0, name.length() - ENDING.length()), read(file));
        }
        Map<String, Long> tests = new TreeMap<>();
        for (Path file : files(folder().resolve("tests"))) {
            read(file).properties().forEach(entry ->
                    tests.merge(entry.getKey().isEmpty() ? KIT : entry.getKey(), entry.getValue().asLong(0), Long::sum));
        }
        List<String> names = new ArrayList<>(audits.keySet());
        tests.keySet().stream().filter(name -> !names.contains(name) && !name.equals(KIT)).forEach(names::add);
        names.sort(null);
        if (tests.containsKey(KIT)) {
            names.add(KIT);
        }
        return names.stream().map(name -> new Share(name, millis(audits.get(name), "models"),
                millis(audits.get(name), "audit"),
                tests.containsKey(name) ? Duration.ofMillis(tests.get(name)) : null)).toList();
    }

    private static Duration millis(JsonNode node, String key) {
        return node == null || !node.path(key).isNumber() ? null : Duration.ofMillis(node.get(key).asLong(0));
    }

    private static List<Path> files(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().endsWith(ENDING)).sorted().toList();
        }
    }

    /**
     * Returns the content of a file. One that is no JSON counts as empty, since another build may have been interrupted while
     * writing it.
     */
    private static JsonNode read(Path file) throws IOException {
        try {
            JsonNode node = JSON.readTree(Files.readAllBytes(file));
            return node == null || !node.isObject() ? JSON.createObjectNode() : node;
        } catch (JacksonException e) {
            return JSON.createObjectNode();
        }
    }

    private Path folder() {
        return work.resolve("cost");
    }

    /**
     * Writes the table as JSON, {@code cost.json} in the folder for recorded results.
     *
     * @throws IOException if it cannot be written
     */
    public void write(List<Share> shares) throws IOException {
        ObjectNode root = JSON.createObjectNode();
        root.put("unit", "milliseconds of processor time");
        ObjectNode table = root.putObject("algorithms");
        for (Share share : shares) {
            ObjectNode node = table.putObject(share.algorithm());
            node.put("models", millis(share.models()));
            node.put("audit", millis(share.audit()));
            node.put("tests", millis(share.tests()));
        }
        write(work.resolve("cost.json"), root);
    }

    private static Long millis(Duration duration) {
        return duration == null ? null : duration.toMillis();
    }

    private static void write(Path file, JsonNode node) throws IOException {
        OutputFile.write(file, JSON.writeValueAsBytes(node));
    }

    /** Returns the shares as a table, one line each, with the limits and the sum. */
    public static List<String> table(List<Share> shares) {
        List<String> lines = new ArrayList<>();
        lines.add("processor time by algorithm, in seconds");
        lines.add(line("", "models", "audit", "tests"));
        shares.forEach(share -> lines.add(line(share.algorithm(), seconds(share.models()), seconds(share.audit()),
                seconds(share.tests()))));
        lines.add(line("all", seconds(sum(shares.stream().map(Share::models))), seconds(sum(shares.stream().map(Share::audit))),
                seconds(sum(shares.stream().map(Share::tests)))));
        lines.add(line("the budget of each", seconds(MODELS), seconds(AUDIT), seconds(TESTS)));
        return lines;
    }

    private static String line(String name, String models, String audit, String tests) {
        return String.format(FORMAT, name, models, audit, tests).stripTrailing();
    }

    private static Duration sum(Stream<Duration> durations) {
        return durations.filter(duration -> duration != null).reduce(Duration.ZERO, Duration::plus);
    }

    private static String seconds(Duration duration) {
        return duration == null ? "-" : String.format(Locale.ROOT, "%.1f", duration.toMillis() / 1e3);
    }

    /** Returns a line for each share that clearly exceeds its limit. */
    public static List<String> over(List<Share> shares) {
        List<String> lines = new ArrayList<>();
        for (Share share : shares) {
            if (!share.algorithm().equals(KIT)) {
                over(lines, share.algorithm(), "models", share.models(), MODELS);
                over(lines, share.algorithm(), "audit", share.audit(), AUDIT);
                over(lines, share.algorithm(), "tests", share.tests(), TESTS);
            }
        }
        return lines;
    }

    private static void over(List<String> lines, String algorithm, String what, Duration found, Duration share) {
        if (found != null && found.toMillis() > GENEROSITY * share.toMillis()) {
            lines.add(algorithm + " is over its budget: " + seconds(found) + " s of processor time for its " + what
                    + ", where " + share.toSeconds() + " s are allowed");
        }
    }
}
