package dev.synod.cluster.ledger;

import dev.synod.files.PrivateFolders;
import dev.synod.runtime.trace.ValueDecoder;
import dev.synod.runtime.trace.ValueEncoder;
import dev.synod.runtime.values.GrowingSet;
import dev.synod.runtime.values.PersistentMap;
import dev.synod.runtime.values.RecordShape;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import dev.synod.trace.ValueJson;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteOpenMode;

/**
 * The durable ledger of one node: its stable state and its trace, in one SQLite database.
 *
 * <p>Table {@code state} has each stable component as JSON, a component that is a map one row an entry; {@code events} has the
 * trace; {@code about} says whose ledger it is. State and events of a batch of steps are one transaction, so that after a
 * crash neither knows of a step that the other does not. In the mode {@link Durability#SYNCED} a commit has been synced to the
 * disk when it returns (a write-ahead log, {@code synchronous = FULL}), and only then may messages leave that depend on it.
 *
 * <p>A ledger knows how many commits it has, how many rows of state, and the sum of their checksums; the {@link Seal} beside it
 * knows how many commits were acknowledged. So a ledger that has lost something differs from one whose last commit a crash cut
 * short. It also has an identity, drawn when it was begun, which the other nodes remember ({@link Peers}); and it says whether
 * it was begun in the place of one that was lost, which they then forget.
 *
 * <p>A ledger that is damaged, or is another node's, cluster's or algorithm's, is refused and left as it is. Not safe for use
 * by several threads at once.
 */
public final class Ledger implements Closeable {

    public static final String FILE = "ledger.db";
    private static final String LOCK = "ledger.lock";

    private static final String FORMAT = "synod-ledger/3";
    /** "SYND", in the file's header, by which a database says what it is. */
    private static final int APPLICATION = 0x53594e44;
    /** Milliseconds; how long another process that writes into the ledger, as a curious one might, is waited for. */
    private static final int PATIENCE = 2_000;
    private static final String STARTS = "starts";
    private static final String INITIAL = "initial";
    private static final String IDENTITY = "identity";
    private static final String CHAIN = "chain";
    /** Whether it stands in the place of one that was lost. */
    private static final String REPLACEMENT = "replacement";
    private static final String NO_COMMITS = "0 0 0";
    private static final String WHOLE = StateRows.WHOLE;
    private static final String STATE = "select * from state order by variable, key";

    /**
     * Whose ledger it is; each value is compared when it is opened again.
     *
     * @param cluster the cluster's name
     * @param spec    the specification
     * @param node    the node
     * @param nodes   all nodes
     * @param options the algorithm's options
     */
    public record Owner(String cluster, String spec, String node, String nodes, String options) {

        Map<String, String> values() {
            Map<String, String> values = new LinkedHashMap<>();
            values.put("format", FORMAT);
            values.put("cluster", cluster);
            values.put("spec", spec);
            values.put("node", node);
            values.put("nodes", nodes);
            values.put("options", options);
            return values;
        }
    }

    private final Path file;
    private final FileChannel lockFile;
    private final Connection connection;
    private final PreparedStatement insertEvent;
    private final PreparedStatement putState;
    private final PreparedStatement removeState;
    private final PreparedStatement removeVariable;
    private final PreparedStatement checksumOf;
    private final PreparedStatement putChain;
    private final Seal seal;
    private final String identity;
    private final boolean replacement;
    private long starts;
    /** Commits, rows of state, and the sum of their checksums. */
    private long commits;
    private long rows;
    private long sum;
    /** Whether what is committed is acknowledged for good. */
    private boolean sealing;

    private Ledger(Path file, FileChannel lockFile, Connection connection, Seal seal) throws SQLException {
        this.file = file;
        this.lockFile = lockFile;
        this.connection = connection;
        this.seal = seal;
        Map<String, String> about = about(connection);
        identity = about.get(IDENTITY);
        replacement = Boolean.parseBoolean(about.get(REPLACEMENT));
        String[] chain = String.valueOf(about.get(CHAIN)).split(" ");
        try {
            commits = Long.parseLong(chain[0]);
            rows = Long.parseLong(chain[1]);
            sum = Long.parseLong(chain[2]);
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
            throw unusable(file, "is damaged: its size is not recorded", e);
        }
        if (identity == null || identity.isBlank()) {
            throw unusable(file, "is damaged: it has no identity", null);
        }
        checksumOf = connection.prepareStatement("select checksum from state where variable = ? and key = ?");
        putChain = connection.prepareStatement("update about set value = ? where key = '" + CHAIN + "'");
        SentColumn.addIfAbsent(connection);
        insertEvent = connection.prepareStatement("insert into events values (?, ?, ?, ?, ?, ?)");
        putState = connection.prepareStatement("insert into state (variable, key, value, checksum) values (?, ?, ?, ?)"
                + " on conflict (variable, key) do update set value = excluded.value, checksum = excluded.checksum");
        removeState = connection.prepareStatement("delete from state where variable = ? and key = ?");
        removeVariable = connection.prepareStatement("delete from state where variable = ?");
    }

