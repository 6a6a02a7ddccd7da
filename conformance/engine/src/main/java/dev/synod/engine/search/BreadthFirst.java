package dev.synod.engine.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** A small breadth-first search in memory, over nodes of any type that has {@code equals}. */
@NullMarked
public final class BreadthFirst<T> {
    /** The node from which each was first reached; itself for an initial one. */
    private final Map<T, T> parents = new HashMap<>();
    private final Deque<T> waiting = new ArrayDeque<>();

    /** Starts at some nodes. */
    public BreadthFirst(Collection<T> initial) {
        initial.stream().filter(node -> parents.putIfAbsent(node, node) == null).forEach(waiting::add);
    }

    /** Returns a shortest path to a wanted node. Once so many nodes are known, they are still tested, but no longer expanded. */
    public Optional<List<T>> find(Predicate<T> wanted, Function<T, Collection<T>> successors, int most) {
        while (hasNext()) {
            T node = next();
            if (wanted.test(node)) {
                return Optional.of(pathTo(node));
            } else if (size() < most) {
                expand(node, successors.apply(node));
            }
        }
        return Optional.empty();
    }

    /** Returns whether a known node has not been visited. */
    public boolean hasNext() {
        return !waiting.isEmpty();
    }

    /** Visits the nearest node that has not been visited. */
    public T next() {
        return waiting.remove();
    }

    /** Adds the successors of a node, apart from the known ones. */
    public void expand(T node, Collection<T> successors) {
        successors.stream().filter(next -> parents.putIfAbsent(next, node) == null).forEach(waiting::add);
    }

    /** Returns the number of known nodes. */
    public int size() {
        return parents.size();
    }

    /** Returns a shortest path from an initial node to a node, with both; empty if that node is not known. */
    public List<T> pathTo(T node) {
        List<T> path = new ArrayList<>(parents.containsKey(node) ? List.of(node) : List.of());
        for (T at = node, before = parents.get(at); before != null && !before.equals(at); at = before, before = parents.get(at)) {
            path.add(before);
        }
        Collections.reverse(path);
        return path;
    }
}
