package dev.synod.junit;

import dev.synod.tlc.UnusableInputException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Finds files and folders that annotations name. */
final class Paths {

    private Paths() {
    }

    /** Returns the nearest path of this name, which has to be a file. */
    static Path nearestFile(String text) {
        Path found = nearest(text);
        if (!Files.isRegularFile(found)) {
            throw new UnusableInputException(text, found + " (no such file)", "a file", "correct the annotation");
        }
        return found;
    }

    /** Returns the path in the working folder or, if it does not exist there, in the nearest folder above that has it. */
    static Path nearest(String text) {
        Path path;
        try {
            path = Path.of(text);
        } catch (InvalidPathException e) {
            throw new UnusableInputException("\"" + text + "\"", "no path: " + e.getReason(), "a file or a folder",
                    "correct the annotation");
        }
        Path here = Path.of("").toAbsolutePath();
        for (Path folder = here; folder != null; folder = folder.getParent()) {
            Path found = folder.resolve(path).normalize();
            if (Files.exists(found)) {
                return found;
            }
        }
        throw new UnusableInputException(text, "no such file or folder in " + here + " or above it",
                "a path of the working folder, or of one above", "correct the annotation");
    }
}
