package dev.synod.studies.sofajraft;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Replaces the library's sockets by a {@link Transport}. The library finds it in {@code META-INF/services}. */
@NullMarked
@SPI(priority = 100)
public final class TransportFactory implements RaftRpcFactory {
    /** The factory is global, so a client learns from the options of its node which transport to use. */
    static final class Options extends NodeOptions {
        private final Transport transport;

        Options(Transport transport) {
            this.transport = transport;
        }
    }

    /** Messages are immutable, and are passed by reference. */
    @Override
    public void registerProtobufSerializer(String className, Object... arguments) {
    }

    @Override
    public RpcClient createRpcClient(@Nullable ConfigHelper<RpcClient> helper) {
        return new Client();
    }

    @Override
    public RpcServer createRpcServer(Endpoint endpoint, @Nullable ConfigHelper<RpcServer> helper) {
        throw new UnsupportedOperationException("A Transport calls the library's processors itself.");
    }

    /** A client that is always connected. A fault shows as a call that gets no answer. */
    private static final class Client implements RpcClient {
        private volatile @Nullable Transport transport;

        @Override
        public boolean init(RpcOptions options) {
            transport = ((Options) options).transport;
            return true;
        }

        @Override
        public void invokeAsync(Endpoint to, Object request, @Nullable InvokeContext context, InvokeCallback callback,
                long timeout) {
            Objects.requireNonNull(transport).call(to, request, callback, timeout);
        }

        @Override
        public Object invokeSync(Endpoint to, Object request, @Nullable InvokeContext context, long timeout) {
            throw new UnsupportedOperationException("The library waits for a call only to connect.");
        }

        @Override
        public boolean checkConnection(Endpoint to) {
            return true;
        }

        @Override
        public boolean checkConnection(Endpoint to, boolean createIfAbsent) {
            return true;
        }

        @Override
        public void closeConnection(Endpoint to) {
        }

        @Override
        public void registerConnectEventListener(ReplicatorGroup group) {
        }

        @Override
        public void shutdown() {
        }
    }
}
