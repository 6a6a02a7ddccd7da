package dev.synod.cluster;

import dev.synod.runtime.Ensemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The former name of {@link dev.synod.cluster.processes.ClusterPlan}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface ClusterPlan {
    static dev.synod.cluster.processes.ClusterPlan of(String algorithm, long seed, Path out) {
        return dev.synod.cluster.processes.ClusterPlan.of(algorithm, seed, out);
    }

    Ensemble<?, ?> ensemble();

    String algorithm();

    @Nullable String mutant();

    int nodes();

    Map<String, String> options();

    @Nullable String policy();

    long seed();

    Duration length();

    Duration tick();

    dev.synod.cluster.processes.Nemesis nemesis();

    dev.synod.cluster.ledger.Durability durability();

    boolean tracing();

    @Nullable String service();

    Path out();
}
