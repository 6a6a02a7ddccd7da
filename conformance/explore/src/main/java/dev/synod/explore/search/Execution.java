package dev.synod.explore.search;

import dev.synod.runtime.Ensemble;
import dev.synod.runtime.MachineAction.Transition;
import dev.synod.runtime.Traitors;
import dev.synod.runtime.Ways;
import dev.synod.runtime.network.Letter;
import dev.synod.runtime.network.Network;
import dev.synod.runtime.network.ReliableNetwork;
import dev.synod.runtime.simulation.ManualRun;
import dev.synod.runtime.system.Chance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A run that is being built: the state of the nodes and of the network, and the steps so far. */
@NullMarked
final class Execution<S extends Record> {
    private final LocalSteps<S> steps;
    private final List<LocalSteps<S>.Local> locals = new ArrayList<>();
    private final List<Move<S>> path = new ArrayList<>();
    /** In the order of sending. A network's own order depends on hash codes, and so could not be repeated. */
    private final List<Envelope> inTransit = new ArrayList<>();
    /** Equal letters are one object. */
    private final Set<Letter> everSent = Collections.newSetFromMap(new IdentityHashMap<>());
    private final boolean repeats;
    /** Whether the network offers all that a step receives at once: a round's messages, or the shared memory. */
    private final boolean together;
    /** Whether any message in transit may arrive, so that the network need not be followed. */
    private final boolean unordered;
    private Network network;
    private Traitors traitors;

    /** A message in transit. */
    static final class Envelope {
        final Letter letter;
        final List<Letter> alone;
        final int sentAt;
        boolean delivered;

        Envelope(Letter letter, int sentAt) {
            this.letter = letter;
            this.alone = List.of(letter);
            this.sentAt = sentAt;
        }
    }

    /** An action that may be enabled, and the message that it would receive, if it receives a single one. */
    record Offer<S extends Record>(LocalSteps<S>.Choice choice, @Nullable Envelope envelope) {
        int node() {
            return choice.from.node;
        }
    }

    Execution(LocalSteps<S> steps) {
        this.steps = steps;
        Ensemble<S, ?> ensemble = steps.ensemble();
        ensemble.machines().forEach(machine -> locals.add(steps.local(locals.size(), machine.initial())));
        network = ensemble.start(true);
        traitors = steps.ways().noTraitors();
        repeats = network.repeats();
        unordered = repeats || network instanceof ReliableNetwork;
        together = network.inRounds() || network.memory() != null;
        steps.start().ifPresent(this::resume);
    }

    private void resume(ManualRun<S, ?> start) {
        locals.replaceAll(local -> steps.local(local.node, start.states().get(local.node)));
        network = start.network();
        traitors = start.traitors();
        for (ManualRun.Message message : together ? List.<ManualRun.Message>of() : start.messages()) {
            Envelope envelope = new Envelope(steps.interned(message.letter()), 0);
            envelope.delivered = message.copies() == 0;
            everSent.add(envelope.letter);
            inTransit.add(envelope);
        }
    }

    Ensemble<S, ?> ensemble() {
        return steps.ensemble();
    }

    /** Returns whether a message stays in transit when it is received. */
    boolean repeats() {
        return repeats;
    }

    List<Move<S>> path() {
        return path;
    }

    List<S> states() {
        List<S> states = new ArrayList<>(locals.size());
        locals.forEach(local -> states.add(local.state));
        return states;
    }

    Set<Integer> traitors() {
        return traitors.nodes();
    }

    /** Returns what may happen next. In rounds that includes the steps by which a traitor keeps its state. */
    List<Offer<S>> offers() {
        return offers(envelope -> true);
    }

    /** Returns the offers without those that receive other messages than these. */
    List<Offer<S>> offers(Predicate<Envelope> wanted) {
        return offers(wanted, false);
    }

    /** Returns such offers, if asked also those that are known to be disabled. */
    List<Offer<S>> offers(Predicate<Envelope> wanted, boolean disabled) {
        List<Offer<S>> offers = new ArrayList<>(2 * locals.size() + inTransit.size());
        for (LocalSteps<S>.Local local : locals) {
            if (together) {
                network.offered(local.node, Network.NONE_WAITS).forEach(taken -> add(offers, local, taken, null, disabled));
            } else {
                add(offers, local, List.of(), null, disabled);
            }
        }
        for (Envelope envelope : inTransit) {
            if (wanted.test(envelope) && (unordered || network.mayArrive(envelope.letter, this::waits))) {
                add(offers, locals.get(envelope.letter.to()), envelope.alone, envelope, disabled);
            }
        }
        return offers;
    }

    private void add(List<Offer<S>> offers, LocalSteps<S>.Local local, List<Letter> taken, @Nullable Envelope envelope, boolean disabled) {
        List<LocalSteps<S>.Choice> choices = envelope == null ? local.choices(taken) : local.choices(envelope.letter);
        for (int i = 0; i < choices.size(); i++) {
            LocalSteps<S>.Choice choice = choices.get(i);
            if ((disabled || !choice.isKnownDisabled()) && (steps.ways().isPossible(choice.way.kind(), local.node, network, traitors)
                    || (network.inRounds() && choice.way.kind() == Ways.Kind.HONEST))) {
                offers.add(new Offer<>(choice, envelope));
            }
        }
    }

