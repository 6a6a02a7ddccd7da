package dev.synod.engine.analysis;

import dev.synod.engine.checks.Formulas;
import dev.synod.engine.checks.LoadRequest;
import dev.synod.engine.checks.ModelChecks;
import dev.synod.engine.checks.ProcessIdentifiers;
import dev.synod.engine.checks.Tool;
import dev.synod.engine.model.ModelLoader;
import dev.synod.engine.model.ModuleSource;
import dev.synod.engine.model.Views;
import dev.synod.engine.search.ModelSearch;
import dev.synod.engine.search.ReductionSearch;
import dev.synod.engine.vacuity.ModelVacuity;
import dev.synod.engine.vacuity.StepSlips;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.spec.analysis.ModelFacts;
import dev.synod.spec.analysis.ReductionTest;
import dev.synod.spec.analysis.VacuityAnalysis;
import dev.synod.spec.checks.ModuleChecks;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.config.Configuration.Keyword;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.RandomChoices;
import dev.synod.spec.resolved.ResolvedSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.NullMarked;

/** The facts about one model. */
@NullMarked
final class ResolvedFacts implements ModelFacts {
    private final ModuleSource source;
    private final Configuration configuration;
    private final Path folder;
    private final Formulas formulas;
    private final ResolvedSpec spec;
    private final List<Finding> findings = new ArrayList<>();
    private final StepSlips slips;
    private final boolean liveness;

    ResolvedFacts(ModuleSource source, Configuration given, Path folder) {
        this.folder = folder;
        this.source = source;
        ResolvedSpec plain = source.resolve(Overrides.NONE);
        ModelChecks checks = ModelChecks.of(source::resolve, plain, LoadRequest.of(Tool.MODEL_CHECKING, given));
        configuration = checks.configuration();
        formulas = checks.formulas();
        spec = formulas.spec();
        findings.addAll(ModuleChecks.ofParser(plain));
        findings.addAll(checks.findings());
        if (findings.stream().noneMatch(Finding::refuses)) {
            findings.addAll(ProcessIdentifiers.shared(spec, () -> ModelLoader.of(source, configuration).engine()));
        }
        slips = new StepSlips(spec, configuration);
        findings.addAll(slips.written());
        randomConstant(plain).ifPresent(doubt -> findings.add(Finding.of(FindingKind.RANDOM_CONSTANT, doubt)));
        liveness = formulas.hasLiveness();
    }

    /** TLC 2.18 evaluates a definition once for itself and once for the constant that it replaces, even under TLCEval. */
    private Optional<String> randomConstant(ResolvedSpec plain) {
        return configuration.substitutions().entrySet().stream().filter(entry -> plain.definition(entry.getValue()).map(Definition::body)
                        .filter(body -> Formulas.uses(body, source -> source.name().equals("TLCEval"))
                                && Formulas.uses(body, source -> source.name().equals("RandomElement")
                                        || source.module().equals(RandomChoices.MODULE)))
                        .isPresent())
                .findFirst().map(entry -> "TLC may draw different random values for " + entry.getKey() + " and " + entry.getValue()
                        + " despite TLCEval, so a violation may be spurious (tlaplus/tlaplus#648)");
    }

    @Override
    public View view() {
        for (Expr view : formulas.under(Keyword.VIEW).values()) {
            if (!Views.listsAllVariables(view, spec)) {
                return Formulas.uses(view, source -> source.name().equals("TLCGet")) ? View.REDUCING_WITH_LEVEL : View.REDUCING;
            }
        }
        return View.COMPLETE;
    }

    @Override
    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    @Override
    public VacuityAnalysis vacuity() {
        return new ModelVacuity(ModelLoader.load(source, configuration, folder), configuration, source);
    }

    @Override
    public boolean checksLiveness() {
        return liveness;
    }

    @Override
    public Finding absentAt(String module, int line, int column) {
        return slips.absentAt(new Position(module, line, column, line, column), "a field or index");
    }

    @Override
    public Finding changedAt(String module, int line, int column, String variable) {
        return slips.changedAt(new Position(module, line, column, line, column), variable);
    }

    @Override
    public List<String> propertiesAt(String module, int line, int column) {
        Position position = new Position(module, line, column, line, column);
        return formulas.under(Keyword.PROPERTY).entrySet().stream().filter(property -> {
            boolean[] found = {false};
            Exprs.reach(property.getValue(), new HashSet<>(), part -> found[0] |= part.position().contains(position));
            return found[0];
        }).map(Map.Entry::getKey).toList();
    }

    @Override
    public ReductionTest test(Set<Keyword> reductions, long steps, Duration time) throws InterruptedException {
        Map<Keyword, List<String>> names = new EnumMap<>(Keyword.class);
        names.putAll(configuration.names());
        names.keySet().removeIf(keyword -> (keyword == Keyword.SYMMETRY || keyword == Keyword.VIEW) && !reductions.contains(keyword));
        Configuration tested = new Configuration(configuration.file(), configuration.values(), configuration.substitutions(),
                configuration.within(), names);
        ExecutorService thread = ModelSearch.threads(1);
        try {
            return thread.submit(() -> ReductionSearch.run(ModelLoader.load(source, tested, folder), steps, time)).get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            return new ReductionTest(ReductionTest.Verdict.UNTESTED, String.valueOf(
                    cause instanceof EvalException || cause instanceof LimitException ? cause.getMessage() : cause));
        } finally {
            thread.shutdownNow();
        }
    }
}
