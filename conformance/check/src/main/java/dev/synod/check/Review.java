package dev.synod.check;

import dev.synod.check.expected.ExpectedViolations;
import dev.synod.spec.analysis.Acceptance;
import dev.synod.spec.analysis.ModelAnalysis;
import dev.synod.spec.analysis.ModelFacts;
import dev.synod.spec.checks.PlusCalTranslation;
import dev.synod.spec.config.ConfigFile;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Severity;
import dev.synod.spec.limit.TimedTask;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModuleScan;
import dev.synod.spec.pluscal.PlusCalModules;
import dev.synod.spec.pluscal.TranslationAcceptance;
import dev.synod.spec.sany.Remedies;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.tlc.TlaTools;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Applies the analysis of one model to its check. The model is analyzed when that is first needed. */
@NullMarked
final class Review {
    /** How TLC names a part of a property that it reached through an instance. */
    private static final Pattern POSITION = Pattern.compile("line (\\d+), col (\\d+) .* of module (\\w+)");
    private static final Pattern CHANGED_VARIABLE = Pattern.compile("The variable (\\S+) was changed");
    private static final Set<ResultKind> DECIDED = Set.of(ResultKind.SUCCESS, ResultKind.SAFETY_FAILURE, ResultKind.DEADLOCK_FAILURE,
            ResultKind.LIVENESS_FAILURE);

    private final Model model;
    private final ModelAnalysis analysis;
    private final List<Path> library;
    private @Nullable ModelFacts facts;
    private ModelAnalysis.@Nullable Unavailable failure;
    private PlusCalModules algorithms = PlusCalModules.NONE;

    Review(Model model, ModelAnalysis analysis, List<Path> library) {
        this.model = model;
        this.analysis = analysis;
        this.library = library;
    }

    /** Returns the facts; empty if the model cannot be analyzed. TLC usually finds the same error then, and reports it. */
    synchronized Optional<ModelFacts> facts() {
        if (facts == null && failure == null) {
            try {
                Configuration configuration = Configuration.parse(model.config().place(), model.config().text());
                facts = analysis.of(model.module(), configuration, library, model.folder());
            } catch (ModelAnalysis.Unavailable e) {
                failure = e;
            } catch (UnusableInputException e) {
                failure = new ModelAnalysis.Unavailable(String.valueOf(e.getMessage()));
            }
        }
        return Optional.ofNullable(facts);
    }

    /** Returns why there are no facts. */
    String failure() {
        return failure == null ? "" : String.valueOf(failure.getMessage()).strip().replaceAll("\\s+", " ");
    }

    /** Checks the PlusCal translations of a model, with the translator of the tools that will check it, and analyzes it meanwhile. */
    List<Finding> translations(Model given, TlaTools tools) throws IOException {
        List<String> properties = ConfigFile.parse(given.config().text()).properties();
        Map<Path, String> modules = new LinkedHashMap<>();
        ModuleScan.texts(given.module(), library).forEach((file, text) -> modules.put(original(given, file), text));
        URL translator = tools.classPath().toUri().toURL();
        List<TranslationAcceptance> accepted = TranslationAcceptance.in(given.config().place(), given.config().text());
        // Not in the common pool: on two cores it has one thread, which the user's tests may keep busy.
        CompletableFuture<List<Finding>> found = CompletableFuture.supplyAsync(
                () -> PlusCalTranslation.check(modules, accepted, properties, translator),
                task -> Thread.ofPlatform().name("synod-translations").daemon().start(task));
        algorithms = PlusCalModules.of(modules);
        facts();
        try {
            return found.join();
        } catch (CompletionException e) {
            throw TimedTask.unchecked(e);
        }
    }

    /** A Toolbox model is checked on copies in the cache, which advice must not name. */
    private static Path original(Model given, Path file) {
        Path original = given.folder().resolve(file.getFileName());
        return given.config().source().toString().endsWith(".launch") && Files.exists(original) ? original : file;
    }

    /** Returns the algorithms that {@link #translations} has read. */
    PlusCalModules algorithms() {
        return algorithms;
    }

    private List<Finding> findings() {
        return facts().map(ModelFacts::findings).orElse(List.of());
    }

    /**
     * Returns why the model is unusable: its configuration has a line that would not take effect, or a process would not run. The
     * other errors are left to the checker, whose result a report must have.
     */
    List<Finding> refusal() {
        return findings().stream()
                .filter(finding -> finding.kind() == FindingKind.IGNORED_VALUE || finding.kind() == FindingKind.LOST_OVERRIDE
                        || finding.kind() == FindingKind.SHARED_PROCESS_ID
                        || finding.kind() == FindingKind.WRONG_LEVEL && finding.refuses()).toList();
    }

