package dev.synod.studies.microraft;

import dev.synod.junit.simulation.Host;
import dev.synod.junit.simulation.SimulatedNode;
import dev.synod.trace.Tracer;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftRole;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs a MicroRaft node in the simulator, and logs its steps as actions of RaftWithClients. */
public class MicroRaftNode implements SimulatedNode<Object>, Transport, RaftNodeExecutor, StateMachine {
    private static final Integer NO_OP = 0;
    private static final String READ = "read";
    private static final RaftConfig CONFIG = RaftConfig.newBuilder().setLeaderElectionTimeoutMillis(150).setLeaderHeartbeatPeriodSecs(1)
            .setLeaderHeartbeatTimeoutSecs(1).setAppendEntriesRequestBatchSize(1).setCommitCountToTakeSnapshot(1_000)
            .setMaxPendingLogEntryCount(100).build();

    private record Endpoint(String getId) implements RaftEndpoint {
    }

    private final Host<Object> host;
    private final Disk disk = new Disk();
    private RaftNodeImpl node;
    private RaftMessage arriving;
    private RaftMessage handling;
    /** The last term that the node has led, and the indexes up to which it has logged Propose and Acknowledge in it. */
    private int led;
    private long proposed;
    private long acknowledged;
    /** The whole state machine: how many commands it has executed. */
    private int executed;

    public MicroRaftNode(Host<Object> host) {
        this.host = host;
    }

    @Override
    public void start() {
        RaftNode.RaftNodeBuilder builder = RaftNode.newBuilder().setGroupId("group").setConfig(CONFIG).setStore(disk).setTransport(this)
                .setExecutor(this).setClock(host.clock()).setRandom(host.random()).setStateMachine(this);
        disk.recover().ifPresentOrElse(builder::setRestoredState, () -> builder.setLocalEndpoint(new Endpoint(host.name()))
                .setInitialGroupMembers(host.nodes().stream().<RaftEndpoint>map(Endpoint::new).toList()));
        boolean restarted = node != null;
        node = (RaftNodeImpl) builder.build();
        if (restarted) {
            RaftEndpoint vote = node.state().votedEndpoint();
            stepWithLog("Restart", lastIndex()).arg("c", vote == null ? "" : vote.getId()).log();
            executed = 0;
            step("Load").arg("n", 0).log();
        }
        node.start();
    }

    @Override
    public void receive(String from, Object message) {
        arriving = (RaftMessage) message;
        node.handle(arriving);
        arriving = null;
    }

    @Override
    public void request(int number) {
        if (number % 2 == 1) {
            host.step("Request").arg("c", number).log();
            node.replicate(number).thenRun(() -> host.step("Reply").arg("c", number).log());
        } else {
            host.step("BeginRead").arg("r", number).log();
            node.query(READ, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty())
                    .thenAccept(answer -> host.step("EndRead").arg("r", number).arg("n", answer.getResult()).log());
        }
    }

    @Override
    public void execute(Runnable task) {
        schedule(task, 0, TimeUnit.MILLISECONDS);
    }

    @Override
    public void submit(Runnable task) {
        execute(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        RaftMessage cause = arriving;
        host.schedule(() -> {
            handling = cause;
            task.run();
            afterTask(node, cause);
            logLeader();
        }, delay, unit);
    }

    /** Lets a test change the node after a task, which may have handled a message. */
    void afterTask(RaftNodeImpl running, RaftMessage cause) {
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;
    }

    @Override
    public void send(RaftEndpoint to, RaftMessage message) {
        logLeader();
        if (message instanceof VoteRequest) {
            proposed = lastIndex();
            step("Vote").arg("t", message.getTerm()).arg("c", host.name()).log();
        } else if (message instanceof VoteResponse reply && reply.isGranted()) {
            step("Vote").arg("t", reply.getTerm()).arg("c", to.getId()).log();
        } else if (message instanceof AppendEntriesSuccessResponse reply) {
            step("Acknowledge").arg("t", handling.getTerm()).arg("i", reply.getLastLogIndex()).log();
        }
        host.send((String) to.getId(), message);
    }

    @Override
    public Object runOperation(long index, Object operation) {
        if (!operation.equals(READ)) {
            logLeader();
            step("Apply").arg("i", index).arg("v", operation).log();
            if (!operation.equals(NO_OP)) {
                executed++;
                step("Execute").arg("c", operation).log();
            }
        }
        return executed;
    }

    @Override
    public Object getNewTermOperation() {
        return NO_OP;
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
        throw new UnsupportedOperationException();
    }

    /** Logs what a leader has done since the last call, because no message reveals it. */
    private void logLeader() {
        if (node.state().role() != RaftRole.LEADER) {
            return;
        }
        if (led != node.state().term()) {
            led = node.state().term();
            acknowledged = proposed;
            stepWithLog("Lead", proposed).log();
        }
        while (proposed < lastIndex()) {
            proposed++;
            host.step("Propose").arg("t", led).arg("i", proposed).arg("v", entry(proposed).getOperation()).log();
        }
        if (acknowledged < disk.flushed()) {
            acknowledged = disk.flushed();
            step("Acknowledge").arg("t", led).arg("i", acknowledged).log();
        }
    }

    private Tracer.Step step(String action) {
        return host.step(action).arg("a", host.name());
    }

    private Tracer.Step stepWithLog(String action, long last) {
        return step(action).arg("t", node.state().term()).arg("e", last == 0 ? 0 : entry(last).getTerm()).arg("i", last);
    }

    private LogEntry entry(long index) {
        return node.state().log().getLogEntry(index);
    }

    private long lastIndex() {
        return node.state().log().lastLogOrSnapshotIndex();
    }
}
