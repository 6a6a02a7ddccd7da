package dev.synod.engine.liveness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds strongly connected components of a product without some of its edges (Tarjan, 1972), without recursion. */
@NullMarked
final class Components {
    private static final int DONE = Integer.MAX_VALUE;

    private final Product product;
    private final BitSet removed = new BitSet();
    /** The set that each node was last selected for. */
    private final int[] selection;
    private int selected;
    private final int[] index;
    private final int[] low;
    private final int[] nextEdge;

    Components(Product product) {
        this.product = product;
        selection = new int[product.size()];
        index = new int[product.size()];
        low = new int[product.size()];
        nextEdge = new int[product.size()];
    }

    /** Restricts the graph to some nodes. */
    void select(int[] nodes) {
        selected++;
        for (int node : nodes) {
            selection[node] = selected;
        }
    }

    /** Returns whether an edge of a selected node leads to one, and was not removed. */
    boolean isInside(int edge) {
        return selection[product.target(edge)] == selected && !removed.get(edge);
    }

    void remove(int edge) {
        removed.set(edge);
    }

    /** Returns the components among some nodes that have a cycle. Each is sorted, and they are sorted by their first nodes. */
    List<int[]> of(int[] nodes) {
        select(nodes);
        for (int node : nodes) {
            index[node] = 0;
        }
        List<int[]> found = new ArrayList<>();
        Ints path = new Ints();
        Ints open = new Ints();
        for (int root : nodes) {
            if (index[root] == 0) {
                enter(root, path, open);
            }
            while (path.size() > 0) {
                int node = path.get(path.size() - 1);
                if (nextEdge[node] == product.firstEdge(node + 1)) {
                    leave(path, open, found);
                } else if (isInside(nextEdge[node]++)) {
                    int target = product.target(nextEdge[node] - 1);
                    if (index[target] == 0) {
                        enter(target, path, open);
                    } else {
                        low[node] = Math.min(low[node], index[target]);
                    }
                }
            }
        }
        found.sort(Comparator.comparingInt(component -> component[0]));
        return found;
    }

    /** A node's index is its height on the stack of open nodes, from 1. */
    private void enter(int node, Ints path, Ints open) {
        path.add(node);
        open.add(node);
        index[node] = open.size();
        low[node] = open.size();
        nextEdge[node] = product.firstEdge(node);
    }

    private void leave(Ints path, Ints open, List<int[]> found) {
        int node = path.removeLast();
        if (low[node] < index[node]) {
            int parent = path.get(path.size() - 1);
            low[parent] = Math.min(low[parent], low[node]);
            return;
        }
        int[] component = open.removeFrom(index[node] - 1);
        for (int member : component) {
            index[member] = DONE;
        }
        if (component.length > 1 || hasLoop(node)) {
            Arrays.sort(component);
            found.add(component);
        }
    }

    private boolean hasLoop(int node) {
        for (int edge = product.firstEdge(node); edge < product.firstEdge(node + 1); edge++) {
            if (product.target(edge) == node && isInside(edge)) {
                return true;
            }
        }
        return false;
    }
}
