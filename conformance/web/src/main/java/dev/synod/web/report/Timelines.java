package dev.synod.web.report;

import dev.synod.files.Json;
import dev.synod.replay.result.Timeline;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Adds the timelines of failed histories to the page. */
@NullMarked
final class Timelines {
    private Timelines() {}

    /** Adds a file to the page's data if it is named like a timeline, and returns whether it is. */
    static boolean add(Path file, ObjectNode data) throws IOException {
        if (!file.toString().endsWith(Timeline.EXTENSION)) {
            return false;
        }
        JsonNode timeline;
        try {
            timeline = Json.MAPPER.readTree(Files.readAllBytes(file));
        } catch (JacksonException e) {
            throw unusable(file);
        }
        if (!timeline.path("format").asString("").equals(Timeline.FORMAT)
                || !Stream.of("calls", "explanation", "interleaving").allMatch(key -> timeline.path(key).isArray())) {
            throw unusable(file);
        }
        data.withArray("timelines").add(timeline);
        return true;
    }

    private static UnusableInputException unusable(Path file) {
        return new UnusableInputException(Words.path(file), "a file of another kind", "a timeline", "run the failing test again");
    }
}
