package dev.synod.replay;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.replay.source.SpecFolders}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class SpecFolders extends dev.synod.replay.source.SpecFolders {
    public SpecFolders(List<Path> folders) {
        super(folders);
    }

    public static SpecFolders near(Path... places) {
        return new SpecFolders(dev.synod.replay.source.SpecFolders.near(places).folders());
    }
}
