package dev.synod.tlc.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.ModuleScan}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class ModuleScan {
    private ModuleScan() {
    }

    public static List<Path> files(Path module, List<Path> library) throws IOException {
        return dev.synod.tlc.ModuleScan.files(module, library);
    }
}
