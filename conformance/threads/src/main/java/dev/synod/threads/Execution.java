package dev.synod.threads;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import org.jetbrains.kotlinx.lincheck.runner.ExecutionPart;
import org.jetbrains.kotlinx.lincheck.strategy.BlockingReason;
import org.jetbrains.kotlinx.lincheck.strategy.Strategy;
import org.jetbrains.kotlinx.lincheck.strategy.ThreadScheduler;
import org.jetbrains.kotlinx.lincheck.strategy.nativecalls.DeterministicMethodDescriptor;
import org.jetbrains.kotlinx.lincheck.strategy.nativecalls.DeterministicMethodDescriptorKt;
import org.jetbrains.kotlinx.lincheck.strategy.nativecalls.MethodCallInfo;
import org.jetbrains.kotlinx.lincheck.strategy.nativecalls.PureDeterministicMethodDescriptor;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;
import org.jetbrains.lincheck.util.AnalysisSectionsKt;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What Synod adds to one execution under Lincheck: timeouts, the exceptions of threads, and the refusal of threads that it cannot control.
 * {@link LincheckPatch} inserts the calls of the static methods, all in sections that Lincheck does not analyse.
 */
@NullMarked
public final class Execution {
    private static volatile @Nullable Execution running;

    final TimedCalls timed;
    final OtherThreads others;
    /** Why the execution was given up. */
    volatile @Nullable String obstacle;
    /** The first exception that has ended a thread. */
    volatile @Nullable Throwable uncaught;
    private final Managed managed;
    private final int testThreads;

    private Execution(Strategy strategy, @Nullable String test, int testThreads) {
        managed = new Managed(strategy);
        timed = new TimedCalls(managed, test);
        others = new OtherThreads(managed, test != null);
        this.testThreads = testThreads;
    }

    /** Begins an execution, given the class of a traced test, and the number of threads that Lincheck starts itself. */
    static Execution begin(Strategy strategy, @Nullable String test, int testThreads) {
        Execution execution = new Execution(strategy, test, testThreads);
        running = execution;
        return execution;
    }

    static Execution current() {
        return Objects.requireNonNull(running);
    }

    /** Sees each call of the tested code, and returns what replaces it; null if it is to be made. */
    public static @Nullable DeterministicMethodDescriptor<?, ?> onCall(@Nullable Object receiver, @Nullable Object[] arguments,
            MethodCallInfo call) {
        Callable<Object> replacement = current().replace(receiver, arguments, call);
        return replacement == null ? DeterministicMethodDescriptorKt.getDeterministicMethodDescriptorOrNull(receiver, arguments, call)
                : new PureDeterministicMethodDescriptor<Object>(call, (descriptor, target, values) -> unchecked(replacement));
    }

    private @Nullable Callable<Object> replace(@Nullable Object receiver, @Nullable Object[] arguments, MethodCallInfo call) {
        String method = call.getMethodSignature().getName();
        OrdinaryCode.instrumentIfMockito(receiver);
        if (OrdinaryCode.mayCallAtomic(receiver, arguments)) {
            managed.switchPoint(call.getCodeLocation());
        }
        if (receiver instanceof ForkJoinPool && receiver.equals(ForkJoinPool.commonPool()) && method.equals("execute")
                && arguments[0] instanceof Runnable task && managed.part() != ExecutionPart.POST) {
            others.startInsteadOfCommonPool(task);
            return () -> true;
        }
        if (receiver instanceof ForkJoinPool && method.equals("createWorker")) {
            // Otherwise the worker would run freely, while the scheduler waits for it.
            LincheckInstrumentation.INSTANCE.ensureClassHierarchyIsTransformed(ForkJoinWorkerThread.class);
        }
        // A ForkJoinPool catches the exception of a task itself. Depending on the JDK, it ends the worker or calls the handler.
        if ((receiver instanceof ThreadGroup && method.equals("uncaughtException")
                || receiver instanceof ForkJoinPool && method.equals("deregisterWorker"))
                && arguments.length == 2 && arguments[1] instanceof Throwable thrown && !onUncaught(thrown) && thrown.equals(uncaught)) {
            managed.abort();
        }
        String found = others.obstacle(receiver, arguments, call.getOwnerType().getClassName(), method);
        if (found != null) {
            obstacle = found;
            managed.abort();
        }
        return timed.replace(receiver, arguments, call);
    }

    /** Lincheck throws what this throws in the tested code, which expects the checked exceptions of the call. */
    @SuppressWarnings("unchecked")
    private static <E extends Exception> Object unchecked(Callable<Object> work) throws E {
        try {
            return work.call();
        } catch (Exception e) {
            throw (E) e;
        }
    }

    /** Returns the threads among which a schedule chooses, given those that Lincheck would offer. */
    public static List<Integer> available(List<Integer> runnable) {
        return current().timed.timeouts.withExpiring(runnable);
    }

    /** Returns the thread that runs next, or -1 if there is none. */
    public static int choose(Object strategy, int thread, boolean blocked) {
        Execution execution = current();
        Managed managed = execution.managed;
        if (managed.part() != ExecutionPart.PARALLEL) {
            if (blocked && managed.threads.getThread(execution.testThreads) != null) {
                execution.obstacle = execution.others.ownThreads();
            }
            return -1;
        }
        int next = managed.choose(thread);
        return next < 0 && blocked ? execution.timed.timeouts.earliest() : next;
    }

    /** Notes why a thread is about to wait. */
    public static void onWait(Object strategy, int thread, @Nullable BlockingReason reason) {
        if (reason instanceof BlockingReason.LiveLocked) {
            current().timed.timeouts.spin();
        }
    }

    /** Returns whether a thread need not be waited for. Lincheck takes an idle pool for a deadlock if any other thread has finished. */
    public static boolean isIdle(ThreadScheduler threads, int thread) {
        return threads.isParked(thread) || threads.isFinished(thread);
    }

    /** Notes the exception that ends a thread without a handler of its own, and returns whether it is one of Lincheck's. */
    public static boolean onUncaught(Throwable thrown) {
        boolean internal = AnalysisSectionsKt.isLincheckInternalException(thrown);
        Execution execution = current();
        if (!internal && execution.uncaught == null && !execution.managed.threads.isAborted(execution.managed.current())
                && Thread.currentThread().getUncaughtExceptionHandler() instanceof ThreadGroup) {
            // The line numbers are lost once the scheduler restores the classes.
            thrown.setStackTrace(thrown.getStackTrace());
            execution.uncaught = thrown;
        }
        return internal;
    }

    /** Keeps Lincheck from replacing {@code wait} with a timeout, which it would end without releasing the monitor. */
    public static boolean replacesTimedWait(boolean byLincheck) {
        return false;
    }
}
