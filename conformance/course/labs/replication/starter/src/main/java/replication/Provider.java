package replication;

import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Policy;
import dev.synod.runtime.RandomPolicy;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.system.SmallModel;
import dev.synod.runtime.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** How your nodes are run. This file is given. */
public final class Provider implements AlgorithmProvider<Replica, Message> {

    @Override
    public String spec() {
        return "replication/Replication";
    }

    @Override
    public List<Options.Option> options() {
        return List.of(new Options.Option("slots", "2", "the length of a full log"),
                new Options.Option("ballots", "3", "how many ballots each node prepares, at most"));
    }

    @Override
    public List<Map<String, String>> settings(List<NodeId> nodes) {
        return List.of(Map.of("slots", "1"), Map.of("slots", "3"));
    }

    @Override
    public Machine<Replica, Message> machine(NodeId self, List<NodeId> nodes, Options options) {
        return new MultiPaxos(self, nodes, options.integer("slots", 1, 1000));
    }

    /** A majority is enough. */
    @Override
    public OptionalInt mostDown(List<NodeId> nodes, Options options) {
        return OptionalInt.of((nodes.size() - 1) / 2);
    }

    /** No node has to become a candidate. */
    @Override
    public Set<String> optional() {
        return Set.of("Prepare");
    }

    @Override
    public Policy<Replica> policy(String name, Machine<Replica, Message> machine, Options options) {
        // Some leaders have time to fill the log, and some are replaced halfway.
        return new RandomPolicy<>(machine).atMost(options, "ballots", "Prepare").rests("Prepare", chance -> chance.below(30));
    }

    /** Two nodes with a ballot each, and one slot. */
    @Override
    public SmallModel smallModel() {
        return new SmallModel(2, Map.of("slots", "1"), Map.of("Nat", "0..1"), List.of());
    }
}
