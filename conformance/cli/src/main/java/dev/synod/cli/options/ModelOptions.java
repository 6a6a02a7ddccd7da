package dev.synod.cli.options;

import dev.synod.explore.explorer.Explorer;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.system.SmallModel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options for a finite model of an algorithm. What is not given is as in the algorithm's own small model. */
public final class ModelOptions {

    @Option(names = "--nodes", paramLabel = "N", description = "The number of nodes.")
    private Integer nodes;

    @Option(names = "--bound", paramLabel = "NAME=SET",
            description = "Replace a definition with a finite set, such as Nat=0..1. Repeatable.")
    private Map<String, String> bounds = new LinkedHashMap<>();

    @Option(names = "--without", paramLabel = "ACTION", description = "Disable this action. Repeatable.")
    private List<String> without = List.of();

    @Option(names = "--at-most", paramLabel = "ACTION=N", description = "Limit how often an action occurs in a behaviour; the count "
            + "becomes part of the state. Repeatable.")
    private Map<String, Integer> atMost = new LinkedHashMap<>();

    @Option(names = "--crashes", paramLabel = "N", description = "The maximum number of crashes in a behaviour; short for --at-most "
            + "with the crash action.")
    private Integer crashes;

    @Option(names = "--constraint", paramLabel = "EXPR", description = "A TLA+ state constraint, like TLC's CONSTRAINT: states that "
            + "violate it are neither counted nor expanded.")
    private String constraint;

    @Option(names = "--symmetry", paramLabel = "SET", description = "A constant set of strings whose elements are interchangeable. TLC "
            + "counts states modulo this symmetry; the explorer visits all states and verifies it. Repeatable.")
    private List<String> symmetry = List.of();

    @Option(names = "--possible", paramLabel = "EXPR", description = "Check that a state satisfying this TLA+ predicate is reachable "
            + "from every state. Repeatable.")
    private List<String> possible = List.of();

    @Option(names = "--option", paramLabel = "NAME=VALUE", description = "An option of the algorithm. If the model sweeps over this "
            + "option, only that instance is explored. Repeatable.")
    private Map<String, String> options = new LinkedHashMap<>();

    /** Returns the model. */
    public SmallModel model(AlgorithmProvider<?, ?> provider) {
        return model(provider, provider.smallModel());
    }

    /** Returns the algorithm's own model with the given options changed. */
    public SmallModel model(AlgorithmProvider<?, ?> provider, SmallModel own) {
        Map<String, String> allOptions = new LinkedHashMap<>(own.options());
        allOptions.putAll(options);
        Map<String, String> allBounds = new LinkedHashMap<>(own.bounds());
        allBounds.putAll(bounds);
        Map<String, List<String>> over = new LinkedHashMap<>(own.over());
        // Of a sweep the one instance is left that was asked for.
        over.replaceAll((option, values) -> options.containsKey(option) ? List.of(options.get(option)) : values);
        allOptions.keySet().removeAll(over.keySet());
        SmallModel model = new SmallModel(nodes == null ? own.nodes() : nodes, allOptions, allBounds,
                without.isEmpty() ? own.without() : without, own.atMost(),
                constraint == null ? own.constraint() : constraint,
                symmetry.isEmpty() ? own.symmetry() : symmetry, over,
                possible.isEmpty() ? own.possible() : possible);
        for (Map.Entry<String, Integer> limit : atMost.entrySet()) {
            model = model.atMost(limit.getKey(), limit.getValue());
        }
        return crashes == null ? model : model.atMost(Explorer.crash(provider, model), crashes);
    }
}
