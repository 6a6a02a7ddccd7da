package dev.synod.kv;

import dev.synod.files.JsonStreams;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.JsonGenerator;
import synod.shaded.jackson.core.JsonParser;
import synod.shaded.jackson.core.JsonToken;
import synod.shaded.jackson.core.ObjectReadContext;
import synod.shaded.jackson.core.ObjectWriteContext;
import synod.shaded.jackson.core.json.JsonFactory;

/**
 * What a client asks for. Requests that come while others are on their way to the disk share a command of the log, and so a slot:
 * the command's operation is their list.
 *
 * @param client    the client's session; null for nobody's in particular, which is asked for once and never again
 * @param seq       the request's number among those of the client; 0 if there is none
 * @param operation what is to be done
 */
record Request(String client, int seq, Operation operation) {

    private static final JsonFactory JSON = JsonStreams.builder().build();
    private static final int MOST_PARTS = 6;

    /** Returns a request that belongs to no client. */
    static Request of(Operation operation) {
        return new Request(null, 0, operation);
    }

    /**
     * Returns the requests as a command carries them: in JSON, each as a list of client, number, kind, key, and as many more as the
     * kind has.
     */
    static String text(List<Request> requests) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            json.writeStartArray();
            for (Request request : requests) {
                Operation operation = request.operation;
                json.writeStartArray();
                json.writeString(request.client);
                json.writeNumber(request.seq);
                json.writeString(operation.kind().name());
                json.writeString(operation.key());
                if (operation.value() != null) {
                    json.writeString(operation.value());
                }
                if (operation.expected() != null) {
                    json.writeString(operation.expected());
                }
                json.writeEndArray();
            }
            json.writeEndArray();
        }
        return text.toString();
    }

    /**
     * Returns the requests that a command carries.
     *
     * @throws IllegalArgumentException if it carries none
     */
    static List<Request> parse(String text) {
        List<Request> requests = new ArrayList<>();
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
            expect(json.nextToken() == JsonToken.START_ARRAY, text);
            while (json.nextToken() == JsonToken.START_ARRAY) {
                requests.add(parse(json, text));
            }
            expect(json.currentToken() == JsonToken.END_ARRAY && json.nextToken() == null, text);
            return requests;
        } catch (JacksonException e) {
            throw new IllegalArgumentException("Expected requests to the key-value store; found " + text + ".", e);
        }
    }

    private static Request parse(JsonParser json, String text) {
        String client = json.nextStringValue();
        int seq = json.nextIntValue(-1);
        String[] parts = new String[MOST_PARTS - 2];
        int count = 0;
        while (json.nextToken() != JsonToken.END_ARRAY) {
            expect(json.currentToken() == JsonToken.VALUE_STRING && count < parts.length, text);
            parts[count++] = json.getString();
        }
        expect(seq >= 0 && parts[1] != null, text);
        return new Request(client, seq, new Operation(Operation.Kind.valueOf(parts[0]), parts[1], parts[2], parts[3]));
    }

    private static void expect(boolean condition, String text) {
        if (!condition) {
            throw new IllegalArgumentException("Expected requests to the key-value store; found " + text + ".");
        }
    }
}
