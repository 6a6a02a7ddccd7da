package dev.synod.trace.reader;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads a text as UTF-8 without a byte order mark. A text that begins with the mark of UTF-16, as PowerShell's output does, is converted.
 * It reads no further ahead than it must, so it can follow a growing log.
 */
@NullMarked
final class Utf8Input extends InputStream {

    private static final int CHUNK = 1 << 13;
    /** Stands for a broken character. It is no UTF-8, so the reader refuses the text. */
    private static final byte[] MALFORMED = {(byte) 0xFF, '\n'};

    private final PushbackInputStream in;
    private boolean started;
    private boolean broken;
    private @Nullable Reader utf16;
    private ByteArrayInputStream converted = new ByteArrayInputStream(new byte[0]);

    Utf8Input(InputStream in) {
        this.in = new PushbackInputStream(in, 3);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (!started) {
            started = true;
            skipMark();
        }
        if (utf16 == null) {
            return in.read(bytes, offset, length);
        }
        if (converted.available() == 0) {
            converted = new ByteArrayInputStream(convert(utf16));
        }
        return converted.read(bytes, offset, length);
    }

    private void skipMark() throws IOException {
        int first = in.read();
        if (first < 0) {
            return;
        }
        in.unread(first);
        byte[] mark = in.readNBytes(first == 0xEF ? 3 : first >= 0xFE ? 2 : 0);
        for (Charset charset : new Charset[] {StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE}) {
            if (Arrays.equals(mark, "\uFEFF".getBytes(charset))) {
                utf16 = charset.equals(StandardCharsets.UTF_8) ? null : new InputStreamReader(in, charset.newDecoder());
                return;
            }
        }
        in.unread(mark);
    }

    private byte[] convert(Reader reader) throws IOException {
        if (broken) {
            return new byte[0];
        }
        char[] characters = new char[CHUNK + 1];
        try {
            int count = Math.max(0, reader.read(characters, 0, CHUNK));
            if (count > 0 && Character.isHighSurrogate(characters[count - 1])) {
                count += Math.max(0, reader.read(characters, count, 1));
            }
            return new String(characters, 0, count).getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException e) {
            broken = true;
            return MALFORMED;
        }
    }

    @Override
    public int available() throws IOException {
        return utf16 == null ? in.available() : converted.available();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
