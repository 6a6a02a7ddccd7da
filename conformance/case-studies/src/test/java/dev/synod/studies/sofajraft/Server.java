package dev.synod.studies.sofajraft;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import dev.synod.junit.simulation.Host;
import dev.synod.studies.sofajraft.Transport.Message;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** One life of a node: the library with its threads, from a start to a crash. */
@NullMarked
final class Server {
    private static final String GROUP = "study";
    private static final int TIMEOUT_MILLIS = 200;
    private static final int NEVER_MILLIS = (int) TimeUnit.HOURS.toMillis(1);

    private final Host<Message> life;
    private final Disk disk;
    private final Set<Variant> variants;
    private final Steps steps;
    private final Counter counter;
    private final Transport transport;
    private final Node node;
    /**
     * Makes the calls that need the library's lock. A thread that crashes in a send may hold that lock, and Synod's
     * thread must then be free to freeze the disk.
     */
    private final ExecutorService worker = Executors.newSingleThreadExecutor();

    Server(Host<Message> life, Disk disk, Set<Variant> variants, boolean isRestart) {
        this.life = life;
        this.disk = disk;
        this.variants = variants;
        steps = new Steps(life, disk, variants.contains(Variant.OWN_VOTE_AT_LEAD));
        counter = new Counter(steps);
        transport = new Transport(life, steps, worker);
        if (isRestart) {
            steps.restarted();
        }
        PeerId self = Transport.peer(life.name());
        NodeManager.getInstance().addAddress(self.getEndpoint());
        node = RaftServiceFactory.createAndInitRaftNode(GROUP, self, options());
    }

    private NodeOptions options() {
        NodeOptions options = new TransportFactory.Options(transport);
        options.setInitialConf(new Configuration(life.nodes().stream().map(Transport::peer).toList()));
        options.setFsm(counter);
        options.setServiceFactory(disk.asStorage(steps::stored));
        int timeout = variants.contains(Variant.SCRIPTED) ? NEVER_MILLIS : TIMEOUT_MILLIS;
        options.setElectionTimeoutMs(timeout);
        options.setRpcDefaultTimeout(timeout);
        options.getRaftOptions().setMaxElectionDelayMs(timeout);
        options.getRaftOptions().setElectionHeartbeatFactor(4);
        // Smaller pools and queues than in production make a restart quick.
        options.setRpcProcessorThreadPoolSize(6);
        options.getRaftOptions().setDisruptorBufferSize(1024);
        return options;
    }

    Disk disk() {
        return disk;
    }

    Node node() {
        return node;
    }

    void receive(String from, Message message) {
        transport.receive(from, message);
    }

    /** Submits a command. The result completes once the client has been told of its success, or never. */
    CompletableFuture<Void> write(String command) {
        CompletableFuture<Void> replied = new CompletableFuture<>();
        steps.log("Request", step -> step.arg("c", command));
        node.apply(new Task(ByteBuffer.wrap(command.getBytes(UTF_8)), status -> {
            if (status.isOk()) {
                steps.log("Reply", step -> step.arg("c", command));
                replied.complete(null);
            }
        }));
        return replied;
    }

    void read(String id) {
        steps.log("BeginRead", step -> step.arg("r", id));
        if (variants.contains(Variant.LOCAL_READS)) {
            worker.execute(() -> {
                if (node.isLeader()) {
                    endRead(id);
                }
            });
            return;
        }
        node.readIndex(new byte[0], new ReadIndexClosure() {
            @Override
            public void run(Status status, long index, byte[] context) {
                if (status.isOk()) {
                    endRead(id);
                }
            }
        });
    }

    private void endRead(String id) {
        steps.log("EndRead", step -> step.arg("r", id).arg("n", counter.count()));
    }

    /** Lets a follower stand for election at once and without a pre-vote, as when a leader hands over to it. */
    void stand() {
        String self = Transport.peer(life.name()).toString();
        TimeoutNowRequest request = TimeoutNowRequest.newBuilder()
                .setGroupId(GROUP).setServerId(self).setPeerId(self).setTerm(disk.term()).build();
        transport.process(life.name(), request, reply -> { });
    }

    /** Ends this life, and returns the disk as it was at that moment. */
    Disk crash() {
        Disk next = disk.freeze();
        worker.shutdown();
        try {
            // The library finds a node by its name, so a request that is still queued would reach the next life.
            if (!worker.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("The library is still handling a request of " + life.name() + ".");
            }
            node.shutdown();
            node.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The shutdown of " + life.name() + " was interrupted.", e);
        }
        transport.close();
        return next;
    }
}
