package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.ForkingProgram;
import dev.synod.engine.model.Model;
import dev.synod.engine.packed.Layout;
import dev.synod.engine.packed.Packer;
import dev.synod.engine.packed.Shape;
import dev.synod.engine.packed.ShapeInference;
import dev.synod.engine.tree.Budgets;
import dev.synod.engine.tree.Formula;
import dev.synod.engine.tree.Roots;
import dev.synod.engine.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The layout of a search's states and the roots of its trees, which its threads share. */
@NullMarked
final class Packing {
    final Layout layout;
    final Budgets budgets;
    private final Map<String, Roots> roots = new HashMap<>();

    Packing(List<Shape> shapes, Budgets budgets) {
        this.layout = new Layout(shapes, budgets.words(), budgets.tableBytes());
        this.budgets = budgets;
    }

    /** Returns the packing that some states suggest, under the permutations of a symmetry. */
    static Packing of(Model model, List<State> states, List<Map<Value, Value>> group, Budgets budgets) {
        List<Set<Value>> sample = new Sample(model, states).values;
        Packing packing = new Packing(new ShapeInference(group, budgets.fewValues()).shapes(sample, budgets.words()), budgets);
        Packer.enter(packing.layout, sample);
        return packing;
    }

    /** Returns the roots of the formulas that all threads know by one name. */
    synchronized Roots roots(String name, List<Formula> formulas, ForkingProgram.Aim aim, boolean ofSteps, Evaluator evaluator) {
        return roots.computeIfAbsent(name, key -> new Roots(layout, formulas, aim, ofSteps, evaluator.watch()));
    }
}
