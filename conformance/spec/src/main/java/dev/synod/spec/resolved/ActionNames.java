package dev.synod.spec.resolved;

import dev.synod.spec.resolved.NextRelation.Call;
import dev.synod.spec.resolved.NextRelation.Disjunct;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Names each disjunct after the outermost definition on its path that is not a group of actions.
 *
 * <p>A group has different alternatives, one of which is a definition that is reached in no other way. So
 * {@code Client == Send \/ Receive} is a group, while {@code Start == Move(1, 2)} and {@code Stop == Move(1, 0) \/ Move(2, 0)} are actions.
 */
@NullMarked
final class ActionNames {
    /** For the definitions on each path, outermost first, the call that names it. */
    private final Map<List<String>, Call> actions = new HashMap<>();
    /** For each definition, the different ways in which the paths go on from it. */
    private final Map<String, Set<List<String>>> alternatives = new HashMap<>();
    /** For each definition, those that come before it on all of its paths. */
    private final Map<String, Set<String>> dominators = new HashMap<>();

    /** Takes all disjuncts of a relation. */
    ActionNames(List<Disjunct> disjuncts) {
        disjuncts.forEach(disjunct -> note(definitions(disjunct)));
        for (Disjunct disjunct : disjuncts) {
            List<Call> calls = calls(disjunct);
            if (!calls.isEmpty()) {
                actions.put(definitions(disjunct),
                        calls.stream().filter(call -> !isGroup(call.operator().name())).findFirst().orElse(calls.get(calls.size() - 1)));
            }
        }
    }

    private void note(List<String> path) {
        for (int i = 0; i < path.size(); i++) {
            List<String> before = path.subList(0, i);
            alternatives.computeIfAbsent(path.get(i), name -> new HashSet<>()).add(path.subList(i + 1, path.size()));
            dominators.computeIfAbsent(path.get(i), name -> new HashSet<>(before)).retainAll(before);
        }
    }

    /** A relation that a model wraps or instantiates is a group even if it has one action. */
    private boolean isGroup(String definition) {
        return definition.equals("Next") || definition.endsWith("!Next") || alternatives.getOrDefault(definition, Set.of()).size() > 1
                && dominators.values().stream().anyMatch(before -> before.contains(definition));
    }

    /** Returns a disjunct with its action's name. One that was divided further, down to a nested action, keeps the name of that. */
    Disjunct named(Disjunct disjunct) {
        Call action = actions.get(definitions(disjunct));
        return action == null ? disjunct
                : new Disjunct(disjunct.index(), action.name(), disjunct.names(), disjunct.path(), disjunct.body(), disjunct.inner());
    }

    private static List<Call> calls(Disjunct disjunct) {
        return disjunct.path().stream().filter(Call.class::isInstance).map(Call.class::cast).toList();
    }

    private static List<String> definitions(Disjunct disjunct) {
        return calls(disjunct).stream().map(call -> call.operator().name()).toList();
    }
}
