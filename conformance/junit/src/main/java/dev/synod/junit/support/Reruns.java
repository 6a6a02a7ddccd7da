package dev.synod.junit.support;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;

/** Remembers the violations of this JVM. One violating run is a counterexample, so a build tool must not repeat it away. */
@NullMarked
public final class Reruns {
    private static final String ALLOW = "synod.allowRerun";
    private static final Map<Test, Violation> FIRST = new ConcurrentHashMap<>();
    private static final AtomicInteger LAUNCH = new AtomicInteger();

    /** A test, or without a method its class. */
    private record Test(Class<?> type, @Nullable Method method) {}

    private record Violation(int launch, Throwable failure) {}

    private Reruns() {
    }

    /** Notes that JUnit is launched again, for tests that may have failed before. */
    public static void launched() {
        LAUNCH.incrementAndGet();
    }

    /** Notes that a test, or without a method its class, has failed a check or could not be checked. */
    public static void failed(Class<?> type, @Nullable Method method, Throwable failure) {
        FIRST.putIfAbsent(new Test(type, method), new Violation(LAUNCH.get(), failure));
    }

    /** Returns what to add to the names of a test's files, so that those of its failure remain. */
    public static String suffix(Class<?> type, @Nullable Method method) {
        return earlier(type, method).map(violation -> "-rerun" + (LAUNCH.get() - violation.launch)).orElse("");
    }

    /** Throws the failure of an earlier launch again, unless reruns are allowed. */
    public static void refuse(Class<?> type, @Nullable Method method) {
        Optional<Violation> earlier = earlier(type, method);
        if (earlier.isPresent() && !Boolean.getBoolean(ALLOW)) {
            Throwable first = earlier.get().failure;
            AssertionFailedError again = new AssertionFailedError("An earlier run of this " + (method == null ? "class" : "test")
                    + " failed, and a rerun cannot undo that. To let it pass, set -D" + ALLOW + "=true." + System.lineSeparator()
                    + first.getMessage());
            again.setStackTrace(first.getStackTrace());
            throw again;
        }
    }

    private static Optional<Violation> earlier(Class<?> type, @Nullable Method method) {
        return Optional.ofNullable(FIRST.get(new Test(type, method))).filter(violation -> violation.launch < LAUNCH.get());
    }
}
