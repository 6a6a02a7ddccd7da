package dev.synod.studies.sofajraft;

import dev.synod.junit.simulation.Host;
import dev.synod.junit.simulation.ThreadedNode;
import dev.synod.studies.sofajraft.Transport.Message;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The adapter. It starts a {@link Server} for each life of a node, and passes the disk from one to the next. */
@NullMarked
final class SofaJRaftNode implements ThreadedNode<Message> {
    private final Host<Message> host;
    private final Set<Variant> variants;
    private Disk disk = new Disk();
    private volatile @Nullable Server server;

    SofaJRaftNode(Host<Message> host, Set<Variant> variants) {
        this.host = host;
        this.variants = variants;
    }

    /** Returns the latest life; null before the first start. */
    @Nullable Server server() {
        return server;
    }

    @Override
    public void start() {
        // The library shares pools of threads among nodes and lives, so a thread does not tell whose call it makes.
        server = new Server(host.currentLife(), disk, variants, server != null);
    }

    @Override
    public void crash() {
        // A first start that has failed leaves nothing to stop.
        if (server != null) {
            disk = server.crash();
        }
    }

    @Override
    public void receive(String from, Message message) {
        Objects.requireNonNull(server).receive(from, message);
    }

    @Override
    public void request(int number) {
        if (variants.contains(Variant.SCRIPTED)) {
            return;
        }
        if (number % 3 == 0) {
            Objects.requireNonNull(server).read("r" + number);
        } else {
            Objects.requireNonNull(server).write("c" + number);
        }
    }
}
