package dev.synod.spec.cache;

import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import dev.synod.spec.source.SharedModules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * Records the verdict of the last proof of each module, for tools that show results and prove nothing. These need not
 * have the prover and Z3, so this class lies below both.
 */
@NullMarked
public final class ProofResults {
    private static final ObjectMapper JSON = Json.MAPPER;

    private final Path folder;

    /** The code that decides a proof, as far as it is on the class path. Without the prover, its records are stale. */
    private static final class Code {
        static final Optional<Class<?>> PROVER = find("dev.synod.prove.ProofVerdict");
        static final String FINGERPRINT = CodeFingerprint.of(Stream.of(Optional.<Class<?>>of(ProofResults.class), PROVER,
                Optional.<Class<?>>of(OutputFile.class), find("dev.synod.engine.Engine"), find("dev.synod.evaluate.Evaluator"))
                .<Class<?>>flatMap(Optional::stream).toList(), file -> false);

        private static Optional<Class<?>> find(String name) {
            try {
                return Optional.of(Class.forName(name, false, ProofResults.class.getClassLoader()));
            } catch (ClassNotFoundException e) {
                return Optional.empty();
            }
        }
    }

    /** What is known of the proof of a module. */
    public enum Result {
        /** Every theorem was proved. */
        PROVED,
        /** A step does not follow, or the invariant is not inductive. */
        REFUTED,
        /** Something was neither proved nor refuted. */
        UNKNOWN,
        /** A module or Synod has changed since the last proof. */
        STALE,
        /** No proof was recorded. */
        NOT_RUN,
        /** Every theorem was accepted, but the kernel has not confirmed all. */
        UNCONFIRMED
    }

    /** A proof that has begun. Its verdict is about the modules as they were then. */
    public final class Attempt {
        private final Path file;
        private final ObjectNode record;

        private Attempt(Path file, ObjectNode record) {
            this.file = file;
            this.record = record;
        }

        /** Adds the theorems with their steps, which are recorded with the verdict. */
        public void outline(List<? extends Record> theorems) {
            record.set("outline", JSON.valueToTree(theorems));
        }

        /** Adds the proved theorems, each with its {@code name}, {@code statement} and {@code provisos}. */
        public void theorems(List<? extends Record> proved) {
            record.set("theorems", JSON.valueToTree(proved));
        }

        /**
         * Records the verdict.
         *
         * @throws IOException if the folder for recorded results cannot be written
         */
        public void record(Result verdict) throws IOException {
            Files.createDirectories(folder);
            OutputFile.write(file, JSON.writeValueAsBytes(record.put("verdict", verdict.name().toLowerCase(Locale.ROOT))));
        }
    }

    /** Uses the given folder for recorded results. */
    public ProofResults(Path work) {
        folder = work.resolve("proof-results");
    }

    /** Returns whether the prover is on the class path. */
    public static boolean hasProver() {
        return Code.PROVER.isPresent();
    }

    /**
     * Notes the modules on which a proof depends. Call it before the proof reads them.
     *
     * @param library the folders with other modules that the proof is given
     * @throws IOException if a module cannot be read
     */
    public Attempt begin(Path module, List<Path> library) throws IOException {
        List<Path> absolute = library.stream().map(entry -> entry.toAbsolutePath().normalize()).toList();
        ObjectNode record = JSON.createObjectNode().put("inputs", inputs(module, absolute));
        ArrayNode entries = record.putArray("library");
        absolute.forEach(entry -> entries.add(entry.toString()));
        return new Attempt(file(module), record);
    }

    /** Returns the result for a module as it is now. A record that cannot be read counts as missing. */
    public Result of(Path module) {
        try {
            JsonNode record = JSON.readTree(Files.readAllBytes(file(module)));
            List<Path> library = new ArrayList<>();
            record.path("library").forEach(entry -> library.add(Path.of(entry.asString(""))));
            Result verdict = Result.valueOf(record.path("verdict").asString("").toUpperCase(Locale.ROOT));
            return inputs(module, library).equals(record.path("inputs").asString("")) ? verdict : Result.STALE;
        } catch (JacksonException | IOException | IllegalArgumentException e) {
            return Result.NOT_RUN;
        }
    }

    /** Returns the recorded outline of a module's proof, which may be stale; empty if there is none. */
    public Optional<JsonNode> outline(Path module) {
        return list(module, "outline");
    }

    /** Returns the recorded list of a module's proved theorems, which may be stale; empty if there is none. */
    public Optional<JsonNode> theorems(Path module) {
        return list(module, "theorems");
    }

    private Optional<JsonNode> list(Path module, String key) {
        try {
            return Optional.ofNullable(JSON.readTree(Files.readAllBytes(file(module))).get(key)).filter(JsonNode::isArray);
        } catch (JacksonException | IOException e) {
            return Optional.empty();
        }
    }

    private Path file(Path module) throws IOException {
        return folder.resolve(new ContentHash().add("module", module.toRealPath().toString()).hex() + ".json");
    }

    /**
     * Returns a hash of the modules and configurations on which a proof may depend, and of the prover's code.
     *
     * @throws IOException if one cannot be read
     */
    public static String inputs(Path module, List<Path> library) throws IOException {
        Path real = module.toRealPath();
        List<Path> folders = new ArrayList<>(List.of(real.resolveSibling("")));
        folders.addAll(SharedModules.library(real, library));
        if (Files.isSymbolicLink(module)) {
            // The parser looks for the other modules beside the link.
            Path link = module.toAbsolutePath().resolveSibling("").toRealPath().resolve(module.getFileName());
            folders.add(link.resolveSibling(""));
            folders.addAll(SharedModules.library(link, library));
        }
        ContentHash hash = new ContentHash().add("kit", Code.FINGERPRINT);
        for (Path each : folders.stream().filter(Files::isDirectory).toList()) {
            try (Stream<Path> files = Files.list(each)) {
                for (Path file : files.filter(ProofResults::isInput).sorted().toList()) {
                    hash.add(file.toString(), Files.readAllBytes(file));
                }
            }
        }
        return hash.hex();
    }

    /** Configurations and manifests count, because a proof is unknown if a model beside it disagrees. */
    private static boolean isInput(Path file) {
        return Stream.of(".tla", ".cfg", "manifest.json").anyMatch(file.toString()::endsWith) && Files.isRegularFile(file);
    }
}
