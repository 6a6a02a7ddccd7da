package dev.synod.studies.sofajraft;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.alipay.sofa.jraft.util.Endpoint;
import dev.synod.junit.simulation.Host;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The remote calls of one life of a node, as messages of Synod's network. */
@NullMarked
final class Transport {
    /** What the nodes send. The id of a call is unique by its identity, also across restarts. */
    sealed interface Message {
    }

    private record Call(Object id, Object request) implements Message {
    }

    private record Answer(Object id, Object reply) implements Message {
    }

    private final Host<Message> life;
    private final Steps steps;
    private final Executor worker;
    private final Map<Object, InvokeCallback> unanswered = new ConcurrentHashMap<>();
    /** It keeps the replies to each leader in order. */
    private final AppendEntriesRequestProcessor appends = new AppendEntriesRequestProcessor(null);

    /** Takes, among others, the thread on which the library handles requests. */
    Transport(Host<Message> life, Steps steps, Executor worker) {
        this.life = life;
        this.steps = steps;
        this.worker = worker;
    }

    /** Returns the library's name for a node. It is never resolved as an address. */
    static PeerId peer(String name) {
        return new PeerId(name, 1);
    }

    static String nameOf(Endpoint endpoint) {
        return endpoint.getIp();
    }

    void call(Endpoint to, Object request, InvokeCallback callback, long timeout) {
        Object id = new Object();
        unanswered.put(id, callback);
        life.schedule(() -> complete(id, null, new InvokeTimeoutException()), timeout, TimeUnit.MILLISECONDS);
        steps.requesting(request);
        life.send(nameOf(to), new Call(id, request));
    }

    void receive(String from, Message message) {
        if (message instanceof Answer answer) {
            complete(answer.id(), answer.reply(), null);
        } else if (message instanceof Call call) {
            worker.execute(() -> answer(from, call));
        }
    }

    private void complete(Object id, @Nullable Object reply, @Nullable Throwable failure) {
        InvokeCallback callback = unanswered.remove(id);
        if (callback != null) {
            callback.executor().execute(() -> callback.complete(reply, failure));
        }
    }

    private void answer(String caller, Call call) {
        long termAtArrival = steps.loggedTerm();
        process(caller, call.request(), reply -> {
            if (steps.replying(caller, call.request(), reply, termAtArrival)) {
                life.send(caller, new Answer(call.id(), reply));
            }
        });
    }

    /** Gives a request to the library, which may reply later and on another thread. */
    void process(String caller, Object request, Consumer<Object> onReply) {
        RpcContext context = new Context(caller, onReply);
        if (request instanceof AppendEntriesRequest append) {
            appends.handleRequest(context, append);
        } else if (request instanceof RequestVoteRequest ballot) {
            new RequestVoteRequestProcessor(null).handleRequest(context, ballot);
        } else if (request instanceof ReadIndexRequest read) {
            new ReadIndexRequestProcessor(null).handleRequest(context, read);
        } else if (request instanceof TimeoutNowRequest timeout) {
            new TimeoutNowRequestProcessor(null).handleRequest(context, timeout);
        } else {
            throw new IllegalArgumentException("The study has no processor for " + request.getClass().getName() + ".");
        }
    }

    void close() {
        appends.destroy();
    }

    private record Context(String caller, Consumer<Object> onReply) implements RpcContext {
        @Override
        public void sendResponse(Object reply) {
            onReply.accept(reply);
        }

        @Override
        public @Nullable Connection getConnection() {
            return null;
        }

        @Override
        public String getRemoteAddress() {
            return caller;
        }
    }
}
