package dev.synod.cluster.ledger;

import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.ValueJson;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The column of a ledger's table {@code events} that has the messages of each step. Earlier releases did not have it;
 * it is added when their ledger is opened, and is null for their events.
 */
@NullMarked
final class SentColumn {
    private SentColumn() {
    }

    static boolean exists(Connection connection) throws SQLException {
        return hasRow(connection, "select 1 from pragma_table_info('events') where name = 'sent'");
    }

    static void addIfAbsent(Connection connection) throws SQLException {
        if (!exists(connection)) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("alter table events add column sent text");
            }
        }
    }

    /** Returns what a query selects for the column: its name, or null if the ledger lacks it. */
    static String selected(Connection connection) throws SQLException {
        return exists(connection) ? "sent" : "null";
    }

    /** Returns whether the messages of all events are known. */
    static boolean isComplete(Connection connection) throws SQLException {
        return exists(connection) && !hasRow(connection, "select 1 from events where sent is null limit 1");
    }

    private static boolean hasRow(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(query)) {
            return row.next();
        }
    }

    static String text(List<SentMessage> messages) {
        return ValueJson.text(SentMessage.toValue(messages));
    }

    static List<SentMessage> messages(String text) throws SQLException {
        try {
            return SentMessage.fromValue(ValueJson.read(text.getBytes(StandardCharsets.UTF_8),
                    "the messages of an event"));
        } catch (TraceFormatException | IllegalArgumentException e) {
            throw new SQLException(e.getMessage(), e);
        }
    }
}
