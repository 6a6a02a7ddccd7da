package dev.synod.studies.jgroups;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.util.ExtendedUUID;
import org.jgroups.util.Util;

/** Turns objects of jgroups-raft into values of CoordinatedRaft.tla. The agent calls these methods, as jgroups-raft.steps says. */
final class Projections {
    private record Entry(long term, int command) {
    }

    private Projections() {
    }

    static Set<Integer> commands() {
        return new TreeSet<>(IntStream.range(0, 100).boxed().toList());
    }

    static String server(ExtendedUUID address) {
        return address == null ? null : Util.bytesToString(address.get(RAFT.raft_id_key));
    }

    static String owner(File logDirectory) {
        return logDirectory.getName().replace(".log", "");
    }

    static long before(long index) {
        return index - 1;
    }

    static List<Entry> entries(LogEntries batch) {
        List<Entry> entries = new ArrayList<>();
        batch.forEach(entry -> entries.add(new Entry(entry.term(), entry.command()[entry.offset()])));
        return entries;
    }
}
