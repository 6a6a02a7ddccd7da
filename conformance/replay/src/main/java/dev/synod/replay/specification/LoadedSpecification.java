package dev.synod.replay.specification;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.checks.Formulas;
import dev.synod.engine.checks.LoadRequest;
import dev.synod.engine.checks.Tool;
import dev.synod.engine.compile.CompiledAction;
import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.model.BoundAction;
import dev.synod.engine.model.Dependencies;
import dev.synod.engine.model.Evaluation;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.model.ModuleSource;
import dev.synod.engine.model.Plan;
import dev.synod.engine.model.SourceText;
import dev.synod.engine.vacuity.WrittenSlips;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.replay.result.SourceLocation;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecSource;
import dev.synod.replay.values.StateSet;
import dev.synod.replay.values.TraceValues;
import dev.synod.spec.Builtin;
import dev.synod.spec.checks.PlusCalTranslation;
import dev.synod.spec.checks.RefusedException;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.mapping.LoadedMapping;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The engine's {@link Model} with the constants of a trace, and what the searches for one trace after another keep about it. Its errors
 * are worded for traces.
 */
@NullMarked
public final class LoadedSpecification {
    /** Operators of the modules TLC and Randomization whose value may differ each time. */
    private static final Set<String> UNSTEADY = Set.of("RandomElement", "JavaTime", "TLCGet", "TLCSet", "RandomSubset",
            "RandomSetOfSubsets", "RandomSubsetSet", "Any");
    private static final int MOST_EXTENSIONS = 64;
    private static final int MOST_INITIAL = 2_000_000;

    private final SpecSource source;
    private final SpecLoader loader;
    private final Engine engine;
    private final Evaluator evaluator;
    private final TraceValues values;
    private final Dependencies dependencies;
    private final SourceText text;
    private final Behaviours written;
    private final Behaviours behaviours;
    private final Map<String, Variable> variables = new LinkedHashMap<>();
    private final Model model;
    private final ModelEvaluator steps;
    private @Nullable ReachableStates reachable;
    private final List<Plan> plans;
    private final Plan stuttering;
    private final Map<List<Object>, Optional<CompiledAction>> bound = new HashMap<>();
    private final Map<String, Boolean> producible = new HashMap<>();
    private @Nullable WrittenSlips slips;
    /** The traces of one mapping have the same checks, and parsing them takes longer than validating a short trace. */
    private final Map<String, Engine> extensions = new HashMap<>();
    private final Map<String, ResolutionException> refusedExtensions = new HashMap<>();
    private final AtomicLong progress = new AtomicLong();
    private final List<Expr> constraints;
    private final List<Expr> actionConstraints;
    private final List<String> ambiguousConstants;
    private @Nullable List<State> initial;
    private @Nullable Symmetry symmetry;
    private long questions;
    private @Nullable LoadedMapping mapping;
    private List<String> expected = List.of();

    /**
     * Loads a specification.
     *
     * @param properties a module whose definitions are to be there too; null for none
     * @throws SpecException if it does not parse or does not fit the constants, or if a bound names what the module does not define
     */
    public LoadedSpecification(SpecSource source, @Nullable Path properties) {
        this(source, LoadRequests.of(Tool.TRACE_VALIDATION, source, LoadRequests.HEADER), properties);
    }

    /** Loads a specification for any tool. The request has the configuration of the source, and the origins of its constants. */
    public LoadedSpecification(SpecSource source, LoadRequest request, @Nullable Path properties) {
        this.source = source;
        try {
            loader = new SpecLoader(source, request, properties);
        } catch (RefusedException e) {
            throw new SpecException(String.valueOf(e.getMessage()), e);
        }
        engine = loader.engine();
        engine.compileForTraces();
        evaluator = new Evaluator(engine);
        values = loader.values();
        dependencies = new Dependencies(engine);
        text = new SourceText(engine.spec());
        engine.variables().forEach(variable -> variables.put(variable.name(), variable));
        try {
            written = loader.behaviours(evaluator);
            behaviours = loader.withoutDraws(written);
            model = Model.of(engine, behaviours.behaviour());
            plans = model.actions().plans();
        } catch (EvalException | LimitException | ResolutionException e) {
            throw new SpecException(module() + ": the specification cannot be divided into actions: " + Evaluation.message(e));
        }
        steps = new ModelEvaluator(model, evaluator);
        stuttering = model.actions().stuttering();
        constraints = loader.constraints();
        actionConstraints = loader.actionConstraints();
        ambiguousConstants = values.namesakes().stream().filter(name -> !fields().contains(name))
                .map(name -> "the constants have both the string \"" + name + "\" and the model value " + name + ", which differ").toList();
    }

