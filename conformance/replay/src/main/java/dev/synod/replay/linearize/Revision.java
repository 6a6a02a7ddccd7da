package dev.synod.replay.linearize;

import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.IntValue;
import dev.synod.replay.linearize.Term.Absent;
import dev.synod.replay.linearize.Term.At;
import dev.synod.replay.linearize.Term.Known;
import dev.synod.replay.linearize.Transition.Write;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A number in the state that no call lowers, such as the revision of a store or a fencing token.
 *
 * @param limits for each call, the greatest value at which it is enabled; the greatest long if none is known
 */
@NullMarked
record Revision(Location location, List<Long> limits) {
    /** Returns the one for which most calls need a certain value; empty if there is none. */
    static Optional<Revision> of(List<List<Transition>> calls) {
        Map<Location, Long> needed = calls.stream().flatMap(List::stream).flatMap(transition -> transition.reads().distinct()
                        .filter(location -> number(transition.required(location)) != null))
                .collect(Collectors.groupingBy(location -> location, LinkedHashMap::new, Collectors.counting()));
        return needed.entrySet().stream().sorted(Map.Entry.<Location, Long>comparingByValue().reversed()).limit(8).map(Map.Entry::getKey)
                .filter(location -> calls.stream().flatMap(List::stream).allMatch(transition -> neverLowers(transition, location)))
                .findFirst().map(location -> new Revision(location, calls.stream().map(call -> limit(call, location)).toList()));
    }

    /** Returns the value in a state; the least long if it is absent. */
    long in(Term.Store store) {
        try {
            return store.at(location) instanceof IntValue value && value.isSmall() ? value.value() : Long.MIN_VALUE;
        } catch (EvalException e) {
            return Long.MIN_VALUE;
        }
    }

    private static long limit(List<Transition> call, Location location) {
        return call.stream().mapToLong(transition -> Objects.requireNonNullElse(number(transition.required(location)), Long.MAX_VALUE))
                .max().orElse(Long.MAX_VALUE);
    }

    private static boolean neverLowers(Transition transition, Location location) {
        for (Write write : transition.writes()) {
            if (write.location().contains(location) && !wasAbsent(transition, location)) {
                Term next = write.value().part(write.location(), location);
                Long before = number(transition.required(location));
                Long after = number(next);
                boolean adds = next instanceof Term.Sum sum && sum.base().equals(new At(location)) && sum.amount().toBig().signum() > 0;
                if (!adds && !next.equals(new At(location)) && (before == null || after == null || after < before)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean wasAbsent(Transition transition, Location location) {
        return location.prefixes().anyMatch(outer -> transition.required(outer) instanceof Absent);
    }

    private static @Nullable Long number(@Nullable Term term) {
        return term instanceof Known known && known.value() instanceof IntValue value && value.isSmall() ? value.value() : null;
    }
}
