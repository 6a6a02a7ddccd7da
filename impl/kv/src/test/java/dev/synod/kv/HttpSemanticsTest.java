package dev.synod.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Methods, preconditions and headers mean what RFC 9110 says, and the routes of the releases stay. */
class HttpSemanticsTest {
    private static final String DATE = "(?s).*\r\nDate: \\w{3}, \\d\\d \\w{3} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT\r\n.*";

    @TempDir
    static Path folder;

    private static KvServer server;
    private static int keys;

    @BeforeAll
    static void start() throws Exception {
        server = KvServer.start(1, folder, 0, UnaryOperator.identity());
        Leader.of(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String send(String method, String path, String header, String body) throws IOException {
        URI place = server.places().get(0);
        try (Socket socket = new Socket(place.getHost(), place.getPort())) {
            socket.getOutputStream().write((method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
                    + (header == null ? "" : header.replace(" & ", "\r\n") + "\r\n")
                    + (body == null ? "" : "Content-Length: " + body.length() + "\r\n") + "\r\n" + (body == null ? "" : body))
                    .getBytes(StandardCharsets.UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(response).matches(DATE);
            return response;
        }
    }

    private static String body(String response) {
        return response.substring(response.indexOf("\r\n\r\n") + 4);
    }

    private static List<String> fields(String response) throws IOException {
        List<String> names = new ArrayList<>();
        Json.MAPPER.readTree(body(response)).propertyNames().forEach(names::add);
        return names;
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT  | old | If-None-Match: *                                   | 412 | old
            PUT  |     | If-None-Match: *                                   | 200 | new
            PUT  | old | if-none-match:   *                                 | 412 | old
            PUT  | old | If-None-Match: "a", W/"b,c"                        | 200 | new
            PUT  | old | If-None-Match: "a" & If-None-Match: *              | 400 | old
            PUT  | old | If-None-Match: old                                 | 400 | old
            PUT  | old | If-Match: "old"                                    | 412 | old
            PUT  |     | If-Match: "old"                                    | 412 |
            PUT  |     | If-Match: *                                        | 400 |
            PUT  | old | If-Match:                                          | 400 | old
            PUT  | old | If-Unmodified-Since: Sat, 01 Jan 2000 00:00:00 GMT | 400 | old
            PUT  | old | If-Modified-Since: Sat, 01 Jan 2000 00:00:00 GMT   | 400 | old
            PUT  | old | If: (["a"])                                        | 400 | old
            PUT  | old | If-Range: "a"                                      | 400 | old
            PUT  | old | Range: bytes=0-2                                   | 400 | old
            PUT  | old | Content-Range: bytes 3-5/6                         | 400 | old
            PUT  | old | Content-Encoding: gzip                             | 415 | old
            PUT  | old | Content-Encoding: identity                         | 200 | new
            POST | old |                                                    | 200 | new
            POST | old | If-None-Match: *                                   | 400 | old
            POST |     | If-None-Match: *                                   | 200 | new
            POST | old | If-Match: "old"                                    | 412 | old
            POST | old | Content-Range: bytes 3-5/6                         | 400 | old
            GET  | old | If-None-Match: *                                   | 304 | old
            GET  |     | If-None-Match: *                                   | 404 |
            GET  | old | If-None-Match: "a"                                 | 200 | old
            GET  | old | If-Match: *                                        | 200 | old
            GET  | old | If-Match: "a"                                      | 412 | old
            GET  | old | Range: bytes=0-1 & If-Range: "a"                   | 200 | old
            HEAD | old | If-Match: "a"                                      | 412 | old
            HEAD | old |                                                    | 200 | old
            """)
    void aPreconditionIsObeyedOrRefused(String method, String before, String header, int status, String after) throws IOException {
        String path = "/keys/k" + ++keys;
        if (before != null) {
            send("PUT", path, null, before);
        }
        String cas = "{\"expected\": " + (before == null ? "null" : '"' + before + '"') + ", \"value\": \"new\"}";

        String response = send(method, path, header, method.equals("PUT") ? "new" : method.equals("POST") ? cas : null);

        assertThat(response).startsWith("HTTP/1.1 " + status);
        assertThat(body(response).isEmpty()).isEqualTo(status == 304 || method.equals("HEAD"));
        assertThat(Json.MAPPER.readTree(body(send("GET", path, null, null))).get("value").stringValue()).isEqualTo(after);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DELETE  | /status | GET, HEAD
            PUT     | /status | GET, HEAD
            POST    | /status | GET, HEAD
            OPTIONS | /status | GET, HEAD
            DELETE  | /keys/a | GET, HEAD, PUT, POST
            PATCH   | /keys/a | GET, HEAD, PUT, POST
            TRACE   | /keys/  | GET, HEAD, PUT, POST
            """)
    void aWrongMethodGets405WithAllow(String method, String path, String allowed) throws IOException {
        assertThat(send(method, path, null, null)).startsWith("HTTP/1.1 405").contains("\r\nAllow: " + allowed + "\r\n");
    }

    @Test
    void theStatusObeysPreconditions() throws IOException {
        assertThat(send("GET", "/status", "If-Match: \"a\"", null)).startsWith("HTTP/1.1 412");
        assertThat(send("GET", "/status", "If-None-Match: *", null)).startsWith("HTTP/1.1 304");
        assertThat(send("HEAD", "/status", null, null)).startsWith("HTTP/1.1 200").endsWith("\r\n\r\n");
    }

    @Test
    void refusalsOfTheTransportHaveADate() throws IOException {
        assertThat(send("PUT", "/keys/a", "Content-Length: 99999999", null)).startsWith("HTTP/1.1 413");
        assertThat(send("GET", "/keys/a", "no header", null)).startsWith("HTTP/1.1 400");
    }

    /** These routes, statuses, headers and keys were released: add to them, and never remove one. */
    @Test
    void theReleasedRoutesKeepTheirAnswers() throws IOException {
        String cas = "{\"expected\": \"1\", \"value\": \"2\"}";

        assertReleased(send("GET", "/status", null, null), 200,
                "node", "cluster", "leader", "leads", "ballot", "applied", "recovering", "failure");
        assertReleased(send("GET", "/keys/released", null, null), 404, "key", "value");
        assertReleased(send("PUT", "/keys/released", "Client: c & Sequence: 1", "1"), 200, "key", "done", "before");
        assertReleased(send("PUT", "/keys/released", "Client: c & Sequence: 1", "other"), 409, "error");
        assertReleased(send("POST", "/keys/released", null, cas), 200, "key", "done", "before");
        assertReleased(send("POST", "/keys/released", null, cas), 409, "key", "done", "before");
        assertReleased(send("GET", "/keys/released", null, null), 200, "key", "value");
        assertReleased(send("GET", "/keys/released", "Cluster: another", null), 421, "error");
        assertReleased(send("GET", "/elsewhere", null, null), 404, "error");
    }

    private static void assertReleased(String response, int status, String... fields) throws IOException {
        assertThat(response).startsWith("HTTP/1.1 " + status).contains("\r\nCluster: ", "\r\nSlot: ", "Content-Type: application/json");
        assertThat(fields(response)).contains(fields);
    }
}
