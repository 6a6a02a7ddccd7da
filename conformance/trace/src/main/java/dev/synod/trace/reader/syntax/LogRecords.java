package dev.synod.trace.reader.syntax;

import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Opens the records of a log in the syntax that its mapping names. */
@NullMarked
public final class LogRecords {
    private LogRecords() {}

    public static Records of(InputStream in, String name, LogSyntax syntax) {
        return switch (syntax.log()) {
            case "edn" -> new EdnRecords(WholeFile.text(in, name, syntax.encoding()), name);
            case "shiviz" -> new ShiVizRecords(WholeFile.text(in, name, syntax.encoding()), name, syntax);
            case "tlc-binary" -> new SerializedRecords(in, name);
            default -> new LineRecords(in, name, syntax);
        };
    }

    /** Returns whether records of this syntax can be read while the log is being written. */
    public static boolean isStreamed(LogSyntax syntax) {
        return !List.of("edn", "shiviz", "tlc-binary").contains(syntax.log());
    }
}
