package dev.synod.trace;

import java.io.InputStream;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.trace.reader.ItfReader}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface ItfReader extends TraceSource {
    static dev.synod.trace.reader.ItfReader of(InputStream in, String name, Map<String, Value> constants) {
        return dev.synod.trace.reader.ItfReader.of(in, name, constants);
    }
}
