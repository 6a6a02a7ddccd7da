package dev.synod.engine.vacuity;

import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.library.ExternalInputs;
import dev.synod.engine.model.Evaluation;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModuleSource;
import dev.synod.engine.model.PlainValues;
import dev.synod.engine.search.ReachedStates;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.spec.Builtin;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.analysis.VacuityAnalysis;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.config.Configuration.Keyword;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.finding.Severity;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.RandomChoices;
import dev.synod.spec.resolved.Symbol;
import dev.synod.spec.text.Words;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The vacuity analysis of one model. */
@NullMarked
public final class ModelVacuity implements VacuityAnalysis {

    /** A sample is worth reporting if it has so many states, and is so many times as large as it was at its last witness. */
    private static final int LEAST_SAMPLE = 500;
    private static final int PATIENCE = 3;
    private static final Set<String> WITH_FILES = Set.of("IOUtils", "Json", "CSV");

    private final Model model;
    private final Source source;
    private final Vocabulary vocabulary;
    private final List<Exercise.Gap> known = new ArrayList<>();
    private final List<Point> points = new ArrayList<>();
    private final Configuration configuration;
    private final PropertySlips slips;
    /** The branches that the constants turn off wherever they occur. */
    private final List<Point> turnedOff = new ArrayList<>();
    private final ModelSettings settings;
    /** The points that say that a constraint is false. Here it is a witness that makes a finding. */
    private final List<Point> cuts = new ArrayList<>();
    /** The points that say that a subscript exempts a violation. Here too a witness makes a finding. */
    private final List<Point> exemptions = new ArrayList<>();
    /** The point that some step changes the state, if the model has steps. No other model's witness counts for it. */
    private final List<Point> change = new ArrayList<>();
    private final Map<String, Set<String>> properties = new HashMap<>();
    private final Witnesses witnesses;
    private final Falsification falsification;
    private final FairnessProbes fairness;
    /** Many models may wait for a longer search. If memory is short, that begins again. */
    private SoftReference<Exploration> explored = new SoftReference<>(null);
    /** Why the states cannot be searched. */
    private Optional<String> failure = Optional.empty();
    private Optional<Long> simulationSeed = Optional.empty();
    private Optional<ReachedStates> reached = Optional.empty();
    private long states;
    /** Whether the analysis has searched as much as the check. */
    private boolean finished;

    /** Takes a model with what it was loaded from. */
    public ModelVacuity(Model model, Configuration configuration, ModuleSource modules) {
        this.model = model;
        source = new Source(model.engine(), configuration);
        Set<String> ofConstants = new HashSet<>();
        configuration.values().values().forEach(value -> PlainValues.words(value, ofConstants::add));
        vocabulary = new Vocabulary(model, ofConstants);
        this.configuration = configuration;
        List<Expr> relations = model.behaviour().next().stream().map(Item::expr).toList();
        slips = new PropertySlips(relations, source, vocabulary);
        settings = new ModelSettings(model, configuration);
        Constants constants = new Constants(model.engine());
        Probe root = Probe.root();
        if (modules.hasJavaOverrides(source.spec) && modules.libraries().refused(source.spec.sources().keySet()).isPresent()) {
            failure = Optional.of("the model has Java operators with side effects");
        } else {
            known.addAll(new InstanceAssumptions(model.engine(), source).gaps());
            failure = source.used.stream().map(Definition::source).filter(used -> used.builtIn() && WITH_FILES.contains(used.module()))
                    .filter(used -> ExternalInputs.readsFile(used) || !ExternalInputs.isInput(used) && !ExternalInputs.isPlaceholder(used))
                    .findFirst().map(used -> "the model uses " + used.name() + " of module " + used.module());
        }
        model.behaviour().next().forEach(next -> known.addAll(UnusedActions.of(modules.root().spec(), source, next.expr())));
        List<Claim> claims = new ArrayList<>();
        if (!model.behaviour().next().isEmpty() && failure.isEmpty()) {
            SizeLimit limit = new SizeLimit();
            new ActionPoints(model, source, constants, limit).of(model.behaviour().next().get(0).expr(), root)
                    .forEach(point -> (point.probe.isTurnedOff() ? turnedOff : points).add(point));
            Set<String> on = points.stream().map(point -> point.key).collect(Collectors.toSet());
            turnedOff.removeIf(point -> on.contains(point.key));
            PropertyPoints ofProperties = new PropertyPoints(relations, source, vocabulary, root, limit);
            for (Keyword keyword : List.of(Keyword.INVARIANT, Keyword.PROPERTY)) {
                for (String name : configuration.names(keyword)) {
                    Expr formula = Model.formula(model.engine(), name);
                    ofProperties.add(name, formula, keyword == Keyword.INVARIANT);
                    claims.addAll(Claim.of(name, formula, keyword == Keyword.INVARIANT));
                    properties.put(name, conjuncts(formula).filter(conjunct -> !constants.decide(conjunct, true))
                            .map(conjunct -> Point.key(conjunct.position(), "conjunct")).collect(Collectors.toSet()));
                }
            }
            points.addAll(ofProperties.points());
            exemptions.addAll(ofProperties.exemptions());
            conditions().forEach(name -> known.addAll(slips.withoutPoint(ofProperties, name, Model.formula(model.engine(), name))));
            // A model without properties claims nothing, and its check says so.
            if (!properties.isEmpty()) {
                change.add(change(model.behaviour().next().get(0).expr(), root));
            }
        }
        falsification = new Falsification(model, source, new Comparisons(constants), claims);
        if (!model.liveness().isEmpty()) {
            model.constraints().forEach(constraint -> cuts.add(cut(constraint, Probe.Mode.STATE, root)));
            model.actionConstraints().forEach(constraint -> cuts.add(cut(constraint, Probe.Mode.STEP, root)));
        }
        fairness = new FairnessProbes(model, configuration, root);
        witnesses = new Witnesses(model, root, allPoints().toList());
    }

