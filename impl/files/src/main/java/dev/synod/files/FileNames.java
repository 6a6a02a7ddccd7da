package dev.synod.files;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Recognises names that Java could not decode, as happens to all but ASCII in the C locale. */
@NullMarked
public final class FileNames {
    /** What Java puts in the place of bytes that it cannot decode. */
    private static final char UNDECODABLE = 0xFFFD;

    private FileNames() {
    }

    /** Returns the cause and the remedy, as the rest of a sentence about a name, if the name is damaged. */
    public static Optional<String> problem(String name) {
        return name.indexOf(UNDECODABLE) < 0 ? Optional.empty() : Optional.of("is not valid text in the locale's encoding, "
                + System.getProperty("sun.jnu.encoding") + ". Pass UTF-8 text under a UTF-8 locale, for example with LC_ALL=C.UTF-8");
    }
}
