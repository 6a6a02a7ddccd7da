package dev.synod.prove.kernel.solver;

import dev.synod.files.OutputFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.NullMarked;

/** Names the files that record which formulas the solver has proved. */
@NullMarked
public final class ProofCache {
    /** Increase this after a soundness fix: entries of other generations are ignored, so their formulas are proved again. */
    private static final int GENERATION = 7;

    private ProofCache() {}

    /** Returns the file whose existence says that the formulas with this digest were proved. */
    public static Path entry(Path cache, String digest) {
        return cache.resolve("g" + GENERATION + "-" + Z3Library.version().replace(' ', '-') + "-" + digest);
    }

    /** Returns the entry for formulas that are given as text. */
    public static Path entryOfText(Path cache, String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return entry(cache, HexFormat.of().formatHex(digest));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Creates an entry, if the cache can be written. */
    public static void add(Path entry) {
        try {
            Files.createDirectories(entry.toAbsolutePath().getParent());
            OutputFile.writeString(entry, "");
        } catch (IOException e) {
            // The formula is proved again next time.
        }
    }
}