    /** Returns the names of the invariants, properties and constraints. */
    private Stream<String> conditions() {
        return Stream.of(Keyword.INVARIANT, Keyword.PROPERTY, Keyword.CONSTRAINT, Keyword.ACTION_CONSTRAINT)
                .flatMap(keyword -> configuration.names(keyword).stream());
    }

    /** Returns the findings that need no witness. If the states cannot be searched, the text of a formula is all the evidence. */
    private List<Exercise.Gap> withoutWitnesses() {
        List<Exercise.Gap> gaps = new ArrayList<>(known);
        if (failure.isPresent()) {
            conditions().forEach(name -> gaps.addAll(slips.withoutSearch(name, Model.formula(model.engine(), name), _ -> false)));
        }
        return gaps;
    }

    private Point cut(Expr constraint, Probe.Mode mode, Probe root) {
        return new Point(FindingKind.LIVENESS_UNDER_CONSTRAINT, constraint.position(), Exercise.CUT,
                root.child(mode, Logic.not(constraint)),
                wording -> "the constraint " + source.owner(constraint.position()) + (wording.complete() ? " cuts" : " may cut")
                        + " steps, and liveness is not checked on the behaviours that take them");
    }

    private Point change(Expr next, Probe root) {
        List<Expr> conditions = new ArrayList<>(model.actionConstraints());
        conditions.add(Logic.not(Logic.and(source.spec.variables().stream()
                .map(variable -> Logic.op(Builtin.UNCHANGED, Exprs.name(variable))).toList())));
        if (!model.asksForLevel()) {
            model.constraints().forEach(constraint -> conditions.add(Logic.op(Builtin.PRIME, constraint)));
        }
        boolean constrained = !model.constraints().isEmpty() || !model.actionConstraints().isEmpty();
        return new Point(FindingKind.NO_STATE_CHANGE, Logic.unfolded(next).position(), "change",
                root.child(Probe.Mode.STEP, Logic.and(conditions)), wording -> "the model never leaves its initial states: no step"
                        + (constrained ? " within the constraints" : "") + " changes a variable");
    }

    /** Returns a property's conjuncts, so that a model which checks {@code A /\ B} counts as one that checks A. */
    private static Stream<Expr> conjuncts(Expr property) {
        Definition named = property.parts().isEmpty() ? Logic.callee(property) : null;
        if (named != null) {
            return conjuncts(named.body());
        }
        return property.is(Builtin.AND) || property.is(Builtin.ALWAYS) && property.parts().get(0).level().atMost(Level.STATE)
                ? property.parts().stream().flatMap(ModelVacuity::conjuncts) : Stream.of(property);
    }

