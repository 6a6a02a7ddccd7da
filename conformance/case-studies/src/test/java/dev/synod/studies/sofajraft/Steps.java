package dev.synod.studies.sofajraft;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import dev.synod.junit.simulation.Host;
import dev.synod.trace.Tracer;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Logs the steps of one life of a node. Those of Raft are read from its messages and its writes.
 *
 * <p>The disk's monitor guards this class too. So the steps end at the moment at which a crash freezes the disk.
 */
@NullMarked
final class Steps {
    /** The value of the entry with which a leader begins its term. It repeats the members, and serves as a no-op. */
    static final String CONFIGURATION = "configuration";

    private final Host<?> life;
    private final Disk disk;
    private final boolean ownVoteAtLead;
    /** For each term that this life has led, the last index that has been logged for it. */
    private final Map<Long, Long> proposed = new HashMap<>();
    private long loggedTerm;

    Steps(Host<?> life, Disk disk, boolean ownVoteAtLead) {
        this.life = life;
        this.disk = disk;
        this.ownVoteAtLead = ownVoteAtLead;
    }

    /** Logs a step, unless the node has crashed. */
    void log(String action, UnaryOperator<Tracer.Step> arguments) {
        synchronized (disk) {
            if (!disk.isFrozen()) {
                arguments.apply(life.step(action)).log();
            }
        }
    }

    /** Logs a step that names this node. */
    void logOwn(String action, UnaryOperator<Tracer.Step> arguments) {
        log(action, step -> arguments.apply(step.arg("a", life.name())));
    }

    /** Returns the highest term in which this life has logged a vote or an acknowledgement. */
    long loggedTerm() {
        synchronized (disk) {
            return loggedTerm;
        }
    }

    void restarted() {
        LogId last = disk.last();
        String vote = disk.vote().isEmpty() ? "" : Transport.nameOf(disk.vote().getEndpoint());
        logOwn("Restart", step -> step.arg("t", disk.term()).arg("c", vote)
                .arg("e", last.getTerm()).arg("i", last.getIndex()));
        logOwn("Load", step -> step.arg("n", 0));
    }

    /** Logs what a request shows, before it is sent. */
    void requesting(Object request) {
        synchronized (disk) {
            if (request instanceof RequestVoteRequest ballot && !ballot.getPreVote() && !ownVoteAtLead) {
                vote(ballot.getTerm(), life.name());
            } else if (request instanceof AppendEntriesRequest append) {
                if (!proposed.containsKey(append.getTerm())) {
                    lead(append);
                }
                proposeEntriesOf(append);
            }
        }
    }

    /**
     * Logs what a reply promises, and returns whether it may be sent.
     *
     * <p>The library decides on a reply under its lock, but sends it afterwards. If another thread has meanwhile logged
     * a step of a later term, the reply's step would come too late. Such a reply is lost, which any network may do.
     * A reply to a request that was already stale when it arrived is logged, and so would be rejected.
     *
     * @param termAtArrival the {@link #loggedTerm} before the library got the request
     */
    boolean replying(String to, Object request, Object reply, long termAtArrival) {
        synchronized (disk) {
            if (request instanceof RequestVoteRequest ballot && !ballot.getPreVote()
                    && reply instanceof RequestVoteResponse response && response.getGranted()) {
                if (isOvertaken(ballot.getTerm(), termAtArrival)) {
                    return false;
                }
                vote(ballot.getTerm(), to);
            } else if (request instanceof AppendEntriesRequest append
                    && reply instanceof AppendEntriesResponse response && response.getSuccess()) {
                if (isOvertaken(append.getTerm(), termAtArrival)) {
                    return false;
                }
                acknowledge(append.getTerm(), append.getPrevLogIndex() + append.getEntriesCount());
            }
            return true;
        }
    }

    private boolean isOvertaken(long term, long termAtArrival) {
        return termAtArrival <= term && term < loggedTerm;
    }

    /** Logs what a write shows. A leader writes and sends an entry at the same time, so either may be first. */
    void stored(LogEntry entry) {
        synchronized (disk) {
            long term = entry.getId().getTerm();
            long index = entry.getId().getIndex();
            if (!proposed.containsKey(term)) {
                return;
            }
            propose(term, index, entry.getType() == EntryType.ENTRY_TYPE_DATA ? text(entry.getData()) : CONFIGURATION);
            // A leader has dropped its pending entries before it stores a later term, so it counts no write after that.
            if (term == disk.term()) {
                acknowledge(term, index);
            }
        }
    }

    /** A new leader probes its followers before it appends anything, so its first request names the end of its log. */
    private void lead(AppendEntriesRequest probe) {
        long term = probe.getTerm();
        if (ownVoteAtLead) {
            vote(term, life.name());
        }
        logOwn("Lead", step -> step.arg("t", term).arg("e", probe.getPrevLogTerm()).arg("i", probe.getPrevLogIndex()));
        proposed.put(term, probe.getPrevLogIndex());
    }

    private void proposeEntriesOf(AppendEntriesRequest append) {
        long index = append.getPrevLogIndex();
        int end = 0;
        for (EntryMeta entry : append.getEntriesList()) {
            index++;
            int start = end;
            end += (int) entry.getDataLen();
            if (entry.getTerm() == append.getTerm()) {
                boolean isCommand = entry.getType() == EntryType.ENTRY_TYPE_DATA;
                String value = isCommand ? append.getData().substring(start, end).toStringUtf8() : CONFIGURATION;
                propose(entry.getTerm(), index, value);
            }
        }
    }

    private void propose(long term, long index, String value) {
        if (index > proposed.get(term)) {
            proposed.put(term, index);
            log("Propose", step -> step.arg("t", term).arg("i", index).arg("v", value));
        }
    }

    private void vote(long term, String candidate) {
        loggedTerm = Math.max(loggedTerm, term);
        logOwn("Vote", step -> step.arg("t", term).arg("c", candidate));
    }

    private void acknowledge(long term, long index) {
        loggedTerm = Math.max(loggedTerm, term);
        logOwn("Acknowledge", step -> step.arg("t", term).arg("i", index));
    }

    static String text(ByteBuffer command) {
        return UTF_8.decode(command.duplicate()).toString();
    }
}
