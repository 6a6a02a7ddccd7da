package dev.synod.cluster.ledger;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Migrates a ledger of format 1 or 2 to the present format.
 *
 * <p>The ledger is verified first, so that damage is never given fresh checksums. The database then changes in one transaction, which
 * is the last step. The files that format 1 lacks are written before it; format 1 ignores them, and a second attempt replaces them.
 * So a process that is killed at any point leaves either the old ledger or the new one. Events are never rewritten.
 */
@NullMarked
final class LedgerMigration {
    /** The key in table {@code about} of the number of the last event that was recorded before the migration. */
    private static final String EARLIER_EVENTS = "earlier-events";
    private static final String FIRST = "synod-ledger/1";
    private static final String SECOND = "synod-ledger/2";
    private static final String EMPTY_SET = "{\"#set\":[]}";

    /** The points between which a migration changes something. */
    enum Step { VERIFIED, SEAL_WRITTEN, PEERS_WRITTEN, TABLE_CREATED, ROWS_COPIED, FORMAT_SET, COMMITTED }

    /** The ledger must not be migrated. The message continues the words "Ledger FILE". */
    static final class DamageException extends Exception {
        private static final long serialVersionUID = 1L;

        DamageException(String what) {
            super(what);
        }
    }

    private final Connection connection;
    private final Path seal;
    private final Map<String, String> about;
    private final Consumer<Step> progress;
    /** The variables that are sets with a row for each element. The earlier formats have the element in the row's key. */
    private final Set<String> sets = new HashSet<>();
    private long rows;
    private long sum;

    /**
     * Prepares the migration of a ledger whose lock the caller holds.
     *
     * @param connection to the ledger, without automatic commits
     * @param seal       where the ledger's seal is, or will be
     * @param about      the ledger's table {@code about}
     * @param progress   is called after each step
     */
    LedgerMigration(Connection connection, Path seal, Map<String, String> about, Consumer<Step> progress) {
        this.connection = connection;
        this.seal = seal;
        this.about = about;
        this.progress = progress;
    }

    /** Returns whether a ledger with this table {@code about} has an earlier format. */
    static boolean isNeeded(Map<String, String> about) {
        return FIRST.equals(about.get("format")) || SECOND.equals(about.get("format"));
    }

    /** Returns the number of the last event that an earlier format recorded, or an upper bound before the migration; 0 for none. */
    static long lastEarlierEvent(Map<String, String> about) throws SQLException {
        try {
            return isNeeded(about) ? Long.MAX_VALUE : Long.parseLong(about.getOrDefault(EARLIER_EVENTS, "0"));
        } catch (NumberFormatException e) {
            throw new SQLException(EARLIER_EVENTS + " is not a number", e);
        }
    }

    /** Returns whether each stored option still has its value. The algorithm may have gained options since. */
    static boolean optionsFit(@Nullable String stored, String present) {
        return stored != null && (stored.isEmpty() || List.of(present.split(" ", -1)).containsAll(List.of(stored.split(" ", -1))));
    }

    /**
     * Migrates the ledger.
     *
     * @param owner the entries of table {@code about} that identify the ledger from now on, with the format
     * @throws DamageException if the ledger is damaged; nothing was changed
     */
    void run(Map<String, String> owner) throws SQLException, IOException, DamageException {
        Map<String, String> entries = new LinkedHashMap<>(owner);
        readState();
        boolean first = FIRST.equals(about.get("format"));
        // Format 1 did not count its commits. A seal that counts some belongs to a later ledger, in whose place a backup was put.
        long commits = first ? 0 : verifiedCommits();
        if (!first || Files.exists(seal)) {
            checkSeal(commits);
        }
        progress.accept(Step.VERIFIED);
        if (first) {
            entries.put("identity", identity(entry("node")));
            Seal.create(seal);
            progress.accept(Step.SEAL_WRITTEN);
            Peers.create(Objects.requireNonNull(seal.toAbsolutePath().getParent()), peers());
            progress.accept(Step.PEERS_WRITTEN);
        }
        copyState(commits);
        progress.accept(Step.ROWS_COPIED);
        entries.put("chain", (rows == 0 ? commits : commits + 1) + " " + rows + " " + sum);
        entries.put("replacement", about.getOrDefault("replacement", "false"));
        entries.put(EARLIER_EVENTS, Long.toString(lastEvent()));
        write(entries);
        progress.accept(Step.FORMAT_SET);
        connection.commit();
        progress.accept(Step.COMMITTED);
    }