    private Stream<Point> allPoints() {
        List<Point> inAnyState = points.stream().flatMap(point -> Stream.ofNullable(point.inAnyState)).toList();
        return Stream.of(points, inAnyState, cuts, exemptions, change, fairness.points).flatMap(List::stream);
    }

    @Override
    public Optional<Exercise> gapsWithoutSearch(boolean exhaustive) {
        boolean mayHaveSlip = points.stream().flatMap(point -> Stream.concat(Stream.of(point), point.parts.stream()))
                .anyMatch(point -> !point.hint.isEmpty() || !point.foreign.isEmpty() || point.inAnyState != null);
        mayHaveSlip |= !points.isEmpty() && vocabulary.slipsInGuard(model.behaviour().next().get(0).expr()).findAny().isPresent();
        if (mayHaveSlip || !cuts.isEmpty() || !exemptions.isEmpty() || !fairness.points.isEmpty()) {
            return Optional.empty();
        }
        List<Exercise.Gap> gaps = withoutWitnesses();
        if (exhaustive) {
            draws().forEach(draw -> gaps.add(random(draw)));
        }
        return Optional.of(Exercise.unsearched(gaps.stream().distinct().toList()));
    }

    @Override
    public Exercise explore(Duration time) {
        return exploring(time, exploration -> {
            if (exploration.all()) {
                witnesses.refuteRest();
            }
        });
    }

    @Override
    public Exercise simulate(long behaviours, int depth, long seed, Duration time) {
        simulationSeed = Optional.of(seed);
        return exploring(time, exploration -> finished = exploration.simulate(behaviours, depth, seed));
    }

    private Exercise exploring(Duration time, Consumer<Exploration> task) {
        Exploration exploration = Objects.requireNonNullElseGet(explored.get(), () -> new Exploration(model, witnesses));
        explored = new SoftReference<>(exploration);
        exploration.allow(time);
        try {
            if (failure.isEmpty()) {
                task.accept(exploration);
                falsification.runBriefly(time.multipliedBy(4));
            }
        } catch (EvalException | LimitException e) {
            fail(e);
        }
        states = Math.max(states, exploration.states());
        return exercise(Optional.empty());
    }

    @Override
    public void reuse(Reached states) {
        reached = Optional.of((ReachedStates) states);
    }

    @Override
    public Exercise search(Predicate<String> wanted, boolean reductions, Resources resources) throws InterruptedException {
        Refutation refutation = new Refutation(model, witnesses, reductions, resources, reached);
        reached = Optional.empty();
        Set<String> exercised = exercised();
        Optional<String> stopped = Optional.empty();
        try {
            if (failure.isEmpty()) {
                stopped = refutation.decide(allPoints().filter(point -> !exercised.contains(point.key) && wanted.test(point.key))
                        .flatMap(Point::withEnclosing).distinct().toList());
                falsification.run(resources.time());
            }
        } catch (EvalException | LimitException e) {
            fail(e);
        }
        states = Math.max(states, refutation.states());
        finished |= refutation.isFinished();
        return exercise(stopped);
    }

    private void fail(RuntimeException e) {
        if (!witnesses.isLate()) {
            failure = Optional.of(draws().isEmpty() ? Evaluation.message(e) : "the engine does not draw random values");
        }
    }

    /** Returns the calls of random operators. */
    private List<Expr> draws() {
        List<Expr> calls = new ArrayList<>();
        Set<Definition> entered = new HashSet<>();
        source.formulas.forEach(formula -> Exprs.reach(formula, entered, part -> {
            if (part instanceof Expr.Call call && call.symbol() instanceof Definition used && RandomChoices.isRandom(used.source())) {
                calls.add(call);
            }
        }));
        return calls;
    }

    private Exercise.Gap random(Expr draw) {
        String owner = source.owner(draw.position());
        return Exercise.Gap.of(owner, source.identify(draw), Finding.of(FindingKind.RANDOM_VALUE, Place.of(draw.position()),
                "in " + owner + ", " + source.quote(draw) + " is random, so the search is not exhaustive: it covers only the values"
                        + " that were drawn", "Choose with \\E, or run a simulation"));
    }

    private Exercise.Gap cutGap(Point cut) {
        boolean seen = cut.probe.witnessed;
        Finding finding = Finding.of(cut.kind, Place.of(cut.position), cut.message.apply(new Wording(seen, cut.position)),
                "Bound the model in its actions");
        return Exercise.Gap.of(source.owner(cut.position), finding).with(finding, seen);
    }

