package dev.synod.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import synod.shaded.jackson.databind.JsonNode;

/** Sends requests to the server of the goal {@code step}, as its page does. */
final class SteppingClient {
    private SteppingClient() {
    }

    /** Takes random steps, and returns the number of the step that the page then shows. */
    static int randomSteps(URI address, int count) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(address.resolve("/api"))
                .header("X-Synod-Token", address.getQuery().substring("token=".length()))
                .POST(HttpRequest.BodyPublishers.ofString("{\"command\":\"random\",\"seed\":1,\"count\":" + count + "}")).build();
        String answer = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
        JsonNode step = Json.MAPPER.readTree(answer).at("/view/step");
        assertThat(step.isInt()).as(answer).isTrue();
        return step.asInt();
    }
}
