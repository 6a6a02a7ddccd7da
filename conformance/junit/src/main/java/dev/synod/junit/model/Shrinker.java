package dev.synod.junit.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Removes calls from a failed run for as long as it fails in the same way. */
@NullMarked
final class Shrinker {
    private static final int PAIRS_UP_TO = 40;
    private static final int MAX_ATTEMPTS = 5_000;

    private final DrivenModel model;
    private int attempts;

    Shrinker(DrivenModel model) {
        this.model = model;
    }

    Failure shrink(Failure failure) {
        Failure smallest = failure;
        for (Optional<Failure> next = smaller(smallest); next.isPresent(); next = smaller(smallest)) {
            smallest = next.get();
        }
        return smallest;
    }

    private Optional<Failure> smaller(Failure failure) {
        return shorter(failure.calls()).takeWhile(calls -> attempts++ < MAX_ATTEMPTS).map(calls -> Execution.attempt(model, calls))
                .filter(Objects::nonNull).filter(found -> found.kind().equals(failure.kind())).findFirst();
    }

    /** Returns the sequences without one block of calls, largest first, and then those without two calls. The first call stays. */
    static Stream<List<Call>> shorter(List<Call> calls) {
        int size = calls.size();
        Stream<List<Call>> blocks = IntStream.iterate(size - 1, length -> length > 0, length -> length > 8 ? length / 2 : length - 1)
                .boxed().flatMap(length -> IntStream.iterate(1, from -> from < size, from -> from + (length > 8 ? length : 1))
                        .mapToObj(from -> without(calls, from, Math.min(size, from + length))));
        Stream<List<Call>> pairs = IntStream.range(1, size > PAIRS_UP_TO ? 1 : size).boxed()
                .flatMap(first -> IntStream.range(first + 2, size)
                        .mapToObj(second -> without(without(calls, second, second + 1), first, first + 1)));
        return Stream.concat(blocks, pairs);
    }

    private static List<Call> without(List<Call> calls, int from, int to) {
        List<Call> rest = new ArrayList<>(calls);
        rest.subList(from, to).clear();
        return rest;
    }
}
