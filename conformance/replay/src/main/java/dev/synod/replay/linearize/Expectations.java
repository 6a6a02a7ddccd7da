package dev.synod.replay.linearize;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.Sets;
import dev.synod.replay.history.History;
import dev.synod.replay.history.Sequential;
import dev.synod.replay.history.Sequential.Lookahead;
import dev.synod.replay.linearize.Term.Applied;
import dev.synod.replay.linearize.Term.At;
import dev.synod.replay.linearize.Term.Equal;
import dev.synod.replay.linearize.Term.Known;
import dev.synod.replay.linearize.Transition.Guard;
import dev.synod.replay.linearize.Transition.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the calls that have returned need of single locations. It guides a guess, and has no part in a refutation. */
@NullMarked
final class Expectations {
    private final History history;
    private final List<List<Transition>> calls;
    /** For each written location, the calls that use it, by their starts. Each has the guards of its transitions on that location. */
    private final Map<Location, TreeMap<Integer, List<Transition>>> uses = new LinkedHashMap<>();
    private List<Map.Entry<Integer, List<Transition>>> next = List.of();
    private int current = -1;

    Expectations(History history, List<List<Transition>> calls) {
        this.history = history;
        this.calls = calls;
        calls.stream().flatMap(List::stream).flatMap(each -> each.writes().stream())
                .forEach(write -> uses.putIfAbsent(write.location(), new TreeMap<>()));
        returned().forEach(call -> calls.get(call).stream().flatMap(Transition::locations).flatMap(this::owner).distinct()
                .forEach(location -> Objects.requireNonNull(uses.get(location)).put(history.start(call), guardsOn(location, call))));
    }

    private IntStream returned() {
        return IntStream.range(0, calls.size()).filter(call -> !history.isPending(call));
    }

    private Stream<Location> owner(Location location) {
        return location.prefixes().filter(uses::containsKey).reduce((outer, inner) -> inner).stream();
    }

    private List<Transition> guardsOn(Location location, int call) {
        return calls.get(call).stream().map(transition -> new Transition(transition.guards().stream()
                .filter(guard -> guard.condition().reads().allMatch(location::contains)).toList(), List.of())).toList();
    }

    /** Counts the locations whose next use after an event needs another value. The sooner that use is, the more it counts. */
    int penalty(Term.Store state, int event) {
        if (event != current) {
            current = event;
            next = uses.values().stream().flatMap(starts -> Stream.ofNullable(starts.ceilingEntry(event)))
                    .filter(use -> !use.getValue().contains(Transition.NOTHING)).toList();
        }
        int penalty = 0;
        for (Map.Entry<Integer, List<Transition>> use : next) {
            if (!Transition.anyEnabled(use.getValue(), state)) {
                penalty += Lookahead.CALL - 1 - Math.min(Lookahead.CALL / 2, use.getKey() - event);
            }
        }
        return penalty;
    }

    /** Returns the steps in which a call that removes an unknown element spares those that one call adds and another removes. */
    <S> Sequential<S> sparing(Sequential<S> steps, Function<S, Term.Store> stores) {
        Map<Location, Long> writers = calls.stream().flatMap(call -> writes(call).map(Write::location).distinct())
                .collect(Collectors.groupingBy(location -> location, Collectors.counting()));
        List<List<Location>> sets = calls.stream()
                .map(call -> writes(call).map(Write::location).filter(Location::isAny).map(Location::plain).distinct().toList()).toList();
        return new Sequential<>() {
            @Override
            public List<S> initial() {
                return steps.initial();
            }

            @Override
            public @Nullable Object kind(int call) {
                return steps.kind(call);
            }

            @Override
            public List<S> after(S state, int call) {
                List<S> found = steps.after(state, call);
                for (Location set : sets.get(call)) {
                    if (stores.apply(state).at(set) instanceof ArraySet elements) {
                        ArraySet spare = elements.filter(element -> writers.getOrDefault(set.child(element), 0L) != 2);
                        // Where elements are used once, those that nobody needs are alike.
                        found = found.stream().filter(next -> stores.apply(next).at(set) instanceof ArraySet left
                                && (left.size() >= elements.size() || !Sets.subset(spare, left)))
                                .limit(spare.size() < elements.size() ? 2 : Long.MAX_VALUE).toList();
                    }
                }
                return found;
            }
        };
    }

