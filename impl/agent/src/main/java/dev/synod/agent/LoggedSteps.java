package dev.synod.agent;

import dev.synod.trace.Tracer;
import java.util.List;
import java.util.function.Consumer;

/** What the changed methods call. It never throws into the program that it looks on. */
public final class LoggedSteps {

    private static final ThreadLocal<ThreadCalls> CALLS = ThreadLocal.withInitial(ThreadCalls::new);

    private static volatile Tracer tracer;
    private static volatile List<PlannedStep> steps = List.of();
    /** For the first step of each method, all steps of that method. */
    private static volatile List<List<PlannedStep>> ofMethod = List.of();
    private static volatile boolean failed;

    private LoggedSteps() {
    }

    static void begin(Tracer to, List<PlannedStep> of) {
        steps = List.copyOf(of);
        ofMethod = of.stream().map(step -> of.stream().filter(other -> other.type.equals(step.type) && other.method.equals(step.method))
                .toList()).toList();
        failed = false;
        tracer = to;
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
            calls.current.log(tracer, self, arguments, result);
        });
    }

    /**
     * Notes that a traced method is entered.
     *
     * @param number the place in the plan of the method's first step
     */
    public static void enter(int number, Object self, Object[] arguments) {
        guarded(calls -> calls.enter(tracer, ofMethod.get(number), self, arguments));
    }

    /** Notes that the innermost traced method returns or throws. */
    public static void exit(Object[] arguments, Object result, boolean thrown) {
        guarded(calls -> calls.exit(tracer, arguments, result, thrown));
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
