package dev.synod.agent;

import dev.synod.agent.PlannedStep.Inner;
import dev.synod.trace.Tracer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The traced methods that one thread is in. It decides in which order their steps are logged. */
@NullMarked
final class ThreadCalls {
    private final Deque<List<TracedCall>> stack = new ArrayDeque<>();
    /** Whether the agent itself runs the program's code, to read a value. Methods that it calls are no steps. */
    boolean reading;
    /** The step that is being worked on, for the report of a failure. */
    @Nullable PlannedStep current;
    /** The monitor that this thread is about to acquire. */
    @Nullable Object entering;
    final StepClock clock = new StepClock();
    private final StepOrder order;
    /** The variables that this thread's steps set. Other threads read it. */
    private final Set<String> variables = ConcurrentHashMap.newKeySet();
    /** The call whose values are being read, to find the locks that its getters take. */
    private @Nullable TracedCall probed;

    ThreadCalls(StepOrder order) {
        this.order = order;
    }

    /** Notes the entry into a method that stands for these steps, and logs first the steps of its callers that have taken effect. */
    void enter(Tracer tracer, List<PlannedStep> steps, @Nullable Object self, Object[] arguments) {
        List<TracedCall> calls = new ArrayList<>();
        List<TracedCall> parent = stack.isEmpty() ? List.of() : stack.getLast();
        List<TracedCall> callers = new ArrayList<>();
        stack.forEach(callers::addAll);
        stack.addLast(calls);
        for (TracedCall caller : callers) {
            if (caller.step.inner == Inner.SKIP) {
                return;
            }
        }
        for (TracedCall caller : callers) {
            current = caller.step;
            if (!caller.logged && caller.hasTakenEffect()) {
                caller.logged = true;
                caller.log(tracer, caller.arguments, null);
                caller.state = null;
            }
            caller.cancelReservation();
        }
        requireUnchanged(parent);
        for (PlannedStep step : steps) {
            TracedCall call = new TracedCall(order, clock, step, self, arguments);
            variables.addAll(step.changes.keySet());
            probed = call;
            call.probeGetters();
            probed = null;
            call.state = step.inner == Inner.AUTO && !step.needsResult() ? call.now() : null;
            calls.add(call);
        }
    }

    /** Notes the end of the innermost method, and logs its steps unless it throws. */
    void exit(Tracer tracer, Object[] arguments, @Nullable Object result, boolean thrown) {
        List<TracedCall> calls = stack.removeLast();
        requireUnchanged(calls);
        for (TracedCall call : calls) {
            current = call.step;
            if (!call.logged && !thrown) {
                call.log(tracer, arguments, result);
            }
            call.cancelReservation();
        }
        // What the inner step changed is not its caller's doing.
        for (TracedCall caller : stack.isEmpty() ? List.<TracedCall>of() : stack.getLast()) {
            caller.state = caller.logged || caller.state != null ? caller.now() : null;
        }
    }

    /** Notes a lock that this thread acquires, in case a getter does so for the agent. */
    void noteGetterLock(@Nullable Object lock) {
        if (probed != null && lock != null) {
            probed.getterLocks.add(lock);
        }
    }

    /** Notes that this thread has acquired a lock; null if it is not known which. */
    void acquired(@Nullable Object lock) {
        entering = null;
        order.acquired(lock, variables);
        innermost().forEach(call -> call.acquired(lock));
    }

    /** Notes that this thread is about to release a lock. */
    void releasing(Object lock) {
        innermost().forEach(call -> call.releasing(lock));
    }

    /** Returns the steps of the innermost method that is not a part of its caller's step. */
    private List<TracedCall> innermost() {
        List<TracedCall> last = List.of();
        for (List<TracedCall> calls : stack) {
            last = calls.isEmpty() ? last : calls;
        }
        return last;
    }

    /** A step that changes logged values both before and after an inner step is no single step. */
    private void requireUnchanged(List<TracedCall> calls) {
        for (TracedCall call : calls) {
            current = call.step;
            if (call.logged && call.state != null && !call.state.equals(call.now())) {
                throw new IllegalStateException("it was logged before a step that it calls, and changed its values again afterwards. "
                        + "Trace smaller methods, or add \"inner skip\" or \"inner before\"");
            }
        }
    }
}
