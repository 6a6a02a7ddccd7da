package dev.synod.trace.reader.syntax;

import dev.synod.files.EncodedText;
import dev.synod.trace.TraceFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.StreamReadConstraints;
import synod.shaded.jackson.core.exc.StreamConstraintsException;
import synod.shaded.jackson.core.json.JsonFactory;
import synod.shaded.jackson.core.json.JsonFactoryBuilder;
import synod.shaded.jackson.databind.JsonNode;

/** Enforces the limits on input, and the rules for its text. */
@NullMarked
public final class InputLimits {
    /** The most levels of nested brackets and braces in a line. */
    public static final int NESTING = 256;
    /** The most digits of a number. */
    public static final int DIGITS = 4_096;
    /** The most names in a list of the header. */
    public static final int NAMES = 10_000;
    /** The most arguments of an event. */
    public static final int ARGUMENTS = 1_000;
    /** The largest file that is read as a whole, such as one in the Informal Trace Format, in bytes. */
    public static final int WHOLE_FILE = 256 << 20;

    private InputLimits() {
    }

    /** Finishes a factory of parsers that keep these limits. */
    public static JsonFactory json(JsonFactoryBuilder builder) {
        StreamReadConstraints limits = StreamReadConstraints.builder().maxNestingDepth(NESTING).maxNumberLength(DIGITS).build();
        return builder.streamReadConstraints(limits).build();
    }

    /**
     * Returns what is wrong with a text that is no JSON, or exceeds a limit.
     *
     * @return a sentence's part, behind "found"
     */
    public static String problem(JacksonException e) {
        if (!(e instanceof StreamConstraintsException)) {
            // The parser sees it itself in the names of fields.
            return e.getOriginalMessage().contains("surrogate") ? "half a surrogate pair" : "no JSON (" + words(e.getOriginalMessage())
            + ")";
        }
        String limit = e.getOriginalMessage();
        return limit.contains("nesting depth") ? "brackets nested more than " + NESTING + " deep"
                : limit.contains("Number value length") ? "a number of more than " + DIGITS + " digits"
                : "more than can be read (" + limit + ")";
    }

    /** Returns the parser's message without the names of its own parts and settings. */
    private static String words(String message) {
        // A message may quote the text that was read, with all its lines.
        return message.replaceFirst("(?s)^Unexpected end-of-input.*", "the text ends too early")
                .replaceFirst("^Unexpected character \\((.*) \\(code .*?\\)\\): (?:was expecting|expected) ", "$1 instead of ")
                .replaceFirst("(?s)^Trailing token.*", "more than one value")
                .replaceFirst("(?s) \\(JSON String.*", "")
                .replaceFirst("(?s)^Unrecognized token (.*?): .*", "$1 is not a value");
    }

    /**
     * Opens a regular file. A pipe is refused, since one could wait for it without end.
     *
     * @throws TraceFormatException if it is a folder, a pipe or a device
     * @throws IOException          if it cannot be opened
     */
    public static InputStream open(Path file) throws IOException {
        return new Utf8Input(openBytes(file));
    }

    /** Opens a regular file without decompressing or converting it. */
    public static InputStream openBytes(Path file) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new TraceFormatException(file.toString(), 1, 0, Files.isDirectory(file) ? "a directory"
                    : "a pipe or a device", "a file", "Name a file, or read the standard input (-)");
        }
        return Files.newInputStream(file);
    }

    static boolean hasByteOrderMark(byte[] text, int start, int length) {
        return length >= 3 && text[start] == (byte) 0xef && text[start + 1] == (byte) 0xbb && text[start + 2] == (byte) 0xbf;
    }

    /**
     * Checks that a text is valid UTF-8; returns null if it is.
     *
     * @param name what errors call the file
     * @param line the line on which it begins
     * @return the error; null if there is none
     */
    public static @Nullable TraceFormatException encoding(String name, long line, byte[] text, int start, int length) {
        if (hasByteOrderMark(text, start, length)) {
            return notUtf8(name, line, text, start, start, "a byte order mark");
        }
        boolean ascii = true;
        for (int i = start; i < start + length; i++) {
            if (text[i] == 0) {
                return notUtf8(name, line, text, start, i, "a zero byte");
            }
            ascii &= text[i] > 0;
        }
        if (ascii) {
            return null;
        }
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(text, start, length);
        CharBuffer out = CharBuffer.allocate(Math.min(length, 1 << 13) + 2);
        for (CoderResult result = null; result == null || result.isOverflow(); out.clear()) {
            result = decoder.decode(in, out, true);
            if (result.isError()) {
                return notUtf8(name, line, text, start, in.position(), "bytes that are not UTF-8");
            }
        }
        return null;
    }

    private static TraceFormatException notUtf8(String name, long firstLine, byte[] text, int start, int at, String found) {
        long line = firstLine;
        int lineStart = start;
        for (int i = start; i < at; i++) {
            if (text[i] == '\n' || text[i] == '\r' && text[i + 1] != '\n') {
                line++;
                lineStart = i + 1;
            }
        }
        return new TraceFormatException(name, line, at - lineStart + 1, found, EncodedText.EXPECTED,
                "Write the file in UTF-8; extract an archive first. For a log with a mapping, name its \"encoding\" there, "
                        + "such as \"windows-1252\" or \"UTF-16LE\"");
    }

    /** Returns whether a text has half a surrogate pair, which no UTF-8 can hold. */
    static boolean hasHalfPair(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isSurrogate(c)) {
                if (!Character.isHighSurrogate(c) || i + 1 == text.length() || !Character.isLowSurrogate(text.charAt(i + 1))) {
                    return true;
                }
                i++;
            }
        }
        return false;
    }

    /** Returns whether any text in a JSON value has half a surrogate pair. */
    static boolean hasHalfPair(JsonNode json) {
        if (json.isString()) {
            return hasHalfPair(json.stringValue());
        }
        for (Map.Entry<String, JsonNode> e : json.properties()) {
            if (hasHalfPair(e.getKey()) || hasHalfPair(e.getValue())) {
                return true;
            }
        }
        if (json.isArray()) {
            for (JsonNode element : json) {
                if (hasHalfPair(element)) {
                    return true;
                }
            }
        }
        return false;
    }
}
