package dev.synod.agent;

import dev.synod.trace.Tracer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Logs steps in the order in which they held a lock, although their methods may return in another.
 *
 * <p>A method that releases a lock makes a reservation. If another thread acquires that lock before the method returns, the reservation
 * takes the next position in the trace, and later steps are buffered behind it. No thread ever waits for another's method.
 */
@NullMarked
final class StepOrder {
    /** If this many steps are buffered, the method that holds them back loses its position. */
    private static final int MOST_BUFFERED = 100_000;

    /** The reservations of methods that are still running. */
    private final List<Reservation> open = new ArrayList<>();
    private final Deque<Reservation> buffered = new ArrayDeque<>();

    /** A step's claim to come before whoever next acquires one of the locks that it has released. */
    static final class Reservation {
        private final Thread owner = Thread.currentThread();
        private final Set<Object> locks = Collections.newSetFromMap(new IdentityHashMap<>(2));
        /** For each other thread that has acquired one of the locks since, the variables that its steps set. */
        private final Set<Set<String>> setByOthers = Collections.newSetFromMap(new IdentityHashMap<>(2));
        private boolean hasPosition;
        private boolean complete;
        private Tracer.@Nullable Step step;
    }

    /** Adds a lock to a reservation, unless that already has its position. Returns whether it did. */
    synchronized boolean reserve(Reservation reservation, Object lock) {
        if (reservation.hasPosition) {
            return false;
        } else if (reservation.locks.isEmpty()) {
            open.add(reservation);
        }
        reservation.locks.add(key(lock));
        return true;
    }

    /** Notes that the current thread, whose steps set these variables, has acquired a lock; null if it is not known which. */
    synchronized void acquired(@Nullable Object lock, Set<String> variables) {
        for (Reservation reservation : open) {
            if (!reservation.owner.equals(Thread.currentThread()) && (lock == null || reservation.locks.contains(key(lock)))) {
                reservation.setByOthers.add(variables);
                settle(reservation);
            }
        }
    }

    /** Returns whether a thread that has since acquired one of a reservation's locks has steps that set a variable. */
    synchronized boolean isSetByOthers(Reservation reservation, String variable) {
        return reservation.setByOthers.stream().anyMatch(variables -> variables.contains(variable));
    }

    /** Gives a reservation the next position if it has none. Returns whether it had one, because another thread took its lock. */
    synchronized boolean settle(Reservation reservation) {
        if (reservation.hasPosition) {
            return true;
        }
        reservation.hasPosition = true;
        buffered.addLast(reservation);
        return false;
    }

    /** Logs a step at a reservation's position. Without a step, the reservation is cancelled. */
    synchronized void complete(Reservation reservation, Tracer.@Nullable Step step) {
        open.remove(reservation);
        if (!reservation.complete) {
            reservation.step = step;
            reservation.complete = true;
            flush(MOST_BUFFERED);
        } else if (step != null) {
            log(step);
        }
    }

    /** Logs a step at the next position. */
    synchronized void log(Tracer.Step step) {
        if (buffered.isEmpty()) {
            step.log();
        } else {
            Reservation reservation = new Reservation();
            buffered.addLast(reservation);
            complete(reservation, step);
        }
    }

    /** Logs what is buffered behind methods that have not returned. */
    synchronized void end() {
        flush(0);
    }

    private void flush(int most) {
        while (!buffered.isEmpty() && (buffered.getFirst().complete || buffered.size() > most)) {
            Reservation first = buffered.removeFirst();
            first.complete = true;
            if (first.step != null) {
                first.step.log();
            }
        }
    }

    /** Returns whether a thread that holds one lock can acquire another without waiting. */
    @SuppressWarnings("ReferenceEquality")
    static boolean includes(Object held, Object wanted) {
        return wanted instanceof ReentrantReadWriteLock.WriteLock ? held == wanted : key(held) == key(wanted);
    }

    private static Object key(Object lock) {
        if (lock instanceof Class<?> type) {
            return type.getName().intern();
        }
        // Neither half of a read-write lock leads to the other.
        return isHalfOfReadWriteLock(lock) ? ReentrantReadWriteLock.class : lock;
    }

    static boolean isHalfOfReadWriteLock(@Nullable Object lock) {
        return lock instanceof ReentrantReadWriteLock.ReadLock || lock instanceof ReentrantReadWriteLock.WriteLock;
    }
}
