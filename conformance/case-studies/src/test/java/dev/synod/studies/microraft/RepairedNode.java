package dev.synod.studies.microraft;

import dev.synod.junit.simulation.Host;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.RaftState;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import java.lang.reflect.Field;
import java.util.Set;

/** Repairs MicroRaft's two stalls from outside, to show that they cause its failures of progress. */
public final class RepairedNode extends MicroRaftNode {
    // Strings, because the test and this class have different class loaders.
    static final String ENDS_PRE_VOTE = "ends its pre-vote when it has a leader";
    static final String ADOPTS_TERM = "adopts the term of a refused pre-vote";

    private final Set<String> repairs;

    public RepairedNode(Host<Object> host, Set<String> repairs) {
        super(host);
        this.repairs = repairs;
    }

    @Override
    void afterTask(RaftNodeImpl node, RaftMessage cause) {
        RaftState state = node.state();
        if (repairs.contains(ENDS_PRE_VOTE) && state.leader() != null && state.preCandidateState() != null) {
            try {
                Field preVote = RaftState.class.getDeclaredField("preCandidateState");
                preVote.setAccessible(true);
                preVote.set(state, null);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        // A refusal for another reason repeats the term that was asked for, which is the node's next one.
        if (repairs.contains(ADOPTS_TERM) && cause instanceof PreVoteResponse reply && !reply.isGranted()
                && reply.getTerm() > state.term() + 1) {
            node.toFollower(reply.getTerm());
        }
    }
}
