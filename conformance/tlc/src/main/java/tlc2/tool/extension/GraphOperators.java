package tlc2.tool.extension;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import tlc2.util.FP64;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/** Reachability in graphs, their DOT text, and the causal order of a log. */
@NullMarked
final class GraphOperators {
    private GraphOperators() {
    }

    static List<Operator> operators() {
        List<Operator> operators = new ArrayList<>();
        for (String module : List.of("Graphs", "UndirectedGraphs")) {
            boolean directed = module.equals("Graphs");
            operators.add(Operator.defined(module, "SimplePath", 1, call -> new Graph(call, 0, directed).simplePaths()));
            operators.add(Operator.defined(module, "AreConnectedIn", 3,
                    call -> Call.bool(new Graph(call, 2, directed).reached(call.value(0)).contains(call.value(1)))));
        }
        operators.add(Operator.defined("UndirectedGraphs", "ConnectedComponents", 1, call -> {
            Graph graph = new Graph(call, 0, false);
            return Call.setOf(graph.nodes.stream().map(node -> Call.setOf(graph.reached(node))).toList());
        }));
        operators.add(Operator.constant("GraphViz", "DotDiGraph", 3, GraphOperators::dot));
        operators.add(Operator.defined("VectorClocks", "CausalOrder", 4, GraphOperators::causalOrder));
        return operators;
    }

    private static Value causalOrder(Call call) {
        List<Value> log = call.sequence(0);
        long[] weights = log.stream().map(entry -> call.apply(1, entry))
                .mapToLong(clock -> call.domain(clock).stream().mapToLong(node -> call.integer(call.at(clock, node))).sum()).toArray();
        return Call.tuple(IntStream.range(0, log.size()).boxed().sorted(Comparator.comparingLong(index -> weights[index]))
                .map(log::get).toList());
    }

    private static Value dot(Call call) {
        StringBuilder text = new StringBuilder("digraph MyGraph {");
        for (Value node : call.set(call.field(call.value(0), "node"))) {
            text.append(node.fingerPrint(FP64.New())).append("[label=").append(call.apply(1, node)).append("];");
        }
        for (Value edge : call.set(call.field(call.value(0), "edge"))) {
            text.append(call.sequence(edge).stream().limit(2).map(end -> Long.toString(end.fingerPrint(FP64.New())))
                    .collect(Collectors.joining("->"))).append("[label=").append(call.apply(2, edge)).append("];");
        }
        return new StringValue(text.append('}').toString());
    }

    /** A graph whose edges are pairs, or sets if it is undirected. */
    private static final class Graph {
        private final List<Value> nodes;
        private final Value edges;
        private final boolean directed;

        Graph(Call call, int argument, boolean directed) {
            this.nodes = call.set(call.field(call.value(argument), "node"));
            this.edges = Call.setOf(call.set(call.field(call.value(argument), "edge"))).normalize();
            this.directed = directed;
        }

        private List<Value> successors(Value from, List<Value> except) {
            return nodes.stream().filter(to -> !except.contains(to)
                    && edges.member(directed ? Call.tuple(List.of(from, to)) : Call.setOf(List.of(from, to)))).toList();
        }

        List<Value> reached(Value from) {
            List<Value> found = new ArrayList<>(nodes.contains(from) ? List.of(from) : List.of());
            for (int next = 0; next < found.size(); next++) {
                found.addAll(successors(found.get(next), found));
            }
            return found;
        }

        Value simplePaths() {
            List<List<Value>> paths = new ArrayList<>(nodes.stream().map(node -> List.of(node)).toList());
            for (int next = 0; next < paths.size(); next++) {
                List<Value> path = paths.get(next);
                for (Value node : successors(path.get(path.size() - 1), path)) {
                    paths.add(Stream.concat(path.stream(), Stream.of(node)).toList());
                }
            }
            return Call.setOf(paths.stream().map(Call::tuple).toList());
        }
    }
}
