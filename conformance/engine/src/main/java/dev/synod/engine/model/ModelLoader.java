package dev.synod.engine.model;

import dev.synod.engine.Engine;
import dev.synod.engine.checks.Assignments;
import dev.synod.engine.checks.Constants;
import dev.synod.engine.checks.LoadRequest;
import dev.synod.engine.checks.ModelChecks;
import dev.synod.engine.library.ExternalInputs;
import dev.synod.engine.library.Library;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.checks.PlusCalTranslation;
import dev.synod.spec.checks.RefusedException;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.config.TlaValue;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import dev.synod.spec.sany.ModuleCache;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Loads a specification into the engine. Its methods throw a {@link ResolutionException} if the module does not parse or an override does
 * not fit it, and an {@link EvalException} if the specification has no form that the engine can search.
 *
 * <p>A user's input comes in by {@link #checked}, or by {@link #check} if the tool makes the values itself. The methods without a
 * {@link LoadRequest} load again what has been checked, or a mutant of it.
 */
@NullMarked
public final class ModelLoader {
    private final ResolvedSpec spec;
    private final Atoms atoms;
    private final Map<String, Value> constants;
    private final Library operators;

    private ModelLoader(ResolvedSpec spec, Atoms atoms, Map<String, Value> constants, Library operators) {
        this.spec = spec;
        this.atoms = atoms;
        this.constants = constants;
        this.operators = operators;
    }

    /**
     * Checks the modules, and a request against them. The assumptions need values, and are left to {@link #engine(LoadRequest, Consumer)}.
     *
     * @throws RefusedException if a finding is an error
     */
    public static ModelChecks check(ModuleSource source, LoadRequest request) {
        ModuleCache.Read read = source.root();
        List<Finding> ofModules = source.findings(read, request.acceptances());
        // A stale translation would make any other error misleading.
        List<Finding> found = new ArrayList<>(RefusedException.unlessErrors(ofModules));
        ModelChecks checks = ModelChecks.of(source::resolve, read.spec(), request);
        found.addAll(checks.findings());
        return new ModelChecks(checks.configuration(), checks.formulas(), RefusedException.unlessErrors(found));
    }

    /**
     * Checks and loads a module whose constants all come from a configuration, for a tool that follows finite runs.
     *
     * @throws RefusedException if a finding is an error
     */
    public static Model checked(ModuleSource source, LoadRequest request, Consumer<Finding> warnings) {
        ModelChecks checks = check(source, request);
        checks.findings().forEach(warnings);
        Model model = Model.of(of(source, checks.configuration()).engine(request, warnings), checks.configuration());
        model.liveness().stream().map(Model.Temporal::name).distinct().map(name -> unchecked(checks, model, name)).forEach(warnings);
        return model;
    }

    private static Finding unchecked(ModelChecks checks, Model model, String name) {
        return checks.formulas().unchecked(name, model.checks().stream().noneMatch(check -> check.name().equals(name)),
                model.liveness().stream().filter(part -> part.name().equals(name)).map(part -> part.formula().withArguments()).toList());
    }

    /** Loads a module with a TLC configuration, and with the modules and Java operators of some folders and jars. */
    public static Model load(Path module, Configuration configuration, List<Path> library) {
        return load(ModuleSource.of(module, library), configuration);
    }

    /** Loads a module with a TLC configuration. */
    public static Model load(ModuleSource source, Configuration configuration) {
        return load(source, configuration, Path.of(""));
    }

    /** Loads a module with a TLC configuration. The relative paths of the files that it reads start from a folder. */
    public static Model load(ModuleSource source, Configuration configuration, Path folder) {
        ModelLoader loader = of(source, configuration);
        ExternalInputs inputs = new ExternalInputs(folder, loader.atoms);
        return Model.of(new Engine(loader.spec, loader.constants, loader.atoms, loader.operators, inputs), configuration);
    }

