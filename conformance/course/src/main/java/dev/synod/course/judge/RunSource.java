package dev.synod.course.judge;

import dev.synod.files.Json;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Edits the source in the header of a run's trace. */
@NullMarked
final class RunSource {
    private static final ObjectMapper JSON = Json.MAPPER;

    private RunSource() {
    }

    /** Returns a run whose source lacks a key. The run may be empty, as that of a machine which cannot begin is. */
    static byte[] without(String key, byte[] run) {
        return header(run).path("source").has(key) ? changed(run, source -> source.remove(key)) : run;
    }

    static byte[] changed(byte[] run, Consumer<ObjectNode> change) {
        String text = new String(run, StandardCharsets.UTF_8);
        JsonNode header = header(run);
        change.accept(header.withObject("/source"));
        return (header + text.substring(text.indexOf('\n'))).getBytes(StandardCharsets.UTF_8);
    }

    private static JsonNode header(byte[] run) {
        return JSON.readTree(run);
    }
}
