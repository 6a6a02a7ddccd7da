package dev.synod.tlc;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.result.RunDetails}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface RunDetails {
    String toolVersion();

    int exitCode();

    dev.synod.tlc.result.Statistics statistics();

    List<dev.synod.tlc.result.ActionCoverage> coverage();

    List<String> warnings();

    Set<Path> modules();

    Path log();
}
