package dev.synod.cluster;

import dev.synod.runtime.Ensemble;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.cluster.processes.Nemesis}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Nemesis {
    dev.synod.cluster.processes.Nemesis NONE = dev.synod.cluster.processes.Nemesis.NONE;

    static dev.synod.cluster.processes.Nemesis parse(String text, Ensemble<?, ?> ensemble) {
        return dev.synod.cluster.processes.Nemesis.parse(text, ensemble);
    }

    Disturbance disturbance();

    Map<dev.synod.cluster.processes.Nemesis.Fault, Integer> faults();

    /** The former name of {@link dev.synod.cluster.processes.Nemesis.Fault}. */
    interface Fault {
        dev.synod.cluster.processes.Nemesis.Fault KILL = dev.synod.cluster.processes.Nemesis.Fault.KILL;

        dev.synod.cluster.processes.Nemesis.Fault POWER = dev.synod.cluster.processes.Nemesis.Fault.POWER;

        dev.synod.cluster.processes.Nemesis.Fault PAUSE = dev.synod.cluster.processes.Nemesis.Fault.PAUSE;

        dev.synod.cluster.processes.Nemesis.Fault PARTITION = dev.synod.cluster.processes.Nemesis.Fault.PARTITION;

        dev.synod.cluster.processes.Nemesis.Fault RESET = dev.synod.cluster.processes.Nemesis.Fault.RESET;

        dev.synod.cluster.processes.Nemesis.Fault LOSS = dev.synod.cluster.processes.Nemesis.Fault.LOSS;

        dev.synod.cluster.processes.Nemesis.Fault DUPLICATION = dev.synod.cluster.processes.Nemesis.Fault.DUPLICATION;

        dev.synod.cluster.processes.Nemesis.Fault DELAY = dev.synod.cluster.processes.Nemesis.Fault.DELAY;

        dev.synod.cluster.processes.Nemesis.Fault REORDERING = dev.synod.cluster.processes.Nemesis.Fault.REORDERING;

        static dev.synod.cluster.processes.Nemesis.Fault[] values() {
            return dev.synod.cluster.processes.Nemesis.Fault.values();
        }

        static dev.synod.cluster.processes.Nemesis.Fault valueOf(String name) {
            return dev.synod.cluster.processes.Nemesis.Fault.valueOf(name);
        }

        String name();

        int ordinal();
    }
}
