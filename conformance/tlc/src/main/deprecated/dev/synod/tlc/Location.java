package dev.synod.tlc;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.result.Location}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Location {
    static dev.synod.tlc.result.Location at(String module, int line, int column) {
        return dev.synod.tlc.result.Location.at(module, line, column);
    }

    String module();

    int beginLine();

    int beginColumn();

    int endLine();

    int endColumn();
}
