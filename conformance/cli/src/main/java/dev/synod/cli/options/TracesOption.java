package dev.synod.cli.options;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The folder of recorded traces; there may be none. */
public final class TracesOption {
    @Option(names = "--traces", paramLabel = "DIR",
            description = "The directory of recorded traces. Default: traces; with the bundled specifications, their traces")
    private Path folder;

    /** Returns the folder of recorded traces. */
    public Path folder(Path specs) {
        if (folder != null) {
            return folder;
        }
        Path own = Path.of("traces");
        return specs.isAbsolute() && BundledSpecs.folder().filter(specs::equals).isPresent() ? BundledSpecs.traces().orElse(own) : own;
    }
}
