package dev.synod.audit.mutation;

import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import dev.synod.spec.cache.ContentHash;
import dev.synod.spec.manifest.ManifestReader;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.util.DefaultIndenter;
import synod.shaded.jackson.core.util.DefaultPrettyPrinter;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * What came of the mutants of a specification's liveness, as it is kept beside the specification: to find it out takes TLC
 * minutes, to compare it takes none.
 *
 * @param of       the digest of modules and configurations of which it was found out
 * @param noticed  the mutants that a model notices, each with what that model says
 * @param survives those that no model notices; each wants an {@link Explanation}
 */
public record LivenessRecord(String of, Map<String, String> noticed, List<String> survives) {
    /** The name of the file beside a specification. */
    public static final String FILE_NAME = "liveness.json";

    private static final ObjectMapper JSON = Json.MAPPER;
    private static final Pattern LIVENESS = Pattern.compile("\\b[WS]F_|<>|~>");

    /** Copies what it is given. */
    public LivenessRecord {
        noticed = Collections.unmodifiableMap(new LinkedHashMap<>(noticed));
        survives = List.copyOf(survives);
    }

    /** Returns what was found out now, of a folder as it is now. */
    public static LivenessRecord of(Path folder, List<MutationReport.Row> rows) {
        Map<String, String> noticed = new LinkedHashMap<>();
        rows.stream().filter(row -> row.status() == MutationReport.Status.CAUGHT)
                .forEach(row -> noticed.put(row.mutant(), row.detail()));
        return new LivenessRecord(digest(folder), noticed, rows.stream()
                .filter(row -> row.status() == MutationReport.Status.SURVIVES).map(MutationReport.Row::mutant).toList());
    }

    /**
     * Returns the record in a folder; empty if it has no such file.
     *
     * @throws UnusableInputException if the file is malformed
     */
    public static Optional<LivenessRecord> read(Path folder) {
        Path file = folder.resolve(FILE_NAME);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            JsonNode root = JSON.readTree(Files.readAllBytes(file));
            if (root.path("of").isString() && root.path("noticed").isObject() && root.path("survives").isArray()) {
                Map<String, String> noticed = new LinkedHashMap<>();
                root.get("noticed").properties().forEach(e -> noticed.put(e.getKey(), e.getValue().asString("")));
                List<String> survives = new ArrayList<>();
                root.get("survives").forEach(key -> survives.add(key.asString("")));
                return Optional.of(new LivenessRecord(root.get("of").asString(""), noticed, survives));
            }
        } catch (JacksonException | IOException e) {
            // Reported below.
        }
        throw new UnusableInputException(file.toString(), "no \"of\", \"noticed\" and \"survives\"",
                "what synod mutate --pin writes", "remove the file and generate it again");
    }

    /** Writes it into a folder. */
    public void write(Path folder) {
        ObjectNode root = JSON.createObjectNode();
        root.put("of", of);
        ObjectNode found = root.putObject("noticed");
        noticed.forEach(found::put);
        survives.forEach(root.putArray("survives")::add);
        try {
            DefaultPrettyPrinter printer = new DefaultPrettyPrinter()
                    .withArrayIndenter(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE);
            OutputFile.writeString(folder.resolve(FILE_NAME), JSON.writer().with(printer).writeValueAsString(root) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns what is passed over in a folder's liveness, a sentence each; empty if nothing is. Where there is no record yet, the
     * one sentence is how to make it.
     *
     * @param name what the folder is called on the command line
     */
    public static List<String> passedOver(Path folder, String name) {
        String command = "synod mutate " + name + " --liveness-only --pin";
        Optional<LivenessRecord> record = read(folder);
        if (record.isEmpty()) {
            return promises(folder) ? List.of(command) : List.of();
        }
        if (!record.get().of().equals(digest(folder))) {
            return List.of(FILE_NAME + " was recorded for another version of the specification: run " + command);
        }
        Map<String, Explanation> explanations = Explanation.read(folder);
        List<String> found = new ArrayList<>();
        for (String mutant : record.get().survives()) {
            if (!explanations.containsKey(mutant)) {
                found.add("no model notices \"" + mutant + "\": write a specification mutant that does, or explain it in "
                        + Explanation.FILE_NAME);
            }
        }
        for (String mutant : record.get().noticed().keySet()) {
            if (explanations.containsKey(mutant)) {
                found.add("\"" + mutant + "\" is explained in " + Explanation.FILE_NAME + " as a survivor, but it is noticed: "
                        + record.get().noticed().get(mutant));
            }
        }
        return found;
    }

    /** Returns how many of the mutants are noticed, and how many are explained, in a few words; empty if there are none. */
    public String summary() {
        return noticed.size() + " noticed" + (survives.isEmpty() ? "" : ", " + survives.size() + " explained");
    }

    private static boolean promises(Path folder) {
        return modules(folder).values().stream().anyMatch(text -> LIVENESS.matcher(text).find());
    }

    /** Returns a digest of all on which the verdicts of quick models depend, but for comments and blank lines. */
    static String digest(Path folder) {
        ContentHash hash = new ContentHash();
        modules(folder).forEach(hash::add);
        for (Model model : ManifestReader.read(folder.resolve(ManifestReader.FILE_NAME)).models()) {
            if (!model.deep()) {
                hash.add(model.shortName(), model.module().getFileName() + "\n"
                        + SpecificationFiles.withoutComments(model.config().text()) + "\n"
                        + model.expectation().result() + "\n" + model.expectation().violates().orElse(""));
            }
        }
        return hash.hex();
    }

    /** Returns the folder's modules and those of the shared folders that they use, by their names, without comments. */
    private static Map<String, String> modules(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return SpecificationFiles.texts(files.filter(SpecificationFiles::isForModels).toList(), List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
