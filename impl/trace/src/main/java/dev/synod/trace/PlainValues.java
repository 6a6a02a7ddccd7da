package dev.synod.trace;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Reads values that are written as {@link ValueJson} writes them: without white space, with keys in its order. What is
 * written otherwise, and what may be wrong, is not read: {@link NotPlain} says so.
 *
 * <p>What has been read a short while ago is not read again: the same text gives the same object.
 *
 * <p>Not safe for use by several threads at once.
 */
public class PlainValues {
    private static final int MAX_REMEMBERED = 256;
    private static final int SLOTS = 1 << 12;
    /** The longest number that is read before it is looked at whether it fits 64 bits. */
    private static final int MAX_DIGITS = 18;
    private static final int MAX_DEPTH = 64;
    /** So many names are compared with each other faster than they are hashed. */
    private static final int FEW = 32;
    private static final int MAX_BIG_DIGITS = 1 << 12;
    private static final String[] NO_NAMES = {};
    private static final Value[] NO_VALUES = {};

    /** The text is not written as the writer writes it. */
    protected static final class NotPlain extends RuntimeException {
        private static final long serialVersionUID = 1L;
        /** The one instance; it is thrown often, and nobody looks at where. */
        public static final NotPlain INSTANCE = new NotPlain();

        private NotPlain() {
            super(null, null, false, false);
        }
    }

    /**
     * The lists of names that were read a short while ago. The same names give the same array, so that they are looked at once and not
     * in every event.
     */
    protected static final class NameLists {
        private static final int LISTS = 1 << 8;

        private final String[][] lists = new String[LISTS][];
        private final Predicate<String> allowed;

        /** @param allowed tells whether a name may be in a list */
        public NameLists(Predicate<String> allowed) {
            this.allowed = allowed;
        }

        /** Returns the list of some names, which must be distinct and allowed. */
        public String[] of(String[] names, int from, int to) {
            int hash = 0;
            for (int i = from; i < to; i++) {
                hash = hash * 31 + names[i].hashCode();
            }
            int slot = (hash ^ hash >>> 8) & LISTS - 1;
            String[] known = lists[slot];
            if (known == null || !areAt(known, names, from, to)) {
                known = checked(Arrays.copyOfRange(names, from, to));
                lists[slot] = known;
            }
            return known;
        }

        private static boolean areAt(String[] list, String[] names, int from, int to) {
            if (list.length != to - from) {
                return false;
            }
            for (int i = 0; i < list.length; i++) {
                if (list[i] != names[from + i] && !list[i].equals(names[from + i])) {
                    return false;
                }
            }
            return true;
        }

        private String[] checked(String[] names) {
            for (String name : names) {
                if (!allowed.test(name)) {
                    throw NotPlain.INSTANCE;
                }
            }
            requireDistinct(names);
            return names;
        }

        private static void requireDistinct(String[] names) {
            if (names.length > FEW) {
                if (new HashSet<>(Arrays.asList(names)).size() != names.length) {
                    throw NotPlain.INSTANCE;
                }
                return;
            }
            for (int i = 1; i < names.length; i++) {
                for (int j = 0; j < i; j++) {
                    if (names[i].equals(names[j])) {
                        throw NotPlain.INSTANCE;
                    }
                }
            }
        }
    }

    private static final byte[] TRUE = ascii("true");
    private static final byte[] FALSE = ascii("false");
    private static final byte[] NULL = ascii("null");
    private static final byte[] SET = ascii("{\"#set\":[");
    private static final byte[] MAP = ascii("{\"#map\":[");
    private static final byte[] TUPLE = ascii("{\"#tup\":[");
    private static final byte[] PLUS = ascii("{\"#plus\":[");
    private static final byte[] EXCEPT = ascii("{\"#except\":[");
    private static final byte[] GONE = ascii(",\"#gone\":[");

    private static final byte[] BIG = ascii("{\"#bigint\":");
    private static final byte[] MODEL = ascii("{\"#model\":");

