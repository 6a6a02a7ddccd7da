package dev.synod.prove.inference;

import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.Value;
import dev.synod.prove.instance.FiniteInstance;
import dev.synod.prove.instance.Sample;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** A guard or state predicate with types for its holes. TLA+ declares none, so they are found by trial. */
@NullMarked
record TypedGuard(Template template, List<Shape> holes) {
    private static final int PROBES = 400;
    private static final int FEWEST_PROBES = 40;

    /** Returns the typings under which a template is a formula that is defined in reachable states and depends on each hole. */
    static List<TypedGuard> of(Template template, List<Shape> types, List<Sample> reached, Random random) {
        Map<Shape, Map<FiniteInstance, List<Value>>> values = new HashMap<>();
        types.forEach(type -> values.put(type, type.plain.stream().collect(Collectors.groupingBy(seen -> seen.instance().instance(),
                Collectors.mapping(Shape.Seen::value, Collectors.toList())))));
        return Combinations.of(Collections.nCopies(template.arity(), types)).stream()
                .filter(holes -> varies(template, holes.stream().map(values::get).toList(), reached, random))
                .map(holes -> new TypedGuard(template, holes)).toList();
    }

    private static boolean varies(Template template, List<Map<FiniteInstance, List<Value>>> holes, List<Sample> reached, Random random) {
        BitSet matters = new BitSet();
        Set<Value> results = new HashSet<>();
        for (int probe = 0; probe < PROBES; probe++) {
            Sample sample = reached.get(random.nextInt(reached.size()));
            List<List<Value>> choices = holes.stream().map(hole -> hole.getOrDefault(sample.instance(), List.of())).toList();
            if (choices.stream().anyMatch(List::isEmpty)) {
                continue;
            }
            List<Value> arguments = choices.stream().map(some -> some.get(random.nextInt(some.size()))).toList();
            if (!(template.value(sample, arguments) instanceof BoolValue result)) {
                return false;
            }
            results.add(result);
            for (int hole = 0; hole < holes.size(); hole++) {
                List<Value> other = new ArrayList<>(arguments);
                other.set(hole, choices.get(hole).get(random.nextInt(choices.get(hole).size())));
                if (template.value(sample, other) instanceof BoolValue changed && !changed.equals(result)) {
                    matters.set(hole);
                }
            }
            if (probe >= FEWEST_PROBES && results.size() > 1 && matters.cardinality() == holes.size()) {
                return true;
            }
        }
        return false;
    }
}
