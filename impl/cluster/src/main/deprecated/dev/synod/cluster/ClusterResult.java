package dev.synod.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.cluster.processes.ClusterResult}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface ClusterResult {
    List<Path> logs();

    long events();

    Map<String, Integer> faults();

    NodeStatus total();

    List<String> failures();
}
