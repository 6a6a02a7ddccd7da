package dev.synod.junit;

import dev.synod.trace.TracerWatch;
import dev.synod.trace.binding.TestBinding;
import dev.synod.trace.binding.TestTrace;
import java.io.Closeable;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Attributes new tracers and uncaught exceptions to a running test or class. The JVM's hooks are set only while there is one. */
@NullMarked
final class TestWatch {
    private static final List<TestWatch> RUNNING = new CopyOnWriteArrayList<>();
    private static final InheritableThreadLocal<@Nullable Binding> BINDING = new InheritableThreadLocal<>();
    private static final int GRACE_MILLIS = 200;
    /** The package whose classes run the tests, in every kind of thread pool. */
    private static final String JUNIT_TASKS = "org.junit.platform.engine.support.hierarchical.";

    private final @Nullable TestWatch outer;
    private final TraceRecorder recorder;
    private final Incidents incidents;
    private final boolean parallel;
    private Set<Thread> earlierThreads = Set.of();
    /** Whether a scheduler runs the test, which reports exceptions itself. */
    volatile boolean scheduled;

    /** The test that a thread runs; the threads that it starts inherit this. */
    private record Binding(TestWatch watch, Thread thread, @Nullable Binding previous) {
        /** Returns whether the current thread is another of JUnit's own, which its pool happened to start during the test. */
        boolean isAccidental() {
            boolean inSamePool = Thread.currentThread() instanceof ForkJoinWorkerThread current
                    && thread instanceof ForkJoinWorkerThread worker && current.getPool().equals(worker.getPool());
            return !Thread.currentThread().equals(thread) && (inSamePool || isInTaskOfJunit());
        }
    }

    TestWatch(@Nullable TestWatch outer, TraceRecorder recorder, Incidents incidents, boolean parallel) {
        this.outer = outer;
        this.recorder = recorder;
        this.incidents = incidents;
        this.parallel = parallel;
    }

    void start() {
        earlierThreads = threads();
        synchronized (TestWatch.class) {
            RUNNING.add(this);
            if (!(Thread.getDefaultUncaughtExceptionHandler() instanceof Handler)) {
                Thread.setDefaultUncaughtExceptionHandler(new Handler(Thread.getDefaultUncaughtExceptionHandler()));
            }
            TracerWatch.listen(new Tracers());
            TestBinding.set(new Binder());
        }
        enter();
    }

    /** Says that the current thread works for this test, until {@link #leave}. */
    void enter() {
        BINDING.set(new Binding(this, Thread.currentThread(), BINDING.get()));
    }

    void leave() {
        Binding binding = BINDING.get();
        if (binding != null && binding.watch.equals(this)) {
            BINDING.set(binding.previous);
        }
    }

    /** Waits briefly for new threads that are still running: an executor terminates before its thread reports an exception. */
    void awaitThreads() {
        if (scheduled || !RUNNING.contains(this)) {
            return;
        }
        Set<Thread> started = threads();
        started.removeAll(earlierThreads);
        started.remove(Thread.currentThread());
        for (int waited = 0; waited < GRACE_MILLIS && started.stream().anyMatch(TestWatch::isBusy); waited++) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static boolean isBusy(Thread thread) {
        Thread.State state = thread.getState();
        return state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED;
    }

    void stop() {
        leave();
        earlierThreads = Set.of();
        synchronized (TestWatch.class) {
            if (RUNNING.remove(this) && RUNNING.isEmpty()) {
                TracerWatch.listen(null);
                TestBinding.set(null);
                if (Thread.getDefaultUncaughtExceptionHandler() instanceof Handler handler) {
                    Thread.setDefaultUncaughtExceptionHandler(handler.previous);
                }
            }
        }
    }

    private static Set<Thread> threads() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        while (group.getParent() != null) {
            group = group.getParent();
        }
        Thread[] all = new Thread[2 * group.activeCount() + 1];
        return new HashSet<>(Arrays.asList(all).subList(0, group.enumerate(all)));
    }

    private static List<TestWatch> innermost() {
        List<TestWatch> running = List.copyOf(RUNNING);
        return running.stream().filter(watch -> running.stream().noneMatch(other -> other.outerWatches().anyMatch(watch::equals))).toList();
    }

    private Stream<TestWatch> outerWatches() {
        return outer == null ? Stream.empty() : Stream.concat(Stream.of(outer), outer.outerWatches());
    }

    private boolean isWithin(TestWatch other) {
        return equals(other) || outerWatches().anyMatch(other::equals);
    }

    /** Returns the test for which the current thread works; empty if tests run in parallel, and none of them started it. */
    private static Optional<TestWatch> current() {
        List<TestWatch> innermost = innermost();
        if (innermost.size() == 1 && !innermost.get(0).parallel) {
            return Optional.of(innermost.get(0));
        }
        Binding binding = BINDING.get();
        return binding == null || binding.isAccidental() ? Optional.empty()
                : Stream.concat(Stream.of(binding.watch), binding.watch.outerWatches()).filter(RUNNING::contains).findFirst();
    }

