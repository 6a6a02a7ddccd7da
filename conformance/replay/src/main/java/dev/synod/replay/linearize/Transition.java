package dev.synod.replay.linearize;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.replay.linearize.Term.Absent;
import dev.synod.replay.linearize.Term.At;
import dev.synod.replay.linearize.Term.Equal;
import dev.synod.replay.linearize.Term.Known;
import dev.synod.replay.linearize.Term.Opaque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One way in which a call can take effect. Each step of the call satisfies the guards of one of its transitions, changes the state as the
 * writes say, and depends on nothing else than these read.
 *
 * @param writes in the order in which they apply; their terms are about the state before the call
 */
@NullMarked
record Transition(List<Guard> guards, List<Write> writes) {
    static final Transition NOTHING = new Transition(List.of(), List.of());

    /** A condition with the truth value that it must have. */
    record Guard(Term condition, boolean truth) {
        /** Returns whether it is known to be false. */
        boolean fails(Term.Store store) {
            try {
                return !(condition instanceof Opaque) && BoolValue.of(!truth).equals(condition.in(store));
            } catch (EvalException e) {
                return false;
            }
        }

        /** Returns the known or absent value with which it compares a location; null if it does not. */
        @Nullable Term compared(Location location) {
            return condition instanceof Equal equal && equal.left() instanceof At at && at.location().equals(location)
                    && (equal.right() instanceof Known || equal.right() instanceof Absent) ? equal.right() : null;
        }
    }

    /** The next value of a location. */
    record Write(Location location, Term value) {
        /** Returns one write for each field if the value is a small record or tuple, and otherwise this one. */
        Stream<Write> fields() {
            ArraySet keys = value.fields();
            return keys == null ? Stream.of(this) : Stream.of(keys.toArray()).map(key -> new Write(location.child(key), value.entry(key)));
        }
    }

    /** Returns whether some transition has no guard that is known to be false. */
    static boolean anyEnabled(List<Transition> call, Term.Store store) {
        for (Transition transition : call) {
            if (transition.obstacle(store) == null) {
                return true;
            }
        }
        return false;
    }

    /** Returns a guard that is known to be false; null if there is none. */
    @Nullable Guard obstacle(Term.Store store) {
        for (Guard guard : guards) {
            if (guard.fails(store)) {
                return guard;
            }
        }
        return null;
    }

    Stream<Location> reads() {
        return Stream.concat(guards.stream().map(Guard::condition), writes.stream().map(Write::value)).flatMap(Term::reads);
    }

    Stream<Location> locations() {
        return Stream.concat(writes.stream().map(Write::location), reads());
    }

    /** Returns the only value that a location may have before; null if there is none. */
    @Nullable Term required(Location location) {
        return guards.stream().filter(Guard::truth).flatMap(guard -> Stream.ofNullable(guard.compared(location))).findFirst().orElse(null);
    }
}
