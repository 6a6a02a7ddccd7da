package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.compile.Anomalies;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.packed.StoredValue;
import dev.synod.engine.packed.Unpackable;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The values of each variable in some states and on random walks from them, which reach deeper than the start of a search. */
@NullMarked
final class Sample {
    private static final long SEED = 1;
    private static final int KNOWN_STATES = 300;
    private static final int LONGEST_WALK = 80;
    private static final int MOST_STEPS = 300;
    private static final int MOST_SUCCESSORS = 3_000;
    private static final Duration LONGEST = Duration.ofSeconds(2);

    final List<Set<Value>> values = new ArrayList<>();

    private final Model model;
    private final ModelEvaluator steps;
    private final Random random = new Random(SEED);
    private int stepsLeft;
    private int successorsLeft = MOST_SUCCESSORS;

    Sample(Model model, List<State> known) {
        this.model = model;
        steps = new ModelEvaluator(model);
        steps.evaluator().watch().checkModel(new Anomalies());
        steps.evaluator().watch().limit(LONGEST.toNanos());
        stepsLeft = Math.min(MOST_STEPS, known.size());
        for (int i = 0; i < model.engine().variables().size(); i++) {
            values.add(new LinkedHashSet<>());
        }
        try {
            for (int i = 0; i < Math.min(KNOWN_STATES, known.size()); i++) {
                add(known.get(random.nextInt(known.size())));
            }
            while (stepsLeft > 0 && successorsLeft > 0) {
                walk(known.get(random.nextInt(known.size())));
            }
        } catch (LimitException | Unpackable | EvalException e) {
            // A smaller sample is as correct.
        }
    }

    private void add(State state) {
        Value[] all = state.toArray();
        for (int i = 0; i < all.length; i++) {
            if (!values.get(i).contains(all[i])) {
                values.get(i).add(new StoredValue(all[i]).value());
            }
        }
    }

    private void walk(State start) {
        Set<State> path = new HashSet<>();
        for (State at = start; at != null && path.size() < LONGEST_WALK && stepsLeft-- > 0 && successorsLeft > 0; at = next(at, path)) {
            path.add(at);
            steps.evaluator().watch().level(path.size());
        }
    }

    private @Nullable State next(State from, Set<State> path) {
        List<State> successors = new ArrayList<>();
        steps.successors(from, to -> {
            model.requireComplete(to);
            add(to);
            successors.add(to);
            return --successorsLeft == 0;
        });
        while (!successors.isEmpty()) {
            State to = successors.remove(random.nextInt(successors.size()));
            if (!path.contains(to) && steps.allHold(model.constraints(), to, model.engine().unknown())
                    && steps.allHold(model.actionConstraints(), from, to)) {
                return to;
            }
        }
        return null;
    }
}
