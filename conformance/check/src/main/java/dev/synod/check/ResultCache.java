package dev.synod.check;

import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import dev.synod.spec.analysis.ReadInputs;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.manifest.Model;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import synod.shaded.jackson.databind.DeserializationFeature;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.SerializationFeature;

/**
 * The recorded outcomes of models that came out as expected, one JSON file each. A file that cannot be read, or that
 * does not agree with the model's expectation, counts as none.
 */
final class ResultCache {

    /** Jackson takes long to load, and a search need not wait for it. */
    static final class Mapper {
        static final ObjectMapper JSON = Json.builder()
                .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .enable(SerializationFeature.INDENT_OUTPUT).build();
    }

    private final Path folder;

    /** One recorded outcome with its warnings, and the hash of the inputs that it belongs to. What it read is null if not known. */
    record Entry(String inputs, Outcome outcome, List<Finding> findings, ReadInputs read, Long timeLimit) {
        /** A reduction that was not confirmed may be refuted under another time limit, and is not enough for a strict check. */
        boolean standsFor(boolean strict, Optional<Duration> limit) {
            return Doubts.warning(findings, FindingKind.UNTESTED_REDUCTION).isEmpty()
                    || !strict && limit.map(Duration::toMillis).equals(Optional.ofNullable(timeLimit));
        }
    }

    ResultCache(Path folder) {
        this.folder = folder;
    }

    /** Returns the outcome recorded for a model with these very inputs. */
    Optional<Entry> find(Model model, InputDigest inputs) {
        Path file = file(model);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            Entry entry = Mapper.JSON.readValue(Files.readAllBytes(file), Entry.class);
            boolean valid = entry.inputs() != null && entry.inputs().equals(inputs.hash()) && entry.outcome() != null
                    && entry.findings() != null && Comparison.of(model, entry.outcome()).verdict() == ModelVerdict.AS_EXPECTED;
            boolean current = inputs.pure() || entry.read() != null && entry.read().areCurrent();
            return valid && current ? Optional.of(entry) : Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Records an outcome. The file appears whole or not at all. */
    void record(CheckedModel checked, InputDigest inputs, Optional<ReadInputs> read, Optional<Duration> limit) throws IOException {
        Entry entry = new Entry(inputs.hash(), checked.outcome().orElseThrow(), checked.warnings(), read.orElse(null),
                limit.map(Duration::toMillis).orElse(null));
        OutputFile.write(file(checked.model()), Mapper.JSON.writeValueAsBytes(entry));
    }

    /** Loads what recording needs. */
    static void preload() {
        Mapper.JSON.writerFor(Entry.class);
    }

    /** Forgets a model. */
    void forget(Model model) throws IOException {
        Files.deleteIfExists(file(model));
    }

    private Path file(Model model) {
        return folder.resolve(WorkFiles.nameOf(model) + ".json");
    }
}
