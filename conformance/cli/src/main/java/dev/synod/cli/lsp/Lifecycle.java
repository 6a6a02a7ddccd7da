package dev.synod.cli.lsp;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.lsp4j.jsonrpc.Endpoint;
import org.eclipse.lsp4j.jsonrpc.json.JsonRpcMethod;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;
import org.eclipse.lsp4j.jsonrpc.services.ServiceEndpoints;
import org.jspecify.annotations.NullMarked;

/** Knows which messages the protocol allows at present. It drops other notifications, and has the error for other requests. */
@NullMarked
final class Lifecycle implements Endpoint {
    private enum Phase { NEW, RUNNING, SHUT_DOWN }

    private final Endpoint service;
    private final Map<String, JsonRpcMethod> methods;
    private Phase phase = Phase.NEW;

    /** Takes an object whose annotated methods handle the messages. */
    Lifecycle(Object service) {
        this.service = ServiceEndpoints.toEndpoint(service);
        methods = ServiceEndpoints.getSupportedMethods(service.getClass());
    }

    /** Returns the error for a request that cannot be served now, whatever its parameters are. */
    Optional<ResponseError> refusal(String method) {
        boolean initializes = "initialize".equals(method);
        JsonRpcMethod known = methods.get(method);
        if (phase == Phase.SHUT_DOWN) {
            return error(ResponseErrorCode.InvalidRequest, "the server is shut down, and expects only exit");
        } else if (phase == Phase.NEW && !initializes) {
            return error(ResponseErrorCode.ServerNotInitialized, "the first request must be initialize");
        } else if (phase == Phase.RUNNING && initializes) {
            return error(ResponseErrorCode.InvalidRequest, "the server is already initialized");
        } else if (known == null || known.isNotification()) {
            return error(ResponseErrorCode.MethodNotFound, "unknown request " + method);
        }
        return Optional.empty();
    }

    private static Optional<ResponseError> error(ResponseErrorCode code, String message) {
        return Optional.of(new ResponseError(code, message, null));
    }

    @Override
    public CompletableFuture<?> request(String method, Object parameter) {
        CompletableFuture<?> result = service.request(method, parameter);
        phase = "shutdown".equals(method) ? Phase.SHUT_DOWN : Phase.RUNNING;
        return result;
    }

    @Override
    public void notify(String method, Object parameter) {
        JsonRpcMethod known = methods.get(method);
        if (known != null && known.isNotification() && (phase == Phase.RUNNING || "exit".equals(method))) {
            service.notify(method, parameter);
        }
    }
}