    private String entry(String key) throws DamageException {
        String value = about.get(key);
        if (value == null) {
            throw new DamageException("is damaged: it has no " + key);
        }
        return value;
    }

    /** Verifies and counts the rows of state, and finds the sets. */
    private void readState() throws SQLException, DamageException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select variable, key, value, checksum from state")) {
            while (row.next()) {
                String variable = row.getString(1);
                String key = row.getString(2);
                String value = row.getString(3);
                if (variable == null || key == null || value == null || row.getLong(4) != StateRows.checksum(variable, key, value)) {
                    throw new DamageException("is damaged: the checksum of " + variable + " is not that of its value");
                }
                if (key.equals(StateRows.WHOLE) && value.equals(EMPTY_SET)) {
                    sets.add(variable);
                }
                rows++;
                sum += row.getLong(4);
            }
        }
    }

    /** Returns the number of commits of a ledger in format 2, after checking that it has lost no row. */
    private long verifiedCommits() throws DamageException {
        entry("identity");
        String chain = entry("chain");
        if (!chain.matches("\\d{1,18} " + rows + " " + sum)) {
            throw new DamageException("is damaged: its " + rows + " rows of state are not those that were committed");
        }
        return Long.parseLong(chain.substring(0, chain.indexOf(' ')));
    }

    private void checkSeal(long commits) throws IOException, DamageException {
        if (!Files.isRegularFile(seal)) {
            throw new DamageException("has no seal beside it (" + seal.getFileName() + "), so it may have lost commits");
        }
        try (Seal open = Seal.open(seal)) {
            long acknowledged = open.commits();
            if (acknowledged < 0) {
                throw new DamageException("has a damaged seal beside it, so it may have lost commits");
            } else if (acknowledged > commits) {
                throw new DamageException("has lost what it had acknowledged: it has " + commits + " commits, and has had " + acknowledged);
            }
        }
    }

    /**
     * Returns the identity that a node's ledger of format 1 gets. Every node can derive it, so a node whose ledger was lost before
     * the upgrade is refused like any other that has forgotten its votes.
     */
    private String identity(String node) throws DamageException {
        return UUID.nameUUIDFromBytes((entry("cluster") + '\n' + node).getBytes(StandardCharsets.UTF_8)).toString();
    }

    private Map<String, String> peers() throws DamageException {
        Map<String, String> peers = new LinkedHashMap<>();
        for (String node : entry("nodes").replaceAll("^\\[|]$", "").split(", ", -1)) {
            if (!node.equals(entry("node"))) {
                peers.put(node, identity(node));
            }
        }
        return peers;
    }

    private void copyState(long commits) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("alter table state rename to earlier_state");
            statement.execute(StateRows.CREATE);
            progress.accept(Step.TABLE_CREATED);
            sum = 0;
            try (PreparedStatement insert = connection.prepareStatement(
                            "insert into state (variable, key, value, checksum) values (?, ?, ?, ?)");
                    ResultSet row = statement.executeQuery("select variable, key, value from earlier_state")) {
                for (int position = 0; row.next(); position++) {
                    String variable = row.getString(1);
                    boolean element = sets.contains(variable) && !row.getString(2).equals(StateRows.WHOLE);
                    String key = element ? StateRows.elementKey(commits, position) : row.getString(2);
                    String value = row.getString(element ? 2 : 3);
                    long checksum = StateRows.checksum(variable, key, value);
                    insert.setString(1, variable);
                    insert.setString(2, key);
                    insert.setString(3, value);
                    insert.setLong(4, checksum);
                    insert.execute();
                    sum += checksum;
                }
            }
            statement.execute("drop table earlier_state");
        }
    }

    private long lastEvent() throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select coalesce(max(n), 0) from events")) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    private void write(Map<String, String> entries) throws SQLException {
        try (PreparedStatement put = connection.prepareStatement("insert or replace into about values (?, ?)")) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                put.setString(1, entry.getKey());
                put.setString(2, entry.getValue());
                put.execute();
            }
        }
    }
}
