package dev.synod.kv;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * What a key, a value and a client's name may be, whoever brings them and however: text that UTF-8 can hold, so that it is the
 * same in memory, on the disk, between nodes and in traces; and not so long that a node could not send it on.
 */
public final class Limits {
    /** The longest key, in bytes of UTF-8. */
    public static final int KEY = 1 << 10;
    /** The longest value, in bytes of UTF-8. */
    public static final int VALUE = 1 << 16;
    /** The longest name of a client, in bytes of UTF-8. */
    public static final int CLIENT = 1 << 8;
    /** How many bytes of requests share a command of the log, at most; one alone may have more. */
    static final int TOGETHER = 1 << 18;
    /** How many bytes of commands may be under way at a time, so that a promise of them all soon arrives. */
    static final long UNDER_WAY = 1 << 24;
    /** How many commands may be under way, so that a leader that replaces another one is soon through with what was begun. */
    static final int SLOTS_UNDER_WAY = 1 << 10;

    /** How many bytes of commands a log has, at least, before a snapshot takes their place. A start applies all of them again. */
    static final long LOG = 1 << 22;

    /** Something is too large, with the status that HTTP has for it. */
    public static final class TooLargeException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;
        private final int status;

        TooLargeException(int status, String message) {
            super(message);
            this.status = status;
        }

        /** Returns 413 for a value or a name, 414 for a key. */
        public int status() {
            return status;
        }
    }

    private Limits() {
    }

    /**
     * Holds an operation to the limits.
     *
     * @throws TooLargeException        if a part of it is too long
     * @throws IllegalArgumentException if a part of it is no text that UTF-8 can hold
     */
    static void check(String client, Operation operation) {
        check("A client's name", client, CLIENT, 413);
        check("A key", operation.key(), KEY, 414);
        check("A value", operation.value(), VALUE, 413);
        check("A value", operation.expected(), VALUE, 413);
    }

    private static void check(String what, String text, int most, int status) {
        int length = text == null ? 0 : utf8(what, text);
        if (length > most) {
            throw new TooLargeException(status, what + " has at most " + most + " bytes; found " + length + ".");
        }
    }

    /** Returns how many bytes a text has at most when it is in the JSON of a command, and that in the JSON of a message. */
    static int escaped(String text) {
        int bytes = 0;
        for (int i = 0; text != null && i < text.length(); i++) {
            char c = text.charAt(i);
            // As \\u0001, as \\\", or in UTF-8.
            bytes += c < ' ' ? 7 : c == '"' || c == '\\' ? 4 : c < 0x80 ? 1 : 3;
        }
        return bytes;
    }

    private static int utf8(String what, String text) {
        try {
            return StandardCharsets.UTF_8.newEncoder().encode(java.nio.CharBuffer.wrap(text)).remaining();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(what + " is text that UTF-8 can hold; found half a surrogate pair.", e);
        }
    }

    /**
     * Reads text.
     *
     * @throws IllegalArgumentException if the bytes are not UTF-8
     */
    static String text(String what, byte[] bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(what + " is UTF-8; found other bytes.", e);
        }
    }
}
