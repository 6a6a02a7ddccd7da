package dev.synod.cluster.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.runtime.Action;
import dev.synod.runtime.Crash;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Step;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.trace.ValueDecoder;
import dev.synod.runtime.trace.ValueEncoder;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import dev.synod.runtime.values.Stable;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceNetwork;
import dev.synod.trace.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LedgerTest {

    record Book(@Stable int promise, @Stable Map<Integer, String> log, @Stable Set<NodeId> heard, int volatileCount) {
    }

    record Said(int number) {
    }

    /** Keeps books. */
    @Crash("Crash(p)")
    static class Keeper extends Machine<Book, Said> {
        Keeper() {
            super(NodeId.of("p1"), NodeId.numbered("p", 2));
        }

        @Override
        public Book initial() {
            return new Book(-1, Map.of(), Sets.empty(), 0);
        }

        @Override
        public Map<String, Object> constants() {
            return Map.of();
        }

        @Action
        Step<Book> hear(Book p, Said m) {
            return to(p);
        }
    }

    private static final Ledger.Owner OWNER = new Ledger.Owner("c", "s/S", "p1", "[p1, p2]", "a=b");

    private final Keeper keeper = new Keeper();
    private final ValueEncoder encoder = new ValueEncoder(Said.class);
    private final ValueDecoder decoder = new ValueDecoder(keeper);

    @TempDir
    private Path folder;

    private Book written() {
        try (Ledger ledger = Ledger.open(folder, OWNER, Durability.SYNCED, false)) {
            Book one = new Book(3, Map.of(1, "a", 2, "b"), Sets.of(NodeId.of("p2")), 7);
            ledger.commit(List.of(event(1)), null, one, encoder);
            Map<Integer, String> log = new LinkedHashMap<>(Map.of(1, "a", 3, "c"));
            log.put(4, null);
            Book two = new Book(5, log, Sets.of(NodeId.of("p1")), 8);
            ledger.commit(List.of(event(2), event(3)), one, two, encoder);
            return two;
        }
    }

    private static TraceEvent event(long n) {
        return new TraceEvent(n, "p1", Map.of("p1", n), "Hear", Map.of(), Map.of()).withSent(List.of());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void newDirectoriesArePrivate() throws IOException {
        Path own = folder.resolve("store/p1");
        Ledger.open(own, OWNER, Durability.SYNCED, false).close();
        for (Path created : List.of(own, own.getParent())) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(created))).isEqualTo("rwx------");
        }
    }

    @Test
    void whatIsStableAndTheEventsOutliveTheProcess() {
        Book last = written();
        try (Ledger ledger = Ledger.open(folder, OWNER, Durability.SYNCED, false)) {
            assertThat(ledger.starts()).isEqualTo(2);
            assertThat(ledger.state(keeper.initial(), decoder))
                    .isEqualTo(new Book(last.promise(), last.log(), last.heard(), 0));
            assertThat(ledger.lastEvent()).isEqualTo(3);
            assertThat(ledger.lastClock()).isEqualTo(Map.of("p1", 3L));
        }
    }

    private String exported() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Ledger.export(folder, TraceHeader.of("s/S").withNetworks(List.of(TraceNetwork.of("msgs"))), "p1", out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private void commitSend(long n) {
        try (Ledger ledger = Ledger.open(folder, OWNER, Durability.SYNCED, false)) {
            Book book = ledger.state(keeper.initial(), decoder);
            List<SentMessage> sent = List.of(new SentMessage(List.of(Value.of("p2")), Value.of(7)));
            ledger.commit(List.of(event(n).withSent(sent)), book, book, encoder);
        }
    }

    @Test
    void messagesAreExportedUnlessAnEarlierReleaseRecordedSomeEvents() throws SQLException {
        commitSend(1);
        assertThat(exported()).contains("\"network\":\"msgs\"", "\"sent\":[{\"to\":[\"p2\"],\"m\":7}]");
        try (Connection connection = open(); Statement statement = connection.createStatement()) {
            statement.execute("alter table events drop column sent");
        }
        assertThat(exported()).contains("\"events\":1").doesNotContain("network", "sent");
        commitSend(2);
        assertThat(exported()).contains("\"events\":2").doesNotContain("network", "sent");
    }

    @Test
    void eventsThatWereCommittedWithoutTheirMessagesAreNotTakenToSendNone() throws SQLException {
        written();
        try (Connection connection = open(); Statement statement = connection.createStatement()) {
            statement.execute("update events set sent = null");
        }
        commitSend(4);
        assertThat(exported()).contains("\"events\":4").doesNotContain("network", "sent");
    }

    @Test
    void aStudentCanReadIt() throws SQLException {
        written();
        try (Connection connection = open(); Statement statement = connection.createStatement();
                var row = statement.executeQuery("select value from state where variable = 'log' and key = '3'")) {
            assertThat(row.next()).isTrue();
            assertThat(row.getString(1)).isEqualTo("\"c\"");
        }
    }

    @ParameterizedTest
    @CsvSource({"d,s/S,p1,a=b,cluster is c; expected d", "c,t/T,p1,a=b,spec is s/S; expected t/T", "c,s/S,p2,a=b,node is p1",
        "c,s/S,p1,a=c,options is a=b"})
    void anothersIsRefusedAndStaysAsItIs(String cluster, String spec, String node, String options, String why) throws Exception {
        written();
        Ledger.Owner other = new Ledger.Owner(cluster, spec, node, "[p1, p2]", options);
        refused(other, why);
    }

    @ParameterizedTest
    @CsvSource({"update state set value = 4 where variable = 'promise',checksum of promise",
        "update state set key = '9' where key = '3',checksum of log", "drop table state,damaged",
        "pragma application_id = 1,not a node's ledger", "update about set value = 'synod-ledger/0' where key = 'format',format"})
    void aDamagedOneIsRefusedAndStaysAsItIs(String damage, String why) throws Exception {
        written();
        try (Connection connection = open(); Statement statement = connection.createStatement()) {
            statement.execute(damage);
        }
        refused(OWNER, why);
    }

    @ParameterizedTest
    @CsvSource({"0,is damaged, or not a database", "3000,"})
    void oneWithOtherBytesIsRefusedAndStaysAsItIs(int from, String why) throws Exception {
        written();
        Path file = folder.resolve(Ledger.FILE);
        byte[] bytes = Files.readAllBytes(file);
        // The header, or from there on all that there is.
        Arrays.fill(bytes, from, from == 0 ? 16 : bytes.length, (byte) 0x5a);
        Files.write(file, bytes);
        refused(OWNER, why == null ? "Ledger" : why);
    }

    private void refused(Ledger.Owner owner, String why) throws Exception {
        byte[] before = Files.readAllBytes(folder.resolve(Ledger.FILE));
        assertThatThrownBy(() -> {
            try (Ledger ledger = Ledger.open(folder, owner, Durability.SYNCED, false)) {
                ledger.state(keeper.initial(), decoder);
            }
        }).isInstanceOf(LedgerException.class).hasMessageContaining(why).hasMessageContaining("It was left as it is");
        byte[] after = Files.readAllBytes(folder.resolve(Ledger.FILE));
        // What was refused for its owner was not even opened for writing; a checksum is seen a little later.
        if (!why.contains("checksum")) {
            assertThat(after).isEqualTo(before);
        }
    }

    @Test
    void oneThatIsInUseIsRefused() {
        try (Ledger mine = Ledger.open(folder, OWNER, Durability.SYNCED, false)) {
            assertThatThrownBy(() -> Ledger.open(folder, OWNER, Durability.SYNCED, false)).isInstanceOf(LedgerException.class)
                    .hasMessageContaining("in use by another process");
            assertThat(mine.starts()).isEqualTo(1);
        }
    }

    @Test
    void whatACrashLeftHalfMadeIsMadeAnew() throws Exception {
        Files.writeString(folder.resolve("ledger.new"), "half a led");
        assertThat(written()).isNotNull();
    }

    /** The statement may leave a row away, or what a table says of itself. */
    @ParameterizedTest
    @ValueSource(strings = {"delete from state where key = '3'", "delete from state where variable = 'log'",
        "delete from state where variable = 'promise'", "delete from state", "delete from about where key = 'chain'",
        "delete from about where key = 'identity'", "update about set value = '1 2 3' where key = 'chain'",
        "update state set value = null where variable = 'promise'"})
    void oneThatHasLostARowIsRefused(String damage) throws Exception {
        written();
        try (Connection connection = open(); Statement statement = connection.createStatement()) {
            statement.execute(damage);
        }
        assertThatThrownBy(this::read).isInstanceOf(LedgerException.class).hasMessageContaining("It was left as it is");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ledger.seal", "ledger.peers"})
    void oneWithoutWhatStandsBesideItIsRefused(String file) throws Exception {
        written();
        byte[] whole = Files.readAllBytes(folder.resolve(file));
        Files.delete(folder.resolve(file));
        assertThatThrownBy(this::read).isInstanceOf(LedgerException.class);
        byte[] damaged = whole.clone();
        for (int i = 0; i < damaged.length; i++) {
            damaged[i] ^= 1;
        }
        Files.write(folder.resolve(file), damaged);
        assertThatThrownBy(this::read).isInstanceOf(LedgerException.class);
        Files.write(folder.resolve(file), whole);
        assertThat(read()).isNotNull();
    }

    private Book read() {
        Peers.open(folder);
        try (Ledger ledger = Ledger.open(folder, OWNER, Durability.SYNCED, false)) {
            return ledger.state(keeper.initial(), decoder);
        }
    }

    /**
     * What a bad disk does to the files of a node that was killed: bits flipped, tails cut, files deleted, files of an hour ago.
     * Each such fault is found, or is harmless: what was acknowledged is there.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    @Tag("sweep")
    void whatABadDiskDoesIsFoundOrHarmless(long seed) throws Exception {
        Chance chance = new Chance(seed);
        for (int round = 0; round < 12; round++) {
            Path own = Files.createDirectories(folder.resolve("r" + round));
            Path killed = folder.resolve("k" + round);
            Book last = null;
            Path old = folder.resolve("o" + round);
            try (Ledger ledger = Ledger.open(own, OWNER, Durability.SYNCED, false)) {
                int commits = chance.between(5, 64);
                for (int i = 1; i <= commits; i++) {
                    Map<Integer, String> log = new LinkedHashMap<>(last == null ? Map.of() : last.log());
                    log.put(i, "value " + i);
                    Book next = new Book(i, log, Sets.of(NodeId.of("p2")), 0);
                    ledger.commit(List.of(event(i)), last, next, encoder);
                    last = next;
                    if (i == commits / 2) {
                        copy(own, old);
                    }
                }
                // As a kill leaves it: with the write-ahead log.
                copy(own, killed);
            }
            String fault = BadDisk.strike(killed, old, chance);
            Book found;
            try {
                Peers.open(killed);
            } catch (LedgerException e) {
                continue;
            }
            try (Ledger ledger = Ledger.open(killed, OWNER, Durability.SYNCED, false)) {
                found = ledger.state(keeper.initial(), decoder);
            } catch (LedgerException e) {
                continue;
            }
            assertThat(found).as("seed " + seed + ", round " + round + ": " + fault)
                    .isEqualTo(new Book(last.promise(), last.log(), last.heard(), 0));
        }
    }

    private static void copy(Path from, Path to) throws Exception {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.filter(f -> !f.toString().endsWith("-shm")).toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    private Connection open() throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + folder.resolve(Ledger.FILE));
    }
}
