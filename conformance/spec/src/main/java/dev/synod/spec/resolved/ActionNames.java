package dev.synod.spec.resolved;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Names each disjunct after the outermost definition on its path that is not a group of actions.
 *
 * <p>A group applies several definitions, or has different alternatives of which one is a definition reached in no other way. So
 * {@code Client == Send \/ Receive} is a group, while {@code Start == Move(1, 2)} and {@code Stop == Move(1, 0) \/ Move(2, 0)} are actions.
 * A group still names the alternatives in which it applies a shared helper, as in {@code Cancel == Move(1, 0) \/ Kill}.
 */
@NullMarked
final class ActionNames {
    private final Set<List<String>> paths;
    /** For each definition, the different ways in which the paths go on from it. */
    private final Map<String, Set<List<String>>> alternatives = new HashMap<>();
    /** For each definition, those that come before it on all of its paths. */
    private final Map<String, Set<String>> dominators = new HashMap<>();
    /** For each definition, those that it applies directly. */
    private final Map<String, Set<String>> callees = new HashMap<>();
    private final Set<String> specialized;

    /**
     * Analyses a relation.
     *
     * @param paths       the names of the definitions on the path to each disjunct, outermost first
     * @param specialized the definitions that get an argument other than a quantified identifier or a parameter
     */
    ActionNames(List<List<String>> paths, Set<String> specialized) {
        this.specialized = specialized;
        this.paths = Set.copyOf(paths);
        paths.forEach(this::note);
    }

    private void note(List<String> path) {
        for (int i = 0; i < path.size(); i++) {
            List<String> before = path.subList(0, i);
            alternatives.computeIfAbsent(path.get(i), name -> new HashSet<>()).add(path.subList(i + 1, path.size()));
            dominators.computeIfAbsent(path.get(i), name -> new HashSet<>(before)).retainAll(before);
            if (i > 0) {
                callees.computeIfAbsent(path.get(i - 1), name -> new HashSet<>()).add(path.get(i));
            }
        }
    }

    /** A relation that a model wraps or instantiates is a group even if it has one action. */
    private static boolean isRelation(String definition) {
        return definition.equals("Next") || definition.endsWith("!Next");
    }

    /** Several shared definitions in one group are its actions, unless another action consists of one of them. */
    private boolean isHelper(String group, String callee) {
        return isShared(callee) && (callees.containsValue(Set.of(callee))
                || callees.getOrDefault(group, Set.of()).stream().filter(this::isShared).count() == 1);
    }

    private boolean isShared(String definition) {
        return specialized.contains(definition) && callees.getOrDefault(definition, Set.of()).size() <= 1
                && callees.values().stream().filter(applied -> applied.contains(definition)).count() > 1;
    }

    private boolean isGroup(String definition) {
        return callees.getOrDefault(definition, Set.of()).size() > 1 || alternatives.getOrDefault(definition, Set.of()).size() > 1
                && dominators.values().stream().anyMatch(before -> before.contains(definition));
    }

    /** Returns the index of the action on a path. One that goes on to a nested action has the name of that. */
    int action(List<String> path) {
        int last = path.size() - 1;
        int at = paths.contains(path) ? 0 : last;
        while (at < last && (isRelation(path.get(at)) || isGroup(path.get(at)) && !isHelper(path.get(at), path.get(at + 1)))) {
            at++;
        }
        return at;
    }
}
