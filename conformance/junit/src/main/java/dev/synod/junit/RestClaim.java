package dev.synod.junit;

import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import dev.synod.trace.TraceHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Writes {@link Conforms#atRest} into a trace, so that {@code synod replay} repeats the check on a trace that was kept. */
@NullMarked
final class RestClaim {
    private static final ObjectMapper JSON = Json.MAPPER;

    private RestClaim() {
    }

    /** Adds the claim, and returns whether that was possible: the file is a trace in Synod's format, with a footer. */
    static boolean addTo(Path file) {
        try {
            List<String> lines = new ArrayList<>(Files.readAllLines(file));
            lines.removeIf(String::isBlank);
            if (lines.size() < 2 || !(JSON.readTree(lines.get(0)) instanceof ObjectNode header)
                    || !(JSON.readTree(lines.get(lines.size() - 1)) instanceof ObjectNode footer)
                    || !header.path("format").asString("").equals(TraceHeader.FORMAT) || !footer.path("end").asBoolean(false)) {
                return false;
            }
            JsonNode source = header.path("source");
            (source instanceof ObjectNode given ? given : header.putObject("source")).put("atRest", true);
            if (!footer.has("failure")) {
                footer.put("ended", "quiet");
            }
            lines.set(0, header.toString());
            lines.set(lines.size() - 1, footer.toString());
            OutputFile.writeString(file, String.join("\n", lines) + "\n");
            return true;
        } catch (JacksonException | CharacterCodingException | NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
