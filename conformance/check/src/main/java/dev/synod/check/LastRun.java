package dev.synod.check;

import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * The result of a model's last run, good or bad, for whoever shows results and runs nothing.
 *
 * @param report  the facts, as {@link JsonReport} has them, with the counterexample
 * @param when    when the run ended
 * @param current whether the model and everything that its verdict depends on are still the same
 */
public record LastRun(JsonNode report, Instant when, boolean current) {

    private static final ObjectMapper JSON = Json.MAPPER;

    /** Records a run. The file appears whole or not at all. */
    static void record(Path file, CheckedModel report, InputDigest inputs) throws IOException {
        ObjectNode node = JSON.createObjectNode();
        node.put("inputs", inputs.hash());
        node.put("when", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        node.set("report", JsonReport.of(report));
        OutputFile.write(file, JSON.writeValueAsBytes(node));
    }

    /** Records a run, unless it was only recalled and the record has its verdict already, with the time of the search. */
    static void amend(Path file, CheckedModel report, InputDigest inputs) throws IOException {
        boolean isKnown = report.upToDate()
                && read(file, inputs).filter(run -> run.report().path("verdict").asString("").equals(report.verdict().name())).isPresent();
        if (!isKnown) {
            record(file, report, inputs);
        }
    }

    /** Returns the run recorded in a file; empty if there is none that can be read. */
    static Optional<LastRun> read(Path file, InputDigest inputs) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            JsonNode node = JSON.readTree(Files.readAllBytes(file));
            return node == null || !node.path("report").isObject() ? Optional.empty()
                    : Optional.of(new LastRun(node.get("report"), Instant.parse(node.path("when").asString("")),
                            inputs.pure() && inputs.hash().equals(node.path("inputs").asString(""))));
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }
}
