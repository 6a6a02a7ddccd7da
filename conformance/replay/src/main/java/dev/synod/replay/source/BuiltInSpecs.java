package dev.synod.replay.source;

import dev.synod.tlc.Words;
import dev.synod.tlc.cache.Unpacker;
import dev.synod.tlc.check.WorkFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The specifications that a trace may name without its project having them: those for histories of Jepsen, Knossos and
 * porcupine, and those for anyone's Paxos. They are unpacked on first use, since the parser reads files.
 */
@NullMarked
final class BuiltInSpecs {
    /** The modules that are unpacked together, because they use each other. */
    private static final List<List<String>> GROUPS = List.of(
            List.of("histories/Register"),
            List.of("histories/AppendMap"),
            List.of("any-paxos/PaxosRules", "any-paxos/AnyPaxos", "any-paxos/FlexiblePaxos"));

    private BuiltInSpecs() {}

    /** Returns the file of the module that a header names; empty if it is none of these. */
    static Optional<Path> find(String spec) {
        try {
            for (List<String> group : GROUPS) {
                if (group.contains(spec)) {
                    return Optional.of(unpacked(group).resolve(spec + ".tla"));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new SpecException("the bundled specification " + spec + " cannot be unpacked: " + Words.why(e));
        }
    }

    private static Path unpacked(List<String> modules) throws IOException {
        Map<String, byte[]> files = new LinkedHashMap<>();
        for (String module : modules) {
            try (InputStream in = Objects.requireNonNull(BuiltInSpecs.class.getResourceAsStream(module + ".tla"))) {
                files.put(module + ".tla", in.readAllBytes());
            }
        }
        return Unpacker.unpack(files, hash -> WorkFiles.cache().resolve("specs-" + hash));
    }
}
