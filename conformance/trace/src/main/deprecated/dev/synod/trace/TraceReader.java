package dev.synod.trace;

import java.io.InputStream;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.trace.reader.TraceReader}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface TraceReader extends TraceSource {
    int MAX_LINE = dev.synod.trace.reader.TraceReader.MAX_LINE;

    static dev.synod.trace.reader.TraceReader of(Path file) {
        return dev.synod.trace.reader.TraceReader.of(file);
    }

    static dev.synod.trace.reader.TraceReader of(InputStream in, String name) {
        return dev.synod.trace.reader.TraceReader.of(in, name);
    }

    static dev.synod.trace.reader.TraceReader ofLive(InputStream in, String name) {
        return dev.synod.trace.reader.TraceReader.ofLive(in, name);
    }

    static dev.synod.trace.reader.TraceReader ofPart(InputStream in, String name) {
        return dev.synod.trace.reader.TraceReader.ofPart(in, name);
    }
}
