package dev.synod.replay.linearize;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.Value;
import dev.synod.replay.linearize.Term.Absent;
import dev.synod.replay.linearize.Term.At;
import dev.synod.replay.linearize.Term.Equal;
import dev.synod.replay.linearize.Term.Known;
import dev.synod.replay.linearize.Term.Updated;
import dev.synod.replay.linearize.Transition.Guard;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The decisions of one symbolic execution. An action is executed again for each sequence of decisions, depth-first. */
@NullMarked
final class PathCondition {
    private final StableShapes shapes;
    private final List<Boolean> decisions = new ArrayList<>();
    private final List<Guard> guards = new ArrayList<>();
    private int taken;
    private int guesses;

    PathCondition(StableShapes shapes) {
        this.shapes = shapes;
    }

    List<Guard> guards() {
        return guards.stream().distinct().toList();
    }

    /** Returns how many decisions were about inexact terms. */
    int guesses() {
        return guesses;
    }

    /** Starts the next path, and returns whether there is one. */
    boolean advance() {
        int last = decisions.lastIndexOf(true);
        decisions.subList(Math.max(0, last), decisions.size()).clear();
        decisions.add(false);
        guards.clear();
        taken = 0;
        return last >= 0;
    }

    /** Returns true on one path and false on another. */
    boolean fork() {
        if (taken == decisions.size()) {
            decisions.add(true);
        }
        return decisions.get(taken++);
    }

    /** Notes that the step may depend on a value in any way. */
    void dependsOn(Term term) {
        if (term.reads().findAny().isPresent()) {
            guards.add(new Guard(Term.opaque(List.of(term)), true));
        }
    }

    boolean decide(Term condition) {
        if (condition instanceof Known known && known.value() instanceof BoolValue) {
            return known.equals(Known.TRUE);
        } else if (condition instanceof At) {
            return areEqual(condition, Known.TRUE);
        } else if (!condition.isExact()) {
            guesses++;
            dependsOn(condition);
            return fork();
        }
        for (Guard guard : guards) {
            if (guard.condition().equals(condition)) {
                return guard.truth();
            }
        }
        boolean truth = fork();
        guards.add(new Guard(condition, truth));
        return truth;
    }

    boolean areEqual(Term left, Term right) {
        if (!(right instanceof Known known)) {
            return left instanceof Known ? areEqual(right, left) : decide(new Equal(left, right));
        }
        ArraySet fields = left.fields();
        if (left instanceof Known) {
            return left.equals(right);
        } else if (left instanceof Term.Sum sum && known.value() instanceof IntValue total) {
            return areEqual(sum.base(), new Known(total.minus(sum.amount())));
        } else if (fields != null && known.value() instanceof FunctionValue function) {
            return fields.equals(function.domain()) && fields.allMatch(key -> areEqual(left.entry(key), right.entry(key)));
        }
        return decide(new Equal(left, right));
    }

    /** Decides whether a set has an element, or a function an entry. */
    boolean has(Term container, Value key) {
        if (container instanceof Term.Domain domain) {
            return has(domain.function(), key);
        } else if (container instanceof Updated update && update.key() instanceof Value own) {
            return own.equals(key) ? !(update.changed() instanceof Absent) : has(update.base(), key);
        }
        Term entry = container.entry(key);
        return entry instanceof Known || entry instanceof At at && shapes.isPresent(at.location())
                || !(entry instanceof Absent) && !decide(new Equal(entry, Absent.ENTRY));
    }
}
