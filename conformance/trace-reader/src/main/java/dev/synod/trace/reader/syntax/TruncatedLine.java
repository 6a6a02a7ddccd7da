package dev.synod.trace.reader.syntax;

import dev.synod.files.JsonStreams;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.JsonParser;
import synod.shaded.jackson.core.JsonToken;
import synod.shaded.jackson.core.ObjectReadContext;
import synod.shaded.jackson.core.async.ByteArrayFeeder;
import synod.shaded.jackson.core.json.JsonFactory;

/** Recognises a last line whose writer crashed. Only such a line may be left out: any other may hold whole events. */
@NullMarked
public final class TruncatedLine {
    private static final JsonFactory JSON = InputLimits.json(JsonStreams.builder());

    private TruncatedLine() {}

    /** Returns whether the bytes are a proper prefix of one JSON object, apart from the zeros that a file system may add in a crash. */
    public static boolean is(byte[] text, int start, int length) {
        int end = start + length;
        while (end > start && text[end - 1] == 0) {
            end--;
        }
        try (JsonParser parser = JSON.createNonBlockingByteArrayParser(ObjectReadContext.empty())) {
            ((ByteArrayFeeder) parser.nonBlockingInputFeeder()).feedInput(text, start, end);
            JsonToken token = parser.nextToken();
            if (token != JsonToken.START_OBJECT) {
                return end == start;
            }
            while (token != JsonToken.NOT_AVAILABLE && !parser.streamReadContext().inRoot()) {
                token = parser.nextToken();
            }
            return token == JsonToken.NOT_AVAILABLE;
        } catch (JacksonException e) {
            return false;
        }
    }
}
