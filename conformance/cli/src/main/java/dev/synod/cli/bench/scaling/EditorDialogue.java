package dev.synod.cli.bench.scaling;

import dev.synod.files.Json;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.ObjectMapper;

/** Plays an editor: opens a module in the language server, and waits after each edit for the diagnostic that it causes. */
@NullMarked
final class EditorDialogue {
    private static final int EDITS = 10;

    private final ObjectMapper json = Json.MAPPER;
    private final InputStream fromServer;
    private final OutputStream toServer;

    private EditorDialogue(InputStream fromServer, OutputStream toServer) {
        this.fromServer = fromServer;
        this.toServer = toServer;
    }

    static TimedCommand edits(Workbench bench, int lines) throws IOException {
        Path module = bench.directory().resolve(ModuleInputs.workflow(bench, lines));
        return new TimedCommand(bench.synod("lsp"), 0, "", (from, to) -> new EditorDialogue(from, to).edit(module));
    }

    private void edit(Path module) throws IOException {
        String uri = module.toUri().toString();
        String text = Files.readString(module);
        send("initialize", Map.of("id", "opening", "params", Map.of("capabilities", Map.of())));
        await("opening");
        notify("initialized", Map.of());
        notify("textDocument/didOpen", Map.of("textDocument", Map.of("uri", uri, "languageId", "tlaplus", "version", 0, "text", text)));
        await("publishDiagnostics");
        for (int version = 1; version <= EDITS; version++) {
            String unknownName = "unknown" + version + "name";
            notify("textDocument/didChange", Map.of("textDocument", Map.of("uri", uri, "version", version),
                    "contentChanges", List.of(Map.of("text", text.replace("\n====", "\nX == " + unknownName + "\n====")))));
            await(unknownName);
        }
        send("shutdown", Map.of("id", "closing"));
        await("closing");
        send("exit", Map.of());
    }

    private void notify(String method, Map<String, ?> parameters) throws IOException {
        send(method, Map.of("params", parameters));
    }

    private void send(String method, Map<String, ?> fields) throws IOException {
        Map<String, Object> message = new HashMap<>(fields);
        message.putAll(Map.of("jsonrpc", "2.0", "method", method));
        byte[] body = json.writeValueAsBytes(message);
        toServer.write(("Content-Length: " + body.length + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        toServer.write(body);
        toServer.flush();
    }

    /** Reads until the server has written some ASCII text. */
    private void await(String text) throws IOException {
        StringBuilder recent = new StringBuilder();
        while (!text.contentEquals(recent)) {
            int next = fromServer.read();
            if (next < 0) {
                throw new EOFException("the language server ended before it wrote " + text);
            }
            recent.append((char) next).delete(0, Math.max(0, recent.length() - text.length()));
        }
    }
}
