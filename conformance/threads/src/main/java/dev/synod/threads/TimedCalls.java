package dev.synod.threads;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jetbrains.kotlinx.lincheck.runner.ExecutionPart;
import org.jetbrains.kotlinx.lincheck.strategy.BlockingReason;
import org.jetbrains.kotlinx.lincheck.strategy.nativecalls.MethodCallInfo;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs the calls that read the clock or wait for some time on the {@link Timeouts} of one execution. */
@NullMarked
final class TimedCalls {
    /** The clock's first value, which is Lincheck's constant. */
    private static final long START = 1337;
    private static final long LONG = TimeUnit.SECONDS.toNanos(1);

    final Timeouts timeouts;
    private final Managed managed;
    /** The class of a traced test's method; null for a driver, whose waits are never deferred. */
    private final @Nullable String test;
    /** The timeout with which each thread is about to park. */
    private final Map<Integer, Long> parking = new HashMap<>();
    private boolean deferred;

    TimedCalls(Managed managed, @Nullable String test) {
        this.managed = managed;
        this.test = test;
        timeouts = new Timeouts(managed.threads);
    }

    /** Returns whether a wait other than the test method's own was deferred. */
    boolean hasDeferred() {
        return deferred;
    }

    /** Waits as a call would, and returns what replaces the call; null if it is to be made. */
    @Nullable Callable<Object> replace(@Nullable Object receiver, @Nullable Object[] arguments, MethodCallInfo call) {
        String owner = call.getOwnerType().getClassName();
        String method = call.getMethodSignature().getName();
        if (owner.equals("java.lang.System") && method.equals("nanoTime")) {
            return () -> START + (measuresOneWait(call) ? timeouts.waitedBy(managed.current()) : timeouts.now());
        } else if (owner.equals("java.lang.System") && method.equals("currentTimeMillis")) {
            return this::millis;
        } else if (owner.equals(LockSupport.class.getName()) && method.equals("park")) {
            parking.remove(managed.current());
        } else if (owner.equals(LockSupport.class.getName()) && arguments.length > 0
                && arguments[arguments.length - 1] instanceof Long time) {
            if (method.equals("parkUntil")) {
                parking.put(managed.current(), TimeUnit.MILLISECONDS.toNanos(Math.max(0, time - millis())));
            } else if (time > 0) {
                parking.put(managed.current(), time);
            }
        } else if (method.equals("sleep") && owner.equals("java.lang.Thread") && nanos(arguments) > 0) {
            // An unpark does not end this kind of wait.
            join(managed.current(), nanos(arguments));
            return TimedCalls::afterWait;
        } else if (method.equals("join") && receiver instanceof Thread thread && nanos(arguments) >= 0) {
            if (managed.controls(thread)) {
                // Lincheck itself handles join() unless the call names a subclass.
                boolean made = arguments.length == 0 && owner.equals("java.lang.Thread")
                        || join(managed.threads.getThreadId(thread), nanos(arguments));
                return made ? null : TimedCalls::afterWait;
            }
            return () -> true;
        } else if (method.equals("wait") && receiver != null && arguments.length > 0 && arguments[0] instanceof Long
                && nanos(arguments) >= 0) {
            if (nanos(arguments) == 0 || begin(nanos(arguments))) {
                managed.await(receiver);
                timeouts.cancel(managed.current());
            }
            return TimedCalls::afterWait;
        }
        return null;
    }

    private long millis() {
        return START + TimeUnit.NANOSECONDS.toMillis(timeouts.now());
    }

    /** The JDK's locks, queues and futures get a clock of their thread, so that another thread's timeout does not end a deferred wait. */
    private static boolean measuresOneWait(MethodCallInfo call) {
        String caller = LincheckInstrumentation.INSTANCE.getContext().stackTrace(call.getCodeLocation()).getClassName();
        return caller.startsWith("java/util/concurrent/") && !caller.contains("Schedule");
    }

    /** Returns the timeout of {@code sleep}, {@code join} or {@code wait}: 0 for none, and less if the arguments are no timeout. */
    private static long nanos(@Nullable Object[] arguments) {
        if (arguments.length == 0) {
            return 0;
        } else if (arguments[0] instanceof Long millis) {
            return Math.min(TimeUnit.MILLISECONDS.toNanos(millis), 2 * Timeouts.LONGEST)
                    + (arguments.length > 1 && arguments[1] instanceof Integer more ? more : 0);
        }
        return arguments[0] instanceof Duration time ? Math.max(1, TimeUnit.NANOSECONDS.convert(time)) : -1;
    }

    private static Object afterWait() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return false;
    }

    /** Waits for a thread, and returns whether it has finished. */
    private boolean join(int thread, long nanos) {
        if (!isOver(thread) && (nanos == 0 || begin(nanos))) {
            managed.block(new BlockingReason.ThreadJoin(thread));
            if (isOver(thread)) {
                timeouts.cancel(managed.current());
            } else {
                timeouts.expire(managed.current());
            }
        }
        return managed.threads.isFinished(thread);
    }

    private boolean isOver(int thread) {
        return managed.threads.isFinished(thread) || Thread.currentThread().isInterrupted();
    }

    /** Returns the timeout with which the current thread parks, and forgets it; null if it has none. */
    @Nullable Long takeParkTimeout() {
        return parking.remove(managed.current());
    }

    /** Begins a wait of the current thread, and returns whether it must block. Where threads are not switched, it expires at once. */
    boolean begin(long nanos) {
        // A test asserts that its work gets done, so the timeouts that only guard against a hang must not end it.
        boolean own = test != null && managed.current() == 0 && test.equals(caller());
        boolean isLong = test != null && nanos >= LONG;
        deferred |= isLong && !own;
        timeouts.begin(managed.current(), nanos, own || isLong);
        return managed.part() == ExecutionPart.PARALLEL || !timeouts.expire(managed.current());
    }

    private static String caller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).walk(frames -> frames
                .map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> type.getClassLoader() != null && !type.getClassLoader().equals(TimedCalls.class.getClassLoader()))
                .map(Class::getName).findFirst().orElse(""));
    }
}