    /**
     * Opens the ledger in that folder, or begins one. A ledger in an earlier format is migrated first.
     *
     * @param rejoining whether the node has lost its ledger: then the one there must have been begun in its place
     * @throws LedgerException if there is one that cannot be used, which stays as it is
     */
    public static Ledger open(Path folder, Owner owner, Durability durability, boolean rejoining) {
        return open(folder, owner, durability, rejoining, step -> { });
    }

    /** Opens a ledger, and reports each step of its migration. */
    static Ledger open(Path folder, Owner owner, Durability durability, boolean rejoining, Consumer<LedgerMigration.Step> progress) {
        Path file = folder.resolve(FILE);
        FileChannel lock = null;
        Connection connection = null;
        Seal seal = null;
        try {
            PrivateFolders.create(folder);
            lock = lock(folder.resolve(LOCK), file);
            if (Files.exists(file)) {
                checkOwner(file, owner);
            } else if (Files.exists(log(file))) {
                throw unusable(file, "is gone, and its write-ahead log is still there", null);
            } else {
                create(folder, owner.values(), rejoining);
            }
            connection = connect(file, false);
            migrate(file, connection, owner, progress);
            if (!Files.isRegularFile(sealOf(file))) {
                throw unusable(file, "has no seal beside it (" + sealOf(file).getFileName() + "), so it may be incomplete"
                        + "", null);
            }
            seal = Seal.open(sealOf(file));
            Ledger ledger = new Ledger(file, lock, connection, seal);
            if (rejoining && !ledger.replacement) {
                throw new LedgerException("Ledger " + file + " is there, so that node " + owner.node() + " need not rejoin. If"
                        + " the others refuse it with this ledger, move its directory away and let it rejoin then.");
            }
            ledger.checkSeal();
            ledger.starts = ledger.countStart();
            ledger.setDurability(durability);
            return ledger;
        } catch (SQLException | IOException | RuntimeException e) {
            closeQuietly(seal);
            closeQuietly(connection);
            closeQuietly(lock);
            if (e instanceof LedgerException unusable) {
                throw unusable;
            } else if (e instanceof RuntimeException defect) {
                throw defect;
            }
            throw unusable(file, "cannot be used: " + e.getMessage(), e);
        }
    }

    private static void migrate(Path file, Connection connection, Owner owner, Consumer<LedgerMigration.Step> progress)
            throws SQLException, IOException {
        Map<String, String> about = about(connection);
        if (LedgerMigration.isNeeded(about)) {
            try {
                new LedgerMigration(connection, sealOf(file), about, progress).run(owner.values());
            } catch (LedgerMigration.DamageException e) {
                throw unusable(file, e.getMessage(), e);
            }
        }
    }

    /**
     * Returns the cluster whose node's ledger is in that folder; empty if there is none.
     *
     * @throws LedgerException if it cannot be read
     */
    public static Optional<String> cluster(Path folder) {
        Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try (Connection connection = connectToRead(file)) {
            return Optional.ofNullable(about(connection).get("cluster"));
        } catch (SQLException e) {
            throw unusable(file, "is damaged, or not a ledger: " + e.getMessage(), e);
        }
    }

