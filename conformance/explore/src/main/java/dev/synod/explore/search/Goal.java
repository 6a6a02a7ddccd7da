package dev.synod.explore.search;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** What must be true of the states of the nodes. Each method returns what is false. */
@NullMarked
public interface Goal {
    /** Asks for nothing. */
    Goal NONE = new Goal() { };

    /** Returns the goal that some predicates are true after every step. */
    static Goal invariants(StatePredicates predicates) {
        return new Goal() {
            @Override
            public Optional<String> always(List<? extends Record> states, Set<Integer> traitors) {
                return predicates.violated(states, traitors);
            }
        };
    }

    /** Returns the goal that an action is never taken, whose violation is a run that takes it. */
    static Goal never(String action) {
        return new Goal() {
            @Override
            public Optional<String> afterAction(String taken) {
                return Optional.of(taken).filter(action::equals);
            }
        };
    }

    /** Is asked with the action of every step. */
    default Optional<String> afterAction(String taken) {
        return Optional.empty();
    }

    /** Is asked after every step. */
    default Optional<String> always(List<? extends Record> states, Set<Integer> traitors) {
        return Optional.empty();
    }

    /** Is asked where no step is possible any more. */
    default Optional<String> whenStuck(List<? extends Record> states, Set<Integer> traitors) {
        return Optional.empty();
    }
}
