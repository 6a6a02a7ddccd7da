package @package@;

import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Policy;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.system.SmallModel;
import dev.synod.runtime.values.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Registers the algorithm with Synod; {@code META-INF/services} names it. */
public class @Module@Provider implements AlgorithmProvider<Node, Message> {

    @Override
    public String name() {
        return "@name@";
    }

    @Override
    public String spec() {
        return "@name@/@Module@";
    }

    @Override
    public List<NodeId> nodes(int count) {
        return NodeId.numbered("n", count);
    }

    @Override
    public Machine<Node, Message> machine(NodeId self, List<NodeId> nodes, Options options) {
        return new @Module@(self, nodes);
    }

    @Override
    public List<String> policies() {
        return List.of("generous");
    }

    /** Returns the policies that need not make progress: none. */
    @Override
    public Optional<Set<String>> livelocking() {
        return Optional.of(Set.of());
    }

    @Override
    public Policy<Node> policy(String name, Machine<Node, Message> machine, Options options) {
        return new Generous(machine.nodes());
    }

    /** Promises {@link #done} once losses and crashes have ended, if no node stays down: the lock may go to any. */
    @Override
    public OptionalInt mostDown(List<NodeId> nodes, Options options) {
        return OptionalInt.of(0);
    }

    /** Returns whether everyone has taken part in a hand-over. */
    @Override
    public boolean done(Collection<Node> states) {
        return states.stream().allMatch(p -> p.epoch() > 0);
    }

    /** The code must reach as many states in it as TLC finds; {@code siblings.json} has the number. */
    @Override
    public SmallModel smallModel() {
        return new SmallModel(3, Map.of(), Map.of("Nat", "0..4"), List.of());
    }
}
