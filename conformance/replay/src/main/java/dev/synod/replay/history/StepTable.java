package dev.synod.replay.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Numbers the states of a specification from its first initial one, and caches one successor for each state and kind of call. */
@NullMarked
final class StepTable<S> {
    /** Stands for the state after a call that is not allowed. */
    static final int NONE = -1;

    /** How many cached answers cost as much as one step of the specification. */
    private static final int STEP = 60;
    private static final int MOST_STATES = 100_000;

    private final History history;
    private final Sequential<S> specification;
    private final int[] kinds;
    private final List<S> states = new ArrayList<>();
    private final Map<S, Integer> numbers = new HashMap<>();
    private final long[] questions;
    private final int[] answers;
    /** For each kind, a state to which it has led from another. */
    private final int[] results;
    private long budget;

    StepTable(History history, Sequential<S> specification, long effort) {
        this.history = history;
        this.specification = specification;
        budget = STEP * effort;
        kinds = specification.kinds(history.size());
        questions = new long[Integer.highestOneBit(256 * Math.min(history.size() + 1, 4096))];
        answers = new int[questions.length];
        results = new int[kinds.length];
        Arrays.fill(questions, NONE);
        Arrays.fill(results, NONE);
        number(specification.initial().get(0));
        IntStream.range(0, kinds.length).forEach(call -> after(call, 0));
    }

    private int number(S state) {
        Integer known = numbers.putIfAbsent(state, states.size());
        if (known != null) {
            return known;
        }
        states.add(state);
        return states.size() - 1;
    }

    S state(int number) {
        return states.get(number);
    }

    boolean isExhausted() {
        return budget < 0 || states.size() > MOST_STATES;
    }

    boolean isOptional(int call) {
        return history.isPending(call) || specification.mayBeLeftOut(call);
    }

    boolean changesNothing(int call) {
        return specification.role(call) == Sequential.Role.READ;
    }

    /** Returns a state to which a call is known to lead from another, or {@link #NONE}. */
    int result(int call) {
        return results[kinds[call]];
    }

    /** Returns a state after a call, or {@link #NONE}. */
    int after(int call, int state) {
        budget--;
        long question = (long) kinds[call] << 32 | state;
        int slot = (int) ((question * 0x9E3779B97F4A7C15L) >>> 40) & (questions.length - 1);
        if (questions[slot] != question) {
            budget -= STEP;
            List<S> after = specification.after(states.get(state), call);
            questions[slot] = question;
            answers[slot] = after.isEmpty() ? NONE : number(after.get(after.size() - 1));
            if (answers[slot] != NONE && answers[slot] != state) {
                results[kinds[call]] = answers[slot];
            }
        }
        return answers[slot];
    }
}
