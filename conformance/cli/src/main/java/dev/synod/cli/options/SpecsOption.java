package dev.synod.cli.options;

import dev.synod.tlc.UnusableInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The folder of specifications, for commands that need it as a whole. */
public final class SpecsOption {
    @Option(names = "--specs", paramLabel = "DIR", defaultValue = "specs",
            description = "The folder of specifications. Default: ${DEFAULT-VALUE}")
    private Path folder;

    /**
     * Returns the folder of specifications.
     *
     * @throws UnusableInputException if it is no folder
     */
    public Path folder() {
        check(folder);
        return folder;
    }

    /**
     * Checks that the folder of specifications exists.
     *
     * @throws UnusableInputException if that is no folder
     */
    public static void check(Path specs) {
        if (!Files.isDirectory(specs)) {
            throw new UnusableInputException("--specs", specs + " (no such directory)", "the folder of specifications",
                    "name it, or change to the project's folder");
        }
    }
}
