package tlc2.tool.extension;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tlc2.TLCGlobals;
import tlc2.tool.AbstractChecker;
import tlc2.tool.ModelChecker;
import tlc2.tool.Worker;

/**
 * Lets the first worker search alone for two seconds. A small model then has the same depth, counts and shortest counterexample with any
 * number of workers.
 */
@NullMarked
public final class HeadStart {
    /** Less than the three seconds after which TLC may first suspend all workers. */
    private static final long NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private HeadStart() {
    }

    /** Delays a worker other than the first. Returns null, so that it then runs. */
    public static @Nullable Object await(Worker worker) {
        if (worker.myGetId() == 0 || !Boolean.getBoolean(Launch.SUPERVISED) || !(TLCGlobals.mainChecker instanceof ModelChecker search)) {
            return null;
        }
        Thread first = (Thread) ((Object[]) Members.get(AbstractChecker.class, "workers", search))[0];
        long start = System.nanoTime();
        while (System.nanoTime() - start < NANOS) {
            if (!first.isAlive() || first.getState() == Thread.State.WAITING && search.theStateQueue.isEmpty()) {
                // The search is over. Several threads would race for the temporal property that is reported.
                TLCGlobals.lnCheck = TLCGlobals.doLiveness() ? "seq" : "seqfinal";
                break;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return null;
    }
}
