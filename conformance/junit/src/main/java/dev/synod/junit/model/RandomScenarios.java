package dev.synod.junit.model;

import dev.synod.engine.State;
import dev.synod.runtime.system.Chance;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Generates one scenario from the specification. It adds one call at a time, and keeps it if the scenario remains usable. */
@NullMarked
final class RandomScenarios {
    private static final int MOST_BEFORE = 4;
    private static final int MOST_AFTER = 2;
    private static final int ATTEMPTS = 12;
    /** How often a call may be one that is refused in every interleaving. */
    private static final double DISABLED = 0.3;

    private final DrivenModel model;
    private final Chance chance;
    private final RandomCalls random;
    private Scenario scenario;
    private Interleavings interleavings;

    private RandomScenarios(DrivenModel model, Chance chance, int threads) {
        this.model = model;
        this.chance = chance;
        random = new RandomCalls(model, chance);
        List<Call> starts = model.transitions.enabled(List.of(), true);
        scenario = Scenario.empty(starts.get(chance.below(starts.size())), threads);
        interleavings = new Interleavings(model, scenario);
    }

    /** Returns a scenario with at most so many threads, each of which makes at most so many calls. */
    static Scenario next(DrivenModel model, Chance chance, int threads, int calls) {
        RandomScenarios growing = new RandomScenarios(model, chance, threads);
        for (int i = chance.below(MOST_BEFORE + 1); i > 0; i--) {
            growing.extend(Scenario.BEFORE);
        }
        for (int round = 0; round < calls; round++) {
            for (int thread = 1; thread <= threads; thread++) {
                // Short threads leave fewer interleavings, and finish in more of them.
                if (round == 0 || growing.scenario.parts().get(thread).isEmpty() || chance.happens(0.7)) {
                    growing.extend(thread);
                }
            }
        }
        for (int i = 0; i < MOST_AFTER; i++) {
            growing.extend(growing.scenario.after());
        }
        return growing.scenario.compact();
    }

    private void extend(int part) {
        List<State> states = interleavings.atEndOf(part);
        List<Call> candidates = new ArrayList<>();
        for (int i = 0; i < ATTEMPTS && !states.isEmpty(); i++) {
            State state = states.get(chance.below(states.size()));
            List<Call> enabled = model.transitions.enabled(List.of(state), true);
            List<Call> callable = model.guards.callable(state, true);
            boolean disabled = i == 0 && callable.size() > enabled.size() && (enabled.isEmpty() || chance.happens(DISABLED));
            (disabled ? callable : enabled).stream()
                    .filter(call -> !candidates.contains(call)).forEach(candidates::add);
        }
        candidates.removeIf(call -> !scenario.plus(part, call).hasOwnCallers(model.driver));
        for (int i = 0; i < ATTEMPTS && !candidates.isEmpty(); i++) {
            Call call = random.among(candidates);
            Interleavings longer = new Interleavings(model, scenario.plus(part, call));
            if (longer.problem() == null) {
                scenario = scenario.plus(part, call);
                interleavings = longer;
                return;
            }
            candidates.remove(call);
        }
    }
}