    /** Returns whether JUnit has called the current code. A ForkJoin pool also runs what a test forks, such as a parallel stream. */
    private static boolean isInTaskOfJunit() {
        return StackWalker.getInstance().walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                .takeWhile(type -> !type.equals(ForkJoinTask.class.getName())).anyMatch(type -> type.startsWith(JUNIT_TASKS)));
    }

    private record Handler(Thread.@Nullable UncaughtExceptionHandler previous) implements Thread.UncaughtExceptionHandler {
        @Override
        public void uncaughtException(Thread thread, Throwable exception) {
            Optional<TestWatch> known = current();
            String message = "An exception ended the thread \"" + thread.getName() + "\": " + exception
                    + (known.isPresent() ? "" : ". Tests run in parallel, so the thread may belong to another one.");
            known.map(List::of).orElseGet(TestWatch::innermost).stream().filter(watch -> !watch.scheduled)
                    .forEach(watch -> watch.incidents.add(message, exception));
            if (previous != null) {
                previous.uncaughtException(thread, exception);
            } else {
                System.err.print("Exception in thread \"" + thread.getName() + "\" ");
                exception.printStackTrace();
            }
        }
    }

    private static final class Tracers implements TracerWatch.Listener {
        @Override
        public void opened(TracerWatch tracer) {
            RUNNING.stream().filter(watch -> watch.recorder.hasFileOf(tracer)).findFirst().or(TestWatch::current)
                    .ifPresent(watch -> watch.recorder.claim(tracer));
        }

        @Override
        public void unclaimedStep(TracerWatch tracer, String action) {
            current().ifPresent(watch -> watch.incidents.add("The step " + action + " of " + tracer.header().spec()
                    + " was logged with a tracer that was made outside this test, so it is not validated. Get the tracer from a "
                    + "TraceRecorder, or make a long-lived one with onDemand().", new IllegalStateException("logged here")));
        }
    }

    /** Gives a tracer on demand to the test or class in which it first logs, until that ends. */
    private static final class Binder implements TestBinding.Binder {
        @Override
        @SuppressWarnings("LockOnNonEnclosingClassLiteral") // No test may start or stop during the choice.
        public @Nullable Closeable trace(Object tracer, Function<Path, Closeable> open) {
            synchronized (TestWatch.class) {
                Optional<TestWatch> known = current();
                List<TestWatch> tests = innermost().stream().filter(test -> known.isEmpty() || test.isWithin(known.get())).toList();
                boolean inPlainTest = known.isEmpty() && tests.stream().anyMatch(test -> test.parallel) && isInTaskOfJunit();
                for (TestWatch owner : RUNNING) {
                    Closeable trace = owner.recorder.traceOf(tracer);
                    if (trace != null && !inPlainTest && tests.stream().anyMatch(test -> test.isWithin(owner))) {
                        boolean beginsAnew = tests.size() == 1 && !owner.equals(tests.get(0)) && ((TestTrace) trace).hasOnlyRows();
                        return beginsAnew ? takeOver(tests.get(0), owner, tracer, open) : trace;
                    } else if (trace != null) {
                        return shared(Stream.concat(Stream.of(owner), inPlainTest ? Stream.empty() : tests.stream()).toList());
                    }
                }
                if (inPlainTest) {
                    return null;
                }
                return tests.size() == 1 ? bind(tests.get(0), tracer, open) : shared(tests);
            }
        }

        /** Gives a test a trace of its own, so that it does not matter whether the application happened to start in its class. */
        private static @Nullable Closeable takeOver(TestWatch test, TestWatch owner, Object tracer, Function<Path, Closeable> open) {
            Closeable shared = owner.recorder.traceOf(tracer);
            Closeable own = bind(test, tracer, open);
            if (own != null && !own.equals(shared)) {
                owner.recorder.handOver(tracer);
            }
            return own;
        }

        private static @Nullable Closeable bind(TestWatch test, Object tracer, Function<Path, Closeable> open) {
            try {
                Closeable trace = test.recorder.bind(tracer, open);
                return trace == null && test.outer != null && RUNNING.contains(test.outer) ? bind(test.outer, tracer, open) : trace;
            } catch (RuntimeException e) {
                test.incidents.add("The trace of a tracer from onDemand() could not be begun: " + e, e);
                return null;
            }
        }

        private static @Nullable Closeable shared(List<TestWatch> tests) {
            tests.forEach(test -> test.incidents.add("Tests that run in parallel share a tracer from onDemand(), so its steps cannot be "
                    + "told apart. Add @Isolated to the classes with @Conforms that use it.", new IllegalStateException("logged here")));
            return null;
        }
    }
}