    private final byte[][] stringTexts = new byte[SLOTS][];
    private final Value.Str[] strings = new Value.Str[SLOTS];
    private final byte[][] valueTexts = new byte[SLOTS][];
    private final Value[] values = new Value[SLOTS];
    /** A record's names; others mark what is no record. */
    private final NameLists recordNames = new NameLists(name -> !name.startsWith("#"));
    /** Where fields are gathered until their number is known; the inner ones behind the outer ones. */
    private String[] names = new String[64];
    private Value[] gathered = new Value[64];
    private int filled;
    private int depth;
    private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder()
            .onMalformedInput(CodingErrorAction.REPORT).onUnmappableCharacter(CodingErrorAction.REPORT);

    private byte[] text;
    private int at;
    private int end;

    /** Creates a reader that remembers nothing yet. */
    public PlainValues() {
    }

    /** Begins with a text; nothing of it is copied. */
    protected final void begin(byte[] buffer, int start, int length) {
        text = buffer;
        at = start;
        end = start + length;
        filled = 0;
        depth = 0;
    }

    /** Returns whether the whole text has been read. */
    protected final boolean atEnd() {
        return at == end;
    }

    /** @see ValueJson#read */
    Value readAll(byte[] json, String name) {
        begin(json, 0, json.length);
        try {
            Value value = value();
            if (atEnd()) {
                return value;
            }
        } catch (NotPlain e) {
            // Reported below, with the place.
        }
        String found = at >= end ? "the end of the text" : "the byte 0x" + Integer.toHexString(json[at] & 0xff);
        throw new TraceFormatException(name, 1, Math.min(at, end) + 1, found,
                "one value as Synod writes it, nested at most " + MAX_DEPTH + " deep",
                "It was written by something else, or changed since");
    }

    /** Reads an object of named values. */
    protected final Map<String, Value> fields(NameLists lists) {
        expect('{');
        if (skip('}')) {
            return Map.of();
        }
        return restOfFields(lists);
    }

    private Fields<Value> restOfFields(NameLists lists) {
        int from = filled;
        do {
            Value.Str name = string();
            expect(':');
            Value value = value();
            if (filled == names.length) {
                names = Arrays.copyOf(names, filled * 2);
            }
            if (filled == gathered.length) {
                gathered = Arrays.copyOf(gathered, filled * 2);
            }
            names[filled] = name.value();
            gathered[filled++] = value;
        } while (skip(','));
        expect('}');
        Fields<Value> fields = new Fields<>(lists.of(names, from, filled), Arrays.copyOfRange(gathered, from, filled));
        filled = from;
        return fields;
    }

    private Value value() {
        byte first = peek();
        if (first == '"') {
            return string();
        } else if (first == '{' || first == '[') {
            return remembered();
        } else if (first == '-' || first >= '0' && first <= '9') {
            return new Value.Int(integer());
        } else if (skip(TRUE)) {
            return new Value.Bool(true);
        } else if (skip(FALSE)) {
            return new Value.Bool(false);
        } else if (skip(NULL)) {
            return Value.NULL;
        }
        throw NotPlain.INSTANCE;
    }

    /** Returns a composed value, or the one that was read from the same text. */
    private Value remembered() {
        int start = at;
        int hash = skim();
        if (at == start) {
            return composed();
        }
        int slot = (hash ^ hash >>> 12) & SLOTS - 1;
        byte[] known = valueTexts[slot];
        if (known != null && Arrays.equals(known, 0, known.length, text, start, at)) {
            return values[slot];
        }
        int after = at;
        at = start;
        Value value = composed();
        if (at != after) {
            throw NotPlain.INSTANCE;
        }
        valueTexts[slot] = Arrays.copyOfRange(text, start, at);
        values[slot] = value;
        return value;
    }

    /** Goes behind the brackets that open here, if they close soon enough to be remembered; returns a hash of what is between them. */
    private int skim() {
        int hash = 0;
        int open = 0;
        boolean quoted = false;
        int limit = at + Math.min(end - at, MAX_REMEMBERED);
        for (int i = at; i < limit; i++) {
            byte b = text[i];
            hash = hash * 31 + b;
            if (b == '"') {
                quoted = !quoted;
            } else if (quoted) {
                if (b == '\\') {
                    i++;
                }
            } else {
                // Brackets and braces differ in one bit.
                if ((b | 32) == '{') {
                    open++;
                } else if ((b | 32) == '}' && --open == 0) {
                    at = i + 1;
                    return hash;
                }
            }
        }
        return 0;
    }

