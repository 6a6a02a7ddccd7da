package dev.synod.cluster;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.cluster.processes.NodeProcess}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class NodeProcess {
    private NodeProcess() {
    }

    public static void main(String[] arguments) throws IOException {
        dev.synod.cluster.processes.NodeProcess.main(arguments);
    }
}