    private boolean waits(Letter letter) {
        return locals.get(letter.to()).choices(List.of(letter)).stream().allMatch(choice -> choice.moves().isEmpty());
    }

    /** Returns the steps of an offer that change the state of their node or of the network. */
    List<Move<S>> effective(Offer<S> offer) {
        List<Move<S>> effective = new ArrayList<>();
        for (Move<S> move : offer.choice().moves()) {
            boolean consumes = network.inRounds() || (!repeats && !together && !move.taken().isEmpty());
            if (consumes || !move.transition().step().next().equals(move.before())
                    || (repeats ? !everSent.containsAll(move.sent()) : !move.sent().isEmpty())) {
                effective.add(move);
            }
        }
        return effective;
    }

    /** Returns whether no node can take a step that changes something, apart from crashing or lying. */
    boolean isStuck() {
        return offers().stream().noneMatch(offer -> offer.choice().way.kind() == Ways.Kind.HONEST && !effective(offer).isEmpty());
    }

    /** Returns the offers of honest nodes, without some actions. */
    List<Offer<S>> offersExcept(Collection<String> actions) {
        List<Offer<S>> offers = offers();
        offers.removeIf(offer -> offer.choice().way.kind() != Ways.Kind.HONEST || actions.contains(offer.choice().way.action().name()));
        return offers;
    }

    /** Returns whether only these actions can still change something. */
    boolean isAtRest(Set<String> requests) {
        return offersExcept(requests).stream().allMatch(offer -> effective(offer).isEmpty());
    }

    /** Returns a random step that changes something and is no request. */
    Optional<Move<S>> fairStep(Set<String> requests, Chance chance) {
        List<Offer<S>> offers = offersExcept(requests);
        while (!offers.isEmpty()) {
            List<Move<S>> moves = effective(offers.remove(chance.below(offers.size())));
            if (!moves.isEmpty()) {
                return Optional.of(moves.get(chance.below(moves.size())));
            }
        }
        return Optional.empty();
    }

    boolean mayLie(int node) {
        return steps.treason().mayBetray(traitors, node);
    }

    /** Returns a random step of a traitor outside of rounds. */
    Move<S> lie(int node, Chance chance) {
        S state = locals.get(node).state;
        return steps.move(node, state, List.of(), steps.treason().any(traitors, node, state, List.of(), List.of(), null, chance),
                Ways.Kind.TREASON);
    }

    /** Returns a random step that a traitor takes in a round instead of an honest one. */
    Move<S> lie(Move<S> honest, Chance chance) {
        Transition<S> lie = steps.treason().any(traitors, honest.node(), honest.before(), honest.taken(), List.of(honest.transition()),
                honest.transition(), chance);
        return steps.move(honest.node(), honest.before(), honest.taken(), lie, Ways.Kind.TREASON);
    }

    /** Returns the step with the action and the arguments of a step of another run, if it is possible now. */
    Optional<Move<S>> like(Move<S> other) {
        int node = other.node();
        if (other.kind() == Ways.Kind.TREASON) {
            boolean offered = !together || network.offered(node, Network.NONE_WAITS).contains(other.taken());
            return Optional.of(other).filter(lie -> offered && mayLie(node) && lie.before().equals(locals.get(node).state)
                    && steps.treason().canSay(traitors, node, lie.taken(), lie.transition().arguments().get(1)));
        }
        return offers(envelope -> envelope.alone.equals(other.taken())).stream()
                .filter(offer -> offer.node() == node && !traitors.contains(node))
                .filter(offer -> offer.choice().way.action().name().equals(other.action()))
                .filter(offer -> together || offer.choice().taken.equals(other.taken()))
                .flatMap(offer -> offer.choice().moves().stream())
                .filter(move -> move.transition().arguments().equals(other.transition().arguments())).findFirst();
    }

    void take(Move<S> move) {
        int node = move.node();
        locals.set(node, steps.after(move));
        traitors = steps.ways().after(traitors, node, move.kind(), move.taken(), move.sent());
        if (!unordered) {
            network = network.step(node, move.taken(), move.sent());
            network = move.kind() == Ways.Kind.CRASH ? network.crashed(node) : network;
        }
        if (!together) {
            move.taken().forEach(this::deliver);
            for (Letter letter : move.sent()) {
                if (!repeats || everSent.add(letter)) {
                    inTransit.add(new Envelope(letter, path.size()));
                }
            }
        }
        path.add(move);
    }

    private void deliver(Letter letter) {
        int at = 0;
        while (!inTransit.get(at).letter.equals(letter)) {
            at++;
        }
        if (repeats) {
            inTransit.get(at).delivered = true;
        } else {
            inTransit.remove(at);
        }
    }
}