    /** Returns a checker's warnings and those of loading. Where both have one finding, that of loading stays, which has a place. */
    List<Finding> warnings(Outcome outcome, List<Finding> ofChecker) {
        boolean decided = DECIDED.contains(outcome.kind());
        List<Finding> loaded = findings();
        List<Finding> all = new ArrayList<>(ofChecker);
        all.replaceAll(found -> algorithms.mapped(Remedies.added(placed(found), model.module())));
        all.removeIf(warning -> loaded.stream().anyMatch(finding -> finding.kind() == warning.kind()
                && (warning.names().isEmpty() || warning.names().equals(finding.names()))));
        loaded.forEach(finding -> all.add(decided && finding.refuses() ? finding.as(Severity.WARNING) : finding));
        if (failure != null && decided) {
            all.add(Finding.of(FindingKind.NOT_ANALYZED, "the model was not checked for misleading results: " + failure()));
        }
        return all;
    }

    /** Gives TLC's warning about an EXCEPT or an UNCHANGED its place, and the names by which it is accepted. */
    private Finding placed(Finding warning) {
        boolean isExcept = warning.kind() == FindingKind.EXCEPT_OUTSIDE_DOMAIN;
        Matcher variable = CHANGED_VARIABLE.matcher(warning.message());
        Matcher position = POSITION.matcher(warning.message());
        if (!isExcept && !(warning.kind() == FindingKind.CHANGED_AND_UNCHANGED && variable.find()) || !position.find()) {
            return warning;
        }
        String module = position.group(3);
        int line = Integer.parseInt(position.group(1));
        int column = Integer.parseInt(position.group(2));
        return facts().map(known -> isExcept ? known.absentAt(module, line, column)
                : known.changedAt(module, line, column, variable.group(1)))
                .orElseGet(() -> warning.about(Acceptance.namesOfLine(module, line)));
    }

    private Optional<String> spurious() {
        return Doubts.warning(findings(), FindingKind.IGNORED_CONJUNCT).or(() -> Doubts.warning(findings(), FindingKind.RANDOM_CONSTANT));
    }

    /** Returns why an outcome does not decide the model; empty if it does. */
    Optional<String> doubt(Model given, Outcome outcome, List<Finding> warnings) throws IOException {
        if (outcome.kind() != ResultKind.SUCCESS && Doubts.reduction(warnings).isPresent()) {
            return Doubts.reduction(warnings);
        }
        return switch (outcome.kind()) {
            case SUCCESS -> Doubts.vacuity(given, library, warnings).or(() -> Doubts.reduction(warnings));
            case SAFETY_FAILURE, DEADLOCK_FAILURE -> facts().isPresent() ? spurious() : Doubts.fromText(model);
            case LIVENESS_FAILURE -> Doubts.lostFairness(warnings).or(() -> Doubts.reduction(warnings));
            default -> Optional.empty();
        };
    }

    /** Returns the violated properties by name, where TLC names only a part of one, or gives its position. A pinned name stays. */
    List<String> properties(Outcome outcome) {
        String part = String.join("\n", outcome.properties());
        ConfigFile config = ConfigFile.parse(model.config().text());
        List<String> all = config.properties();
        boolean listed = all.contains(part) || config.invariants().contains(part);
        if (listed || all.isEmpty() || ExpectedViolations.of(model.expectation()).contains(part)) {
            return outcome.properties();
        }
        Matcher position = POSITION.matcher(part);
        if (!position.matches()) {
            // The part's own name says more, unless a manifest asks about a whole property.
            return ExpectedViolations.of(model.expectation()).stream().anyMatch(all::contains) ? all : outcome.properties();
        }
        return owners(position);
    }

    /** Returns the name of the one property that has a part which TLC names by its position; else what TLC calls the part. */
    String owner(String part) {
        Matcher position = POSITION.matcher(part);
        List<String> owners = position.matches() ? owners(position) : List.of();
        return owners.size() == 1 ? owners.get(0) : part;
    }

    private List<String> owners(Matcher position) {
        List<String> all = ConfigFile.parse(model.config().text()).properties();
        List<String> owners = facts().map(known -> known.propertiesAt(position.group(3), Integer.parseInt(position.group(1)),
                Integer.parseInt(position.group(2)))).orElseGet(() -> PropertyPlace.owners(model.module(), all, position.group()));
        return owners.isEmpty() ? all : owners;
    }
}
