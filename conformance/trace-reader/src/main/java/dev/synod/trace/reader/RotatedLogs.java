package dev.synod.trace.reader;

import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.syntax.InputLimits;
import dev.synod.trace.reader.syntax.Utf8Input;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the files of a rotated log, such as {@code app.log.2.gz}, {@code app.log.1} and {@code app.log}, as one log. */
@NullMarked
public final class RotatedLogs {
    private static final String COMPRESSED = "(?:\\.(?:gz|bz2|xz|zst|zip))?";
    private static final String DATE = "\\d{4}-?\\d\\d-?\\d\\d(?:[T_.-]?\\d++)*+";
    /** The mark is behind the ending, as logrotate puts it, or before it, as Logback and lumberjack do. */
    private static final Pattern BEHIND = Pattern.compile("(.+?)(?:[._-](" + DATE + ")|\\.(\\d{1,6}))()" + COMPRESSED);
    private static final Pattern BEFORE = Pattern.compile("(.+?)(?:[._-](" + DATE + ")|\\.(\\d{1,6}))(\\.[A-Za-z]\\w*?)" + COMPRESSED);
    private static final int DIGITS = 20;

    private RotatedLogs() {}

    /** A file, the name of its log, and its date or number; both are empty for the current file. */
    private record Part(Path file, Path log, String date, int number) {
        static Part of(Path file) {
            String name = String.valueOf(file.getFileName());
            Matcher mark = BEHIND.matcher(name).matches() ? BEHIND.matcher(name) : BEFORE.matcher(name);
            if (!mark.matches()) {
                return new Part(file, file.resolveSibling(name.replaceFirst(COMPRESSED + "$", "")), "", -1);
            }
            String date = mark.group(2) == null ? "" : Pattern.compile("\\d+").matcher(mark.group(2))
                    .replaceAll(digits -> "0".repeat(Math.max(0, DIGITS - digits.group().length())) + digits.group());
            return new Part(file, file.resolveSibling(mark.group(1) + mark.group(4)), date,
                    mark.group(3) == null ? -1 : Integer.parseInt(mark.group(3)));
        }
    }

    /**
     * Groups files by their log, each group from the oldest to the newest: dates ascending, then numbers descending.
     *
     * @throws TraceFormatException if a number is missing or there twice
     */
    public static List<List<Path>> grouped(Collection<Path> files) {
        List<List<Path>> logs = new ArrayList<>();
        for (List<Part> parts : files.stream().map(Part::of).collect(Collectors.groupingBy(Part::log, LinkedHashMap::new,
                Collectors.toCollection(ArrayList::new))).values()) {
            parts.sort(Comparator.comparing((Part part) -> part.date().isEmpty()).thenComparing(Part::date)
                    .thenComparing(Part::number, Comparator.reverseOrder()));
            for (int i = 1; i < parts.size(); i++) {
                Part older = parts.get(i - 1);
                Part newer = parts.get(i);
                int step = older.number() - newer.number();
                if (older.date().equals(newer.date()) && step != 1 && !(older.number() == 1 && newer.number() < 0)) {
                    throw new TraceFormatException(newer.file().toString(), 1, 0, step == 0 ? "the same part of a log as " + older.file()
                            : "no file between " + older.file() + " and this one", "each rotated file once", "Give the files of one run");
                }
            }
            logs.add(parts.stream().map(Part::file).toList());
        }
        return logs;
    }

    /** Returns all files in a file's folder that belong to its log, from the oldest to the newest. */
    public static List<Path> partsOf(Path file) throws IOException {
        Path log = Part.of(file).log();
        try (Stream<Path> all = Files.list(file.toAbsolutePath().resolveSibling("."))) {
            List<Path> parts = all.map(other -> file.resolveSibling(other.getFileName())).filter(other -> Part.of(other).log().equals(log))
                    .toList();
            return parts.contains(file) ? grouped(parts).get(0) : List.of(file);
        }
    }

    /**
     * Opens files as one log. Its lines are counted through all of them, and a note says where each begins.
     *
     * @param encoding that of a mapping, or null
     * @param reader   reads the joined text
     */
    public static TraceSource open(List<Path> parts, @Nullable Charset encoding, Function<InputStream, TraceSource> reader) {
        Joined joined = new Joined(parts.iterator(), encoding);
        return new ForwardingTrace(reader.apply(Utf8Input.converted(joined))) {
            @Override
            public List<String> notes() {
                return Stream.concat(source.notes().stream(),
                        Stream.of("lines are counted through " + String.join(", ", joined.starts))).toList();
            }
        };
    }

    /** Returns the text of files that are one log. */
    public static InputStream joined(List<Path> parts, @Nullable Charset encoding) {
        return Utf8Input.converted(new Joined(parts.iterator(), encoding));
    }

    private static final class Joined extends InputStream {
        private final Iterator<Path> parts;
        private final @Nullable Charset encoding;
        private final List<String> starts = new ArrayList<>();
        private InputStream current = InputStream.nullInputStream();
        private long lines;
        private boolean inLine;

        Joined(Iterator<Path> parts, @Nullable Charset encoding) {
            this.parts = parts;
            this.encoding = encoding;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = current.read(bytes, offset, length);
            while (count < 0 && parts.hasNext()) {
                if (inLine) {
                    bytes[offset] = '\n';
                    count = 1;
                } else {
                    current.close();
                    Path part = parts.next();
                    starts.add(part.getFileName() + " (from line " + (lines + 1) + ")");
                    current = Utf8Input.of(InputLimits.openBytes(part), encoding);
                    count = current.read(bytes, offset, length);
                }
            }
            for (int i = 0; i < count; i++) {
                inLine = bytes[offset + i] != '\n';
                lines += inLine ? 0 : 1;
            }
            return count;
        }

        @Override
        public void close() throws IOException {
            current.close();
        }
    }
}
