package dev.synod.cli.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;

/** An editor with a server in this process. It shares no code with LSP4J. */
public final class TestEditor implements AutoCloseable {
    private static final ObjectMapper JSON = Json.MAPPER;
    private static final int MOST_KEPT = 100;
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("synod.patience", 120));

    private final Map<String, JsonNode> latest = new HashMap<>();
    private final Map<Path, Integer> versions = new HashMap<>();
    private final Map<String, List<JsonNode>> published = new HashMap<>();
    private final OutputStream out;
    private final FutureTask<Boolean> server;
    private int requests;

    public TestEditor(Duration modelTime, Path... library) throws Exception {
        Pipe to = Pipe.open();
        Pipe from = Pipe.open();
        out = Channels.newOutputStream(to.sink());
        server = new FutureTask<>(() -> {
            try (InputStream in = Channels.newInputStream(to.source()); OutputStream back = Channels.newOutputStream(from.sink())) {
                return Server.serve(in, back, new Settings(Duration.ZERO, modelTime, Duration.ofSeconds(10), List.of(library)));
            }
        });
        new Thread(server).start();
        new Thread(() -> listen(from)).start();
        assertThat(request("initialize", Map.of("capabilities", Map.of())).at("/result/serverInfo/name").asString()).isEqualTo("synod");
    }

    private void listen(Pipe from) {
        try (InputStream in = new BufferedInputStream(Channels.newInputStream(from.source()))) {
            StringBuilder header = new StringBuilder();
            for (int next = in.read(); next >= 0; next = in.read()) {
                if (header.append((char) next).toString().endsWith("\r\n\r\n")) {
                    receive(JSON.readTree(in.readNBytes(Integer.parseInt(header.toString().replace("Content-Length:", "").strip()))));
                    header.setLength(0);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void receive(JsonNode message) {
        latest.put(message.path("method").asString("response") + message.at("/params/uri").asString(), message);
        if (message.at("/params/diagnostics").isArray()) {
            List<JsonNode> earlier = published.computeIfAbsent(message.at("/params/uri").asString(), uri -> new ArrayList<>());
            // The memory of a long session is measured in this process.
            if (earlier.size() < MOST_KEPT) {
                earlier.add(message.at("/params/diagnostics"));
            }
        }
        notifyAll();
    }

    /** Returns the first lists of diagnostics that were published for a file. */
    synchronized List<JsonNode> history(Path file) {
        return List.copyOf(published.get(file.toUri().toString()));
    }

    private synchronized JsonNode await(String key, Predicate<JsonNode> test) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!latest.containsKey(key) || !test.test(latest.get(key))) {
            assertThat(end - System.nanoTime()).as(() -> "waiting for " + key + " in " + latest).isPositive();
            wait(1000);
        }
        return latest.get(key);
    }

    void write(String bytes) throws IOException {
        out.write(bytes.getBytes(StandardCharsets.UTF_8));
    }

    void send(String body) throws IOException {
        write("Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + body);
    }

    void tell(String method, Object params) throws IOException {
        send(JSON.writeValueAsString(Map.of("jsonrpc", "2.0", "method", method, "params", params)));
    }

    JsonNode request(String method, Object params) throws Exception {
        int id = ++requests;
        // The id comes last, which is the hardest order for a reader.
        send(JSON.writeValueAsString(JSON.createObjectNode().put("jsonrpc", "2.0").put("method", method).putPOJO("params", params)
                .put("id", id)));
        return await("response", message -> message.path("id").asInt() == id);
    }

    JsonNode ask(String method, Path file, int line, int column) throws Exception {
        Map<String, Integer> at = Map.of("line", line, "character", column);
        return request("textDocument/" + method, Map.of("textDocument", id(file), "position", at, "range", Map.of("start", at, "end", at),
                "context", Map.of("includeDeclaration", false, "diagnostics", List.of(), "triggerKind", 1))).required("result");
    }

    JsonNode command(String name, Object... arguments) throws Exception {
        return request("workspace/executeCommand", Map.of("command", name, "arguments", List.of(arguments)));
    }

    static Map<String, String> id(Path file) {
        return Map.of("uri", file.toUri().toString());
    }

    /** Opens or changes a document, without saving it. */
    public void type(Path file, String text) throws IOException {
        int version = versions.merge(file, 1, Integer::sum);
        String uri = file.toUri().toString();
        if (version == 1) {
            tell("textDocument/didOpen", Map.of("textDocument", Map.of("uri", uri, "version", 1, "languageId", "tla", "text", text)));
        } else {
            tell("textDocument/didChange", Map.of("textDocument", Map.of("uri", uri, "version", version),
                    "contentChanges", List.of(Map.of("text", text))));
        }
    }

    /** Returns the diagnostics of a file's present version, once their JSON contains a pattern. */
    public JsonNode diagnostics(Path file, String pattern) throws InterruptedException {
        Pattern wanted = Pattern.compile(pattern);
        return await("textDocument/publishDiagnostics" + file.toUri(), message -> wanted.matcher(message.toString()).find()
                && message.at("/params/version").asInt() == versions.getOrDefault(file, 0)).at("/params/diagnostics");
    }

    /** Returns the diagnostics of all files, after a request that the server answers when it has sent them. */
    public List<JsonNode> all() throws Exception {
        command("tlaplus.tlaps.moduleSearchPaths.updated.lsp");
        synchronized (this) {
            return latest.values().stream().flatMap(message -> message.findParents("severity").stream()).toList();
        }
    }

    JsonNode proofs(String notification, Predicate<JsonNode> test) throws InterruptedException {
        return await("tlaplus/tlaps/" + notification, message -> test.test(message.get("params"))).get("params");
    }

    @Override
    public void close() throws IOException {
        out.close();
        assertThat(server).succeedsWithin(PATIENCE).isEqualTo(true);
    }
}
