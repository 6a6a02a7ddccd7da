package dev.synod.studies.microraft;

import io.microraft.model.impl.persistence.DefaultRaftTermPersistentStateOrBuilder;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A store that loses what was not flushed. */
final class Disk implements RaftStore {
    private RaftEndpointPersistentState endpoint;
    private RaftGroupMembersView members;
    private RaftTermPersistentState term = new DefaultRaftTermPersistentStateOrBuilder().build();
    private List<LogEntry> written = new ArrayList<>();
    private List<LogEntry> flushed = List.of();

    Optional<RestoredRaftState> recover() {
        written = new ArrayList<>(flushed);
        return Optional.ofNullable(members).map(known -> new RestoredRaftState(endpoint, known, term, null, flushed));
    }

    int flushed() {
        return flushed.size();
    }

    @Override public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) { endpoint = state; }
    @Override public void persistAndFlushInitialGroupMembers(RaftGroupMembersView view) { members = view; }
    @Override public void persistAndFlushTerm(RaftTermPersistentState state) { term = state; }
    @Override public void persistLogEntries(List<LogEntry> entries) { written.addAll(entries); }
    @Override public void truncateLogEntriesFrom(long index) { written.removeIf(entry -> entry.getIndex() >= index); }
    @Override public void flush() { flushed = List.copyOf(written); }
    @Override public void persistSnapshotChunk(SnapshotChunk chunk) { throw new UnsupportedOperationException(); }
    @Override public void truncateLogEntriesUntil(long index) { throw new UnsupportedOperationException(); }
    @Override public void deleteSnapshotChunks(long index, int chunks) { throw new UnsupportedOperationException(); }
}