    /** Starts from a module with the constants and overrides of a TLC configuration, and with the Java operators of its libraries. */
    public static ModelLoader of(ModuleSource source, Configuration configuration) {
        ResolvedSpec spec = source.resolve(overrides(configuration));
        Map<Overrides.Name, TlaValue> assigned = Assignments.values(configuration);
        List<String> words = new ArrayList<>();
        assigned.values().forEach(value -> PlainValues.words(value, words::add));
        words.addAll(spec.words());
        Atoms atoms = new Atoms(words);
        Map<String, Value> constants = new HashMap<>();
        assigned.forEach((name, value) -> constants.put(name.toString(), new PlainValues(atoms).of(value)));
        spec.constants().stream().filter(constant -> constant.arity() == 1)
                .forEach(constant -> constants.computeIfPresent(constant.name(), (name, table) -> onTuples(table)));
        return of(spec, constants, atoms).with(source.libraries().operators(atoms));
    }

    /** Starts from a resolved module and the values of its constants, which were made with the given atoms. */
    public static ModelLoader of(ResolvedSpec spec, Map<String, Value> constants, Atoms atoms) {
        Map<String, Value> all = new HashMap<>(constants);
        spec.constants().stream().map(Symbol::name).filter(PlusCalTranslation.DEFAULT_INIT_VALUE::equals)
                .forEach(name -> all.computeIfAbsent(name, atoms::model));
        return new ModelLoader(spec, atoms, all, definition -> null);
    }

    /**
     * Starts from a resolved module and plain values of its constants. Strings are ordered as in trace validation, which decides a CHOOSE.
     *
     * @param nullName the name of the model value that a null stands for
     */
    public static ModelLoader ofPlain(ResolvedSpec spec, Map<String, dev.synod.trace.Value> constants, String nullName) {
        List<String> words = new ArrayList<>();
        List<String> strings = new ArrayList<>();
        constants.values().forEach(value -> PlainValues.words(value, strings::add, words::add));
        words.addAll(spec.words());
        words.addAll(strings);
        Atoms atoms = new Atoms(words);
        PlainValues values = new PlainValues(atoms, ValueText::isRecord, atoms.model(nullName));
        Map<String, Value> converted = new HashMap<>();
        constants.forEach((name, value) -> converted.put(name, values.of(value)));
        return of(spec, converted, atoms);
    }

    /** Starts from a loaded specification. Its states are valid in the new engine too. */
    public static ModelLoader of(Engine loaded) {
        return new ModelLoader(loaded.spec(), loaded.atoms(), loaded.constants(), loaded.library());
    }

    /** Returns a loader with further operators in Java, which take precedence. */
    public ModelLoader with(Library more) {
        return new ModelLoader(spec, atoms, constants, more.or(operators));
    }

    /** Returns the specification with its constants, for a caller that chooses the {@link Behaviour} itself. */
    public Engine engine() {
        return new Engine(spec, constants, atoms, operators);
    }

    /**
     * Returns the same after checking its assumptions.
     *
     * @throws RefusedException if one does not hold
     */
    public Engine engine(LoadRequest request, Consumer<Finding> warnings) {
        Engine engine = engine();
        RefusedException.unlessErrors(Constants.falseAssumption(engine, request)).forEach(warnings);
        return engine;
    }

    /**
     * Returns an engine for a module that extends the loaded one.
     *
     * @param isModelValue tests the name of a further constant, which then stands for the model value of that name
     */
    public Engine extended(ResolvedSpec larger, Predicate<String> isModelValue) {
        Map<String, Value> all = new HashMap<>(constants);
        larger.constants().stream().filter(constant -> isModelValue.test(constant.name()))
                .forEach(constant -> all.putIfAbsent(constant.name(), atoms.model(constant.name())));
        return new Engine(larger, all, atoms, operators);
    }

    /** Returns the model of an edited copy of the loaded module. All such models share their values, so their states can be compared. */
    public Model mutant(ResolvedSpec edited, Configuration configuration) {
        return Model.of(new Engine(edited, constants, atoms, operators), configuration);
    }

    /** Returns what a configuration changes in the meaning of names. */
    public static Overrides overrides(Configuration configuration) {
        return Assignments.overrides(configuration);
    }

    /** A configuration's table for {@code F(1) = 2} has the one argument as its key, and the engine's has the tuple of all. */
    private static Value onTuples(Value table) {
        FunctionValue given = FunctionValue.cast(table);
        Map<Value, Value> entries = new HashMap<>();
        given.keys().forEach(key -> entries.put(TupleValue.of(key), given.apply(key)));
        return FunctionValue.of(entries);
    }
}
