package dev.synod.replay.linearize;

import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.replay.linearize.Term.Absent;
import dev.synod.replay.linearize.Term.Applied;
import dev.synod.replay.linearize.Term.At;
import dev.synod.replay.linearize.Term.Equal;
import dev.synod.replay.linearize.Term.Known;
import dev.synod.replay.linearize.Transition.Guard;
import dev.synod.replay.linearize.Transition.Write;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Abstracts a set or a function to the number of its elements. A write that may or may not change that number does either. */
@NullMarked
final class Sizes {
    private final Location set;
    private final Term.Store initial;
    /** How many calls may add each element. */
    private final Map<Location, Long> adders;

    private Sizes(Location set, Term.Store initial, List<List<Transition>> calls) {
        this.set = set;
        this.initial = initial;
        adders = calls.stream().flatMap(call -> call.stream().flatMap(transition -> transition.writes().stream())
                        .filter(write -> !(write.value() instanceof Absent)).map(Write::location).distinct())
                .collect(Collectors.groupingBy(location -> location, Collectors.counting()));
    }

    /** Returns the locations whose size some calls compare with a number. */
    static Stream<Location> counted(Stream<List<Transition>> calls) {
        return calls.flatMap(List::stream).flatMap(transition -> transition.guards().stream())
                .flatMap(guard -> Stream.ofNullable(counted(guard))).distinct();
    }

    private static @Nullable Location counted(Guard guard) {
        if (guard.condition() instanceof Equal equal && equal.right() instanceof Known && equal.left() instanceof Applied size
                && size.name().equals("Cardinality")) {
            Term elements = size.parts().get(0) instanceof Term.Domain domain ? domain.function() : size.parts().get(0);
            return elements instanceof At at ? at.location() : null;
        }
        return null;
    }

    /** Returns the abstraction; empty if some call replaces the whole set, or changes several elements. */
    static Optional<Projection> projection(Location set, Term.Store initial, List<List<Transition>> calls) {
        Sizes sizes = new Sizes(set, initial, calls);
        Value first = initial.at(set) instanceof FunctionValue function ? function.domain() : initial.at(set);
        if (!(first instanceof SetValue elements) || !elements.isEnumerable() || calls.stream().flatMap(List::stream).anyMatch(each ->
                sizes.changes(each).size() > 1 || each.writes().stream().anyMatch(write -> write.location().contains(set)))) {
            return Optional.empty();
        }
        return Projection.on(List.of(set), location -> elements.cardinality(),
                calls.stream().map(call -> call.stream().flatMap(sizes::abstracted).toList()).toList());
    }

    private List<Write> changes(Transition transition) {
        return transition.writes().stream().filter(write -> set.contains(write.location()) && write.location().depth() == set.depth() + 1)
                .toList();
    }

    private Stream<Transition> abstracted(Transition transition) {
        List<Guard> guards = transition.guards().stream().filter(guard -> set.equals(counted(guard)))
                .map(guard -> new Guard(new Equal(new At(set), guard.condition().parts().get(1)), guard.truth())).toList();
        return changes(transition).stream().findFirst().map(write -> differences(transition, write)).orElseGet(() -> IntStream.of(0))
                .mapToObj(amount -> new Transition(guards, amount == 0 ? List.of()
                        : List.of(new Write(set, new Term.Sum(new At(set), IntValue.of(amount))))));
    }

    private IntStream differences(Transition transition, Write write) {
        Location element = write.location();
        int after = write.value() instanceof Absent ? 0 : 1;
        boolean isNew = after == 1 && !adders.containsKey(set.child(Location.Key.ANY)) && adders.getOrDefault(element, 0L) == 1
                && initial.at(element) == null;
        if (isNew || transition.required(element) instanceof Absent) {
            return IntStream.of(after);
        }
        return transition.guards().contains(new Guard(new Equal(new At(element), Absent.ENTRY), false)) ? IntStream.of(after - 1)
                : IntStream.of(after, after - 1);
    }
}
