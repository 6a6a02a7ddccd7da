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
 * <p>A group has different alternatives, one of which is a definition that is reached in no other way. So
 * {@code Client == Send \/ Receive} is a group, while {@code Start == Move(1, 2)} and {@code Stop == Move(1, 0) \/ Move(2, 0)} are actions.
 */
@NullMarked
final class ActionNames {
    private final Set<List<String>> paths;
    /** For each definition, the different ways in which the paths go on from it. */
    private final Map<String, Set<List<String>>> alternatives = new HashMap<>();
    /** For each definition, those that come before it on all of its paths. */
    private final Map<String, Set<String>> dominators = new HashMap<>();

    /** Takes the names of the definitions on the path to each disjunct, outermost first. */
    ActionNames(List<List<String>> paths) {
        this.paths = Set.copyOf(paths);
        paths.forEach(this::note);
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

    /** Returns the index of the action on a path. One that goes on to a nested action has the name of that. */
    int action(List<String> path) {
        int last = path.size() - 1;
        return paths.contains(path) ? (int) path.stream().limit(last).takeWhile(this::isGroup).count() : last;
    }
}