    /** Returns the names that a formula uses and a trace does not have, since only the module of the properties declares them. */
    public Set<String> lacking(Expr formula) {
        return dependencies.operators(formula).stream().filter(name -> name.startsWith(SpecLoader.NO_VALUE))
                .map(name -> name.substring(SpecLoader.NO_VALUE.length())).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the name of the specification's formula; null if an initial predicate and a next-state relation stand for it. */
    public @Nullable String formulaName() {
        return loader.formulaName();
    }

    /** Returns the fairness conditions of the specification's formula. */
    public Fairness fairness() {
        return new Fairness(evaluator, written.liveness());
    }

    /** Returns the counter of the events that were tried, by which another thread sees that a search goes on. */
    public AtomicLong progress() {
        return progress;
    }

    /** Returns whether the constants or the definitions of the module contain a string, or operators that may produce any. */
    public boolean mayHaveString(String string) {
        return producible.computeIfAbsent(string, wanted -> {
            boolean[] found = {isInConstants(wanted)};
            reach(part -> found[0] |= part.is(Builtin.STRING) || part instanceof Expr.Literal literal && literal.value().equals(wanted)
                    || part instanceof Expr.Call call && call.symbol().name().equals("ToString"));
            return found[0];
        });
    }

    /** Returns whether the value of a constant has a string. */
    public boolean isInConstants(String string) {
        return source.header().constants().toString().contains('"' + string + '"');
    }

    /** Visits every expression that the initial predicate or the next-state relation uses. */
    void reach(Consumer<Expr> visitor) {
        Set<Definition> entered = new HashSet<>();
        Stream.concat(Stream.of(behaviours.next()), behaviours.initial().stream().map(Item::expr))
                .forEach(root -> Exprs.reach(root, entered, visitor));
    }

    /** Returns the fields of the records that the module's definitions write. */
    public Set<String> fields() {
        Set<String> fields = new TreeSet<>();
        Set<Definition> entered = new HashSet<>();
        engine().spec().names().values().stream().filter(Definition.class::isInstance).map(Definition.class::cast)
                .forEach(definition -> Exprs.reach(definition.body(), entered,
                        part -> fields.addAll(part instanceof Expr.Fields record ? record.names() : List.of())));
        return fields;
    }

    /** Returns whether a value of the specification may have a field or key. */
    boolean mayHaveField(String name) {
        return mayHaveString(name) || fields().contains(name) || isInHeader(name);
    }

    /** Returns the finder of slips in the specification's text. */
    public WrittenSlips slips() {
        if (slips == null) {
            slips = new WrittenSlips(loaded());
        }
        return slips;
    }

    /** Returns whether the constants or the initial values of the trace have a word. */
    public boolean isInHeader(String word) {
        return Pattern.compile("\\b" + Pattern.quote(word) + "\\b")
                .matcher(source.header().constants() + " " + source.header().initial()).find();
    }

    /** Returns the warnings of loading, and other notes that belong to no verdict. */
    public List<Finding> notes() {
        return Stream.concat(loader.findings().stream(), Finding.each(FindingKind.AMBIGUOUS_CONSTANT, ambiguousConstants).stream())
                .toList();
    }

    /** Returns a header that also has the constants to which loading has given their default values. */
    public TraceHeader withDefaults(TraceHeader header) {
        Map<String, dev.synod.trace.Value> all = new LinkedHashMap<>(header.constants());
        if (new ModuleNames(module(), engine.spec()).takesDefault(header, configuration())) {
            all.put(PlusCalTranslation.DEFAULT_INIT_VALUE, new dev.synod.trace.Value.Model(PlusCalTranslation.DEFAULT_INIT_VALUE));
        }
        return header.withConstants(all);
    }

    /** Returns whether a definition reads the state, as it was written, even if the configuration replaces it. */
    public boolean readsState(String name) {
        return loader.root().definition(name).filter(written -> written.level() != Level.CONSTANT).isPresent();
    }

    /** Returns the formulas that the tool has asked for. */
    public Formulas formulas() {
        return loader.formulas();
    }

    /** Returns the strings that the specification does not distinguish; computed at the first call. */
    public Symmetry symmetry() {
        if (symmetry == null) {
            symmetry = new Symmetry(engine, behaviours.next(), source.header().constants().values().stream().map(values::decode).toList());
        }
        return symmetry;
    }

    /** Returns whether it does not matter how often, and in which order, the parts of an expression are evaluated. */
    public boolean isPure(Expr expr) {
        return dependencies.operators(expr).stream().noneMatch(LoadedSpecification::isImpure);
    }

    /** Returns the same for whoever never chooses an element of {@code Any}, but only tests for one. */
    public boolean isPureButForAny(Expr expr) {
        return dependencies.operators(expr).stream().noneMatch(name -> isImpure(name) && !name.equals("Any"));
    }

    private static boolean isImpure(String operator) {
        return UNSTEADY.contains(operator) || List.of("Assert", "Print", "PrintT").contains(operator);
    }

    /** Returns an operator in a disjunct whose value may differ each time; null if there is none. */
    public @Nullable String unsteady(Plan plan) {
        return plan.expressions().stream().flatMap(expr -> dependencies.operators(expr).stream()).filter(UNSTEADY::contains).findFirst()
                .orElse(null);
    }

    /** Returns the initial states; computed at the first call. */
    public synchronized List<State> initial() {
        if (initial == null) {
            initial = initial(engine.unknown());
            if (initial.isEmpty()) {
                initial = null;
                throw new SpecException(module() + ": no state satisfies the initial predicate with " + formulas().request().constants()
                        + ". Check the constants");
            }
        }
        return initial;
    }

    /** Returns the initial states that agree with a partial state, also where the others cannot be enumerated. */
    public List<State> initial(State given) {
        StateSet found = new StateSet();
        try {
            steps.initialStates(given, state -> {
                if (!state.isComplete()) {
                    throw new SpecException(module() + ": the initial predicate leaves open the value of "
                            + String.join(", ", unassigned(state))
                            + ". Give every variable a value in it");
                } else if (found.add(state) && found.size() > MOST_INITIAL) {
                    throw new LimitException("it has more than " + MOST_INITIAL + " states"
                            + (formulas().request().tool() == Tool.TRACE_VALIDATION
                            ? ". Give initial values in " + formulas().request().supplier() : ""));
                }
                return false;
            });
        } catch (EvalException | LimitException e) {
            throw new SpecException(module() + ": Synod cannot evaluate the initial predicate with " + formulas().request().constants()
                    + ": " + Evaluation.message(e));
        }
        return found.list();
    }

    /** Returns the conjuncts of the initial predicate, as they are evaluated. */
    public List<Item> initialConjuncts() {
        return behaviours.initial();
    }

    /** Returns the first conjunct of the initial predicate, or its body if it is a name. */
    public Expr initialPredicate() {
        Expr first = written.initial().get(0).expr();
        Definition named = engine.definition(first);
        return named == null ? first : named.body();
    }

    /** Returns the names of the variables that have no value in a state, in alphabetical order. */
    public List<String> unassigned(State state) {
        return engine.variables().stream().filter(variable -> state.find(variable) == null).map(Variable::name).sorted().toList();
    }

    /** Returns the disjuncts, with those into which they are divided further for the actions inside of them. */
    public List<Plan> allPlans() {
        return Stream.concat(plans.stream(), NextRelation.actions(behaviours.next()).stream().map(action -> named(action.name()))
                .filter(Objects::nonNull).flatMap(List::stream)).distinct().toList();
    }

    /** Returns the specification with its constants and bounds as a model for TLC. */
    public ModelFiles model() {
        return loader.model();
    }

    /** Returns the name of the specification's module. */
    public String moduleName() {
        return ModuleSource.name(module());
    }

    /** Returns the name of the next-state relation, or throws a {@link SpecException} if it has none. */
    public String nextName() {
        if (definition(behaviours.nextName()) == null) {
            throw unnamed("next-state relation");
        }
        return behaviours.nextName();
    }

    /** Returns the name of the initial predicate, or throws a {@link SpecException} if it has none. */
    @SuppressWarnings("ReferenceEquality") // Another definition may have an equal body.
    public String initName() {
        return engine.spec().names().entrySet().stream().filter(entry -> written.initial().size() == 1 && entry.getValue().arity() == 0
                && entry.getValue() instanceof Definition definition && definition.body() == initialPredicate())
                .map(Map.Entry::getKey).findFirst().orElseGet(() -> {
                    if (loader.initName() == null) {
                        throw unnamed("initial predicate");
                    }
                    return loader.initName();
                });
    }

    private SpecException unnamed(String what) {
        return new SpecException(module() + ": the " + what + " has no name, so that no model can be made that extends it. "
                + "Define it as an operator");
    }

    /** Returns whether the configuration bounds the states or steps that are followed. */
    public boolean isConstrained() {
        return !configuration().constraints().isEmpty() || !configuration().actionConstraints().isEmpty();
    }

    /** Returns the constraints on states, that of the bounds last. */
    public List<Expr> constraints() {
        return constraints;
    }

    /** Returns the constraints on steps. */
    public List<Expr> actionConstraints() {
        return actionConstraints;
    }

    /** Returns the configuration: which definitions are the specification, and what bounds it. */
    public SpecConfiguration configuration() {
        return source.configuration();
    }

    /** Returns the bounds that the model sets. */
    public SpecBounds bounds() {
        return source.bounds();
    }

    /** Returns all reachable states, or throws a {@code LimitException} if they cannot be listed. */
    public List<State> reachable() {
        return reachableStates().all();
    }

    /** Returns whether {@link #reachable} succeeds. */
    public boolean canListReachable() {
        return reachableStates().areListed();
    }

    private ReachableStates reachableStates() {
        if (reachable == null) {
            reachable = new ReachableStates(steps, initial());
        }
        return reachable;
    }

    /** Returns the names of the actions, in the order of the next-state relation. */
    public List<String> actions() {
        return model.actions().names();
    }

    /** Returns the actions that a name in an option stands for: that of this name, and those whose innermost definition has it. */
    public Set<String> actionsNamed(String name) {
        return plans.stream().map(Plan::disjunct).filter(disjunct -> disjunct.name().equals(name) || disjunct.innermost().equals(name))
                .map(NextRelation.Disjunct::name).collect(Collectors.toSet());
    }

    /** Returns the names of the actions and of their innermost definitions. */
    public Set<String> actionsAndHelpers() {
        Set<String> names = new LinkedHashSet<>(actions());
        plans.forEach(plan -> names.add(plan.disjunct().innermost()));
        return names;
    }

    public Path module() {
        return source.module();
    }

    public Engine engine() {
        return engine;
    }

    /** Returns the engine's model, for a caller that has a {@link ModelEvaluator} of its own. */
    public Model loaded() {
        return model;
    }

    /** Returns the evaluator of the thread that follows a trace. */
    public Evaluator evaluator() {
        return evaluator;
    }

    /** Returns an engine for the specification with further definitions. It has the same variables and constants. */
    public Engine extended(String definitions) {
        if (extensions.size() == MOST_EXTENSIONS && !extensions.containsKey(definitions)) {
            extensions.clear();
        }
        ResolutionException refused = refusedExtensions.get(definitions);
        if (refused != null) {
            throw refused;
        }
        try {
            return extensions.computeIfAbsent(definitions, loader::extended);
        } catch (ResolutionException e) {
            refusedExtensions.put(definitions, e);
            throw e;
        }
    }

    public Context top() {
        return engine.top();
    }

    /** Returns the state in which no variable has a value. */
    public State unknown() {
        return engine.unknown();
    }

    public TraceValues values() {
        return values;
    }

    public Dependencies dependencies() {
        return dependencies;
    }

    /** Returns the questions about the model for the thread that follows a trace. */
    public ModelEvaluator steps() {
        return steps;
    }

    public SourceLocation location(Expr expr) {
        return location(expr.position());
    }

    public SourceLocation location(Position at) {
        return new SourceLocation(at.module(), loader.places().stream().map(folder -> folder.resolve(at.module() + ".tla"))
                .filter(Files::isRegularFile).findFirst().orElse(null), at.line(), at.column());
    }

    public SourceText source() {
        return text;
    }

    /** Returns the variables, in the order of their declaration. */
    public Map<String, Variable> variables() {
        return variables;
    }

    /** Returns the disjuncts of the next-state relation, in the order of the text. */
    public List<Plan> plans() {
        return plans;
    }

    /** Returns the action that changes nothing, which is none of the disjuncts. */
    public Plan stuttering() {
        return stuttering;
    }

    /** Returns the disjuncts that an event of this name may be, or null if there are none. */
    public @Nullable List<Plan> named(String action) {
        return model.actions().named(action);
    }

    /** Returns the disjuncts of an action, divided so far that the given identifiers are bound on the path. */
    public List<Plan> binding(String action, Set<String> identifiers) {
        return model.actions().binding(action, identifiers);
    }

    /** Returns a disjunct as an action of an event's arguments; null if they do not give all of its identifiers. */
    public @Nullable CompiledAction bound(Plan plan, String action, List<String> arguments) {
        return bound.computeIfAbsent(List.of(plan, action, arguments),
                key -> Optional.ofNullable(BoundAction.of(engine, plan, action, arguments))).orElse(null);
    }

    /**
     * Returns whether a name says nothing of a step. That is so for an operator like {@code Send(m)}, which is only a conjunct of actions
     * and mentions fewer than half of the variables, unless one of its own arguments is given.
     */
    public boolean isMereConjunct(String name, Collection<String> arguments) {
        Definition operator = model.actions().isDisjunct(name) ? null : actionDefinition(name);
        return operator != null && named(name) != null && 2 * dependencies.of(operator.body()).cardinality() < variables.size()
                && operator.parameters().stream().noneMatch(parameter -> arguments.contains(parameter.name()))
                && !NextRelation.isAlternative(behaviours.next(), operator);
    }

    /** Returns whether an action of this name is applied only where the relation cannot be divided, such as under a negation. */
    public boolean isUndivided(String action) {
        return named(action) == null
                && NextRelation.actions(behaviours.next()).stream().anyMatch(definition -> definition.name().equals(action));
    }

    /** Returns the definition of an action of this name, whether or not the next-state relation uses it; null if there is none. */
    public @Nullable Definition actionDefinition(String name) {
        Definition found = definition(name);
        return found != null && found.level() == Level.ACTION ? found : null;
    }

    /** Returns the definition with a given name in the module, or null. */
    public @Nullable Definition definition(String name) {
        return engine.spec().definition(name).orElse(null);
    }

    /** Notes the expressions that the events of the next trace may log. */
    public void expect(List<String> expressions) {
        expected = expressions;
    }

    /** Returns those expressions. */
    public List<String> expected() {
        return expected;
    }

    /** Notes the mapping that the expressions of the next trace come from; null if the trace itself has them. */
    public void readBy(@Nullable LoadedMapping next) {
        mapping = next;
    }

    /** Returns the error for an expression that cannot be used, at its place in the mapping if it has one. */
    public RuntimeException unusable(String expression, String found) {
        return mapping == null ? new SpecException(found) : mapping.checkError(expression, found);
    }

    /** Counts that a disjunct was evaluated from a state. */
    public void countQuestion() {
        questions++;
    }

    /** Returns that count. */
    public long questions() {
        return questions;
    }
}
