package dev.synod.replay.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The verdicts on the calls of each key. If the keys are independent objects, a history is linearizable exactly if each part is (Herlihy
 * and Wing, 1990, Theorem 1).
 *
 * @param <S> the states of a part
 */
@NullMarked
public final class Parts<S> {
    /** The calls of one key, by their numbers in the whole history. Its own history and its verdict number them from 0. */
    public record Part<S>(List<Integer> calls, History history, Linearizability<S> verdict) {
        /** Returns the call, by its number in the whole history, at which a search without success has stopped. */
        public int lastCall() {
            int event = verdict instanceof Linearizability.No<S> no ? no.event() : ((Linearizability.Unknown<S>) verdict).event();
            int call = history.at(Math.min(event, history.events() - 1));
            return calls.get(call < 0 ? ~call : call);
        }
    }

    /** A call of the whole history, with the state of its part after it, and the event after which it takes effect. */
    public record Placed<S>(int call, S state, int event) {}

    private final History whole;
    private final List<Part<S>> parts = new ArrayList<>();

    /** Decides each part. If there are several keys, the history must not have {@linkplain History#hasTies ties}. */
    public Parts(History whole, IntFunction<Object> keys, BiFunction<List<Integer>, History, Linearizability<S>> decide) {
        this.whole = whole;
        Map<Object, List<Integer>> byKey = IntStream.range(0, whole.size()).boxed()
                .collect(Collectors.groupingBy(keys::apply, LinkedHashMap::new, Collectors.toList()));
        for (List<Integer> calls : byKey.values()) {
            History own = byKey.size() == 1 ? whole : whole.of(calls);
            parts.add(new Part<>(calls, own, decide.apply(calls, own)));
        }
    }

    /** Decides the parts without a linearization again, which may be by other histories of the same calls. */
    public void retry(UnaryOperator<Part<S>> decide) {
        parts.replaceAll(part -> part.verdict() instanceof Linearizability.Yes ? part : decide.apply(part));
    }

    /** Returns the number of keys. */
    public int size() {
        return parts.size();
    }

    /** Returns the part that is refuted first, or else the first that is undecided; empty if all are linearizable. */
    public Optional<Part<S>> failure() {
        return parts.stream().filter(part -> !(part.verdict() instanceof Linearizability.Yes))
                .min(Comparator.comparing((Part<S> part) -> part.verdict() instanceof Linearizability.Unknown)
                        .thenComparingInt(part -> whole.end(part.lastCall())));
    }

    /** Returns one order of all calls, if there is no failure. Each takes effect once it and those before it in its part have started. */
    public List<Placed<S>> order() {
        List<Placed<S>> all = new ArrayList<>();
        for (Part<S> part : parts) {
            int event = 0;
            for (Linearized<S> step : ((Linearizability.Yes<S>) part.verdict()).order().prefixes()) {
                if (step.call() >= 0) {
                    int call = part.calls().get(step.call());
                    event = Math.max(event, whole.start(call));
                    all.add(new Placed<>(call, step.state(), event));
                }
            }
        }
        all.sort(Comparator.comparingInt(Placed::event));
        return all;
    }
}
