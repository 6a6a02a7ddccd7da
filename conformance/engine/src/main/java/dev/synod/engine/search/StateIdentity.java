package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.model.Model;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Expr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Computes the fingerprint by which a model tells states apart: that of its view, and the least under its symmetry. */
@NullMarked
public final class StateIdentity {
    private final Model model;
    private final Evaluator evaluator;
    private final ImageHashes images;
    private final boolean symmetric;
    private final List<Map<Value, Value>> group = new ArrayList<>(List.of(Map.of()));

    /** Creates an object for one thread. */
    public StateIdentity(Model model, Evaluator evaluator) {
        this.model = model;
        this.evaluator = evaluator;
        List<Map<Value, Value>> generators = new ArrayList<>();
        for (Expr set : model.symmetry()) {
            SetValue.cast(evaluator.value(set)).forEach(function -> {
                Map<Value, Value> moved = new HashMap<>();
                FunctionValue.cast(function).domain().forEach(key -> moved.put(key, FunctionValue.cast(function).apply(key)));
                generators.add(moved);
            });
        }
        Set<Map<Value, Value>> seen = new HashSet<>(group);
        for (int i = 0; i < group.size(); i++) {
            for (Map<Value, Value> generator : generators) {
                Map<Value, Value> product = new HashMap<>(generator);
                group.get(i).forEach((key, image) -> product.put(key, generator.getOrDefault(image, image)));
                product.entrySet().removeIf(entry -> entry.getKey().equals(entry.getValue()));
                if (seen.add(product)) {
                    group.add(product);
                }
            }
        }
        images = new ImageHashes(group);
        symmetric = group.size() > 1;
    }

    /** Returns the permutations of the symmetry, the identity first. Each maps the values that it moves. */
    List<Map<Value, Value>> group() {
        return group;
    }

    ImageHashes images() {
        return images;
    }

    /** Returns the fingerprint of a complete state. */
    public long of(State state) {
        if (!symmetric && model.view() == null) {
            return state.hash();
        }
        Value[] values = model.view() == null ? state.toArray()
                : new Value[] {evaluator.value(model.view(), model.engine().top(), state, model.engine().unknown())};
        return symmetric ? images.least(values) : new State(values).hash();
    }
}
