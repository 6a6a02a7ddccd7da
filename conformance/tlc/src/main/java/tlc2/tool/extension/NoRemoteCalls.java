package tlc2.tool.extension;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.server.RMISocketFactory;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a search that is not distributed from listening on a port. TLC exports its fingerprint set to RMI in every run, and at its exit
 * Java waits 300 ms for the thread that accepts connections.
 */
@NullMarked
public final class NoRemoteCalls extends RMISocketFactory {

    private NoRemoteCalls() {
    }

    /** Installs the factory, unless there is one. Returns null, so that TLC goes on. */
    public static @Nullable Object install() throws IOException {
        if (getSocketFactory() == null) {
            setSocketFactory(new NoRemoteCalls());
        }
        return null;
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return getDefaultSocketFactory().createSocket(host, port);
    }

    /** Only an anonymous port is left unbound, since a user may have asked for another one, as for JMX. */
    @Override
    public ServerSocket createServerSocket(int port) throws IOException {
        return port == 0 ? new Unbound() : getDefaultSocketFactory().createServerSocket(port);
    }

    /** A socket to which nobody can connect. */
    private static final class Unbound extends ServerSocket {
        Unbound() throws IOException {
            super();
        }

        @Override
        public Socket accept() {
            while (true) {
                LockSupport.park(this);
            }
        }
    }
}
