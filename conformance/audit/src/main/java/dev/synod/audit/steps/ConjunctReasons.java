package dev.synod.audit.steps;

import dev.synod.files.Json;
import dev.synod.spec.manifest.LocatedJson;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.trace.Printable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.StreamReadFeature;
import synod.shaded.jackson.databind.DeserializationFeature;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;

/** Reads the file beside a specification that says why some conjuncts are never the only false one of their guard. */
@NullMarked
final class ConjunctReasons {

    static final String FILE_NAME = "conjuncts.json";

    private static final ObjectMapper JSON = Json.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

    private ConjunctReasons() {
    }

    /**
     * Returns the reasons by {@code Action: conjunct}; none if there is no such file.
     *
     * @throws UnusableInputException if the file is malformed
     */
    static Map<String, String> read(Path file) {
        Map<String, String> reasons = new LinkedHashMap<>();
        if (!Files.exists(file)) {
            return reasons;
        } else if (!Files.isRegularFile(file)) {
            throw unusable(file.toString(), "no regular file");
        }
        JsonNode root;
        try {
            root = JSON.readTree(Files.readAllBytes(file));
        } catch (JacksonException e) {
            throw unusable(file + (e.getLocation() == null ? "" : ":" + e.getLocation().getLineNr() + ":" + e.getLocation().getColumnNr()),
                    "no JSON (" + LocatedJson.problem(e) + ")");
        } catch (IOException e) {
            throw unusable(file.toString(), "a file that cannot be read");
        }
        if (root == null || !root.path("reasons").isObject()) {
            throw unusable(file.toString(), "no object \"reasons\"");
        }
        root.path("reasons").properties().forEach(entry -> {
            if (!entry.getValue().isString() || entry.getValue().asString("").isBlank()) {
                throw unusable(file.toString(), "no reason for " + Printable.line(entry.getKey()));
            }
            reasons.put(key(entry.getKey()), Printable.line(entry.getValue().asString("")));
        });
        return reasons;
    }

    /** Returns a text on one line, with single spaces. */
    static String key(String text) {
        return Printable.line(text.strip().replaceAll("\\s+", " "));
    }

    private static UnusableInputException unusable(String where, String found) {
        return new UnusableInputException(where, found, "{\"reasons\": {\"Action: conjunct\": \"a sentence\", ...}}", "correct the file");
    }
}
