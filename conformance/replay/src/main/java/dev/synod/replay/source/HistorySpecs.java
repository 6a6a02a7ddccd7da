package dev.synod.replay.source;

import dev.synod.files.OutputFile;
import dev.synod.tlc.ContentHash;
import dev.synod.tlc.Words;
import dev.synod.tlc.check.WorkFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The specifications for histories of Jepsen, Knossos and porcupine. They are unpacked on first use, since the parser reads files. */
@NullMarked
final class HistorySpecs {
    private static final Set<String> NAMES = Set.of("histories/Register", "histories/AppendMap");

    private HistorySpecs() {}

    /** Returns the file of the module that a header names; empty if it is none of these. */
    static Optional<Path> find(String spec) {
        if (!NAMES.contains(spec)) {
            return Optional.empty();
        }
        try (InputStream in = Objects.requireNonNull(HistorySpecs.class.getResourceAsStream(spec + ".tla"))) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            ContentHash hash = new ContentHash();
            hash.add(spec, text);
            Path file = WorkFiles.cache().resolve("specs-" + hash.hex().substring(0, 12)).resolve(spec + ".tla");
            return Optional.of(Files.isRegularFile(file) ? file : OutputFile.writeString(file, text));
        } catch (IOException e) {
            throw new SpecException("the bundled specification " + spec + " cannot be unpacked: " + Words.why(e));
        }
    }
}
