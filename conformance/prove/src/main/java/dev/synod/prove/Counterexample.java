package dev.synod.prove;

import dev.synod.prove.counterexamples.Candidate;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A counterexample to induction: a state in which the whole invariant is true, and a step to one in which a part of it is not.
 * Whether the first state can be reached is another question.
 *
 * @param constants the values of the constants
 * @param before    the state before the step; empty if the step is the initial predicate
 * @param action    the action's name; empty if the goal is false in the state before
 * @param arguments its arguments
 * @param after     the state after it
 * @param goal      what is false then, or has no meaning; empty if it is the step that has none, so that there is no state after it
 * @param undefined why there is no meaning; empty if there is one
 * @param confirmed what speaks against it: empty if the engine agrees and the second does not object
 * @param reached   whether the state before the step can be reached, in words; empty if nobody has asked
 */
public record Counterexample(Map<String, Value> constants, Map<String, Value> before, String action,
        Map<String, Value> arguments, Map<String, Value> after, String goal, String undefined,
        Optional<String> confirmed, String reached) {
    /** Copies the maps. */
    public Counterexample {
        constants = Collections.unmodifiableMap(new LinkedHashMap<>(constants));
        before = Collections.unmodifiableMap(new LinkedHashMap<>(before));
        arguments = Collections.unmodifiableMap(new LinkedHashMap<>(arguments));
        after = Collections.unmodifiableMap(new LinkedHashMap<>(after));
    }

    /** Returns the report of a candidate. */
    static Counterexample of(Candidate found) {
        return new Counterexample(found.constants(), found.before(), found.action(), found.arguments(), found.after(), found.goal(),
                found.undefined(), found.confirmed(), found.reached());
    }

    private boolean isWithoutMeaning() {
        return !undefined.isEmpty();
    }

    /** Returns the counterexample as a story, line by line: what changes comes first. */
    public List<String> story() {
        List<String> lines = new ArrayList<>();
        if (!constants.isEmpty()) {
            lines.add("With " + joined(constants, " = "));
        }
        if (before.isEmpty()) {
            lines.add("the initial state");
            after.forEach((name, value) -> lines.add("  " + name + " = " + value));
        } else {
            lines.add(!action.isEmpty() ? "from a state in which the whole invariant is true"
                    : isWithoutMeaning() ? "in a state in which nothing else of the invariant is false"
                    : "in a state in which the whole invariant is true");
            before.forEach((name, value) -> {
                if (!value.equals(after.getOrDefault(name, value))) {
                    lines.add("  " + name + " = " + value);
                }
            });
            before.forEach((name, value) -> {
                if (value.equals(after.getOrDefault(name, value))) {
                    lines.add("  " + name + " = " + value);
                }
            });
            if (!action.isEmpty()) {
                lines.add("the step " + action + (arguments.isEmpty() ? "" : "(" + joined(arguments, " = ") + ")")
                        + (isWithoutMeaning() ? " has no meaning" : " leads to"));
                after.forEach((name, value) -> {
                    if (!value.equals(before.get(name))) {
                        lines.add("  " + name + " = " + value);
                    }
                });
            }
        }
        lines.add(!isWithoutMeaning() ? "where " + goal + " is false" : (goal.isEmpty() ? "" : goal + " is undefined there, ")
                + "since TLA+ leaves this open: " + undefined + ". TLC would stop there with an error");
        Stream.of(before, after).flatMap(state -> state.entrySet().stream()).filter(e -> hasNoBag(e.getValue())).map(Map.Entry::getKey)
                .distinct().forEach(name -> lines.add("(In " + name + " an element is there zero times or less: that is no bag, as IsABag "
                        + "of the module Bags has it. The invariant may say so)"));
        if (!reached.isEmpty()) {
            lines.add(reached);
        }
        return lines;
    }

    /** Returns whether there is something in a value that looks like a bag of messages and is none. */
    private static boolean hasNoBag(Value value) {
        return value instanceof Value.Fun fun && fun.entries().stream().anyMatch(e -> hasNoBag(e.value())
                || e.key() instanceof Value.Rec && e.value() instanceof Value.Int number && number.value() < 1);
    }

    private static String joined(Map<String, Value> values, String between) {
        return String.join(", ", values.entrySet().stream().map(e -> e.getKey() + between + e.getValue()).toList());
    }
}
