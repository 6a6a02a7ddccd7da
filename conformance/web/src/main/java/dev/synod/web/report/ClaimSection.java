package dev.synod.web.report;

import dev.synod.audit.claims.Claims;
import dev.synod.audit.claims.Claims.Claim;
import dev.synod.audit.claims.ProvedTheorem;
import dev.synod.check.engine.ModelScope;
import dev.synod.spec.cache.ProofResults;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.web.report.Evidence.Source;
import dev.synod.web.report.Evidence.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Shows the claims of an algorithm with their evidence. */
@NullMarked
final class ClaimSection {
    private final Page page;
    private final ProofResults results;
    private final List<Path> library;

    ClaimSection(Page page, Path work, List<Path> library) {
        this.library = library;
        this.page = page;
        results = new ProofResults(work);
    }

    /** Adds the claims in a directory, if any. A malformed file does not stop the report: the page shows the error. */
    void addTo(ObjectNode algorithm, Path folder, @Nullable Path traces) throws IOException {
        if (!Files.isRegularFile(folder.resolve(Claims.FILE_NAME))) {
            return;
        }
        Claims claims;
        try {
            claims = Claims.read(folder);
        } catch (UnusableInputException e) {
            algorithm.put("claimsError", e.getMessage());
            return;
        }
        EvidenceFinder finder = new EvidenceFinder(claims, folder, traces, model -> scope(algorithm, model));
        ArrayNode rows = algorithm.put("system", claims.system()).putArray("claims");
        for (Claim claim : claims.claims()) {
            Evidence evidence = finder.of(claim);
            ArrayNode sources = rows.addObject().put("kind", claim.kind()).put("claim", claim.claim())
                    .put("model", claim.model()).put("status", evidence.status().label()).put("detail", evidence.detail())
                    .put("command", evidence.command()).putArray("sources");
            for (int i = 0; i < evidence.sources().size(); i++) {
                Source source = evidence.sources().get(i);
                ObjectNode shown = sources.addObject().put("name", source.name()).put("formula", source.formula());
                if (evidence.status() == Status.PROVED) {
                    addResult(shown.put("module", page.modules().key(source.file())), source, claim.theorems().get(i));
                }
            }
        }
    }

    /** A proved module supports a claim only if the prover lists the cited theorem, and only under its provisos. */
    private void addResult(ObjectNode shown, Source cited, String citation) {
        ProofResults.Result result = results.of(cited.file());
        // Another tool, such as tlapm, records no list.
        Optional<List<ProvedTheorem>> recorded = results.theorems(cited.file()).map(ProvedTheorem::of);
        if (result == ProofResults.Result.PROVED && recorded.isPresent()) {
            Optional<ProvedTheorem> theorem = ProvedTheorem.find(recorded.get(), citation.substring(citation.indexOf(':') + 1));
            if (theorem.isEmpty()) {
                result = ProofResults.Result.UNKNOWN;
            } else if (!theorem.get().provisos().isEmpty()) {
                shown.put("formula", cited.formula() + ", provided that " + String.join(" and ", theorem.get().provisos()));
            }
        }
        shown.put("result", result.name());
    }

    /** Only a model with a current result is searched, so that a report costs less than the checks that it shows. */
    private Optional<ModelScope> scope(ObjectNode algorithm, Model model) {
        for (JsonNode shown : algorithm.path("models")) {
            if (shown.path("name").asString("").equals(model.shortName()) && shown.at("/run/current").asBoolean(false)) {
                return ModelScope.of(model, library);
            }
        }
        return Optional.empty();
    }
}
