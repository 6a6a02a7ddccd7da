package dev.synod.cluster;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.cluster.ledger.Durability}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Durability {
    dev.synod.cluster.ledger.Durability SYNCED = dev.synod.cluster.ledger.Durability.SYNCED;

    dev.synod.cluster.ledger.Durability UNSYNCED = dev.synod.cluster.ledger.Durability.UNSYNCED;

    static dev.synod.cluster.ledger.Durability[] values() {
        return dev.synod.cluster.ledger.Durability.values();
    }

    static dev.synod.cluster.ledger.Durability valueOf(String name) {
        return dev.synod.cluster.ledger.Durability.valueOf(name);
    }

    String name();

    int ordinal();
}
