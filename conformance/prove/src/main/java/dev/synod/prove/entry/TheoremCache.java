package dev.synod.prove.entry;

import dev.synod.prove.solver.ProofCache;
import dev.synod.spec.Specification;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Names the cache entries that say of a whole theorem that the kernel has accepted its leaves.
 *
 * <p>Nothing leaves a proof but its statement. So the leaves of a theorem depend only on its own proof, on the module
 * without the other proofs, on the modules that this uses, and on the prover, and these make up the key. An entry says
 * nothing about the theorems that the leaves cite.
 */
@NullMarked
final class TheoremCache {
    private static final String PROVER = build(TheoremCache.class) + build(Specification.class);

    private final Path folder;
    private final String context;
    private final Map<Position, String> proofs = new HashMap<>();

    TheoremCache(Path folder, ResolvedSpec spec, Specification syntax) {
        this.folder = folder;
        Map<String, List<String>> texts = new TreeMap<>(spec.sources());
        List<String> lines = new ArrayList<>(texts.getOrDefault(spec.name(), List.of()));
        // Where a proof ends, no comment that begins in it is open.
        List<Integer> ends = new ArrayList<>();
        // From the last to the first, so that the earlier lines stay where they are.
        for (int i = spec.statements().size() - 1; i >= 0; i--) {
            Step theorem = spec.statements().get(i);
            if (ProofMethod.isOwn(spec, theorem) && theorem.proof() != null) {
                Position proof = theorem.proof().position();
                // The first and the last line stay, because other units may share them.
                List<String> inner = lines.subList(proof.line(), Math.max(proof.line(), proof.endLine() - 1));
                proofs.put(theorem.position(), i + "\n" + String.join("\n", inner));
                inner.clear();
                ends.add(proof.endColumn());
            }
        }
        texts.put(spec.name(), lines);
        StringBuilder all = new StringBuilder(PROVER + spec.name() + ends + new TreeSet<>(syntax.standard()));
        texts.forEach((name, text) -> all.append("\n" + name + " " + text.size() + "\n" + String.join("\n", text)));
        context = String.valueOf(ProofCache.entryOfText(folder, all.toString()).getFileName());
    }

    /** Returns a text that changes with the jar or the folder of a class, or at each call if that is not found. */
    private static String build(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        try (Stream<Path> files = Files.walk(Path.of(source.getLocation().toURI()))) {
            return files.sorted().map(Path::toFile).map(file -> file + " " + file.length() + " " + file.lastModified())
                    .toList().toString();
        } catch (IOException | URISyntaxException | RuntimeException e) {
            return UUID.randomUUID().toString();
        }
    }

    /** Returns the entry of the theorem with a statement; empty if it has no proof. */
    Optional<Path> ofTheorem(Position statement) {
        return Optional.ofNullable(proofs.get(statement)).map(proof -> entry("theorem " + proof));
    }

    /** Returns the entry for something else that depends on no proof. */
    Path entry(String what) {
        return ProofCache.entryOfText(folder, context + "\n" + what);
    }
}
