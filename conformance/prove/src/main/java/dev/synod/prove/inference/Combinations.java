package dev.synod.prove.inference;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Cartesian products of bounded size. */
@NullMarked
final class Combinations {
    private static final int MOST = 300;

    private Combinations() {
    }

    /** Returns the ways to take one of each list. If there are too many, the longest lists lose their last elements. */
    static <T> List<List<T>> of(List<List<T>> choices) {
        int longest = choices.stream().mapToInt(List::size).max().orElse(0);
        while (count(choices, longest) > MOST) {
            longest--;
        }
        List<List<T>> all = List.of(List.of());
        for (List<T> choice : choices) {
            List<T> next = choice.subList(0, Math.min(longest, choice.size()));
            all = all.stream().flatMap(some -> next.stream().map(one -> Stream.concat(some.stream(), Stream.of(one)).toList())).toList();
        }
        return all;
    }

    private static <T> double count(List<List<T>> choices, int longest) {
        return choices.stream().mapToDouble(choice -> Math.min(longest, choice.size())).reduce(1, (a, b) -> a * b);
    }
}