    private static Stream<Write> writes(List<Transition> call) {
        return call.stream().flatMap(transition -> transition.writes().stream());
    }

    /**
     * Returns the calls with more guards. If only one call writes a record with some field, and another call reads that record, then the
     * other fields were written as they are read. So a read of a value and its revision says when the value was written.
     */
    List<List<Transition>> narrowed() {
        Map<Write, Map<Location, Term>> read = new HashMap<>();
        returned().filter(call -> calls.get(call).size() == 1).forEach(call -> {
            Transition only = calls.get(call).get(0);
            Map<Location, Term> needed = new HashMap<>();
            only.reads().flatMap(location -> Stream.ofNullable(only.required(location)).map(value -> new Write(location, value)))
                    .flatMap(Write::fields).forEach(field -> needed.put(field.location(), field.value()));
            needed.forEach((location, value) -> read.merge(new Write(location, value), needed,
                    (first, later) -> later.size() > first.size() ? later : first));
        });
        Map<Write, Long> writers = calls.stream().flatMap(call -> call.stream().flatMap(Expectations::fields).distinct())
                .collect(Collectors.groupingBy(write -> write, Collectors.counting()));
        read.keySet().removeIf(write -> writers.getOrDefault(write, 0L) != 1);
        List<List<Transition>> pinned = calls.stream().map(call -> call.stream().map(each -> narrowed(each, read)).toList()).toList();
        return Revision.of(pinned).map(revision -> reserved(pinned, revision.location())).orElse(pinned);
    }

    /** Keeps the calls that may take any revision from those that a certain call takes. */
    private List<List<Transition>> reserved(List<List<Transition>> pinned, Location revision) {
        Predicate<Transition> advances = transition -> transition.writes().stream().anyMatch(write -> write.location().contains(revision));
        Set<Term> taken = IntStream.range(0, calls.size())
                .filter(call -> !history.isPending(call) || !pinned.get(call).equals(calls.get(call))).mapToObj(pinned::get)
                .filter(call -> call.stream().allMatch(advances)).flatMap(List::stream)
                .flatMap(each -> Stream.ofNullable(each.required(revision))).collect(Collectors.toSet());
        Guard free = new Guard(new Applied("reserved", values -> BoolValue.of(taken.contains(new Known(values.get(0)))),
                List.of(new At(revision))), false);
        return pinned.stream().map(call -> call.stream().map(each -> !advances.test(each) || each.required(revision) != null ? each
                : new Transition(Stream.concat(Stream.of(free), each.guards().stream()).toList(), each.writes())).toList()).toList();
    }

    private static Transition narrowed(Transition transition, Map<Write, Map<Location, Term>> read) {
        Map<Location, Term> seen = fields(transition).flatMap(write -> Stream.ofNullable(read.get(write))).findFirst().orElse(Map.of());
        List<Guard> guards = new ArrayList<>(transition.guards());
        fields(transition).forEach(write -> {
            Term.Sum sum = write.value() instanceof Term.Sum own ? own : new Term.Sum(write.value(), IntValue.of(0));
            // The counter itself may have moved on before the read.
            if (sum.base() instanceof At counter && !counter.location().equals(write.location())
                    && seen.get(write.location()) instanceof Known known && known.value() instanceof IntValue total) {
                guards.add(new Guard(new Equal(counter, new Known(total.minus(sum.amount()))), true));
            }
        });
        return new Transition(guards, transition.writes());
    }

    private static Stream<Write> fields(Transition transition) {
        return transition.writes().stream().flatMap(Write::fields);
    }
}
