package dev.synod.web.report;

import dev.synod.audit.claims.Claims;
import dev.synod.audit.claims.Claims.Claim;
import dev.synod.check.engine.ModelScope;
import dev.synod.files.Json;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.system.Bound;
import dev.synod.spec.config.ConfigFile;
import dev.synod.spec.config.SourceText;
import dev.synod.spec.index.TheoremIndex;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.manifest.SearchMode;
import dev.synod.web.report.Evidence.Source;
import dev.synod.web.report.Evidence.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;

/** Derives the status of claims from an algorithm's theorems, expected results of models, bounds and recorded runs. */
@NullMarked
public final class EvidenceFinder {
    private static final ObjectMapper JSON = Json.MAPPER;
    private static final Pattern REFERENCE = Pattern.compile("([\\w./-]*?(\\w+)_proof): (.+)");

    private final Path folder;
    private final String algorithm;
    private final @Nullable Path traces;
    private final List<Model> models;
    private final Map<String, String> instances;
    private final Function<Model, Optional<ModelScope>> search;
    private final Map<String, Optional<ModelScope>> scopes = new HashMap<>();

    /**
     * Looks in the directory of a specification, and in that of its recorded traces if there is one.
     *
     * @param search gives the scope of a model in which a claim holds, if that is to be shown
     */
    public EvidenceFinder(Claims claims, Path folder, @Nullable Path traces, Function<Model, Optional<ModelScope>> search)
            throws IOException {
        this.search = search;
        this.folder = folder.toAbsolutePath().normalize();
        this.traces = traces;
        algorithm = this.folder.getFileName().toString();
        models = ModelFinder.manifests(folder).isEmpty() ? List.of() : ModelFinder.models(folder);
        instances = new HashMap<>(claims.instances());
        JsonNode main = optionalJson(folder.resolve("siblings.json")).path("main");
        instances.putIfAbsent(main.path("model").asString(""), main.path("instance").asString(""));
    }

    /** Returns the evidence for a claim, or the reason why the claim is unsupported. */
    public Evidence of(Claim claim) throws IOException {
        if (!claim.theorems().isEmpty()) {
            return proved(claim.theorems());
        }
        if (!claim.bounds().isEmpty()) {
            return measured(claim.bounds());
        }
        if (!claim.run().isEmpty()) {
            return recorded(claim.run());
        }
        if (!claim.absent().isEmpty()) {
            return new Evidence(Status.ABSENT, claim.absent(), List.of(), "");
        }
        for (Model model : models) {
            if (model.shortName().equals(claim.model())) {
                return claim.holds().isEmpty() ? counterexample(model, claim.violates()) : checked(model, claim.holds());
            }
        }
        return Evidence.unsupported("there is no model " + claim.model());
    }

    private Evidence proved(List<String> theorems) throws IOException {
        List<Source> sources = new ArrayList<>();
        Set<String> targets = new LinkedHashSet<>();
        for (String theorem : theorems) {
            Matcher reference = REFERENCE.matcher(theorem);
            if (!reference.matches()) {
                return Evidence.unsupported("\"" + theorem + "\" does not have the form \"X_proof: THEOREM\"");
            }
            Path module = folder.resolve(reference.group(1) + ".tla").normalize();
            TheoremIndex stated = new TheoremIndex(module, Files.isRegularFile(module) ? SourceText.read(module) : "");
            Optional<String> statement = stated.statement(reference.group(3));
            if (statement.isEmpty() || stated.omitsAProof()) {
                return Evidence.unsupported("there is no theorem " + theorem + ", or its module omits a proof");
            }
            sources.add(new Source(reference.group(2) + "_proof", module, statement.get()));
            targets.add(module.startsWith(folder) ? algorithm : reference.group(2));
        }
        return new Evidence(Status.PROVED, "", sources, "synod prove " + String.join(" ", targets));
    }

    private Evidence checked(Model model, List<String> holds) {
        if (model.expectation().result() != ExpectedResult.SUCCESS || !(model.mode() instanceof SearchMode.Exhaustive)) {
            return Evidence.unsupported(model.shortName() + " is not an exhaustive search that is expected to pass");
        }
        if (!properties(model).containsAll(holds)) {
            return Evidence.unsupported(model.shortName() + " does not check all of " + holds);
        }
        String instance = instances.getOrDefault(model.shortName(), "");
        if (instance.isBlank()) {
            return Evidence.unsupported("\"instances\" does not describe " + model.shortName());
        }
        String scope = scopes.computeIfAbsent(model.name(), name -> search.apply(model))
                .map(found -> " (" + found.text() + ")").orElse("");
        return byModel(Status.CHECKED, "on " + instance + scope, model, String.join(", ", holds));
    }

    private Evidence counterexample(Model model, String violates) {
        List<String> suspects = switch (model.expectation().result()) {
            case DEADLOCK_FAILURE -> List.of("deadlock");
            case SAFETY_FAILURE, LIVENESS_FAILURE -> model.expectation().violates().map(List::of).orElseGet(() -> properties(model));
            default -> List.of();
        };
        if (!suspects.equals(List.of(violates))) {
            return Evidence.unsupported(model.shortName() + " is not expected to violate " + violates);
        }
        return byModel(Status.SHOWN, "by a counterexample", model, violates);
    }

    private Evidence byModel(Status status, String detail, Model model, String formula) {
        String command = "synod check " + algorithm + (model.deep() ? " --deep" : "") + " --model " + model.shortName();
        return new Evidence(status, detail, List.of(new Source(model.shortName(), model.config().source(), formula)), command);
    }

    private static List<String> properties(Model model) {
        ConfigFile config = ConfigFile.parse(model.config().text());
        return Stream.concat(config.invariants().stream(), config.properties().stream()).toList();
    }

    private Evidence measured(List<String> formulas) {
        List<Bound> bounds = Algorithms.all().stream().filter(provider -> provider.name().equals(algorithm))
                .flatMap(provider -> provider.bounds().stream()).filter(bound -> formulas.contains(bound.formula())).toList();
        if (!bounds.stream().map(Bound::formula).toList().containsAll(formulas)) {
            return Evidence.unsupported("no machine " + algorithm + " on the class path has the bounds " + formulas);
        }
        String detail = bounds.stream().map(EvidenceFinder::describe).collect(Collectors.joining("; "));
        return new Evidence(Status.MEASURED, detail, List.of(), "synod bench messages " + algorithm);
    }

    private static String describe(Bound bound) {
        String extreme = switch (bound.extreme()) {
            case LEAST -> " at least ";
            case MEAN -> " on average ";
            case MOST -> " at most ";
        };
        return bound.cost().name().toLowerCase(Locale.ROOT) + extreme + bound.formula();
    }

    private Evidence recorded(String run) throws IOException {
        String file = run + ".ndjson";
        if (traces != null) {
            String verdict = optionalJson(traces.resolve("verdicts.json")).path(file).path("verdict").asString("");
            if (verdict.equals("ok") && Files.isRegularFile(traces.resolve(file))) {
                return new Evidence(Status.SHOWN, "in one run", List.of(new Source(run, traces.resolve(file), "")),
                        "synod step " + algorithm + "/" + run + " --lecture");
            }
        }
        return Evidence.unsupported("there is no recorded run " + run + " with the verdict ok");
    }

    private static JsonNode optionalJson(Path file) throws IOException {
        try {
            return Files.isRegularFile(file) ? JSON.readTree(Files.readAllBytes(file)) : JSON.missingNode();
        } catch (JacksonException e) {
            throw new IOException(file + " is not JSON: " + e.getOriginalMessage(), e);
        }
    }
}
