package dev.synod.cluster.ledger;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/** The layout of a ledger's table {@code state}. */
@NullMarked
final class StateRows {
    /** Has a separate index: if the rows themselves were sorted, SQLite would read all of a long one to find another's place. */
    static final String CREATE = "create table state (variable text, key text, checksum integer, value text, unique (variable, key))";
    /** The key of a component that is no map: no JSON text is empty. */
    static final String WHOLE = "";

    /** Added to the numbers in the key of a set's element, so that all keys have the same length. */
    private static final long FIRST_COMMIT = 1_000_000_000_000L;
    private static final int FIRST_ELEMENT = 1_000_000;

    private StateRows() {
    }

    /** Returns the key of a set's element, from the number of earlier commits and its position among the elements of its commit. */
    static String elementKey(long commits, int position) {
        return (FIRST_COMMIT + commits) + "." + (FIRST_ELEMENT + position);
    }

    static long checksum(String variable, String key, String value) {
        CRC32C crc = new CRC32C();
        for (String text : List.of(variable, key, value)) {
            crc.update(text.getBytes(StandardCharsets.UTF_8));
            crc.update(0);
        }
        return crc.getValue();
    }
}
