package dev.synod.junit.simulation;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * One node of a run: whether it is up, and what virtual and real time have in common.
 *
 * @param <M> the messages
 */
@NullMarked
abstract class NodeHost<M> implements Host<M> {
    private static final Instant EPOCH = Instant.parse("2000-01-01T00:00:00Z");

    /** Ends the handler of a node that crashes. It is an error, so that the usual catch clauses let it pass. */
    static final class Crash extends Error {
        private static final long serialVersionUID = 1;

        Crash() {
            super("the simulator crashes this node", null, false, false);
        }
    }

    final Environment<M> environment;
    private final String name;
    private final Random generator;
    /** The crashes that have not ended; they may overlap. */
    private int outages;

    NodeHost(Environment<M> environment, String name, long seed) {
        this.environment = environment;
        this.name = name;
        this.generator = new Random(seed);
    }

    /** Creates the adapter, and starts the node. */
    abstract void boot(Function<Host<M>, ? extends SimulatedNode<M>> factory);

    /** Runs the node's code, up to a crash. Whatever the code makes of that crash is no failure. */
    abstract void handle(Consumer<SimulatedNode<M>> code);

    /** Begins another life of the node, from its disk. */
    abstract void restart();

    /** Ends the node's life: discards its tasks, and tells a {@link ThreadedNode}. */
    abstract void stop();

    final boolean isUp() {
        return outages == 0;
    }

    final void crash(long until) {
        if (outages++ == 0) {
            stop();
        }
        environment.restartAt(until, name);
    }

    /** Ends one crash, and returns whether the node is up again. */
    final boolean recover() {
        return --outages == 0;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final List<String> nodes() {
        return environment.nodes();
    }

    @Override
    public final Clock clock() {
        InstantSource run = () -> EPOCH.plusMillis(environment.now());
        return run.withZone(ZoneOffset.UTC);
    }

    @Override
    public final Random random() {
        return generator;
    }
}
