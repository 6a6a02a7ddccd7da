package dev.synod.replay.history;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Reads the timeline of a history from its JSON text, which is how a released result holds it. */
@NullMarked
public final class TimelineText {
    private TimelineText() {}

    /** Returns the timeline; empty if the text is not JSON. A history has no interleaving. */
    public static Optional<Timeline> read(String text) {
        JsonNode json;
        try {
            json = new ObjectMapper().readTree(text);
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
        List<Timeline.Span> calls = new ArrayList<>();
        for (JsonNode call : json.path("calls")) {
            calls.add(new Timeline.Span(call.path("thread").asText(), call.path("text").asText(), call.path("start").asLong(),
                    call.path("end").asLong(History.PENDING), call.path("failed").asBoolean()));
        }
        List<String> explanation = new ArrayList<>();
        json.path("explanation").forEach(line -> explanation.add(line.asText()));
        return Optional.of(new Timeline(json.path("title").asText(), calls, explanation, List.of()));
    }
}
