package dev.synod.prove.ranks;

import dev.synod.files.Json;
import dev.synod.prove.kernel.obligations.TemporalTheorems;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.spec.sany.ProofReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import synod.shaded.jackson.databind.JsonNode;

/** A claim of a {@code claims.json} that cites theorems, each as "X_proof: THEOREM". */
record ProvedClaim(Path folder, String kind, String sentence, List<String> references) {
    static final Path SPECS = Path.of("..", "..", "specs");

    /** A theorem with its module. */
    record Cited(Path module, ResolvedSpec spec, Step theorem) {
    }

    static List<ProvedClaim> bundled() throws IOException {
        List<ProvedClaim> claims = new ArrayList<>();
        try (Stream<Path> files = Files.walk(SPECS)) {
            for (Path file : files.filter(each -> each.endsWith("claims.json"))
                    .filter(each -> !SPECS.relativize(each).startsWith("target")).sorted().toList()) {
                for (JsonNode claim : Json.MAPPER.readTree(file.toFile()).path("claims")) {
                    List<String> references = new ArrayList<>();
                    claim.path("theorems").forEach(theorem -> references.add(theorem.asString()));
                    if (!references.isEmpty()) {
                        claims.add(new ProvedClaim(file.getParent(), claim.path("kind").asString(),
                                claim.path("claim").asString(), references));
                    }
                }
            }
        }
        return claims;
    }

    List<Cited> theorems() {
        return references.stream().map(reference -> reference.split(": ", 2)).map(parts -> {
            Path module = folder.resolve(parts[0] + ".tla").normalize();
            ResolvedSpec spec = ProofReader.read(module, List.of()).resolved();
            return new Cited(module, spec, spec.statements().stream()
                    .filter(step -> step.claim() instanceof Step.Assert && step.position().module().equals(spec.name()))
                    .filter(step -> step.name() != null && step.name().name().equals(parts[1])
                            || text(spec, step).equals(parts[1]))
                    .findFirst().orElseThrow(() -> new AssertionError("there is no theorem " + parts[1])));
        }).toList();
    }

    private static String text(ResolvedSpec spec, Step theorem) {
        return spec.text(TemporalTheorems.statement(theorem).position()).replaceAll("\\s+", " ");
    }

    @Override
    public String toString() {
        return folder.getFileName() + " " + references.get(0);
    }
}
