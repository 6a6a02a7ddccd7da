package dev.synod.trace.reader.syntax;

import dev.synod.trace.TraceFormatException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;

/** Opens the records of a log in the syntax that its mapping names. */
@NullMarked
public final class LogRecords {
    private LogRecords() {}

    public static Records of(InputStream in, String name, LogSyntax syntax) {
        Records lines = unparsed(in, name, syntax);
        Records records = syntax.records() == null ? lines : new NestedRecords(lines, name, syntax.records(), syntax);
        return syntax.embedded().isEmpty() ? records : new Parsed(records, name, syntax);
    }

    /** Records whose embedded strings are parsed. */
    private record Parsed(Records records, String name, LogSyntax syntax) implements Records {
        @Override
        public @Nullable JsonNode next() {
            JsonNode record = records.next();
            try {
                if (record != null) {
                    syntax.parseEmbedded(record);
                }
                return record;
            } catch (Mismatch e) {
                throw new TraceFormatException(name, line(), 0, e.found(), e.expected(), "Check the line, or correct the mapping");
            }
        }

        @Override
        public long line() {
            return records.line();
        }

        @Override
        public boolean cutShort() {
            return records.cutShort();
        }

        @Override
        public boolean isWhole() {
            return records.isWhole();
        }

        @Override
        public List<String> notes() {
            return records.notes();
        }

        @Override
        public void close() {
            records.close();
        }
    }

    /** Returns the record that a skipped line of text holds behind other text; null if it holds none. */
    public static @Nullable JsonNode recordIn(String text, LogSyntax syntax) {
        return List.of("ndjson", "logfmt", "tla").contains(syntax.log()) ? LineRecords.recordIn(text, syntax) : null;
    }

    private static Records unparsed(InputStream in, String name, LogSyntax syntax) {
        return switch (syntax.log()) {
            case "edn" -> new EdnRecords(WholeFile.text(in, name, syntax.encoding()), name);
            case "shiviz" -> new ShiVizRecords(WholeFile.text(in, name, syntax.encoding()), name, syntax);
            case "tlc-binary" -> new SerializedRecords(in, name);
            default -> syntax.isJson() ? new WholeRecords(new LineRecords(in, name, syntax), name) : new LineRecords(in, name, syntax);
        };
    }

    /** Returns whether records of this syntax can be read while the log is being written. */
    public static boolean isStreamed(LogSyntax syntax) {
        return syntax.multiline() == null && !List.of("edn", "shiviz", "tlc-binary").contains(syntax.log());
    }
}
