package dev.synod.algorithms.mutex.lamportmutex;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Runs of processes that keep one queue, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class LamportMutexRecordings extends Recordings {
    public LamportMutexRecordings() {
        super("lamport-mutex");
    }

    @Override
    protected void record() throws IOException {
        good("calm", "Three processes enter twice each; messages take little time.",
                s -> s.nodes(3).option("entries", "2").seed(1).steps(500));
        good("crowded", "Five processes, all of which want to enter all the time.",
                s -> s.nodes(5).option("entries", "2").policy("busy").faults(FaultPlan.parse("delay=1..80")).seed(2)
                        .steps(500));
        good("alone", "One process enters without asking anybody.", s -> s.nodes(1).option("entries", "3").seed(3));

        List<ObjectNode> base = events(s -> s.nodes(3).faults(FaultPlan.parse("delay=1..40")).seed(4).steps(150));
        ofReliableNetwork(base, "ReceiveRelease", "ReceiveRequest", m -> m.put("time", m.get("time").asInt() + 5));
        tampered("reply-overtakes-a-request", base, "A reply is received before the request that its sender sent earlier; the"
                + " clocks are gone, or they would tell.", t -> {
            forgetClocks(t);
            for (ObjectNode reply : t.stream().filter(is("ReceiveReply")).toList()) {
                for (int i = t.indexOf(reply) - 1; i > 0; i--) {
                    ObjectNode earlier = t.get(i);
                    if (earlier.get("node").equals(reply.get("node"))) {
                        if (is("ReceiveRequest").test(earlier) && arg(earlier).get("q").equals(arg(reply).get("q"))) {
                            t.remove(reply);
                            t.add(i, reply);
                            return;
                        }
                        break;
                    }
                }
            }
            throw new IllegalStateException("no reply follows a request of the same sender");
        });
        tampered("exit-missing", base, "An Exit is missing, and with it what it sends; the clocks are gone too.", t -> {
            forgetClocks(t);
            t.remove(first(t, is("Exit"), 0));
        });
        tampered("taken-for-a-release", base, "A reply is received as if it were a release.", t -> {
            ObjectNode e = first(t, is("ReceiveReply"), 0);
            e.put("action", "ReceiveRelease");
        });
        mutant("entersOnRepliesAlone", "A process enters because everybody has replied, though another goes first.");
        mutant("countsOldReplies", "A reply to an earlier request counts for this one.");
        mutant("letsBothGoFirst", "Of two processes with equal times each goes before the other.");
    }
}
