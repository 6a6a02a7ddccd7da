package dev.synod.explore.explorer;

import dev.synod.explore.explorer.Configurations.Edge;
import dev.synod.explore.explorer.Exploration.Departure;
import dev.synod.explore.explorer.MachineSystem.Move;
import dev.synod.replay.Replayer;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.Consensus.Ballots;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.MachineAction.Transition;
import dev.synod.runtime.Ways;
import dev.synod.runtime.network.Letter;
import dev.synod.runtime.trace.Clocks;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Steps that machines take one after another from where they begin.
 *
 * @param ensemble the machines
 */
record Steps<S extends Record, M>(Ensemble<S, M> ensemble, List<Step<S>> all) {

    /** The most choices of arguments that are tried. */
    private static final int MOST_CHOICES = 100_000;

    /**
     * A step.
     *
     * @param node   the position of the node
     * @param before its state before
     */
    record Step<S extends Record>(int node, S before, List<Letter> received, List<Letter> sent, Transition<S> transition) {}

    /** Returns the steps of the given moves. */
    static <S extends Record, M> Steps<S, M> of(Ensemble<S, M> ensemble, List<Move<S>> moves) {
        return new Steps<>(ensemble, moves.stream()
                .map(move -> new Step<>(move.node(), move.before(), move.received(), move.sent(), move.transition())).toList());
    }

    /**
     * Returns the steps of a way through configurations, from an initial one. Where their ballots are numbered anew after each step,
     * the machines take the steps once more, with the numbers that their ballots really have.
     */
    static <S extends Record, M> Steps<S, M> along(Configurations<S, M> graph, List<Edge<S>> way) {
        Ensemble<S, M> ensemble = graph.ensemble();
        Ballots<S, M> ballots = graph.ballots();
        if (ballots == null) {
            return of(ensemble, way.stream().map(Edge::move).toList());
        }
        Ways<S, M> ways = new Ways<>(ensemble);
        List<S> states = new ArrayList<>(ensemble.machines().stream().map(machine -> machine.initial()).toList());
        TreeMap<Integer, Integer> numbers = new TreeMap<>();
        List<Step<S>> steps = new ArrayList<>();
        for (Edge<S> edge : way) {
            int node = edge.move().node();
            List<Letter> received = edge.move().received().stream().map(letter -> graph.renumbered(letter, numbers::get)).toList();
            S next = ballots.renumbered(node, edge.move().transition().step().next(),
                    ballot -> numbers.computeIfAbsent(ballot, b -> fresh(b, numbers, ballots)));
            List<Letter> sent = edge.move().sent().stream().map(letter -> graph.renumbered(letter, numbers::get)).toList();
            Transition<S> taken = transition(ways.of(node, states.get(node), received), edge, next);
            steps.add(new Step<>(node, states.get(node), received, sent, taken));
            states.set(node, next);
            Map<Integer, Integer> after = new TreeMap<>();
            for (int i = 0; i < edge.names().before().length; i++) {
                after.put(edge.names().after()[i], numbers.get(edge.names().before()[i]));
            }
            numbers.clear();
            numbers.putAll(after);
        }
        return new Steps<>(ensemble, steps);
    }

    /** Returns a number for a new ballot that has the same place in the order of ballots as in the graph. */
    private static int fresh(int ballot, TreeMap<Integer, Integer> numbers, Ballots<?, ?> ballots) {
        Map.Entry<Integer, Integer> below = numbers.lowerEntry(ballot);
        return ballots.above(below == null ? -1 : below.getValue(), ballot);
    }

    private static <S extends Record> Transition<S> transition(List<Ways.Way<S>> ways, Edge<S> edge, S next) {
        for (Ways.Way<S> way : ways) {
            int tried = 0;
            if (way.action().name().equals(edge.move().transition().action().name())) {
                for (Transition<S> transition : way.transitions()) {
                    if (transition.step().next().equals(next)) {
                        return transition;
                    } else if (++tried == MOST_CHOICES) {
                        break;
                    }
                }
            }
        }
        throw new UnusableInputException("what the algorithm's provider says of its ballots",
                "where they have other numbers, in the same order, " + edge.move().transition() + " is not possible or does something else",
                "an algorithm for which only the order and the owners of its ballots matter", "declare that it has no ballots");
    }

    /** Returns the action of each step, with its arguments. */
    List<String> names() {
        return all.stream().map(step -> step.transition().toString()).toList();
    }

    /**
     * Returns the trace of the steps and its replay against the unbounded specification.
     *
     * @param failure how a machine failed behind them, or null
     */
    Departure trace(TraceHeader header, FailedMachineException failure, SpecFolders specs) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (TraceWriter writer = new TraceWriter(out, header)) {
            TraceSink sink = TraceSink.to(ensemble, writer);
            Clocks clocks = new Clocks(ensemble);
            long n = 0;
            for (Step<S> step : all) {
                sink.accept(new StepEvent<>(++n, n, ensemble.nodes().get(step.node()),
                        clocks.step(step.node(), step.received(), step.sent()), step.transition(), step.before()));
            }
            writer.finish(failure == null ? null : new TraceEnding(TraceEnding.How.FAILED,
                    new TraceEnding.Failure(failure.node(), failure.action(), failure.reason())));
        }
        byte[] trace = out.toByteArray();
        try (Replayer replayer = Replayer.of(specs);
                TraceReader reader = TraceReader.of(new ByteArrayInputStream(trace), "the trace")) {
            ReplayResult result = replayer.replay(reader);
            return new Departure(trace, result);
        }
    }
}