    private Exercise.Gap exemptionGap(Point point) {
        return Exercise.Gap.of(source.owner(point.position), point.part, Finding.of(point.kind, Place.of(point.position),
                point.message.apply(new Wording(true, point.position)),
                "Add it to the subscript, unless the property is only about the other steps"));
    }

    private Set<String> exercised() {
        return points.stream().filter(point -> point.probe.witnessed).map(point -> point.key)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private Exercise exercise(Optional<String> stopped) {
        List<Exercise.Gap> gaps = withoutWitnesses();
        if (simulationSeed.isEmpty()) {
            draws().forEach(draw -> gaps.add(random(draw)));
        }
        Set<String> exercised = exercised();
        Set<String> pending = new HashSet<>();
        // A constraint is there to cut steps, so it is harmless only if a complete search shows that it cuts none.
        cuts.stream().filter(cut -> cut.probe.witnessed || cut.isPending() && simulationSeed.isEmpty())
                .forEach(cut -> gaps.add(cutGap(cut)));
        exemptions.stream().filter(point -> point.probe.witnessed).forEach(point -> gaps.add(exemptionGap(point)));
        if (failure.isEmpty()) {
            change.stream().filter(point -> point.probe.refuted).forEach(point -> gaps.add(Exercise.Gap.of(source.spec.name(),
                    Finding.of(point.kind, Place.of(point.position), point.message.apply(new Wording(true, point.position)),
                            "Correct the initial predicate, the constants or the actions"))));
            gaps.addAll(missed());
            gaps.addAll(fairness.gaps());
            Set<Position> missed = points.stream().filter(point -> !exercised.contains(point.key)).map(point -> point.position)
                    .filter(position -> !position.equals(Position.NONE)).collect(Collectors.toSet());
            gaps.addAll(falsification.gaps(part -> missed.contains(part.position())));
            exercised.addAll(falsification.falsified());
            pending.addAll(falsification.pending());
            allPoints().filter(point -> point.isPending() && !exercised.contains(point.key)).forEach(point -> pending.add(point.key));
            if (finished) {
                // Neither a view nor a simulation leaves a doubt about these steps that the check itself does not have.
                Stream.concat(fairness.points.stream(), exemptions.stream()).forEach(point -> pending.remove(point.key));
            }
        }
        failure.or(witnesses::problem).or(() -> stopped).ifPresent(why -> gaps.add(Exercise.Gap.undecided(source.spec.name(), why)));
        return new Exercise(gaps.stream().distinct().toList(), exercised, pending, unexamined(exercised), properties,
                new Gaps(source, vocabulary, turnedOff, "").all(),
                settings.of(Stream.concat(points.stream(), turnedOff.stream()).toList()));
    }

    /** Returns the findings about the points without a witness. A sample that was still yielding witnesses gives only notes. */
    private List<Exercise.Gap> missed() {
        String sample = "a sample of " + Words.of(states, "state") + simulationSeed.map(seed -> " (seed " + seed + ")").orElse("");
        List<Exercise.Gap> gaps = new Gaps(source, vocabulary, points, sample).all();
        if (finished || states >= Math.max(LEAST_SAMPLE, PATIENCE * witnesses.lastFoundAt())) {
            return gaps;
        }
        return gaps.stream().map(gap -> gap.certain() ? gap
                : gap.with(gap.finding().as(Severity.NOTE), false)).toList();
    }

    private Set<String> unexamined(Set<String> exercised) {
        Set<String> names = new HashSet<>();
        for (Symbol symbol : source.spec.names().values()) {
            if (symbol instanceof Definition definition && !definition.source().builtIn()) {
                names.add(definition.source().name());
            }
        }
        source.used.forEach(definition -> names.remove(definition.source().name()));
        points.stream().filter(point -> !exercised.contains(point.key) && !point.isOutermostGap())
                .forEach(point -> names.add(source.owner(point.position)));
        names.addAll(falsification.undecided());
        fairness.unexamined().forEach(names::add);
        Stream.concat(cuts.stream(), exemptions.stream()).filter(Point::isPending)
                .forEach(point -> names.add(source.owner(point.position)));
        if (model.liveness().isEmpty()) {
            Stream.concat(model.constraints().stream(), model.actionConstraints().stream())
                    .forEach(constraint -> names.add(source.owner(constraint.position())));
        }
        return names;
    }
}
