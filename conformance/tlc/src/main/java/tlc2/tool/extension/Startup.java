package tlc2.tool.extension;

import dev.synod.spec.source.UnicodeStrings;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tlc2.TLCGlobals;

/** Reduces the fixed cost of a TLC run, which is most of the cost of a small model. */
@NullMarked
public final class Startup {

    private Startup() {
    }

    /** Prepares the parser, and the limits of a distributed worker. Returns null, so that SANY goes on. */
    public static @Nullable Object parser() {
        UnicodeStrings.accept();
        TLCGlobals.setBound = Integer.getInteger(Launch.SET_BOUND, TLCGlobals.setBound);
        return null;
    }

    /** Skips the flight recorder's event for a message. Registering its type takes an eighth of a tiny run, and Synod records nothing. */
    public static @Nullable Object message(@Nullable String text) {
        return text;
    }

    /** Skips the flight recorder's event for a progress report. */
    public static Object progress() {
        return Boolean.FALSE;
    }

    /**
     * Returns a pool whose threads end when they are idle. TLC never shuts down the pool that builds a liveness counterexample, and a JVM
     * with a thread left over cannot be reused for the next model.
     */
    public static ExecutorService pool(int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(threads, threads, 1, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
