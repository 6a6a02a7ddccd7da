package dev.synod.cli.lsp;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.lsp4j.jsonrpc.MessageIssueException;
import org.eclipse.lsp4j.jsonrpc.RemoteEndpoint;
import org.eclipse.lsp4j.jsonrpc.json.JsonRpcMethod;
import org.eclipse.lsp4j.jsonrpc.json.MessageJsonHandler;
import org.eclipse.lsp4j.jsonrpc.json.StreamMessageConsumer;
import org.eclipse.lsp4j.jsonrpc.messages.Message;
import org.eclipse.lsp4j.jsonrpc.messages.MessageIssue;
import org.eclipse.lsp4j.jsonrpc.messages.RequestMessage;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseMessage;
import org.eclipse.lsp4j.jsonrpc.services.ServiceEndpoints;
import org.eclipse.lsp4j.jsonrpc.validation.ReflectiveMessageValidator;
import org.jspecify.annotations.NullMarked;

/** Exchanges messages with the editor. It cuts the input into messages itself, because LSP4J's reader loses its place after a bad one. */
@NullMarked
final class Connection {
    private static final Pattern LENGTH = Pattern.compile("(?i)Content-Length: *(\\d{1,8}) *\r?\n");
    private static final int LONGEST_HEADER = 4096;

    final Editor editor;
    private final InputStream in;
    private final MessageJsonHandler json;
    private final StreamMessageConsumer output;
    private final Lifecycle lifecycle;
    private final RemoteEndpoint endpoint;

    /** Takes an object whose annotated methods handle the messages. */
    Connection(InputStream in, OutputStream out, Object service) {
        this.in = new BufferedInputStream(in);
        Map<String, JsonRpcMethod> methods = new HashMap<>(ServiceEndpoints.getSupportedMethods(Editor.class));
        methods.putAll(ServiceEndpoints.getSupportedMethods(service.getClass()));
        json = new MessageJsonHandler(methods);
        output = new StreamMessageConsumer(out, json);
        lifecycle = new Lifecycle(service);
        endpoint = new RemoteEndpoint(output, lifecycle, Connection::error);
        json.setMethodProvider(endpoint);
        editor = ServiceEndpoints.toServiceObject(endpoint, Editor.class);
    }

    /** Handles one message, and returns false at the end of the input. */
    boolean receive() throws IOException {
        StringBuilder header = new StringBuilder();
        for (int next = in.read(); next >= 0; next = in.read()) {
            header.append((char) next).delete(0, Math.max(0, header.length() - LONGEST_HEADER));
            if (next == '\n' && header.toString().replace("\r", "").endsWith("\n\n")) {
                Matcher length = LENGTH.matcher(header);
                if (length.find()) {
                    handle(new String(in.readNBytes(Integer.parseInt(length.group(1))), StandardCharsets.UTF_8));
                } else {
                    System.err.println("synod lsp: skipped a message without a valid Content-Length");
                }
                return true;
            }
        }
        return false;
    }

    private void handle(String body) {
        try {
            Message message = json.parseMessage(withParamsLast(body));
            if (!refuse(Objects.requireNonNull(message, "it is empty"))) {
                new ReflectiveMessageValidator(endpoint).consume(message);
            }
        } catch (MessageIssueException e) {
            if (!refuse(e.getRpcMessage())) {
                endpoint.handle(e.getRpcMessage(),
                        e.getIssues().stream().map(issue -> new MessageIssue(issue.getText(), issue.getIssueCode())).toList());
            }
        } catch (RuntimeException | StackOverflowError e) {
            System.err.println("synod lsp: skipped a malformed message: " + error(e).getMessage().lines().findFirst().orElse(""));
        }
    }

    /** Answers a request that the protocol does not allow now, and returns whether the message is one. */
    private boolean refuse(Message message) {
        if (!(message instanceof RequestMessage request)) {
            return false;
        }
        Optional<ResponseError> refusal = lifecycle.refusal(request.getMethod());
        refusal.ifPresent(error -> {
            ResponseMessage response = new ResponseMessage();
            response.setRawId(request.getRawId());
            response.setError(error);
            output.consume(response);
        });
        return refusal.isPresent();
    }

    /** LSP4J stops at malformed parameters, and cannot answer if the request's id comes after them. */
    private static String withParamsLast(String body) {
        try {
            if (JsonParser.parseString(body) instanceof JsonObject message && message.has("id") && message.has("params")) {
                message.add("params", message.remove("params"));
                return message.toString();
            }
        } catch (JsonParseException e) {
            // LSP4J reports it.
        }
        return body;
    }

    private static ResponseError error(Throwable thrown) {
        Throwable cause = thrown.getCause();
        if (cause != null) {
            return error(cause);
        }
        return new ResponseError(thrown instanceof IllegalArgumentException ? ResponseErrorCode.InvalidParams
                : ResponseErrorCode.RequestFailed, Objects.requireNonNullElse(thrown.getMessage(), thrown.toString()), null);
    }
}