    private Value composed() {
        if (++depth > MAX_DEPTH) {
            throw NotPlain.INSTANCE;
        }
        Value value;
        if (skip('[')) {
            value = new Value.Tup(elements());
        } else if (skip(SET)) {
            value = new Value.SetOf(elements());
            expect('}');
        } else if (skip(MAP)) {
            value = new Value.Fun(entries());
            expect('}');
        } else if (skip(TUPLE)) {
            value = new Value.Tup(elements());
            expect('}');
        } else if (skip(PLUS)) {
            value = Value.plus(elements());
            expect('}');
        } else if (skip(EXCEPT)) {
            List<Value.Entry> changed = entries();
            value = new Value.Except(changed, skip(GONE) ? elements() : List.of());
            expect('}');
        } else if (skip(BIG)) {
            value = new Value.BigInt(bigInteger());
            expect('}');
        } else if (skip(MODEL)) {
            value = new Value.Model(string().value());
            expect('}');
        } else {
            expect('{');
            if (skip('}')) {
                value = new Value.Rec(new Fields<>(NO_NAMES, NO_VALUES));
            } else {
                value = new Value.Rec(restOfFields(recordNames));
            }
        }
        depth--;
        return value;
    }

    private BigInteger bigInteger() {
        String digits = string().value();
        int sign = digits.startsWith("-") ? 1 : 0;
        for (int i = sign; i < digits.length(); i++) {
            if (digits.charAt(i) < '0' || digits.charAt(i) > '9') {
                throw NotPlain.INSTANCE;
            }
        }
        if (digits.length() == sign || digits.length() > MAX_BIG_DIGITS) {
            throw NotPlain.INSTANCE;
        }
        return new BigInteger(digits);
    }

    private List<Value> elements() {
        if (skip(']')) {
            return List.of();
        }
        List<Value> elements = new ArrayList<>();
        do {
            elements.add(value());
        } while (skip(','));
        expect(']');
        return elements;
    }

    private List<Value.Entry> entries() {
        if (skip(']')) {
            return List.of();
        }
        List<Value.Entry> entries = new ArrayList<>();
        do {
            expect('[');
            Value key = value();
            expect(',');
            Value value = value();
            expect(']');
            entries.add(new Value.Entry(key, value));
        } while (skip(','));
        expect(']');
        return entries;
    }

    /** Reads a string. */
    protected final Value.Str string() {
        expect('"');
        int start = at;
        int hash = 0;
        for (; at < end; at++) {
            byte b = text[at];
            if (b == '"') {
                return string(start, at++, hash);
            }
            if (b < ' ' || b == '\\') {
                return otherString(start);
            }
            hash = hash * 31 + b;
        }
        throw NotPlain.INSTANCE;
    }

    /** Reads the rest of a string that is not plain ASCII. Each escape stands for an ASCII character, so the bytes are decoded once. */
    private Value.Str otherString(int start) {
        int length = at - start;
        byte[] unescaped = Arrays.copyOfRange(text, start, at + 64);
        boolean ascii = true;
        for (; at < end; at++) {
            byte b = text[at];
            if (b == '"') {
                at++;
                return new Value.Str(ascii ? new String(unescaped, 0, length, StandardCharsets.ISO_8859_1) : decoded(unescaped, length));
            } else if (b == '\\') {
                at++;
                b = (byte) escaped();
            } else if (b < 0) {
                ascii = false;
            } else if (b < ' ') {
                break;
            }
            if (length == unescaped.length) {
                unescaped = Arrays.copyOf(unescaped, length + Math.min(length, end - at));
            }
            unescaped[length++] = b;
        }
        throw NotPlain.INSTANCE;
    }

