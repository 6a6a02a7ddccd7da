package tlc2.tool.extension;

import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import tlc2.TLCGlobals;
import tlc2.output.EC;
import tlc2.output.MP;
import tlc2.tool.AbstractChecker;
import tlc2.tool.ModelChecker;
import tlc2.tool.Simulator;

/**
 * Reports progress every second, where TLC does so once a minute. Later the interval is a hundredth of the time so far, which keeps the
 * log of a long search short.
 */
@NullMarked
final class ProgressReports {
    private static final long FIRST_MILLIS = 1000;
    private static final int FRACTION = 100;

    private ProgressReports() {
    }

    /** Runs an exhaustive search with reports. */
    static int during(AbstractChecker checker) throws Exception {
        if (!(checker instanceof ModelChecker search)) {
            return checker.modelCheck();
        }
        return during(search::modelCheck, () -> {
            // The workers go on meanwhile. In this order, no count exceeds one that includes it.
            long queued = search.theStateQueue.size();
            long distinct = search.theFPSet.size();
            long generated = search.getStatesGenerated();
            Launch.print(EC.TLC_PROGRESS_STATS, MP.NONE, "Progress(" + search.getProgress() + "): " + generated + " states generated, "
                    + distinct + " distinct states found, " + queued + " states left on queue.");
        });
    }

    /** Runs a simulation with reports. */
    static int during(Simulator simulator) throws Exception {
        return during(simulator::simulate, () -> Launch.print(EC.TLC_PROGRESS_SIMU, MP.NONE,
                "Progress: " + Members.get(Simulator.class, "numOfGenStates", simulator) + " states checked."));
    }

    private static int during(Callable<Integer> search, Runnable report) throws Exception {
        // Without -tool, a person or a script reads the output, and expects TLC's own.
        if (!Boolean.getBoolean(Launch.SUPERVISED) || !TLCGlobals.tool) {
            return search.call();
        }
        CountDownLatch ended = new CountDownLatch(1);
        Thread reporter = new Thread(() -> repeat(report, ended), "progress");
        reporter.setDaemon(true);
        reporter.start();
        try {
            return search.call();
        } finally {
            ended.countDown();
            reporter.join();
        }
    }

    private static void repeat(Runnable report, CountDownLatch ended) {
        long start = System.currentTimeMillis();
        try {
            while (!ended.await(Math.max(FIRST_MILLIS, (System.currentTimeMillis() - start) / FRACTION), TimeUnit.MILLISECONDS)) {
                report.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
