package dev.synod.junit.simulation;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Command;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Replica;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Machine;
import dev.synod.runtime.MachineAction.Transition;
import dev.synod.runtime.MachineTurn;
import dev.synod.runtime.Policy;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.values.NodeId;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Adapts the bundled Multi-Paxos and its policy "stable". A tick is a millisecond; each request has its own client. */
@NullMarked
final class MultiPaxosNode extends MachineTurn<Replica> implements SimulatedNode<Record> {
    private static final int SNAPSHOT_SLOTS = 4;

    private final Ensemble<Replica, Message> ensemble;
    private final Host<Record> host;
    private final int index;
    private final Machine<Replica, Message> machine;
    private final Chance chance;
    private final MultiPaxosSteps steps;
    private final Set<Command> pending = new HashSet<>();
    private Policy<Replica> policy;
    private Replica state;
    private boolean started;
    private int timers;

    MultiPaxosNode(Ensemble<Replica, Message> ensemble, Host<Record> host) {
        super(ensemble.machines().get(host.nodes().indexOf(host.name())));
        this.ensemble = ensemble;
        this.host = host;
        index = host.nodes().indexOf(host.name());
        machine = ensemble.machines().get(index);
        chance = new Chance(host.random().nextLong());
        steps = new MultiPaxosSteps(host.name(), host::step);
        policy = ensemble.policy("stable", index);
        state = machine.initial();
    }

    @Override
    public void start() {
        if (started) {
            perform(machine.crashAction().orElseThrow().attempt(state));
            pending.clear();
            policy = ensemble.policy("stable", index);
        }
        started = true;
        policy.start(this);
    }

    @Override
    public void request(int number) {
        Command command = number % 3 == 0 ? new Command("r" + number, 1, "read") : new Command("c" + number, 1, "add");
        if (command.op().equals("read")) {
            host.step("BeginRead").arg("r", command.client()).log();
        } else {
            host.step("Request").arg("c", command.client()).log();
        }
        pending.add(command);
        // The network duplicates some of these messages, so a command can reach the log twice.
        host.nodes().forEach(node -> host.send(node, command));
    }

    @Override
    public void receive(String from, Record message) {
        if (message instanceof Command) {
            take("Propose", message);
            return;
        }
        NodeId sender = ensemble.nodes().get(host.nodes().indexOf(from));
        machine.receive(state, sender, message).stream().findFirst().ifPresent(transition -> {
            perform(transition);
            policy.received(this, message);
        });
        if (state.applied() >= state.snapshot().slot() + SNAPSHOT_SLOTS) {
            takeFirst("Compact");
        }
    }

    @Override
    protected void perform(Transition<Replica> transition) {
        Replica before = state;
        state = transition.step().next();
        String action = transition.action().name();
        steps.log(action, before, state);
        if (action.equals("Apply") && !state.table().equals(before.table())) {
            execute(state.decision(state.applied()).cmd());
        } else if (action.equals("Crash") || action.equals("InstallSnapshot")) {
            host.step("Load").arg("a", host.name()).arg("n", writes()).log();
        }
        ensemble.letters(index, transition)
                .forEach(letter -> host.send(host.nodes().get(letter.to()), letter.message()));
    }

    private void execute(Command command) {
        boolean awaited = pending.remove(command);
        if (command.op().equals("add")) {
            host.step("Execute").arg("a", host.name()).arg("c", command.client()).log();
            if (awaited) {
                host.step("Reply").arg("c", command.client()).log();
            }
        } else if (awaited) {
            host.step("EndRead").arg("r", command.client()).arg("n", writes()).log();
        }
    }

    private long writes() {
        return state.table().keySet().stream().filter(client -> client.startsWith("c")).count();
    }

    @Override
    protected void sleep(long ticks) {
        int timer = ++timers;
        host.schedule(() -> {
            if (timer == timers) {
                policy.timeout(this);
            }
        }, ticks, TimeUnit.MILLISECONDS);
    }

    @Override
    protected boolean isOver() {
        return false;
    }

    @Override
    public Replica state() {
        return state;
    }

    @Override
    public Chance chance() {
        return chance;
    }
}
