package dev.synod.agent;

import dev.synod.trace.Tracer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** What the changed methods call. It never throws into the program that it looks on. */
public final class LoggedSteps {

    private static final StepOrder ORDER = new StepOrder();
    private static final ThreadLocal<ThreadCalls> CALLS = ThreadLocal.withInitial(() -> new ThreadCalls(ORDER));

    private static volatile Tracer tracer;
    private static volatile List<PlannedStep> steps = List.of();
    /** The steps of each traced method. */
    private static final List<List<PlannedStep>> METHODS = new CopyOnWriteArrayList<>();
    private static volatile boolean failed;

    private LoggedSteps() {
    }

    static void begin(Tracer to, List<PlannedStep> of) {
        steps = List.copyOf(of);
        failed = false;
        tracer = to;
    }

    /** Returns the number of a method that stands for these steps. */
    static synchronized int register(List<PlannedStep> ofMethod) {
        if (!METHODS.contains(ofMethod)) {
            METHODS.add(ofMethod);
        }
        return METHODS.indexOf(ofMethod);
    }

    static boolean hasFailed() {
        return failed;
    }

    /** Reports once that steps cannot be logged. No step after it is, and the trace gets no footer. */
    static void fail(String why) {
        if (!failed) {
            failed = true;
            System.err.println("synod-agent: " + why);
        }
    }

    /**
     * Logs a step.
     *
     * @param number    its place in the plan
     * @param self      the object whose method returns, or null
     * @param arguments the method's arguments
     * @param result    what it returns, or null
     */
    public static void log(int number, Object self, Object[] arguments, Object result) {
        guarded(calls -> {
            calls.current = steps.get(number);
            new TracedCall(ORDER, calls.clock, calls.current, self, arguments).log(tracer, arguments, result);
        });
    }

    /**
     * Notes that a traced method is entered.
     *
     * @param number the method's number
     */
    public static void enter(int number, Object self, Object[] arguments) {
        guarded(calls -> calls.enter(tracer, METHODS.get(number), self, arguments));
    }

    /** Notes that the innermost traced method returns or throws. */
    public static void exit(Object[] arguments, Object result, boolean thrown) {
        guarded(calls -> calls.exit(tracer, arguments, result, thrown));
    }

    /** Notes that a lock has been acquired; null if it is not known which. */
    public static void acquired(Object lock) {
        CALLS.get().noteGetterLock(lock);
        guarded(calls -> calls.acquired(lock));
    }

    /** Notes the monitor of a {@code synchronized} block, before it is acquired. */
    public static void entering(Object monitor) {
        CALLS.get().noteGetterLock(monitor);
        guarded(calls -> calls.entering = monitor);
    }

    /** Notes that the monitor of a {@code synchronized} block has been acquired. */
    public static void entered() {
        guarded(calls -> calls.acquired(calls.entering));
    }

    /** Notes that a monitor is about to be released. */
    public static void releasing(Object monitor) {
        guarded(calls -> calls.releasing(monitor));
    }

    /** Notes that a call of {@code lock} has returned. */
    public static void locked(Object lock) {
        if (isReentrant(lock)) {
            acquired(lock);
        } else {
            CALLS.get().noteGetterLock(lock);
        }
    }

    /** Notes a call of {@code unlock}. */
    public static void unlocking(Object lock) {
        if (isReentrant(lock)) {
            releasing(lock);
        }
    }

    /** Under other locks no value is read, because its getter may take the lock again. */
    private static boolean isReentrant(Object lock) {
        return lock instanceof ReentrantLock || StepOrder.isHalfOfReadWriteLock(lock);
    }

    /** Logs the steps that are still buffered. */
    static void end() {
        guarded(calls -> ORDER.end());
    }

    private static void guarded(Consumer<ThreadCalls> work) {
        ThreadCalls calls = CALLS.get();
        if (failed || calls.reading) {
            return;
        }
        calls.reading = true;
        try {
            work.accept(calls);
        } catch (RuntimeException | Error e) {
            PlannedStep step = calls.current;
            fail((step == null ? "a step" : "the step " + step.action + " of " + step.type + "." + step.method)
                    + " cannot be logged, and no step after it is: " + (e instanceof Error ? e : e.getMessage()));
        } finally {
            calls.reading = false;
        }
    }
}
