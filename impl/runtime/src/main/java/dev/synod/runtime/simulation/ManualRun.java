package dev.synod.runtime.simulation;

import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Machine;
import dev.synod.runtime.MachineAction.Transition;
import dev.synod.runtime.Traitors;
import dev.synod.runtime.Ways;
import dev.synod.runtime.network.Letter;
import dev.synod.runtime.network.Network;
import dev.synod.runtime.trace.Clocks;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.runtime.values.Sets;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The state of a run in which the caller chooses every step and every fault. It is immutable, so a run can branch.
 *
 * @param messages the messages in flight, and on a lossy network also those that have arrived and may arrive again
 * @param down     the positions of the nodes that have crashed and not restarted
 * @param steps    the number of steps so far
 */
@NullMarked
public record ManualRun<S extends Record, M>(Ensemble<S, M> ensemble, List<S> states, Network network, Traitors traitors,
        List<Message> messages, Set<Integer> down, int steps) {

    /** The most steps of one action, node and received message that are offered. */
    private static final int MOST_WAYS = 256;

    /**
     * A message.
     *
     * @param sentAt the number of the step that sent it; 0 if it was there from the start
     * @param copies how many copies are in flight
     */
    public record Message(Letter letter, int sentAt, int copies) {
    }

    /** A step that a node can take. */
    public record Move<S extends Record>(int node, Ways.Kind kind, S before, List<Letter> received, Transition<S> transition) {
    }

    /** Returns the state before the first step. */
    public static <S extends Record, M> ManualRun<S, M> start(Ensemble<S, M> ensemble) {
        Network network = ensemble.start(true);
        List<Message> messages = IntStream.range(0, ensemble.network().isShared() ? 0 : ensemble.nodes().size()).boxed()
                .flatMap(network::underWayTo).filter(letter -> letter.message() != null).map(letter -> new Message(letter, 0, 1)).toList();
        return new ManualRun<>(ensemble, ensemble.machines().stream().map(Machine::initial).toList(), network,
                new Ways<>(ensemble).noTraitors(), messages, Set.of(), 0);
    }

    /**
     * Returns the steps that the nodes which are up can take.
     *
     * @param ways    supplies the arguments
     * @param actions tests the name of an action that is wanted
     * @param again   whether a message that has arrived may arrive again, where the network allows that
     * @param cut     receives each action of which not all steps are returned
     */
    public List<Move<S>> moves(Ways<S, M> ways, Predicate<String> actions, boolean again, Consumer<String> cut) {
        List<Move<S>> moves = new ArrayList<>();
        for (int node = 0; node < states.size(); node++) {
            S state = states.get(node);
            for (List<Letter> offer : down.contains(node) ? List.<List<Letter>>of() : offers(ways, node, again)) {
                List<Ways.Way<S>> all = new ArrayList<>(ways.of(node, state, offer));
                if (ensemble.mostTraitors() > 0 && ways.isPossible(Ways.Kind.TREASON, node, network, traitors)) {
                    ways.asTraitor(node, state, offer, traitors).ifPresent(all::add);
                }
                for (Ways.Way<S> way : all) {
                    if (actions.test(way.action().name()) && ways.isPossible(way.kind(), node, network, traitors)) {
                        Iterator<Transition<S>> each = way.transitions().iterator();
                        for (int count = 0; count < MOST_WAYS && each.hasNext(); count++) {
                            moves.add(new Move<>(node, way.kind(), state, offer, each.next()));
                        }
                        if (each.hasNext()) {
                            cut.accept(way.action().name());
                        }
                    }
                }
            }
        }
        return moves;
    }

    private List<List<Letter>> offers(Ways<S, M> ways, int node, boolean again) {
        if (network.repeats()) {
            return Stream.concat(Stream.of(List.<Letter>of()), messages.stream()
                    .filter(message -> message.letter().to() == node && (again || message.copies() > 0))
                    .map(message -> List.of(message.letter()))).toList();
        }
        return network.offered(node, letter -> ways.of(node, states.get(node), List.of(letter)).stream()
                .noneMatch(way -> way.transitions().iterator().hasNext()));
    }

    /** Returns the state after one of the {@link #moves}. A node that crashes is down until it is restarted. */
    public ManualRun<S, M> after(Move<S> move) {
        List<Letter> sent = ensemble.letters(move.node(), move.transition());
        List<S> next = new ArrayList<>(states);
        next.set(move.node(), move.transition().step().next());
        List<Message> flying = new ArrayList<>(messages);
        move.received().forEach(letter -> count(flying, letter, -1));
        for (Letter letter : ensemble.network().isShared() ? List.<Letter>of() : sent) {
            int known = network.repeats() ? indexOf(flying, letter) : -1;
            int copies = known < 0 ? 0 : flying.remove(known).copies();
            if (letter.message() != null) {
                flying.add(new Message(letter, steps + 1, copies + 1));
            }
        }
        Network stepped = network.step(move.node(), move.received(), sent);
        boolean crashes = move.kind() == Ways.Kind.CRASH;
        return new ManualRun<>(ensemble, next, crashes ? stepped.crashed(move.node()) : stepped,
                new Ways<>(ensemble).after(traitors, move.node(), move.kind(), move.received(), sent), flying,
                crashes ? Sets.plus(down, move.node()) : down, steps + 1);
    }

    private static int indexOf(List<Message> all, Letter letter) {
        return IntStream.range(0, all.size()).filter(i -> all.get(i).letter().equals(letter)).findFirst().orElse(-1);
    }

    private void count(List<Message> all, Letter letter, int more) {
        int index = indexOf(all, letter);
        if (index >= 0 && network.repeats()) {
            all.set(index, new Message(letter, all.get(index).sentAt(), Math.max(0, all.get(index).copies() + more)));
        } else if (index >= 0) {
            all.remove(index);
        }
    }

    /** Returns the message of a letter that is in flight or may arrive again. */
    public Optional<Message> message(Letter letter) {
        return messages.stream().filter(message -> message.letter().equals(letter)).findFirst();
    }

    /** Returns the state with one more copy of a message in flight; empty if the network or the state does not allow that. */
    public Optional<ManualRun<S, M>> duplicated(Letter letter) {
        return message(letter).filter(message -> network.repeats()).map(message -> {
            List<Message> flying = new ArrayList<>(messages);
            count(flying, letter, 1);
            return new ManualRun<>(ensemble, states, network, traitors, flying, down, steps);
        });
    }

    /** Returns the state after one copy of a message is lost; empty if the network or the state does not allow that. */
    public Optional<ManualRun<S, M>> dropped(Letter letter) {
        return message(letter).filter(message -> network.repeats() && message.copies() > 0).map(message -> {
            List<Message> flying = new ArrayList<>(messages);
            if (message.copies() == 1) {
                flying.remove(message);
            } else {
                count(flying, letter, -1);
            }
            return new ManualRun<>(ensemble, states, network, traitors, flying, down, steps);
        });
    }

    /** Returns the state after a node has come back; empty if it is not down, or has crashed for good. */
    public Optional<ManualRun<S, M>> restarted(int node) {
        return !down.contains(node) || network.crashed().contains(node) ? Optional.empty()
                : Optional.of(new ManualRun<>(ensemble, states, network, traitors, messages, Sets.minus(down, Set.of(node)), steps));
    }

    /** Writes the steps of a run as a complete trace. The stream stays open. */
    public static <S extends Record> void write(Ensemble<S, ?> ensemble, List<Move<S>> moves, Map<String, Value> source, OutputStream out) {
        TraceWriter writer = new TraceWriter(out, TraceSink.header(ensemble, source));
        TraceSink sink = TraceSink.to(ensemble, writer);
        Clocks clocks = new Clocks(ensemble);
        for (Move<S> move : moves) {
            sink.accept(new StepEvent<>(writer.events() + 1, writer.events(), ensemble.nodes().get(move.node()),
                    clocks.step(move.node(), move.received(), ensemble.letters(move.node(), move.transition())), move.transition(),
                    move.before()));
        }
        writer.finish();
    }

    /** Returns what a header's source must say so that the same machines can be built again. */
    public static Map<String, Value> source(Ensemble<?, ?> ensemble) {
        Map<String, Value> options = new TreeMap<>();
        ensemble.options().values().forEach((name, value) -> options.put(name, Value.of(value)));
        Map<String, Value> source = new LinkedHashMap<>();
        source.put("runtime", Value.of("manual"));
        source.put("nodes", Value.of(ensemble.nodes().size()));
        if (!options.isEmpty()) {
            source.put("options", Value.rec(options));
        }
        return source;
    }
}
