package dev.synod.replay.linearize;

import dev.synod.engine.State;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.Value;
import dev.synod.replay.history.Access;
import dev.synod.replay.history.Access.Change;
import dev.synod.replay.history.Access.Effect;
import dev.synod.replay.history.Cell;
import dev.synod.replay.history.History;
import dev.synod.replay.history.Sequential;
import dev.synod.replay.linearize.Term.Absent;
import dev.synod.replay.linearize.Term.Applied;
import dev.synod.replay.linearize.Term.At;
import dev.synod.replay.linearize.Term.Known;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Recognises calls that change only one location as those of a {@link Cell}. A guard that is not understood counts as true, so the cell
 * allows all that the specification does: a refutation holds for both, and a linearization has to be confirmed.
 */
@NullMarked
final class CellAccesses {
    private static final long LARGEST = 1L << 60;

    private final Sequential<State> steps;
    private final List<List<Transition>> calls;
    private final Location cell;
    private final State initial;
    /** The initial value and the terms of all writes. */
    private final Set<Term> values = new HashSet<>();
    private final boolean computes;

    private CellAccesses(Sequential<State> steps, List<List<Transition>> calls, Location cell) {
        this.steps = steps;
        this.calls = calls;
        this.cell = cell;
        initial = steps.initial().get(0);
        values.add(Term.of(cell.in(initial)));
        calls.stream().flatMap(List::stream).flatMap(transition -> transition.writes().stream())
                .forEach(write -> values.add(write.location().equals(cell) ? write.value() : Term.opaque(List.of())));
        computes = !values.stream().allMatch(value -> value instanceof Known || value instanceof Absent);
    }

    /** Returns the cell of some calls; empty if they have another form. */
    static Optional<Cell> of(Sequential<State> steps, List<List<Transition>> calls, History history) {
        List<Location> regions = new Regions(calls).all();
        try {
            return regions.size() == 1 ? new CellAccesses(steps, calls, regions.get(0)).cell(history) : Optional.empty();
        } catch (EvalException e) {
            // The call has no value at a pivot, which need not be reachable.
            return Optional.empty();
        }
    }

    private Optional<Cell> cell(History history) {
        int[] kinds = steps.kinds(history.size());
        Map<List<Object>, Optional<Access>> known = new HashMap<>();
        List<Access> accesses = IntStream.range(0, history.size())
                .mapToObj(call -> known.computeIfAbsent(List.of(kinds[call], history.isPending(call)),
                        kind -> access(call, history.isPending(call)))).takeWhile(Optional::isPresent).map(Optional::orElseThrow).toList();
        return accesses.size() < history.size() ? Optional.empty() : Cell.of(plain(cell.in(initial)), accesses);
    }

    /** Returns a value as an {@link Access} has it. */
    private static Object plain(@Nullable Value value) {
        if (value == null) {
            return Absent.ENTRY;
        } else if (value instanceof IntValue number && number.isSmall() && -LARGEST < number.value() && number.value() < LARGEST) {
            return number.value();
        }
        return Atom.isString(value) ? Atom.string(value) : value;
    }

    /** A pending call that changes nothing might as well not take effect, so such steps of it are left out. */
    private Optional<Access> access(int number, boolean pending) {
        List<Transition> transitions = calls.get(number);
        List<Optional<Effect>> effects = transitions.stream().filter(transition -> transition.required(cell) == null).map(this::effect)
                .distinct().toList();
        if (effects.size() > 1 || effects.contains(Optional.<Effect>empty())) {
            return Optional.empty();
        }
        Effect effect = effects.stream().flatMap(Optional::stream).findFirst().orElse(Effect.DISABLED);
        Access access = new Access(null, null, effect);
        for (Term pivot : pivots(transitions)) {
            Value value = pivot.in(none -> null);
            Object before = plain(value);
            Predicate<Object> counts = next -> !pending || !next.equals(before);
            List<Object> after = steps.after(cell.with(initial, value), number).stream().map(to -> plain(cell.in(to))).distinct()
                    .filter(counts).toList();
            if (after.equals(Stream.ofNullable(effect.on(before)).filter(counts).toList())) {
                continue;
            } else if (after.size() > 1 || access.pivot() != null) {
                return Optional.empty();
            }
            access = new Access(before, after.isEmpty() ? null : after.get(0), effect);
        }
        return Optional.of(access);
    }

    /** Returns the values with which a call compares the cell, without those that it never has. */
    private List<Term> pivots(List<Transition> transitions) {
        return transitions.stream().flatMap(transition -> transition.guards().stream())
                .flatMap(guard -> Stream.ofNullable(guard.compared(cell))).filter(pivot -> computes || values.contains(pivot)).distinct()
                .toList();
    }

    private Optional<Effect> effect(Transition transition) {
        if (transition.writes().isEmpty()) {
            return Optional.of(Effect.KEEP);
        }
        Term next = transition.writes().get(0).value();
        if (!transition.writes().get(0).location().equals(cell)) {
            return Optional.empty();
        } else if (next instanceof Known || next instanceof Absent) {
            return Optional.of(new Effect(Change.SET, plain(next.in(none -> null))));
        } else if (next instanceof Term.Sum sum && sum.base().equals(new At(cell)) && plain(sum.amount()) instanceof Long amount) {
            return Optional.of(new Effect(Change.ADD, amount));
        }
        return next instanceof Applied joined && Set.of("\\o", "\\circ").contains(joined.name())
                && joined.parts().get(0).equals(new At(cell)) && joined.parts().get(1) instanceof Known end && Atom.isString(end.value())
                ? Optional.of(new Effect(Change.APPEND, plain(end.value()))) : Optional.empty();
    }
}
