package dev.synod.trace;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.trace.reader.Mapping}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Mapping {
    String FORMAT = dev.synod.trace.reader.Mapping.FORMAT;

    static dev.synod.trace.reader.Mapping of(Path file) {
        return dev.synod.trace.reader.Mapping.of(file);
    }

    static dev.synod.trace.reader.Mapping of(byte[] text, String name) {
        return dev.synod.trace.reader.Mapping.of(text, name);
    }
}
