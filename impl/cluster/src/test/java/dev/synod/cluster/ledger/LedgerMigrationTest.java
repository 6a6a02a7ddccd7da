package dev.synod.cluster.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.runtime.values.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ledgers that earlier versions wrote are migrated whole, or are left as they are. */
class LedgerMigrationTest {
    private static final Path RELEASED = Path.of("src", "test", "resources", "released");
    private static final Ledger.Owner OWNER = owner("clients=0 commands=0 window=4 lifetime=262144");
    private static final int KILLED = 137;

    @TempDir
    Path folder;

    /** Migrates the ledger in a folder, and ends without any cleanup at the given step. */
    static final class Killed {
        public static void main(String[] args) {
            Ledger.open(Path.of(args[0]), OWNER, Durability.SYNCED, false, step -> {
                if (step.name().equals(args[1])) {
                    Runtime.getRuntime().halt(KILLED);
                }
            }).close();
        }
    }

    private static Ledger.Owner owner(String options) {
        return new Ledger.Owner("kv fixture", "multi-paxos/MultiPaxos", "p3", "[p1, p2, p3]", options);
    }

    private void install(int format) throws IOException {
        for (Path part : Ledger.parts(RELEASED.resolve("ledger-" + format).resolve("p3"))) {
            Files.copy(part, folder.resolve(part.getFileName()));
        }
    }

    private Ledger open() {
        return Ledger.open(folder, OWNER, Durability.SYNCED, false);
    }

    private void change(String sql) throws SQLException {
        try (Connection connection = Ledger.connect(folder.resolve(Ledger.FILE), false);
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate(sql)).isPositive();
            connection.commit();
        }
    }

    /** Opens the ledger, and checks that it has all that it had in the earlier format. */
    private void assertMigrated(Ledger.Copy before) {
        try (Ledger ledger = open()) {
            assertThat(ledger.isBlank()).isFalse();
            assertThat(ledger.starts()).isEqualTo(Long.parseLong(before.about().get("starts")) + 1);
        }
        Ledger.Copy after = Ledger.copy(folder);
        // The columns were variable, key, value, checksum, and are variable, key, checksum, value.
        List<String> had = before.state().stream()
                .map(row -> row.get(0) + " " + (row.get(2).equals("true") ? "" : row.get(1)) + row.get(row.get(2).equals("true") ? 1 : 2))
                .toList();
        List<String> has = after.state().stream()
                .map(row -> row.get(0) + " " + (row.get(1).matches("\\d+\\.\\d+") ? "" : row.get(1)) + row.get(3)).toList();
        assertThat(has).containsExactlyInAnyOrderElementsOf(had).contains("maxBal 2")
                .anyMatch(row -> row.startsWith("votes {\"slot\":5,\"bal\":2"));
        assertThat(after.events()).isEqualTo(before.events());
        assertThat(after.about()).containsEntry("format", "synod-ledger/3").containsEntry("options", OWNER.options())
                .containsEntry("earlier-events", Integer.toString(before.events().size()));
        assertThat(after.about().get("chain"))
                .endsWith(" " + has.size() + " " + after.state().stream().mapToLong(row -> Long.parseLong(row.get(2))).sum());
        assertThat(Peers.remembers(folder, new NodeId("p2"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void keepsPromisesVotesAndEvents(int format) throws IOException {
        install(format);
        Ledger.Copy before = Ledger.copy(folder);

        assertMigrated(before);

        Map<String, String> about = Ledger.copy(folder).about();
        assertThat(about.get("identity")).isNotBlank().isEqualTo(before.about().getOrDefault("identity", about.get("identity")));
        open().close();
        assertThat(Ledger.copy(folder).about()).containsEntry("chain", about.get("chain")).containsEntry("identity", about.get("identity"));
    }

    static Stream<Arguments> steps() {
        return Stream.of(LedgerMigration.Step.values()).flatMap(step -> step.name().endsWith("_WRITTEN")
                ? Stream.of(Arguments.of(1, step)) : Stream.of(Arguments.of(1, step), Arguments.of(2, step)));
    }

    @ParameterizedTest
    @MethodSource("steps")
    @Tag("sweep")
    void survivesAKillAtEachStep(int format, LedgerMigration.Step step, @TempDir Path temporary) throws Exception {
        install(format);
        Ledger.Copy before = Ledger.copy(folder);

        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djava.io.tmpdir=" + temporary, "-cp",
                System.getProperty("java.class.path"), Killed.class.getName(), folder.toString(), step.name())
                .redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes());

        assertThat(process.waitFor()).as(output).isEqualTo(KILLED);
        if (step != LedgerMigration.Step.COMMITTED) {
            assertThat(Ledger.copy(folder)).isEqualTo(before);
        }
        assertMigrated(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "1 | update state set value = '1' where variable = 'maxBal'         | the checksum of maxBal",
        "2 | update state set value = '1' where variable = 'maxBal'         | the checksum of maxBal",
        "2 | delete from state where variable = 'votes' and key like '%:5,%' | not those that were committed",
        "2 | update about set value = '1' ^ substr(value, instr(value, ' ')) where key = 'chain' | has lost what it had acknowledged",
        "2 | delete from about where key = 'identity'                       | it has no identity",
        "1 | update about set value = 'p1' where key = 'node'               | its node is p1",
        "1 | update about set value = 'window=5' where key = 'options'      | its options is window=5",
        "2 | update about set value = 'synod-ledger/4' where key = 'format' | its format is synod-ledger/4",
    })
    void leavesADamagedOrForeignLedgerAsItIs(int format, String damage, String message) throws Exception {
        install(format);
        change(damage.replace("^", "||"));
        Ledger.Copy before = Ledger.copy(folder);

        assertThatThrownBy(this::open).isInstanceOf(LedgerException.class).hasMessageContaining(message);

        assertThat(Ledger.copy(folder)).isEqualTo(before);
        assertThat(Files.exists(folder.resolve("ledger.seal"))).isEqualTo(format == 2);
    }

    @Test
    void refusesAnOldBackupInThePlaceOfALedgerThatHasGoneOn() throws IOException {
        install(1);
        open().close();
        Files.copy(RELEASED.resolve("ledger-1/p3").resolve(Ledger.FILE), folder.resolve(Ledger.FILE), StandardCopyOption.REPLACE_EXISTING);

        assertThatThrownBy(this::open).isInstanceOf(LedgerException.class).hasMessageContaining("has lost what it had acknowledged");
    }

    @Test
    void opensThePresentFormatWithoutMigration() throws IOException {
        install(3);
        Ledger.Copy before = Ledger.copy(folder);

        open().close();

        assertThat(Ledger.copy(folder).state()).isEqualTo(before.state());
        assertThat(Ledger.hasEarlierEvents(folder)).isFalse();
    }

    @Test
    void commitsReachTheMediumOnMacOs() throws SQLException {
        try (Connection connection = Ledger.connect(folder.resolve("any.db"), true); Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("pragma fullfsync")) {
            assertThat(row.getInt(1)).isEqualTo(1);
        }
    }
}
