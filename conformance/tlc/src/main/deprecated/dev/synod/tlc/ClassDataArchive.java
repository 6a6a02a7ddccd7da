package dev.synod.tlc;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.process.ClassDataArchive}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class ClassDataArchive {
    private ClassDataArchive() {
    }

    public static Optional<Path> find(TlaTools tools, Path folder) {
        return dev.synod.tlc.process.ClassDataArchive.find(tools, folder);
    }

    public static Optional<Path> make(TlaTools tools, Path folder) throws IOException, InterruptedException {
        return dev.synod.tlc.process.ClassDataArchive.make(tools, folder);
    }
}