    private static FileChannel lock(Path lockFile, Path ledger) throws IOException {
        FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null;
        }
        if (lock == null) {
            channel.close();
            throw new LedgerException("Ledger " + ledger + " is in use by another process. End that process, or give this node"
                    + " another directory.");
        }
        return channel;
    }

    /** Returns a connection that commits as every ledger does. */
    static Connection connect(Path file, boolean create) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        if (!create) {
            config.resetOpenMode(SQLiteOpenMode.CREATE);
        }
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
        config.setBusyTimeout(PATIENCE);
        // Nobody asks for them, and they cost a query for each row.
        config.setGetGeneratedKeys(false);
        Connection connection = config.createConnection("jdbc:sqlite:" + file);
        try {
            try (Statement statement = connection.createStatement()) {
                // On macOS a plain fsync leaves the data in the drive's cache. Other systems ignore this.
                statement.execute("pragma fullfsync = on");
            }
            String journal = text(connection, "pragma journal_mode");
            String synchronous = text(connection, "pragma synchronous");
            if (!journal.equals("wal") || !synchronous.equals("2")) {
                throw unusable(file, "cannot use a synced write-ahead log: journal_mode is " + journal + ", synchronous is "
                        + synchronous + "; expected wal and 2", null);
            }
            connection.setAutoCommit(false);
            return connection;
        } catch (SQLException | RuntimeException e) {
            closeQuietly(connection);
            throw e;
        }
    }

    /** Reads the file without the right to write, so that a stranger's stays as it is. */
    private static Connection connectToRead(Path file) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(true);
        return config.createConnection("jdbc:sqlite:" + file);
    }

    private static void checkOwner(Path file, Owner owner) {
        try (Connection connection = connectToRead(file)) {
            if (!text(connection, "pragma application_id").equals(Integer.toString(APPLICATION))) {
                throw unusable(file, "is a database, but not a node's ledger", null);
            }
            for (String table : List.of("about", "state")) {
                String check = text(connection, "pragma quick_check(" + table + ")");
                if (!check.equals("ok")) {
                    throw unusable(file, "is damaged: " + check, null);
                }
            }
            Map<String, String> about = about(connection);
            Map<String, String> values = owner.values();
            if (LedgerMigration.isNeeded(about)) {
                values.remove("format");
                if (LedgerMigration.optionsFit(about.get("options"), owner.options())) {
                    values.remove("options");
                }
            }
            values.forEach((what, expected) -> {
                String found = about.get(what);
                if (!expected.equals(found)) {
                    throw unusable(file, "belongs to another node: its " + what + " is " + found + "; expected " + expected, null);
                }
            });
        } catch (SQLException e) {
            throw unusable(file, "is damaged, or not a database: " + e.getMessage(), e);
        }
    }

    private static LedgerException unusable(Path file, String what, Exception cause) {
        return new LedgerException("Ledger " + file + " " + what + ". It was left as it is; give this node another directory, or"
                + " put the right ledger in its place.", cause);
    }

    private static Map<String, String> about(Connection connection) throws SQLException {
        Map<String, String> about = new LinkedHashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select key, value from about")) {
            while (rows.next()) {
                about.put(rows.getString(1), rows.getString(2));
            }
        }
        return about;
    }

    private static String text(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(query)) {
            return row.next() ? String.valueOf(row.getString(1)) : "nothing";
        }
    }

    /** Makes an empty ledger under another name first, so that one of which a crash left half is never taken for one. */
    private static void create(Path folder, Map<String, String> owner, boolean replacement) throws SQLException, IOException {
        Path begun = folder.resolve("ledger.new");
        for (String part : List.of("", "-wal", "-shm")) {
            Files.deleteIfExists(folder.resolve("ledger.new" + part));
        }
        try (Connection connection = connect(begun, true)) {
            fill(connection, owner, replacement);
        }
        Seal.create(sealOf(folder.resolve(FILE)));
        Peers.create(folder);
        Files.move(begun, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
        DurableNames.sync(folder);
    }

    private static void fill(Connection connection, Map<String, String> owner, boolean replacement) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("pragma application_id = " + APPLICATION);
            statement.execute("create table about (key text primary key, value text) without rowid");
            statement.execute(StateRows.CREATE);
            statement.execute("create table events (n integer primary key, action text, args text, state text, clock text, sent text)");
        }
        try (PreparedStatement insert = connection.prepareStatement("insert into about values (?, ?)")) {
            for (Map.Entry<String, String> e : owner.entrySet()) {
                insert.setString(1, e.getKey());
                insert.setString(2, e.getValue());
                insert.execute();
            }
            for (List<String> e : List.of(List.of(STARTS, "0"), List.of(CHAIN, NO_COMMITS),
                    List.of(IDENTITY, UUID.randomUUID().toString()), List.of(REPLACEMENT, Boolean.toString(replacement)))) {
                insert.setString(1, e.get(0));
                insert.setString(2, e.get(1));
                insert.execute();
            }
        }
        connection.commit();
    }

    /** Checks that everything that was acknowledged is there. A ledger that is not synced promises nothing. */
    private void checkSeal() throws IOException {
        long acknowledged = seal.commits();
        if (Files.exists(synced(file))) {
            return;
        } else if (acknowledged < 0) {
            throw unusable(file, "has a damaged seal beside it, so it may be incomplete", null);
        } else if (acknowledged > commits) {
            throw unusable(file, "has lost what it had acknowledged: it has " + commits + " commits, and has had " + acknowledged
                    + ". The node must not take part with it, since it would deny what it has promised", null);
        }
    }

    /** Returns the ledger's own name, drawn at random when it was begun. */
    public String identity() {
        return identity;
    }

    /** Returns whether it was begun in the place of one that was lost. */
    public boolean isReplacement() {
        return replacement;
    }

    /** Returns whether the node has not committed anything to it yet. */
    public boolean isBlank() {
        return commits == 0;
    }

    private long countStart() throws SQLException {
        try (PreparedStatement update = connection.prepareStatement("update about set value = value + 1 where key = ?")) {
            update.setString(1, STARTS);
            update.execute();
        }
        long count = Long.parseLong(text(connection, "select value from about where key = '" + STARTS + "'"));
        connection.commit();
        return count;
    }

    private void setDurability(Durability durability) throws SQLException, IOException {
        Path synced = synced(file);
        if (durability == Durability.SYNCED) {
            sealing = true;
            seal.write(commits);
            Files.deleteIfExists(synced);
            return;
        }
        connection.setAutoCommit(true);
        try (Statement statement = connection.createStatement()) {
            statement.execute("pragma wal_checkpoint(truncate)");
            statement.execute("pragma synchronous = off");
            // Nothing may move from the log into the database, or the length of the log would not tell what is lost.
            statement.execute("pragma wal_autocheckpoint = 0");
        }
        connection.setAutoCommit(false);
        Files.writeString(synced, Long.toString(length(log(file))));
    }

    /** Notes in which state the node began, unless that has been noted before. */
    public void begins(Map<String, Value> state) {
        try (PreparedStatement insert = connection.prepareStatement("insert or ignore into about values (?, ?)")) {
            insert.setString(1, INITIAL);
            insert.setString(2, ValueJson.text(state));
            insert.execute();
            connection.commit();
        } catch (SQLException e) {
            throw unusable(file, "cannot be written: " + e.getMessage(), e);
        }
    }

    /** Returns how often the ledger has been opened, with this time. */
    public long starts() {
        return starts;
    }

    /**
     * Returns the state that it holds: stable components as they were committed last, the others and those that were never committed
     * as they are in the initial state.
     *
     * @throws LedgerException if what it holds is no such state
     */
    public <S extends Record> S state(S initial, ValueDecoder decoder) {
        RecordShape shape = RecordShape.of(initial.getClass());
        Map<String, Map<String, String>> rows = rows();
        Object[] values = new Object[shape.size()];
        for (int i = 0; i < values.length; i++) {
            Map<String, String> entries = rows.remove(shape.names().get(i));
            if (entries == null) {
                values[i] = shape.value(initial, i);
            } else if (!shape.isStable(i)) {
                throw unusable(file, "has a value of " + shape.names().get(i) + ", which is not stable", null);
            } else {
                values[i] = component(initial.getClass(), i, entries, decoder);
            }
        }
        if (!rows.isEmpty()) {
            throw unusable(file, "has values of " + rows.keySet() + "; the state has " + shape.names(), null);
        }
        @SuppressWarnings("unchecked") // It is of the class of the state given.
        S state = (S) shape.newInstance(values);
        return state;
    }

    private Map<String, Map<String, String>> rows() {
        long found = 0;
        long foundSum = 0;
        Map<String, Map<String, String>> all = new LinkedHashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select variable, key, value, checksum from state")) {
            while (row.next()) {
                String variable = row.getString(1);
                String key = row.getString(2);
                String value = row.getString(3);
                if (variable == null || key == null || value == null || row.getLong(4) != StateRows.checksum(variable, key, value)) {
                    throw unusable(file, "is damaged: the checksum of " + variable + " is not that of its value", null);
                }
                found++;
                foundSum += row.getLong(4);
                all.computeIfAbsent(variable, v -> new LinkedHashMap<>()).put(key, value);
            }
            connection.commit();
            if (found != rows || foundSum != sum) {
                throw unusable(file, "is damaged: it has " + found + " rows of state, which are not the " + rows
                        + " that were committed", null);
            }
            return all;
        } catch (SQLException e) {
            throw unusable(file, "is damaged: " + e.getMessage(), e);
        }
    }

    private Object component(Class<? extends Record> type, int position, Map<String, String> rows, ValueDecoder decoder) {
        try {
            String whole = rows.get(WHOLE);
            // The row of the whole of a map says only that there is a map; its entries follow. So it is with a set that grows.
            if (whole != null && rows.size() == 1) {
                return decoder.component(type, position, read(whole));
            }
            if (type.getRecordComponents()[position].getType() == GrowingSet.class) {
                return GrowingSet.copyOf(rows.entrySet().stream().filter(row -> !row.getKey().equals(WHOLE))
                        .map(row -> decoder.entryPart(type, position, true, read(row.getValue()))).toList());
            }
            Map<Object, Object> map = new LinkedHashMap<>();
            rows.forEach((key, value) -> {
                if (!key.equals(WHOLE)) {
                    map.put(decoder.entryPart(type, position, true, read(key)),
                            decoder.entryPart(type, position, false, read(value)));
                }
            });
            return Collections.unmodifiableMap(map);
        } catch (IllegalArgumentException e) {
            throw unusable(file, "is damaged: " + e.getMessage(), e);
        }
    }

    private Value read(String json) {
        return read(file, json);
    }

    private static Value read(Path file, String json) {
        try {
            return ValueJson.read(json.getBytes(StandardCharsets.UTF_8), file.toString());
        } catch (TraceFormatException e) {
            throw unusable(file, "is damaged: " + e.getMessage(), e);
        }
    }

    /** Returns the number of its last event, 0 if there is none. */
    public long lastEvent() {
        try {
            long last = Long.parseLong(text(connection, "select coalesce(max(n), 0) from events"));
            connection.commit();
            return last;
        } catch (SQLException e) {
            throw unusable(file, "is damaged: " + e.getMessage(), e);
        }
    }

    /** Returns the clock of its last event, by node; empty if there is none. */
    public Map<String, Long> lastClock() {
        String clock;
        try {
            clock = text(connection, "select clock from events order by n desc limit 1");
            connection.commit();
        } catch (SQLException e) {
            throw unusable(file, "is damaged: " + e.getMessage(), e);
        }
        return clock.equals("nothing") ? Map.of() : counts(file, clock);
    }

    private static Map<String, Long> counts(Path file, String clock) {
        Map<String, Long> counts = new LinkedHashMap<>();
        if (!(read(file, clock) instanceof Value.Rec record)) {
            throw unusable(file, "is damaged: an event has the clock " + clock, null);
        }
        record.fields().forEach((node, count) -> {
            if (!(count instanceof Value.Int number)) {
                throw unusable(file, "is damaged: an event has the clock " + clock, null);
            }
            counts.put(node, number.value());
        });
        return counts;
    }

    /**
     * Commits a batch of steps: their events, and what has become of the stable components.
     *
     * @param events the steps' events, numbered from {@link #lastEvent()} on; none if no trace is kept
     * @param before the state of the last commit, or null for one that has not been written at all
     * @param after  the state now
     * @throws LedgerException if that fails: then nothing is known to be on the disk, and the node must end
     */
    public void commit(List<TraceEvent> events, Record before, Record after, ValueEncoder encoder) {
        try {
            for (TraceEvent event : events) {
                insertEvent.setLong(1, event.n());
                insertEvent.setString(2, event.action());
                insertEvent.setString(3, ValueJson.text(event.args()));
                insertEvent.setString(4, ValueJson.text(event.state()));
                insertEvent.setString(5, clock(event.clock()));
                insertEvent.setString(6, SentColumn.text(event.sent()));
                insertEvent.execute();
            }
            RecordShape shape = RecordShape.of(after.getClass());
            for (int i = 0; i < shape.size(); i++) {
                if (shape.isStable(i)) {
                    Object old = before == null ? null : shape.value(before, i);
                    Object now = shape.value(after, i);
                    if (before == null || !Objects.equals(old, now)) {
                        write(shape.names().get(i), old, now, encoder);
                    }
                }
            }
            putChain.setString(1, commits + 1 + " " + rows + " " + sum);
            putChain.execute();
            connection.commit();
            commits++;
            if (sealing) {
                seal.write(commits);
            }
        } catch (SQLException | IOException e) {
            throw new LedgerException("Ledger " + file + " cannot be written (" + e.getMessage() + "). The node ends, since"
                    + " nothing that it promises would be on the disk. Check the disk, and start the node again.", e);
        }
    }

    private static String clock(Map<String, Long> clock) {
        Map<String, Value> counts = new LinkedHashMap<>();
        clock.forEach((node, count) -> counts.put(node, Value.of(count)));
        return ValueJson.text(counts);
    }

    private void write(String variable, Object old, Object now, ValueEncoder encoder) throws SQLException {
        if (now instanceof GrowingSet<?> set) {
            writeElements(variable, old instanceof GrowingSet<?> known ? known : null, set, encoder);
            return;
        }
        if (!(now instanceof Map<?, ?> map)) {
            if (old instanceof Map<?, ?>) {
                removeAll(variable);
            }
            put(variable, WHOLE, ValueJson.text(encoder.encode(now)));
            return;
        }
        Map<?, ?> known = old instanceof Map<?, ?> m ? m : Map.of();
        if (!(old instanceof Map<?, ?>)) {
            put(variable, WHOLE, ValueJson.text(encoder.encode(Map.of())));
        }
        for (Object key : PersistentMap.difference(known, map)) {
            String text = ValueJson.text(encoder.encode(key));
            if (map.containsKey(key)) {
                if (known.containsKey(key)) {
                    forget(variable, text);
                }
                add(variable, text, ValueJson.text(encoder.encode(map.get(key))));
            } else {
                remove(variable, text);
            }
        }
    }

    /**
     * Writes the elements that a set has gained, each in a row of its own, so that the price of a commit does not grow with the
     * set. The key of an element is when it came: so the rows of a commit are neighbours, and SQLite need not compare elements,
     * which may be long.
     */
    private <T> void writeElements(String variable, GrowingSet<?> old, GrowingSet<T> now, ValueEncoder encoder)
            throws SQLException {
        @SuppressWarnings("unchecked") // Both are values of one component.
        Optional<List<T>> news = now.since(old == null ? GrowingSet.empty() : (GrowingSet<T>) old);
        if (old == null || news.isEmpty()) {
            removeAll(variable);
            put(variable, WHOLE, ValueJson.text(encoder.encode(Set.of())));
        }
        int position = 0;
        for (T element : news.orElseGet(() -> List.copyOf(now))) {
            add(variable, StateRows.elementKey(commits, position++), ValueJson.text(encoder.encode(element)));
        }
    }

    /** Takes a row out of the sum, if it is there. */
    private void forget(String variable, String key) throws SQLException {
        checksumOf.setString(1, variable);
        checksumOf.setString(2, key);
        try (ResultSet row = checksumOf.executeQuery()) {
            if (row.next()) {
                rows--;
                sum -= row.getLong(1);
            }
        }
    }

    private void remove(String variable, String key) throws SQLException {
        forget(variable, key);
        removeState.setString(1, variable);
        removeState.setString(2, key);
        removeState.execute();
    }

    private void removeAll(String variable) throws SQLException {
        try (PreparedStatement all = connection.prepareStatement(
                "select count(*), coalesce(sum(checksum), 0) from state where variable = ?")) {
            all.setString(1, variable);
            try (ResultSet row = all.executeQuery()) {
                rows -= row.getLong(1);
                sum -= row.getLong(2);
            }
        }
        removeVariable.setString(1, variable);
        removeVariable.execute();
    }

    private void put(String variable, String key, String value) throws SQLException {
        forget(variable, key);
        add(variable, key, value);
    }

    /** Writes a row that is not there, or has been {@link #forget forgotten}. */
    private void add(String variable, String key, String value) throws SQLException {
        long checksum = StateRows.checksum(variable, key, value);
        rows++;
        sum += checksum;
        putState.setString(1, variable);
        putState.setString(2, key);
        putState.setString(3, value);
        putState.setLong(4, checksum);
        putState.execute();
    }

    @Override
    public void close() {
        closeQuietly(seal);
        closeQuietly(connection);
        closeQuietly(lockFile);
    }

    private static void closeQuietly(AutoCloseable resource) {
        if (resource != null) {
            try {
                resource.close();
            } catch (Exception e) {
                // What was committed is on the disk; nothing else counts.
            }
        }
    }

    // -- what is done with the ledger of a node that does not run -------------------------------------------------------

    /**
     * Writes the trace that a ledger holds, complete with its footer; the stream stays open. Of the initial state it tells
     * what the node has noted, whatever the header says. It has no messages if an earlier release committed some of the events.
     *
     * @return the number of events
     * @throws LedgerException if the ledger cannot be read
     */
    public static long export(Path folder, TraceHeader header, String node, OutputStream out) {
        return export(folder, header, node, Long.MAX_VALUE, out, UnaryOperator.identity());
    }

    /** Writes the events up to number {@code last}, and translates those of an earlier format. The node may run. */
    static long export(Path folder, TraceHeader header, String node, long last, OutputStream out, UnaryOperator<EarlierEvent> translate) {
        Path file = folder.resolve(FILE);
        try (Connection connection = connectToRead(file); Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select n, action, args, state, clock, " + SentColumn.selected(connection)
                        + " from events where n <= " + last + " order by n")) {
            boolean withSends = !header.networks().isEmpty() && SentColumn.isComplete(connection);
            TraceHeader own = withSends ? header : header.withNetworks(List.of());
            // Not closed: the stream is the caller's.
            TraceWriter writer = new TraceWriter(out, own.withInitial(initial(connection, node, file)));
            long earlier = LedgerMigration.lastEarlierEvent(about(connection));
            while (row.next()) {
                String action = row.getString(2);
                String args = row.getString(3);
                if (row.getLong(1) <= earlier && action != null && args != null) {
                    EarlierEvent event = translate.apply(new EarlierEvent(action, args));
                    action = event.action();
                    args = event.args();
                }
                writer.writeJson(row.getLong(1), node, row.getString(5), action, args, row.getString(4),
                        withSends ? SentColumn.messages(row.getString(6)) : List.of());
            }
            writer.finish();
            return writer.events();
        } catch (SQLException e) {
            throw unusable(file, "is damaged, or not a ledger: " + e.getMessage(), e);
        }
    }

    /** Returns whether the ledger in that folder knows the messages of all its events. */
    static boolean hasAllSends(Path folder) {
        Path file = folder.resolve(FILE);
        try (Connection connection = connectToRead(file)) {
            return SentColumn.isComplete(connection);
        } catch (SQLException e) {
            throw unusable(file, "is damaged, or not a ledger: " + e.getMessage(), e);
        }
    }

    /** Returns whether the ledger in that folder has an earlier format, or had one and recorded events in it. */
    static boolean hasEarlierEvents(Path folder) {
        Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return false;
        }
        try (Connection connection = connectToRead(file)) {
            return LedgerMigration.lastEarlierEvent(about(connection)) > 0;
        } catch (SQLException e) {
            throw unusable(file, "is damaged, or not a ledger: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the last event of a node, up to that one, before which it knew of no more events of each other node than are given; 0 if
     * there is none. The node may run.
     *
     * @throws LedgerException if the ledger cannot be read
     */
    static long lastWithin(Path folder, String node, long last, Map<String, Long> known) {
        Path file = folder.resolve(FILE);
        try (Connection connection = connectToRead(file); Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select n, clock from events where n <= " + last + " order by n desc")) {
            while (row.next()) {
                Map<String, Long> clock = counts(file, row.getString(2));
                if (known.entrySet().stream().allMatch(
                        other -> other.getKey().equals(node) || clock.getOrDefault(other.getKey(), 0L) <= other.getValue())) {
                    return row.getLong(1);
                }
            }
            return 0;
        } catch (SQLException e) {
            throw unusable(file, "is damaged, or not a ledger: " + e.getMessage(), e);
        }
    }

    /** Returns the state in which the node began, as entries of the variables; nothing where it was not noted. */
    private static Map<String, Value> initial(Connection connection, String node, Path file) throws SQLException {
        String text = about(connection).get(INITIAL);
        Map<String, Value> initial = new LinkedHashMap<>();
        if (text != null && ValueJson.read(text.getBytes(StandardCharsets.UTF_8), file.toString()) instanceof Value.Rec state) {
            state.fields().forEach((variable, value) -> initial.put(variable,
                    new Value.Except(List.of(new Value.Entry(Value.of(node), value)), List.of())));
        }
        return initial;
    }

    /**
     * Removes from the ledger of a node that was killed what a power cut would have lost: all that was not synced. A ledger in
     * the mode {@link Durability#SYNCED} loses nothing.
     *
     * <p>The trace is left whole, as an observer who stood beside the machine would have it. So the trace has steps that the
     * state has forgotten, and the replay sees that at the crash.
     *
     * @return how many bytes were lost
     * @throws LedgerException if the ledger cannot be read
     */
    public static long cutPower(Path folder) {
        Path file = folder.resolve(FILE);
        Path synced = synced(file);
        try {
            if (!Files.exists(synced)) {
                return 0;
            }
            List<List<String>> events;
            try (Connection connection = connectToRead(file)) {
                events = events(connection);
            }
            long kept = Long.parseLong(Files.readString(synced));
            long lost = length(log(file)) - kept;
            if (lost > 0) {
                try (FileChannel log = FileChannel.open(log(file), StandardOpenOption.WRITE)) {
                    log.truncate(kept);
                }
                Files.deleteIfExists(file.resolveSibling(FILE + "-shm"));
            }
            insert(file, events);
            return Math.max(0, lost);
        } catch (SQLException | IOException e) {
            throw unusable(file, "cannot be cut off from its power: " + e.getMessage(), e);
        }
    }

    /**
     * What an observer who stood beside the machine knows of a ledger.
     *
     * @param about  whose it is, and how much is in it
     * @param state  the rows of the state
     * @param events the trace
     */
    public record Copy(Map<String, String> about, List<List<String>> state, List<List<String>> events) {
    }

    /**
     * Reads the ledger of a node that does not run.
     *
     * @throws LedgerException if it cannot be read
     */
    public static Copy copy(Path folder) {
        Path file = folder.resolve(FILE);
        try (Connection connection = connectToRead(file)) {
            return new Copy(about(connection), table(connection, STATE), events(connection));
        } catch (SQLException e) {
            throw unusable(file, "is damaged, or not a ledger: " + e.getMessage(), e);
        }
    }

    /**
     * Gives a node that does not run another ledger in the place of its own, as if the disk had been replaced. On it is nothing
     * but the trace: that goes on, as an observer would have it.
     *
     * @param lost      what the observer knows of the ledger that is lost
     * @param rejoining whether the new one says that it stands in the place of another
     * @throws LedgerException if it cannot be made
     */
    public static void replace(Path folder, Copy lost, boolean rejoining) {
        Path file = folder.resolve(FILE);
        try {
            for (Path part : parts(folder)) {
                Files.delete(part);
            }
            Map<String, String> owner = new LinkedHashMap<>();
            new Owner("", "", "", "", "").values().keySet().forEach(what -> owner.put(what, lost.about.get(what)));
            create(folder, owner, rejoining);
            insert(file, lost.events);
        } catch (SQLException | IOException e) {
            throw unusable(file, "cannot be replaced: " + e.getMessage(), e);
        }
    }

    /** Returns whether the ledger in that folder has the state that the copy has, and not the trace. */
    public static boolean hasLostOnlyEvents(Path folder, Copy whole) {
        try (Connection connection = connectToRead(folder.resolve(FILE))) {
            if (!about(connection).equals(whole.about)
                    || !table(connection, STATE).equals(whole.state)) {
                return false;
            }
            try {
                return !events(connection).equals(whole.events);
            } catch (SQLException e) {
                return true;
            }
        } catch (SQLException e) {
            return false;
        }
    }

    /** Returns the files of which a ledger consists. */
    public static List<Path> parts(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(part -> part.getFileName().toString().startsWith("ledger.")
                    && !part.getFileName().toString().equals(LOCK)).sorted().toList();
        }
    }

    /** Deletes a folder of files. What cannot be deleted is left for the system's own cleaning. */
    public static void delete(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
            Files.delete(folder);
        } catch (IOException e) {
            // What is left harms nobody.
        }
    }

    private static List<List<String>> events(Connection connection) throws SQLException {
        return table(connection, "select n, action, args, state, clock, " + SentColumn.selected(connection) + " from events order by n");
    }

    private static List<List<String>> table(Connection connection, String query) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(query)) {
            int columns = row.getMetaData().getColumnCount();
            while (row.next()) {
                List<String> values = new ArrayList<>();
                for (int i = 1; i <= columns; i++) {
                    values.add(row.getString(i));
                }
                rows.add(values);
            }
        }
        return rows;
    }

    /** Adds those events that are not there. */
    private static void insert(Path file, List<List<String>> events) throws SQLException {
        try (Connection connection = connect(file, false)) {
            SentColumn.addIfAbsent(connection);
            try (PreparedStatement insert = connection.prepareStatement("insert or ignore into events values (?, ?, ?, ?, ?, ?)")) {
                for (List<String> event : events) {
                    for (int i = 0; i < event.size(); i++) {
                        insert.setString(i + 1, event.get(i));
                    }
                    insert.execute();
                }
            }
            connection.commit();
        }
    }

    private static Path sealOf(Path file) {
        return file.resolveSibling("ledger.seal");
    }

    private static Path synced(Path file) {
        return file.resolveSibling("ledger.synced");
    }

    private static Path log(Path file) {
        return file.resolveSibling(FILE + "-wal");
    }

    private static long length(Path file) throws IOException {
        return Files.exists(file) ? Files.size(file) : 0;
    }
}
