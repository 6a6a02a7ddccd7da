package dev.synod.audit;

import dev.synod.audit.measure.MessageFigures;
import dev.synod.audit.mutation.MutationJson;
import dev.synod.audit.mutation.MutationReport;
import dev.synod.check.Checker;
import dev.synod.explore.explorer.Exploration;
import dev.synod.explore.explorer.ExplorationJson;
import dev.synod.explore.explorer.ValenceJson;
import dev.synod.explore.explorer.Valences;
import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.Algorithms;
import dev.synod.spec.cache.ContentHash;
import dev.synod.spec.source.SharedModules;
import dev.synod.tlc.KitFingerprint;
import dev.synod.tlc.TlaTools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * Keeps the last results of audits, mutations, explorations, valences and measurements, good or bad, for tools that show results
 * and run nothing. They are kept in the folder for recorded results.
 */
public class LastResults {
    private static final ObjectMapper JSON = Json.MAPPER;
    private static final String ENDING = ".json";

    private final Path audits;
    private final Path explorations;
    private final Path mutations;
    private final Path messages;
    private final Path valences;
    private final Path specs;
    private final Map<String, Optional<String>> machines = new ConcurrentHashMap<>();

    /**
     * @param work  the folder for recorded results
     * @param specs the folder of specifications
     */
    public LastResults(Path work, Path specs) {
        this.audits = work.resolve("audits");
        this.explorations = work.resolve("explorations");
        this.mutations = work.resolve("mutations");
        this.messages = work.resolve("messages");
        this.valences = work.resolve("valences");
        this.specs = specs;
    }

    /**
     * A recorded result.
     *
     * @param facts   what came of it
     * @param when    when it was recorded
     * @param current whether the specification's folder, the shared modules, the kit's own code and the classes in the
     *                machine's package are still the same
     * @param trace   for an exploration in which the code left the specification, the trace; else null
     */
    public record Kept(JsonNode facts, Instant when, boolean current, Path trace) {}

    /** Records an audit, of which those are the facts. */
    void recordAudit(String algorithm, ObjectNode facts) {
        write(audits, algorithm, algorithm, facts);
    }

    /**
     * Records an exploration, with the trace of a departure.
     *
     * @param mutant the mutant of the machine that was explored; null for the machine itself
     */
    public void record(Exploration exploration, String mutant) {
        String name = exploration.algorithm() + (mutant == null ? "" : "+" + mutant);
        ObjectNode facts = (ObjectNode) ExplorationJson.of(exploration, null);
        facts.put("mutant", mutant);
        try {
            Path trace = trace(name);
            if (exploration.departure().isPresent()) {
                Files.createDirectories(explorations);
                OutputFile.write(trace, exploration.departure().get().trace());
            } else {
                Files.deleteIfExists(trace);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        write(explorations, name, exploration.algorithm(), facts);
    }

    /** Records the results for all mutants of an algorithm's specification and machine. */
    public void record(String algorithm, MutationReport report) {
        write(mutations, algorithm, algorithm, MutationJson.of(report));
    }

    /** Records the valences of an algorithm. */
    public void record(Valences all) {
        write(valences, all.algorithm(), all.algorithm(), ValenceJson.of(all, Map.of()));
    }

    /** Returns the recorded valences of an algorithm, if there are any. */
    public Optional<Kept> valences(String algorithm) {
        return read(valences.resolve(algorithm + ENDING), algorithm);
    }

    /** Records what an algorithm's runs cost. */
    public void record(MessageFigures figures) {
        write(messages, figures.algorithm(), figures.algorithm(), figures.json());
    }

    /** Returns the last measurement of what an algorithm's runs cost, if there was one. */
    public Optional<Kept> messages(String algorithm) {
        return read(messages.resolve(algorithm + ENDING), algorithm);
    }

    /** Returns the last audit of an algorithm, if there was one. */
    public Optional<Kept> audit(String algorithm) {
        return read(audits.resolve(algorithm + ENDING), algorithm);
    }

    /** Returns the last mutation of an algorithm with all its mutants, if there was one. */
    public Optional<Kept> mutation(String algorithm) {
        return read(mutations.resolve(algorithm + ENDING), algorithm);
    }

    /** Returns the last explorations of an algorithm and of its mutants, the machine's own first. */
    public List<Kept> explorations(String algorithm) {
        List<Kept> found = new ArrayList<>();
        read(explorations.resolve(algorithm + ENDING), algorithm).ifPresent(found::add);
        if (Files.isDirectory(explorations)) {
            try (Stream<Path> files = Files.list(explorations)) {
                files.filter(f -> f.getFileName().toString().startsWith(algorithm + "+")
                        && f.getFileName().toString().endsWith(ENDING)).sorted()
                        .forEach(f -> read(f, algorithm).ifPresent(found::add));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return found;
    }

    private Path trace(String name) {
        return explorations.resolve(name + ".ndjson");
    }

    private void write(Path folder, String name, String algorithm, ObjectNode facts) {
        ObjectNode node = JSON.createObjectNode();
        node.put("when", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        node.put("inputs", inputs(algorithm));
        machine(algorithm).ifPresent(hash -> node.put("machine", hash));
        node.set("facts", facts);
        try {
            OutputFile.write(folder.resolve(name + ENDING), JSON.writeValueAsBytes(node));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a recorded result. A file that cannot be read counts as missing. */
    private Optional<Kept> read(Path file, String algorithm) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            JsonNode node = JSON.readTree(Files.readAllBytes(file));
            Path trace = file.resolveSibling(file.getFileName().toString().replaceFirst("\\.json$", ".ndjson"));
            return node == null || !node.path("facts").isObject() ? Optional.empty()
                    : Optional.of(new Kept(node.get("facts"), Instant.parse(node.path("when").asString("")),
                            isCurrent(node, algorithm), Files.isRegularFile(trace) ? trace : null));
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    private boolean isCurrent(JsonNode recorded, String algorithm) {
        return inputs(algorithm).equals(recorded.path("inputs").asString(""))
                && machine(algorithm).map(recorded.path("machine").asString("")::equals).orElse(true);
    }

    /** Returns a hash of the classes in the package of an algorithm's machine; empty if that is not on the class path. */
    private Optional<String> machine(String algorithm) {
        return machines.computeIfAbsent(algorithm, name -> Algorithms.all().stream().filter(a -> a.name().equals(name)).findFirst()
                .map(provider -> {
                    String classes = provider.getClass().getPackageName().replace('.', '/');
                    return ContentHash.ofClasses(TlaTools.codeSource(provider.getClass()), n -> n.startsWith(classes) && n.endsWith(".class"));
                }));
    }

    private String inputs(String algorithm) {
        ContentHash hash = new ContentHash().add("kit", KitFingerprint.of(Checker.class, LastResults.class));
        List<Path> folders = new SpecFolders(List.of(specs)).folder(algorithm)
                .map(own -> SharedModules.library(own.resolve("Any.tla"), List.of(own)))
                .orElse(List.of());
        for (Path folder : folders) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    hash.add(specs.toAbsolutePath().normalize().relativize(file).toString(), Files.readAllBytes(file));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return hash.hex();
    }
}
