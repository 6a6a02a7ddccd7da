package dev.synod.studies.sofajraft;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The term, vote and log of one life of a node, in memory. A crash copies them for the next life, so what the old
 * threads write while they shut down is lost, as in a power failure. Every write holds the disk's monitor.
 */
@NullMarked
final class Disk {
    /** Writing entries takes time, so that a crash can lose some that are only in the library's memory. */
    private static final long WRITE_NANOS = TimeUnit.MILLISECONDS.toNanos(3);

    private final ConcurrentSkipListMap<Long, LogEntry> log = new ConcurrentSkipListMap<>();
    private long term;
    private PeerId vote = PeerId.emptyPeer();
    private boolean frozen;
    private boolean stalled;

    synchronized long term() {
        return term;
    }

    synchronized PeerId vote() {
        return vote.copy();
    }

    synchronized LogId last() {
        return log.isEmpty() ? new LogId(0, 0) : log.lastEntry().getValue().getId();
    }

    synchronized boolean isFrozen() {
        return frozen;
    }

    /** Returns the disk of the next life, with what has been written up to now. */
    synchronized Disk freeze() {
        frozen = true;
        notifyAll();
        Disk next = new Disk();
        next.log.putAll(log);
        next.term = term;
        next.vote = vote;
        return next;
    }

    /** Lets the next write of the term and vote last until the crash, so that the crash need not win a race. */
    synchronized void stall() {
        stalled = true;
    }

    private synchronized boolean write(long newTerm, PeerId newVote) {
        try {
            while (stalled && !frozen) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        term = newTerm;
        vote = newVote.copy();
        return true;
    }

    /** Returns this disk as the library's storage. The listener gets each written entry, under the disk's monitor. */
    JRaftServiceFactory asStorage(Consumer<LogEntry> onStored) {
        return new DefaultJRaftServiceFactory() {
            @Override
            public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
                return new TermAndVote();
            }

            @Override
            public LogStorage createLogStorage(String uri, RaftOptions options) {
                return new Entries(onStored);
            }
        };
    }

    private final class TermAndVote implements RaftMetaStorage {
        @Override
        public boolean init(RaftMetaStorageOptions options) {
            return true;
        }

        @Override
        public long getTerm() {
            return term();
        }

        @Override
        public PeerId getVotedFor() {
            return vote();
        }

        @Override
        public boolean setTerm(long newTerm) {
            return write(newTerm, vote());
        }

        @Override
        public boolean setVotedFor(PeerId candidate) {
            return write(term(), candidate);
        }

        @Override
        public boolean setTermAndVotedFor(long newTerm, PeerId candidate) {
            return write(newTerm, candidate);
        }

        @Override
        public void shutdown() {
        }
    }

    private final class Entries implements LogStorage {
        private final Consumer<LogEntry> onStored;

        Entries(Consumer<LogEntry> onStored) {
            this.onStored = onStored;
        }

        /** The library expects its storage to report the configurations in the log. */
        @Override
        public boolean init(LogStorageOptions options) {
            for (LogEntry entry : log.values()) {
                if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                    options.getConfigurationManager().add(new ConfigurationEntry(entry.getId().copy(),
                            new Configuration(entry.getPeers()), new Configuration()));
                }
            }
            return true;
        }

        @Override
        public long getFirstLogIndex() {
            return 1;
        }

        @Override
        public long getLastLogIndex() {
            return last().getIndex();
        }

        @Override
        public @Nullable LogEntry getEntry(long index) {
            return log.get(index);
        }

        @Override
        @SuppressWarnings("deprecation")
        public long getTerm(long index) {
            LogEntry entry = getEntry(index);
            return entry == null ? 0 : entry.getId().getTerm();
        }

        @Override
        public boolean appendEntry(LogEntry entry) {
            return appendEntries(List.of(entry)) == 1;
        }

        @Override
        public int appendEntries(List<LogEntry> entries) {
            LockSupport.parkNanos(WRITE_NANOS);
            synchronized (Disk.this) {
                for (LogEntry entry : entries) {
                    log.put(entry.getId().getIndex(), entry);
                    onStored.accept(entry);
                }
            }
            return entries.size();
        }

        @Override
        public boolean truncateSuffix(long lastKept) {
            synchronized (Disk.this) {
                log.tailMap(lastKept, false).clear();
            }
            return true;
        }

        @Override
        public boolean truncatePrefix(long firstKept) {
            throw new UnsupportedOperationException("The study takes no snapshots.");
        }

        @Override
        public boolean reset(long nextIndex) {
            throw new UnsupportedOperationException("The study takes no snapshots.");
        }

        @Override
        public void shutdown() {
        }
    }
}
