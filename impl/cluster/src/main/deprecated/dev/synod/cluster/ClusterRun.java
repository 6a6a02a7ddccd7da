package dev.synod.cluster;

import dev.synod.cluster.processes.ClusterUser;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.cluster.processes.ClusterRun}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class ClusterRun {
    private ClusterRun() {
    }

    public static dev.synod.cluster.processes.ClusterResult run(ClusterPlan plan,
            Consumer<dev.synod.cluster.processes.ClusterRun.Progress> progress) throws IOException, InterruptedException {
        return dev.synod.cluster.processes.ClusterRun.run((dev.synod.cluster.processes.ClusterPlan) plan, progress);
    }

    public static dev.synod.cluster.processes.ClusterResult run(ClusterPlan plan,
            Consumer<dev.synod.cluster.processes.ClusterRun.Progress> progress, ClusterUser user) throws IOException, InterruptedException {
        return dev.synod.cluster.processes.ClusterRun.run((dev.synod.cluster.processes.ClusterPlan) plan, progress, user);
    }
}