    private String decoded(byte[] bytes, int length) {
        try {
            return utf8.decode(ByteBuffer.wrap(bytes, 0, length)).toString();
        } catch (CharacterCodingException e) {
            throw NotPlain.INSTANCE;
        }
    }

    /** Returns the character behind a backslash; ends on its last byte. */
    private char escaped() {
        return switch (peek()) {
            case '"' -> '"';
            case '\\' -> '\\';
            case 'b' -> '\b';
            case 't' -> '\t';
            case 'n' -> '\n';
            case 'f' -> '\f';
            case 'r' -> '\r';
            case 'u' -> controlCharacter();
            default -> throw NotPlain.INSTANCE;
        };
    }

    private char controlCharacter() {
        if (end - at < 5 || text[at + 1] != '0' || text[at + 2] != '0') {
            throw NotPlain.INSTANCE;
        }
        int high = Character.digit(text[at + 3], 16);
        int low = Character.digit(text[at + 4], 16);
        if (high < 0 || high > 1 || low < 0) {
            throw NotPlain.INSTANCE;
        }
        at += 4;
        return (char) (high << 4 | low);
    }

    private Value.Str string(int start, int stop, int hash) {
        int slot = (hash ^ hash >>> 12) & SLOTS - 1;
        byte[] known = stringTexts[slot];
        if (known != null && Arrays.equals(known, 0, known.length, text, start, stop)) {
            return strings[slot];
        }
        Value.Str read = new Value.Str(new String(text, start, stop - start, StandardCharsets.US_ASCII));
        if (stop - start <= MAX_REMEMBERED) {
            stringTexts[slot] = Arrays.copyOfRange(text, start, stop);
            strings[slot] = read;
        }
        return read;
    }

    /** Reads an integer of 64 bits. */
    private long integer() {
        int start = at;
        boolean negative = skip('-');
        int digits = at;
        while (at < end && text[at] >= '0' && text[at] <= '9') {
            at++;
        }
        if (at - digits <= MAX_DIGITS) {
            at = digits;
            long value = number();
            if (negative && value == 0) {
                throw NotPlain.INSTANCE;
            }
            return negative ? -value : value;
        }
        if (at - digits > MAX_DIGITS + 1 || text[digits] == '0') {
            throw NotPlain.INSTANCE;
        }
        try {
            return Long.parseLong(new String(text, start, at - start, StandardCharsets.US_ASCII));
        } catch (NumberFormatException e) {
            throw NotPlain.INSTANCE;
        }
    }

    /** Reads a number without a sign, a fraction, an exponent or a zero in front, of at most eighteen digits. */
    protected final long number() {
        int start = at;
        long value = 0;
        while (at < end && text[at] >= '0' && text[at] <= '9') {
            value = value * 10 + text[at++] - '0';
        }
        int digits = at - start;
        if (digits == 0 || digits > MAX_DIGITS || digits > 1 && text[start] == '0') {
            throw NotPlain.INSTANCE;
        }
        return value;
    }

    private byte peek() {
        if (at == end) {
            throw NotPlain.INSTANCE;
        }
        return text[at];
    }

    /** Goes behind the character if it comes next. */
    protected final boolean skip(char c) {
        if (at < end && text[at] == c) {
            at++;
            return true;
        }
        return false;
    }

    /** Goes behind the text, of two bytes or more, if it comes next. */
    protected final boolean skip(byte[] expected) {
        if (end - at < expected.length || text[at + 1] != expected[1]) {
            return false;
        }
        for (int i = 0; i < expected.length; i++) {
            if (text[at + i] != expected[i]) {
                return false;
            }
        }
        at += expected.length;
        return true;
    }

    /** Goes behind the character, which must come next. */
    protected final void expect(char c) {
        if (!skip(c)) {
            throw NotPlain.INSTANCE;
        }
    }

    /** Goes behind the text, of two bytes or more, which must come next. */
    protected final void expect(byte[] expected) {
        if (!skip(expected)) {
            throw NotPlain.INSTANCE;
        }
    }

    /** Returns the bytes of a text of ASCII characters. */
    protected static byte[] ascii(String s) {
        return s.getBytes(StandardCharsets.US_ASCII);
    }
}
