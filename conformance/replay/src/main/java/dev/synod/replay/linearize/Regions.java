package dev.synod.replay.linearize;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Divides what some calls change into disjoint locations, the regions. Calls that use no common region commute. */
@NullMarked
final class Regions {
    private final List<Location> regions;
    private final Map<Location, Integer> numbers = new HashMap<>();
    /** The regions within each larger location. */
    private final Map<Location, BitSet> within = new HashMap<>();

    Regions(List<List<Transition>> calls) {
        regions = outermost(calls.stream().flatMap(List::stream).flatMap(transition -> transition.writes().stream())
                .map(write -> write.location().plain()));
        for (Location region : regions) {
            region.prefixes().limit(region.depth())
                    .forEach(outer -> within.computeIfAbsent(outer, none -> new BitSet()).set(numbers.size()));
            numbers.put(region, numbers.size());
        }
    }

    /** Returns the locations that lie within no other one. */
    static List<Location> outermost(Stream<Location> locations) {
        Set<Location> all = locations.collect(Collectors.toCollection(LinkedHashSet::new));
        return all.stream().filter(location -> location.prefixes().limit(location.depth()).noneMatch(all::contains)).toList();
    }

    List<Location> all() {
        return regions;
    }

    /** Returns the numbers of the regions that overlap with some locations. */
    BitSet of(Stream<Location> locations) {
        BitSet found = new BitSet();
        locations.forEach(location -> {
            location.prefixes().flatMap(outer -> Stream.ofNullable(numbers.get(outer))).forEach(found::set);
            Optional.ofNullable(within.get(location)).ifPresent(found::or);
        });
        return found;
    }

    BitSet of(List<Transition> call) {
        return of(call.stream().flatMap(Transition::locations));
    }

    /** Returns a number for each call, such that calls with different numbers use no common region. */
    int[] components(List<List<Transition>> calls) {
        int[] leaders = IntStream.range(0, regions.size()).toArray();
        int[] first = new int[calls.size()];
        for (int call = 0; call < first.length; call++) {
            BitSet used = of(calls.get(call));
            int own = used.nextSetBit(0);
            first[call] = own;
            used.stream().forEach(region -> leaders[leader(leaders, region)] = leader(leaders, own));
        }
        return Arrays.stream(first).map(region -> region < 0 ? -1 : leader(leaders, region)).toArray();
    }

    private static int leader(int[] leaders, int region) {
        int at = region;
        while (leaders[at] != at) {
            leaders[at] = leaders[leaders[at]];
            at = leaders[at];
        }
        return at;
    }
}
