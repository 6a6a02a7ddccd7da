package dev.synod.web.step;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import dev.synod.files.TemporaryFiles;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.web.report.SourceViews;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * Serves the page of a session on the loopback interface. Every request needs the random token of the address and a local {@code Host};
 * one that has an {@code Origin} must come from the page itself. So other web pages can neither read from it nor send it commands.
 */
@NullMarked
public final class StepServer implements AutoCloseable {
    private static final ObjectMapper JSON = Json.MAPPER;
    /** The port may be another one, behind a forwarded port. */
    private static final Pattern LOCAL = Pattern.compile("(127\\.0\\.0\\.1|localhost|\\[::1])(:\\d{1,5})?");
    private static final int LONGEST_REQUEST = 1 << 20;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Session session;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final String token = secret();
    /** Holds the page that leads a browser to the address; null until one is opened. */
    private @Nullable Path forwarding;

    /**
     * Starts to serve.
     *
     * @param port 0 for any free one
     * @throws UnusableInputException if the port cannot be used
     */
    public StepServer(Session session, int port) {
        this.session = session;
        // Without it, each answer waits 40 ms for an acknowledgement.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
        } catch (IOException | IllegalArgumentException e) {
            throw new UnusableInputException("port " + port, String.valueOf(e.getMessage()), "a free port", "name another, or none");
        }
        server.createContext("/", exchange -> {
            try (exchange) {
                handle(exchange);
            }
        });
        server.setExecutor(threads);
        server.start();
    }

    private static String secret() {
        byte[] bytes = new byte[16];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the address of the page, with its token. */
    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/?token=" + token);
    }

    /** Returns the address of the lecture view, or of the page as it opens otherwise. */
    public URI address(boolean lecture) {
        return URI.create(address() + (lecture ? "#lecture" : ""));
    }

    /** Asks the desktop to show the page, and returns whether a program for that could be started. */
    public boolean openBrowser(boolean lecture) {
        String system = System.getProperty("os.name", "");
        List<String> command = new ArrayList<>(system.startsWith("Windows") ? List.of("rundll32", "url.dll,FileProtocolHandler")
                : List.of(system.startsWith("Mac") ? "open" : "xdg-open"));
        try {
            command.add(forwardingPage(lecture).toUri().toString());
            // The browser is the user's, so it does not end with this process.
            new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Writes a page that only the user can read, and that leads to the address. Every user can read a command line. */
    Path forwardingPage(boolean lecture) throws IOException {
        if (forwarding == null) {
            forwarding = TemporaryFiles.directory("synod-step-");
        }
        return OutputFile.writeString(forwarding.resolve("step.html"), """
                <!DOCTYPE html>
                <meta http-equiv="refresh" content="0; url=ADDRESS">
                <title>Synod</title>
                <a href="ADDRESS">Open the stepper</a>
                """.replace("ADDRESS", address(lecture).toString()));
    }

    private void handle(HttpExchange exchange) throws IOException {
        Headers headers = exchange.getRequestHeaders();
        String host = String.valueOf(headers.getFirst("Host"));
        String origin = headers.getFirst("Origin");
        String route = exchange.getRequestMethod() + " " + exchange.getRequestURI().getRawPath();
        String given = route.equals("GET /") ? exchange.getRequestURI().getRawQuery() : "token=" + headers.getFirst("X-Synod-Token");
        if (!LOCAL.matcher(host).matches() || origin != null && !origin.equals("http://" + host) || !MessageDigest.isEqual(
                String.valueOf(given).getBytes(StandardCharsets.UTF_8), ("token=" + token).getBytes(StandardCharsets.UTF_8))) {
            send(exchange, 403, "text/plain", "Open the address that synod step has printed.\n");
        } else if (route.equals("GET /")) {
            String nonce = secret();
            exchange.getResponseHeaders().set("Content-Security-Policy", "default-src 'none'; script-src 'nonce-" + nonce
                    + "'; style-src 'nonce-" + nonce + "'; connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; "
                    + "frame-ancestors 'none'");
            send(exchange, 200, "text/html", SourceViews.steppingPage(nonce));
        } else if (route.equals("POST /api")) {
            answer(exchange);
        } else {
            send(exchange, 404, "text/plain", "There is no such page.\n");
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        JsonNode request;
        try {
            request = JSON.readTree(exchange.getRequestBody().readNBytes(LONGEST_REQUEST));
        } catch (JacksonException e) {
            send(exchange, 400, "text/plain", "The request is not JSON of at most " + LONGEST_REQUEST + " bytes.\n");
            return;
        }
        ObjectNode answer;
        try {
            answer = session.execute(request);
        } catch (RuntimeException e) {
            e.printStackTrace();
            answer = JSON.createObjectNode().put("error", "Internal error in Synod; please report it with the terminal's output: " + e);
        }
        send(exchange, 200, "application/json", JSON.writeValueAsString(answer));
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        Map.of("Content-Type", type + "; charset=utf-8", "Cache-Control", "no-store", "X-Content-Type-Options", "nosniff",
                "Referrer-Policy", "same-origin").forEach(exchange.getResponseHeaders()::set);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    /** Serves until the thread is interrupted or the process ends. */
    public void await() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        if (forwarding != null) {
            TemporaryFiles.delete(forwarding);
        }
        session.execute(JSON.createObjectNode().put("command", "cancel"));
    }
}
