package dev.synod.engine.analysis;

import dev.synod.engine.model.ModelLoader;
import dev.synod.engine.model.ModuleSource;
import dev.synod.engine.search.ModelSearch;
import dev.synod.engine.search.ReductionSearch;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.spec.Builtin;
import dev.synod.spec.analysis.ModelFacts;
import dev.synod.spec.analysis.ReductionTest;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.RandomChoices;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import dev.synod.tlc.Configuration;
import dev.synod.tlc.Configuration.Keyword;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The facts about one model. */
@NullMarked
final class ResolvedFacts implements ModelFacts {
    /** The modules whose operators can have another value in each state without mentioning a variable. */
    private static final Set<String> WITH_EFFECTS = Set.of("TLCExt", "IOUtils", "CSV", "Json", RandomChoices.MODULE);
    private static final Set<String> OF_TLC_WITH_EFFECTS = Set.of("TLCGet", "TLCSet", "RandomElement", "JavaTime", "Print", "PrintT");

    private final ModuleSource source;
    private final Configuration configuration;
    private final ResolvedSpec spec;
    private final List<String> ignored;
    private final List<String> warnings = new ArrayList<>();
    private final Optional<String> doubt;
    private final boolean liveness;

    ResolvedFacts(ModuleSource source, Configuration given) {
        this.source = source;
        ResolvedSpec plain = source.resolve(Overrides.NONE);
        IgnoredAssignments assignments = new IgnoredAssignments(source::resolve, plain);
        configuration = assignments.withoutUnknownNames(given);
        spec = source.resolve(ModelLoader.overrides(configuration));
        assignments.findLost(configuration, spec);
        ignored = assignments.found();
        formulas(Keyword.INVARIANT).forEach(this::checkInvariant);
        formulas(Keyword.PROPERTY).forEach(this::checkProperty);
        doubt = assumption().or(() -> randomConstant(plain));
        liveness = formulas(Keyword.PROPERTY).values().stream().anyMatch(Conjuncts::hasLiveness);
    }

    /** Returns the formulas under a keyword, by name. TLC reports the names that are not defined. */
    private Map<String, Expr> formulas(Keyword keyword) {
        Map<String, Expr> formulas = new LinkedHashMap<>();
        for (String name : configuration.names(keyword)) {
            Symbol symbol = spec.names().get(name);
            if (symbol != null && symbol.arity() == 0) {
                formulas.put(name, Exprs.name(symbol));
            }
        }
        return formulas;
    }

    private static boolean uses(Expr formula, Predicate<Definition.Source> operator) {
        Set<Definition> used = new HashSet<>();
        Exprs.reach(formula, used, part -> { });
        return used.stream().map(Definition::source).anyMatch(source -> source.builtIn() && operator.test(source));
    }

    private static boolean isConstant(Expr formula) {
        return formula.level() == Level.CONSTANT && !uses(formula, source -> WITH_EFFECTS.contains(source.module())
                || source.module().equals("TLC") && OF_TLC_WITH_EFFECTS.contains(source.name()));
    }

    private void checkInvariant(String name, Expr invariant) {
        if (isConstant(invariant)) {
            warnings.add("the invariant " + name + " is a constant-level formula: it mentions no variable, so it checks nothing about the"
                    + " states. State facts about constants with ASSUME");
        }
    }

    private void checkProperty(String name, Expr property) {
        if (isConstant(property)) {
            warnings.add("the property " + name + " is a constant-level formula: it mentions no variable, so it checks nothing about the"
                    + " behaviors. State facts about constants with ASSUME");
        } else if (property.level().atMost(Level.STATE)) {
            warnings.add("the property " + name + " is a state predicate, so it is checked in the initial states only. To check it in"
                    + " all states, list it under INVARIANT");
        } else {
            formulas(Keyword.SPECIFICATION).forEach((specification, formula) -> {
                List<Expr> assumed = Conjuncts.of(formula);
                if (Conjuncts.of(property).stream().allMatch(goal -> assumed.stream().anyMatch(given -> Exprs.same(goal, given)))) {
                    warnings.add("the property " + name + " is trivially true: it is part of the specification " + specification
                            + ", so checking it is a tautology");
                }
            });
        }
    }

    /** TLC uses a conjunct {@code []P} of the specification only where it looks for infinite behaviors. */
    private Optional<String> assumption() {
        return formulas(Keyword.SPECIFICATION).entrySet().stream().findFirst().flatMap(entry -> Conjuncts.safetyAssumption(entry.getValue())
                .map(assumed -> entry.getKey() + " assumes " + spec.text(assumed.position()).replaceAll("\\s+", " ")
                        + ", which TLC ignores when it checks invariants, steps and deadlocks: the behaviour may be none of "
                        + entry.getKey() + " (tlaplus/tlaplus#525)"));
    }

    /** TLC 2.18 evaluates a definition once for itself and once for the constant that it replaces, even under TLCEval. */
    private Optional<String> randomConstant(ResolvedSpec plain) {
        return configuration.substitutions().entrySet().stream().filter(entry -> plain.definition(entry.getValue()).map(Definition::body)
                        .filter(body -> uses(body, source -> source.name().equals("TLCEval"))
                                && uses(body, source -> source.name().equals("RandomElement")
                                        || source.module().equals(RandomChoices.MODULE)))
                        .isPresent())
                .findFirst().map(entry -> "TLC may draw different random values for " + entry.getKey() + " and " + entry.getValue()
                        + " despite TLCEval, so the violation may be spurious (tlaplus/tlaplus#648)");
    }

    @Override
    public View view() {
        for (Expr view : formulas(Keyword.VIEW).values()) {
            if (!components(view).toList().containsAll(spec.variables())) {
                return uses(view, source -> source.name().equals("TLCGet")) ? View.REDUCING_WITH_LEVEL : View.REDUCING;
            }
        }
        return View.COMPLETE;
    }

    /** Returns the symbols that an expression lists, in nested tuples and records. */
    private static Stream<Symbol> components(Expr expr) {
        if (expr instanceof Expr.Call call && call.arguments().isEmpty()) {
            return call.symbol() instanceof Definition definition && definition.kind() == Definition.Kind.OPERATOR
                    ? components(definition.body()) : Stream.of(call.symbol());
        }
        return expr.is(Builtin.TUPLE) || expr instanceof Expr.Fields fields && !fields.set()
                ? expr.parts().stream().flatMap(ResolvedFacts::components) : Stream.empty();
    }

    @Override
    public List<String> ignoredAssignments() {
        return ignored;
    }

    @Override
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    @Override
    public Optional<String> doubtAboutViolations() {
        return doubt;
    }

    @Override
    public boolean checksLiveness() {
        return liveness;
    }

    @Override
    public List<String> propertiesAt(String module, int line, int column) {
        Position position = new Position(module, line, column, line, column);
        return formulas(Keyword.PROPERTY).entrySet().stream().filter(property -> {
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
            return thread.submit(() -> ReductionSearch.run(ModelLoader.load(source, tested), steps, time)).get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            return new ReductionTest(ReductionTest.Verdict.UNTESTED, String.valueOf(
                    cause instanceof EvalException || cause instanceof LimitException ? cause.getMessage() : cause));
        } finally {
            thread.shutdownNow();
        }
    }
}
