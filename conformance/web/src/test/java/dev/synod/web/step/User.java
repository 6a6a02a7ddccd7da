package dev.synod.web.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Sends a session the commands that the page would send. */
final class User {
    private static final ObjectMapper JSON = Json.MAPPER;

    private final Session session;
    JsonNode answer;
    JsonNode view = JSON.createObjectNode();

    User(StepTarget target) {
        session = new Session(target);
        send("view");
    }

    /** Sends a command with pairs of a key and a value. */
    User send(String command, Object... more) {
        ObjectNode request = JSON.createObjectNode().put("command", command).put("list", view.at("/choices/list").asLong());
        for (int i = 0; i < more.length; i += 2) {
            request.set((String) more[i], JSON.valueToTree(more[i + 1]));
        }
        answer = session.execute(request);
        view = answer.has("view") ? answer.get("view") : view;
        return this;
    }

    /** Takes the first move that a filter finds. */
    User take(String filter) {
        send("view", "filter", filter);
        assertThat(view.at("/choices/items")).as("moves with " + filter).isNotEmpty();
        return send("take", "index", view.at("/choices/items/0/index").asInt());
    }

    List<String> labels() {
        return view.at("/choices/items").findValuesAsString("label");
    }

    /** Returns the value of an expression, or the error. */
    String value(String expression) {
        send("evaluate", "text", expression);
        return answer.has("value") ? answer.get("value").asString() : answer.get("error").asString();
    }

    String find(String predicate, int limit, Object... more) throws InterruptedException {
        send("find", Stream.concat(Stream.of("text", predicate, "limit", limit), Stream.of(more)).toArray());
        while (answer.has("search")) {
            Thread.sleep(5);
            send("poll");
        }
        return answer.path("message").asString(answer.path("error").asString());
    }

    int step() {
        return view.get("step").asInt();
    }

    Path save(Path folder) throws IOException {
        return Files.writeString(folder.resolve("run.ndjson"), send("save").answer.get("file").asString());
    }
}
