package dev.synod.threads;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jetbrains.kotlinx.lincheck.runner.ExecutionPart;
import org.jetbrains.kotlinx.lincheck.strategy.BlockingReason;
import org.jetbrains.kotlinx.lincheck.strategy.Strategy;
import org.jetbrains.kotlinx.lincheck.strategy.managed.ManagedThreadScheduler;
import org.jetbrains.kotlinx.lincheck.strategy.managed.ObjectTracker;
import org.jspecify.annotations.NullMarked;

/** Calls the methods of Lincheck's {@code ManagedStrategy}, which no code can name, because its interface exists only at run time. */
@NullMarked
final class Managed {
    static final Class<?> TYPE = type("org.jetbrains.kotlinx.lincheck.strategy.managed.ManagedStrategy");
    private static final Map<String, Method> METHODS = new HashMap<>();

    static {
        for (Class<?> type : List.of(type("sun.nio.ch.lincheck.ThreadDescriptor"), TYPE)) {
            for (Method method : type.getDeclaredMethods()) {
                method.setAccessible(true);
                METHODS.put(method.getName(), method);
            }
        }
    }

    final ManagedThreadScheduler threads;
    private final Object strategy;

    Managed(Strategy strategy) {
        this.strategy = strategy;
        threads = (ManagedThreadScheduler) call("getThreadScheduler");
    }

    private static Class<?> type(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new OtherLincheckException(e);
        }
    }

    int current() {
        return threads.getCurrentThreadId();
    }

    /** Returns whether a thread was started in this execution. */
    boolean controls(Thread thread) {
        return thread.equals(threads.getThread(threads.getThreadId(thread)));
    }

    /** Returns the part of the scenario. Threads are switched only in the parallel one. */
    ExecutionPart part() {
        return (ExecutionPart) call("getCurrentExecutionPart");
    }

    /** Returns the thread that the schedule runs after one, or -1 if there is none. */
    int choose(int thread) {
        // Lincheck explores nothing after a choice among no threads, such as at a sleep or in a loop of the only thread.
        boolean none = ((List<?>) call("availableThreads", thread)).isEmpty();
        int next = none && !(boolean) call("shouldSwitch") ? -1 : (int) call("chooseThread", thread);
        // If the program has left the planned schedule, Lincheck drops the plan and answers -1 once, which would be a deadlock.
        return next < 0 && !none ? (int) call("chooseThread", thread) : next;
    }

    /** Lets the schedule switch threads here. */
    void switchPoint(int codeLocation) {
        call("newSwitchPoint", current(), codeLocation);
    }

    /** Lets other threads run until the current one is chosen again. */
    void block(BlockingReason reason) {
        call("onSwitchPoint", current());
        call("switchCurrentThread", current(), reason);
    }

    /** Does what {@link Object#wait()} does, but leaves an interrupt pending. */
    void await(Object monitor) {
        call("wait", call("getCurrentThreadDescriptor"), monitor, false);
    }

    /** Notes that other threads can reach an object. Lincheck does not switch threads at the fields of any other. */
    void share(Object object) {
        ((ObjectTracker) call("getObjectTracker")).registerObjectLink(null, object);
    }

    /** Ends the execution, by an error that passes through the tested code. */
    void abort() {
        call("failDueToDeadlock");
    }

    private Object call(String name, Object... arguments) {
        try {
            return Objects.requireNonNull(METHODS.get(name), name).invoke(strategy, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            } else if (e.getCause() instanceof InterruptedException) {
                Thread.currentThread().interrupt();
                return e;
            }
            throw new IllegalStateException("Lincheck failed in " + name, e.getCause());
        } catch (IllegalAccessException e) {
            throw new OtherLincheckException(e);
        }
    }
}
