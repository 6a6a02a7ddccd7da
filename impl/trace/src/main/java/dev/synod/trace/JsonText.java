package dev.synod.trace;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/**
 * Gathers JSON text as UTF-8. Who writes says where an object or an array begins and ends; commas come by themselves.
 *
 * <p>A program that only writes traces needs no JSON library for it.
 */
final class JsonText {
    private static final char[] HEX = "0123456789ABCDEF".toCharArray();
    /** What stands behind the backslash for each control character, or 0 where only its number is written. */
    private static final byte[] SHORT = new byte[' '];

    static {
        SHORT['\b'] = 'b';
        SHORT['\t'] = 't';
        SHORT['\n'] = 'n';
        SHORT['\f'] = 'f';
        SHORT['\r'] = 'r';
    }

    /** So many characters of a text are written at a time. */
    private static final int PIECE = 1 << 12;

    private byte[] bytes = new byte[1 << 7];
    private int length;
    /** Whether the next value or field is preceded by a comma. */
    private boolean comma;

    /** Returns the text gathered so far. */
    byte[] toBytes() {
        return Arrays.copyOf(bytes, length);
    }

    @Override
    public String toString() {
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }

    /** Passes the text on and begins anew. */
    void moveTo(OutputStream out) throws IOException {
        out.write(bytes, 0, length);
        length = 0;
        comma = false;
    }

    /** Forgets the text. */
    void clear() {
        length = 0;
        comma = false;
    }

    void startObject() {
        start('{');
    }

    void endObject() {
        end('}');
    }

    void startArray() {
        start('[');
    }

    void endArray() {
        end(']');
    }

    /** Writes a field's name; its value comes next. */
    void field(String name) {
        separate();
        quoted(name);
        put(':');
        comma = false;
    }

    void string(String value) {
        separate();
        quoted(value);
    }

    void number(long value) {
        separate();
        ascii(Long.toString(value));
    }

    void bool(boolean value) {
        separate();
        ascii(value ? "true" : "false");
    }

    void nothing() {
        separate();
        ascii("null");
    }

    /** Writes a value that is JSON already. */
    void json(String value) {
        separate();
        room(value.length() * 3);
        utf8(value);
    }

    /** Ends the line; what follows is a JSON text of its own. */
    void endLine() {
        put('\n');
        comma = false;
    }

    private void start(char bracket) {
        separate();
        put(bracket);
        comma = false;
    }

    private void end(char bracket) {
        put(bracket);
        comma = true;
    }

    private void separate() {
        if (comma) {
            put(',');
        }
        comma = true;
    }

    private void quoted(String value) {
        put('"');
        for (int from = 0; from < value.length();) {
            int to = Math.min(value.length(), from + PIECE);
            if (to < value.length() && Character.isHighSurrogate(value.charAt(to - 1))) {
                to++;
            }
            // A character takes six bytes at most; a long text seldom needs them all.
            room((to - from) * 6);
            utf8(value, from, to, true);
            from = to;
        }
        put('"');
    }

    private void utf8(String value) {
        utf8(value, 0, value.length(), false);
    }

    /** Writes the characters from there to there; there must be room for them. */
    private void utf8(String value, int from, int to, boolean escape) {
        for (int i = plain(value, from, to, escape); i < to; i = plain(value, i + 1, to, escape)) {
            char c = value.charAt(i);
            if (c < 0x80) {
                escaped(c);
            } else if (c < 0x800) {
                bytes[length++] = (byte) (0xc0 | c >> 6);
                continued(c);
            } else if (Character.isSurrogate(c)) {
                if (!Character.isHighSurrogate(c) || i + 1 == value.length()
                        || !Character.isLowSurrogate(value.charAt(i + 1))) {
                    throw new IllegalArgumentException("Half of a character (the surrogate U+"
                            + Integer.toHexString(c).toUpperCase(Locale.ROOT) + ") at position " + i
                            + " of a text; write whole characters.");
                }
                int whole = Character.toCodePoint(c, value.charAt(++i));
                bytes[length++] = (byte) (0xf0 | whole >> 18);
                continued(whole >> 12);
                continued(whole >> 6);
                continued(whole);
            } else {
                bytes[length++] = (byte) (0xe0 | c >> 12);
                continued(c >> 6);
                continued(c);
            }
        }
    }

    /** Writes the characters that stand for themselves, and returns where the next other one is. */
    private int plain(String value, int from, int to, boolean escape) {
        byte[] all = bytes;
        int at = length;
        int i = from;
        for (; i < to; i++) {
            char c = value.charAt(i);
            if (c >= 0x80 || escape && (c < ' ' || c == '"' || c == '\\')) {
                break;
            }
            all[at++] = (byte) c;
        }
        length = at;
        return i;
    }

    private void continued(int bits) {
        bytes[length++] = (byte) (0x80 | bits & 0x3f);
    }

    private void escaped(char c) {
        bytes[length++] = '\\';
        if (c >= ' ') {
            bytes[length++] = (byte) c;
        } else if (SHORT[c] != 0) {
            bytes[length++] = SHORT[c];
        } else {
            bytes[length++] = 'u';
            bytes[length++] = '0';
            bytes[length++] = '0';
            bytes[length++] = (byte) HEX[c >> 4];
            bytes[length++] = (byte) HEX[c & 15];
        }
    }

    private void ascii(String text) {
        room(text.length());
        for (int i = 0; i < text.length(); i++) {
            bytes[length++] = (byte) text.charAt(i);
        }
    }

    private void put(char c) {
        room(1);
        bytes[length++] = (byte) c;
    }

    private void room(int more) {
        if (more > bytes.length - length) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, Math.addExact(length, more)));
        }
    }
}
