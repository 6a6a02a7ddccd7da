package dev.synod.agent;

import dev.synod.agent.PlannedStep.Inner;
import dev.synod.agent.PlannedStep.Snapshot;
import dev.synod.trace.Tracer;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A running call of a traced method, as one step. If it locks internally, the step takes effect in its last critical section that changes a
 * logged value, or else in its last one.
 */
@NullMarked
final class TracedCall {
    private static final SeenValues SEEN = new SeenValues();

    final PlannedStep step;
    final Object[] arguments;
    /** The logged state on entry; once the step is logged, that after the last inner step. Null where it is not known. */
    @Nullable List<Value> state;
    boolean logged;
    /** The locks that reading the step's values takes. Reading them under any other lock could deadlock the program. */
    final List<Object> getterLocks = new ArrayList<>();

    private final StepOrder order;
    private final @Nullable Object self;
    private final StepClock clock;
    private final long entered;
    /** When the call last acquired a lock or woke up. */
    private long resumed;
    /** Whether the receiver's monitor is held until the step is logged. */
    private final boolean locked;
    private @Nullable List<Value> onAcquire;
    /** How many critical sections the call is in. */
    private int depth;
    private @Nullable Section section;

    /** The critical section in which the step has taken effect so far, with the values at its end. */
    private record Section(StepOrder.Reservation reservation, Snapshot snapshot, boolean changed, long start, long end) {}

    TracedCall(StepOrder order, StepClock clock, PlannedStep step, @Nullable Object self, Object[] arguments) {
        this.order = order;
        this.step = step;
        this.self = self;
        this.arguments = arguments;
        this.clock = clock;
        entered = StepClock.now(step);
        resumed = entered;
        locked = self != null && Thread.holdsLock(self);
    }

    @Nullable List<Value> now() {
        try {
            return step.state(self, arguments);
        } catch (RuntimeException e) {
            // The values may exist only when the method is done. If they do not then, that is reported.
            return null;
        }
    }

    boolean hasTakenEffect() {
        return step.inner == Inner.AFTER || step.inner == Inner.AUTO && state != null && (state.isEmpty() || !state.equals(now()));
    }

    /** Reads the values before the method has taken a lock, so that {@link #getterLocks} is filled. */
    void probeGetters() {
        if (followsLocks() && !step.timed && !step.readsWithoutLocks) {
            Snapshot values = snapshot(arguments);
            if (values == null || values.conditions().containsValue(false)) {
                now();
            } else {
                step.readsWithoutLocks = getterLocks.isEmpty();
            }
        }
    }

    /** Notes the start of a critical section. No values are read if the lock is not known, because it may not be reentrant. */
    void acquired(@Nullable Object lock) {
        if (lock != null && (!canReadUnder(lock) || depth++ > 0)) {
            return;
        }
        resumed = StepClock.now(step);
        if (section != null && !section.changed()) {
            cancelReservation();
        }
        onAcquire = lock != null && followsLocks() ? now() : null;
    }

    void releasing(Object lock) {
        if (!canReadUnder(lock)) {
            return;
        }
        depth = Math.max(0, depth - 1);
        Snapshot snapshot = followsLocks() ? snapshot(arguments) : null;
        if (snapshot == null) {
            cancelReservation();
            return;
        }
        boolean changed = !snapshot.state().isEmpty() && !snapshot.state().equals(onAcquire);
        Section last = section;
        if (last != null && order.reserve(last.reservation(), lock)) {
            section = new Section(last.reservation(), snapshot, changed || last.changed(), last.changed() ? last.start() : resumed,
                    StepClock.now(step));
        } else if (last == null || changed || !last.changed()) {
            cancelReservation();
            section = new Section(new StepOrder.Reservation(), snapshot, changed, resumed, StepClock.now(step));
            order.reserve(section.reservation(), lock);
        }
        onAcquire = snapshot.state();
    }

    /** Logs the step, if its conditions hold. */
    void log(Tracer tracer, Object[] given, @Nullable Object result) {
        Section last = section;
        long end = StepClock.now(step);
        if (last == null) {
            Map<ValuePath, Value> read = new HashMap<>();
            Tracer.Step described = step.describe(tracer, self, given, result, Snapshot.NONE, read);
            if (described != null) {
                stamp(described, read, locked && !step.changes.isEmpty() ? resumed : entered, end);
                order.log(described);
            }
            return;
        }
        // The values are read first: they are this thread's own only if nobody has taken the lock by the end of reading.
        Snapshot values = snapshot(given);
        boolean overtaken = order.settle(last.reservation());
        if (overtaken) {
            if (!last.changed() && values != null && tookEffectAfter(last, values)) {
                cancelReservation();
                log(tracer, given, result);
                return;
            }
            values = last.snapshot();
        } else if (!last.snapshot().equals(values)) {
            step.changesOutsideLocks = true;
        }
        Map<ValuePath, Value> read = new HashMap<>();
        Tracer.Step described = step.describe(tracer, self, given, result, values != null ? values : Snapshot.NONE, read);
        if (described != null) {
            // Only a change of a logged value shows that the step took effect under the lock, and not elsewhere in its method.
            boolean known = last.changed() && !step.changesOutsideLocks;
            stamp(described, known || !overtaken ? read : Map.of(), known ? last.start() : entered, known ? last.end() : end);
        }
        order.complete(last.reservation(), described);
        section = null;
    }

    /** Gives a step its interval, given the values that it read at the end of that. */
    private void stamp(Tracer.Step described, Map<ValuePath, Value> read, long start, long end) {
        clock.stamp(step, described, Math.max(start, SEEN.note(step, self, read, end)), end);
    }

    void cancelReservation() {
        if (section != null) {
            order.complete(section.reservation(), null);
            section = null;
        }
    }

    /** Returns whether a variable has changed since a critical section, and not through the threads that took its lock. */
    private boolean tookEffectAfter(Section last, Snapshot values) {
        return step.changesOutsideLocks || step.changes.entrySet().stream().anyMatch(change ->
                !Objects.equals(last.snapshot().values().get(change.getValue()), values.values().get(change.getValue()))
                        && !order.isSetByOthers(last.reservation(), change.getKey()));
    }

    private boolean canReadUnder(Object lock) {
        return getterLocks.stream().allMatch(wanted -> StepOrder.includes(lock, wanted));
    }

    private boolean followsLocks() {
        return !logged && !locked && !step.changesOutsideLocks;
    }

    private @Nullable Snapshot snapshot(Object[] given) {
        try {
            return step.snapshot(self, given);
        } catch (RuntimeException e) {
            // As in now().
            return null;
        }
    }
}
