package dev.synod.cli;

import dev.synod.files.Json;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.DeserializationFeature;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;

/**
 * How an algorithm is listed, from the optional file {@code about.json} beside its manifest.
 *
 * @param summary what it does, in a few words
 * @param order   algorithms with lower numbers are listed first, and so are their families
 */
@NullMarked
record About(String summary, int order) {
    private static final ObjectMapper JSON = Json.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY).build();
    private static final int LAST = Integer.MAX_VALUE;

    static About read(Path folder) throws IOException {
        Path file = folder.resolve("about.json");
        if (!Files.isRegularFile(file)) {
            return new About("", LAST);
        }
        JsonNode json;
        try {
            json = JSON.readTree(Files.readAllBytes(file));
        } catch (JacksonException e) {
            throw invalid(file, "invalid JSON: " + e.getOriginalMessage());
        }
        if (!json.path("summary").isString()) {
            throw invalid(file, "no text under \"summary\"");
        }
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            boolean isOrder = field.getKey().equals("order") && field.getValue().isInt();
            if (!isOrder && !field.getKey().equals("summary")) {
                throw invalid(file, "\"" + field.getKey() + "\": " + field.getValue());
            }
        }
        return new About(json.path("summary").asString("").replaceAll("\\s+", " "), json.path("order").asInt(LAST));
    }

    private static UnusableInputException invalid(Path file, String found) {
        return new UnusableInputException(Words.path(file), found, "an object with a \"summary\", and optionally an integer \"order\"",
                "correct the file");
    }
}
