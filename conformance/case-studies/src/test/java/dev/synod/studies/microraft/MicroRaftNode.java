package dev.synod.studies.microraft;

import dev.synod.junit.simulation.Host;
import dev.synod.junit.simulation.SimulatedNode;
import dev.synod.trace.Tracer;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftRole;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.RaftState;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import io.microraft.transport.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Runs a MicroRaft node in the simulator, and logs its steps as actions of Raft.tla. */
public final class MicroRaftNode implements SimulatedNode<Object>, Transport, RaftNodeExecutor {
    private static final RaftConfig CONFIG = RaftConfig.newBuilder().setLeaderElectionTimeoutMillis(150).setLeaderHeartbeatPeriodSecs(1)
            .setLeaderHeartbeatTimeoutSecs(1).setAppendEntriesRequestBatchSize(1).setCommitCountToTakeSnapshot(1_000)
            .setMaxPendingLogEntryCount(100).build();

    private record Endpoint(String getId) implements RaftEndpoint {
    }

    private record Entry(int term, Object command) {
    }

    private final Host<Object> host;
    private final Disk disk = new Disk();
    private final Map<String, Object> logged = new HashMap<>(Map.of("term", 0, "role", RaftRole.FOLLOWER, "votedFor", Optional.empty(),
            "log", List.of(), "durable", 0, "commit", 0L));
    private RaftNodeImpl node;
    private RaftMessage arriving;
    private RaftMessage handling;

    public MicroRaftNode(Host<Object> host) {
        this.host = host;
    }

    @Override
    public void start() {
        RaftNode.RaftNodeBuilder builder = RaftNode.newBuilder().setGroupId("group").setConfig(CONFIG).setStore(disk).setTransport(this)
                .setExecutor(this).setClock(host.clock()).setRandom(host.random()).setRaftNodeReportListener(report -> logChanges())
                .setStateMachine(new NoOpStateMachine());
        disk.recover().ifPresentOrElse(builder::setRestoredState, () -> builder.setLocalEndpoint(new Endpoint(host.name()))
                .setInitialGroupMembers(host.nodes().stream().<RaftEndpoint>map(Endpoint::new).toList()));
        boolean restarted = node != null;
        node = (RaftNodeImpl) builder.build();
        if (restarted) {
            logAll(step("Restart"));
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
        node.replicate(number % 100);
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
            logChanges();
        }, delay, unit);
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;
    }

    @Override
    public void send(RaftEndpoint to, RaftMessage message) {
        if (message instanceof PreVoteRequest) {
            logAll(step("RequestPreVotes"));
        } else if (message instanceof AppendEntriesRequest request) {
            logChanges();
            long prev = request.getPreviousLogIndex();
            logAll(step("SendAppend").arg("prev", prev).arg("last", prev + request.getLogEntries().size()));
        } else if (!(message instanceof VoteRequest)) {
            logAll(step(message instanceof PreVoteResponse reply ? reply.isGranted() ? "GrantPreVote" : "RefuseVote"
                    : message instanceof VoteResponse reply ? reply.isGranted() ? "GrantVote" : "RefuseVote"
                    : message instanceof AppendEntriesSuccessResponse ? "AcceptAppend" : "RejectAppend").arg("m", value(handling)));
        }
        host.send((String) to.getId(), message);
    }

    /** Logs the steps that no sent message reveals. What they leave unexplained is logged with the next step, which then fails. */
    private void logChanges() {
        RaftState state = node.state();
        Map<String, Object> now = variables();
        if (!now.get("term").equals(logged.get("term"))) {
            log(state.role() == RaftRole.CANDIDATE ? step("Campaign") : step("UpdateTerm").arg("m", value(handling)), now,
                    "term", "role", "votedFor");
        }
        if (state.role() != logged.get("role")) {
            log(step(state.role() == RaftRole.LEADER ? "BecomeLeader" : "StepDown"), now, "role");
        }
        if (!now.get("log").equals(logged.get("log"))) {
            log(step("Propose").arg("command", state.log().lastLogOrSnapshotEntry().getOperation()), now, "log");
        }
        if (!now.get("durable").equals(logged.get("durable"))) {
            log(step("Flush"), now, "durable");
        }
        if (!now.equals(logged)) {
            logAll(step("Commit").arg("n", state.commitIndex()));
        }
    }

    private Tracer.Step step(String action) {
        return host.step(action).arg("s", host.name());
    }

    private void logAll(Tracer.Step step) {
        log(step, variables(), "term", "role", "votedFor", "log", "durable", "commit");
    }

    private void log(Tracer.Step step, Map<String, Object> now, String... names) {
        for (String name : names) {
            if (!now.get(name).equals(logged.put(name, now.get(name)))) {
                step.set(name, now.get(name));
            }
        }
        step.log();
    }

    private Map<String, Object> variables() {
        RaftState state = node.state();
        List<LogEntry> log = LongStream.rangeClosed(1, state.log().lastLogOrSnapshotIndex()).mapToObj(state.log()::getLogEntry).toList();
        return Map.of("term", state.term(), "role", state.role(), "commit", state.commitIndex(), "durable", disk.flushed(),
                "votedFor", Optional.ofNullable(state.votedEndpoint()).map(RaftEndpoint::getId), "log", entries(log));
    }

    private static List<Entry> entries(List<LogEntry> entries) {
        return entries.stream().map(entry -> new Entry(entry.getTerm(), entry.getOperation())).toList();
    }

    /** Translates a received request or refusal. No other message is an argument of an action that MicroRaft takes. */
    private static Map<String, Object> value(RaftMessage m) {
        Object from = m.getSender().getId();
        if (m instanceof AppendEntriesRequest r) {
            return Map.of("type", "Append", "from", from, "term", m.getTerm(), "prev", r.getPreviousLogIndex(),
                    "prevTerm", r.getPreviousLogTerm(), "entries", entries(r.getLogEntries()), "commit", r.getCommitIndex());
        } else if (m instanceof VoteRequest r) {
            return Map.of("type", "VoteRequest", "from", from, "term", m.getTerm(),
                    "end", Map.of("term", r.getLastLogTerm(), "index", r.getLastLogIndex()));
        } else if (m instanceof PreVoteRequest r) {
            return Map.of("type", "PreVoteRequest", "from", from, "term", m.getTerm(),
                    "end", Map.of("term", r.getLastLogTerm(), "index", r.getLastLogIndex()));
        }
        return Map.of("type", "Refusal", "term", m.getTerm());
    }
}
