package dev.synod.replay.linearize;

import dev.synod.engine.value.EvalException;
import dev.synod.replay.history.Sequential;
import dev.synod.replay.linearize.Term.At;
import dev.synod.replay.linearize.Term.Equal;
import dev.synod.replay.linearize.Transition.Guard;
import dev.synod.replay.linearize.Transition.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An abstraction that keeps only some locations, such as one key of a store and its revision. Guards on other locations count as true, so
 * it allows all that the specification does. A state has the value of each location.
 */
@NullMarked
final class Projection implements Sequential<List<Term>> {
    private static final int MOST_LOCATIONS = 4;

    private final List<Location> kept;
    private final List<Term> initial;
    private final List<List<Transition>> calls;

    private Projection(List<Location> kept, Term.Store initial, List<List<Transition>> whole) {
        this.kept = kept;
        this.initial = kept.stream().map(location -> Term.of(initial.at(location))).toList();
        calls = whole.stream().map(call -> call.stream().flatMap(this::projected).distinct().toList()).toList();
    }

    /** Returns the projection on some locations and those from which they are computed; empty if these are too many or not known. */
    static Optional<Projection> on(List<Location> locations, Term.Store initial, List<List<Transition>> whole) {
        Projection projection;
        try {
            projection = new Projection(locations, initial, whole);
        } catch (EvalException e) {
            return Optional.empty();
        }
        List<Write> writes = projection.calls.stream().flatMap(List::stream).flatMap(each -> each.writes().stream()).toList();
        if (locations.size() > MOST_LOCATIONS || writes.stream().anyMatch(write -> write.location().isAny() || !write.value().isExact())) {
            return Optional.empty();
        }
        List<Location> needed = Regions.outermost(Stream.concat(locations.stream(), writes.stream().flatMap(each -> each.value().reads())));
        return needed.equals(locations) ? Optional.of(projection) : on(needed, initial, whole);
    }

    private int indexOf(Location location) {
        int index = kept.size() - 1;
        while (index >= 0 && !kept.get(index).contains(location)) {
            index--;
        }
        return index;
    }

    private Stream<Transition> projected(Transition transition) {
        List<Guard> guards = transition.guards().stream().flatMap(this::projected).toList();
        List<List<Write>> ways = List.of(List.of());
        for (Write write : transition.writes()) {
            for (Location location : kept) {
                if (location.contains(write.location())) {
                    ways = followedBy(ways, write);
                } else if (write.location().contains(location)) {
                    List<List<Write>> hit = followedBy(ways, new Write(location, write.value().part(write.location(), location)));
                    ways = write.location().isAny() ? Stream.concat(ways.stream(), hit.stream()).toList() : hit;
                }
            }
        }
        return ways.stream().map(writes -> new Transition(guards, writes));
    }

    private Stream<Guard> projected(Guard guard) {
        if (guard.condition().reads().allMatch(location -> indexOf(location) >= 0)) {
            return guard.condition().isExact() ? Stream.of(guard) : Stream.of();
        } else if (guard.truth() && guard.condition() instanceof Equal equal && equal.left() instanceof At whole
                && guard.compared(whole.location()) != null) {
            return kept.stream().filter(whole.location()::contains)
                    .map(location -> new Guard(new Equal(new At(location), equal.right().part(whole.location(), location)), true));
        }
        return Stream.of();
    }

    private static List<List<Write>> followedBy(List<List<Write>> ways, Write last) {
        return ways.stream().map(writes -> Stream.concat(writes.stream(), Stream.of(last)).toList()).toList();
    }

    List<List<Transition>> calls() {
        return calls;
    }

    Term.Store store(List<Term> state) {
        return location -> {
            int index = indexOf(location);
            return location.in(state.get(index).in(none -> null), kept.get(index).depth());
        };
    }

    @Override
    public List<List<Term>> initial() {
        return List.of(initial);
    }

    @Override
    public Object kind(int call) {
        return calls.get(call);
    }

    @Override
    public List<List<Term>> after(List<Term> state, int call) {
        Term.Store before = store(state);
        List<List<Term>> found = new ArrayList<>(1);
        for (Transition transition : calls.get(call)) {
            if (transition.obstacle(before) == null) {
                List<Term> next = new ArrayList<>(state);
                transition.writes().forEach(write -> apply(write, before, next));
                found.add(next);
            }
        }
        return found;
    }

    private void apply(Write write, Term.Store before, List<Term> next) {
        int index = indexOf(write.location());
        try {
            next.set(index, Term.of(write.location().with(next.get(index).in(before), kept.get(index).depth(), write.value().in(before))));
        } catch (EvalException e) {
            throw new Undecidable(e);
        }
    }
}
