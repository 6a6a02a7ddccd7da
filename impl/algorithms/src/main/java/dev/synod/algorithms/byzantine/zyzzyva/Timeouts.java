package dev.synod.algorithms.byzantine.zyzzyva;

import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Message.Retry;
import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Numbered;
import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Replica;
import dev.synod.runtime.Policy;
import dev.synod.runtime.Signed;
import dev.synod.runtime.Turn;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The policy of a replica. It hates the primary when a client repeats one request too often, or when a change of view takes too long,
 * and is twice as patient in each further view. While a client or the replica itself is waiting, it repeats its messages of the view
 * change. It may also hate the primary without a reason, which the protocol allows and a test should see.
 */
@NullMarked
final class Timeouts implements Policy<Record> {

    /** Ticks between two looks at what is to be done. */
    private static final int BEAT = 100;
    /** The repetitions of a request, or the beats of a view change, that a replica bears in view 0. */
    private static final int PATIENCE = 3;
    private static final int MOST_DOUBLINGS = 4;
    /** So many beats after its patience has ended it falls silent, until a client repeats a request. */
    private static final int LINGERING = 4;
    /** A checkpoint that this many proposals do not make stable is left to the next one. */
    private static final int PROPOSALS = 3;
    private static final int LATEST_WHIM = 10;

    private final int quorum;
    private final Map<Signed<Numbered>, Integer> retries = new HashMap<>();
    private int whims;
    private int untilWhim;
    private int wants;
    private int waited;
    private int executed;
    private int proposals;
    private boolean clientWaits;
    private boolean awake;

    /** @param whims how often it hates the primary without a reason */
    Timeouts(int quorum, int whims) {
        this.quorum = quorum;
        this.whims = whims;
    }

    @Override
    public void start(Turn<Record> turn) {
        untilWhim = turn.chance().between(2, LATEST_WHIM);
        wake(turn);
    }

    @Override
    public void received(Turn<Record> turn, Record message) {
        notice(turn);
        if (message instanceof Retry m) {
            clientWaits = true;
            if (retries.merge(m.request(), 1, Integer::sum) > patience()) {
                turn.take("Hate");
            }
        }
        wake(turn);
    }

    @Override
    public void timeout(Turn<Record> turn) {
        awake = false;
        notice(turn);
        boolean changing = isChanging(turn) && ++waited <= patience() + LINGERING;
        if (clientWaits || changing) {
            turn.take("Repeat");
        }
        clientWaits = false;
        if (isChanging(turn) && waited > patience()) {
            turn.take("Hate");
        } else if (whims > 0 && --untilWhim <= 0) {
            whims--;
            untilWhim = turn.chance().between(2, LATEST_WHIM);
            turn.take("Hate");
        }
        proposals = proposals > 0 && turn.take("ProposeCheckpoint") ? proposals - 1 : 0;
        if (whims > 0 || proposals > 0 || changing) {
            wake(turn);
        }
    }

    /** Starts counting anew in a new view, and proposing anew for a new history. */
    private void notice(Turn<Record> turn) {
        Replica p = (Replica) turn.state();
        if (p.wants() != wants) {
            wants = p.wants();
            waited = 0;
            retries.clear();
        }
        if (p.history().size() != executed) {
            executed = p.history().size();
            proposals = PROPOSALS;
        }
    }

    private boolean isChanging(Turn<Record> turn) {
        Replica p = (Replica) turn.state();
        return p.wants() > p.view() || (p.view() > 0 && p.confirms().size() < quorum);
    }

    private int patience() {
        return PATIENCE << Math.min(wants, MOST_DOUBLINGS);
    }

    private void wake(Turn<Record> turn) {
        if (!awake) {
            awake = true;
            turn.wakeAfter(BEAT / 2 + turn.chance().below(BEAT));
        }
    }
}
