package dev.synod.replay.history;

import dev.synod.replay.history.Configurations.Configuration;
import dev.synod.replay.history.Configurations.Guide;
import dev.synod.replay.history.Sequential.Lookahead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Narrows a {@link FrontierSearch} to the configurations that fit the later responses best, and so makes it a guess. It starts without
 * pending calls. Where it stalls, it goes back some events, and keeps more configurations and longer detours until it is past that place.
 */
@NullMarked
final class Beam<S> implements Guide<S> {
    private static final int BACK = 12;

    private final History history;
    private final Lookahead<S> lookahead;
    /** The frontier before each event. */
    private final List<List<Configuration<S>>> frontiers = new ArrayList<>();
    private final Map<S, Integer> penalties = new HashMap<>();
    private Linearizability.No<S> furthest = new Linearizability.No<>(-1, List.of());
    private int level;
    private int event;

    Beam(History history, Lookahead<S> lookahead) {
        this.history = history;
        this.lookahead = lookahead;
    }

    /** Goes on until it has a linearization; null once it has gone back so often from one event, or the effort is exhausted. */
    @Nullable Linearized<S> run(int retries, Effort effort) {
        while (level <= retries) {
            int from = level == 0 ? event : Math.max(0, Math.min(event, furthest.event() - (BACK << level - 1)));
            FrontierSearch<S> search = new FrontierSearch<>(history, lookahead.specification(), effort, this);
            Linearizability<S> verdict = from == 0 ? search.run() : search.resume(from, frontiers.get(from));
            if (!(verdict instanceof Linearizability.No<S> stalled)) {
                return verdict instanceof Linearizability.Yes<S> yes ? yes.order() : null;
            }
            furthest = stalled.event() > furthest.event() ? stalled : furthest;
            level++;
        }
        return null;
    }

    /** Returns the latest response at which it has stalled, with an order up to it. */
    Linearizability.No<S> furthest() {
        return furthest;
    }

    @Override
    public void at(int next, List<Configuration<S>> frontier) {
        event = next;
        level = event > furthest.event() ? 0 : level;
        frontiers.subList(event, frontiers.size()).clear();
        frontiers.add(frontier);
        penalties.clear();
    }

    @Override
    public int width() {
        return 2 << Math.max(0, level - 1);
    }

    @Override
    public int longestDetour() {
        return level;
    }

    @Override
    public int cost(S state, Usage usage) {
        return usage.cost * Lookahead.CALL / 2 + penalties.computeIfAbsent(state, unseen -> lookahead.penalty().applyAsInt(state, event));
    }
}
