package dev.synod.web.step;

import dev.synod.engine.State;
import dev.synod.engine.checks.Assignments;
import dev.synod.engine.checks.LoadRequest;
import dev.synod.engine.checks.ModelChecks;
import dev.synod.engine.checks.Tool;
import dev.synod.engine.model.ModelLoader;
import dev.synod.engine.model.ModuleSource;
import dev.synod.engine.model.PlainValues;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.ReplayLimits;
import dev.synod.replay.Replayer;
import dev.synod.replay.TraceWalk;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.runtime.Ensemble;
import dev.synod.spec.checks.RefusedException;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.text.Words;
import dev.synod.trace.reader.TraceSource;
import dev.synod.web.report.RecordedCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The value of an expression in a target.
 *
 * @param values  more than one where the states that the target allows disagree
 * @param certain whether all of those states were tried
 * @param place   says in which state it was evaluated; empty for a constant expression
 * @param bound   says which numbers were tried; null if the value is exact
 */
@NullMarked
public record ExpressionValue(List<Value> values, boolean certain, String place, @Nullable String bound) {
    private static final int MOST_VALUES = 20;

    /** Creates an exact value. */
    public ExpressionValue(List<Value> values, boolean certain, String place) {
        this(values, certain, place, null);
    }

    /** Returns whether the expression has exactly one value. */
    public boolean isDecided() {
        return certain && values.size() == 1;
    }

    /** Returns the values in TLA+ notation. */
    public List<String> texts() {
        return Limits.call(Limits.REQUEST, () -> values.stream().map(ValueText::whole).toList());
    }

    /** Returns the first value as a trace would have it; empty if it is infinite. */
    public Optional<dev.synod.trace.Value> plain() {
        try {
            return Optional.of(Limits.call(Limits.REQUEST, () -> new PlainValues(new Atoms(List.of())).plain(values.get(0))));
        } catch (StepException e) {
            return Optional.empty();
        }
    }

    /**
     * Evaluates an expression. One that reads variables is evaluated in the initial states of a module, or after an event of a trace.
     *
     * @param target null for the standard modules alone
     * @param event  the number of the event, 0 for the initial state; null for the last event that is valid
     */
    public static ExpressionValue of(String text, @Nullable StepTarget target, @Nullable Integer event, Duration limit) {
        return of(text, target, event, limit, warning -> { });
    }

    /** Evaluates an expression, after passing on the warnings of loading. */
    public static ExpressionValue of(String text, @Nullable StepTarget target, @Nullable Integer event, Duration limit,
            Consumer<Finding> warnings) {
        if (target instanceof StepTarget.Trace trace) {
            return inTrace(text, trace, event, limit, warnings);
        } else if (event != null) {
            throw new StepException("Only a trace has events. Name one, or leave the event's number out.");
        } else if (target == null || target instanceof StepTarget.Specification) {
            // A module that only defines operators has no behaviour to load.
            Expressions.Parsed parsed = Limits.call(Limits.REQUEST,
                    () -> inModule((StepTarget.Specification) target, warnings).parse(text));
            if (parsed.level() == Level.CONSTANT) {
                return in(parsed, List.of(parsed.engine().unknown()), true, "", limit);
            } else if (target == null) {
                throw new StepException("The expression needs a state. Name a module or a trace.");
            }
        }
        Stepping stepping = Limits.call(Limits.REQUEST, () -> Subjects.open(Objects.requireNonNull(target))).stepping();
        if (target instanceof StepTarget.Algorithm) {
            stepping.specification().notes().forEach(warnings);
        }
        Expressions.Parsed parsed = Limits.call(Limits.REQUEST, () -> Expressions.of(stepping.specification()).parse(text));
        Choices initial = Limits.call(Limits.REQUEST, () -> stepping.initial(Map.of()));
        if (initial.moves().isEmpty()) {
            throw new StepException("No initial state was found. " + initial.open().getOrDefault("Init", ""), !initial.open().isEmpty());
        }
        if (target instanceof StepTarget.Algorithm algorithm && initial.moves().size() == 1 && mayBound(parsed, algorithm.ensemble())) {
            RunTree tree = new RunTree();
            return bounded(parsed, tree.take(tree.root(), initial.moves().get(0)), "in the initial state", limit);
        }
        return in(parsed, initial.moves().stream().map(move -> move.to().state()).toList(), initial.open().isEmpty(),
                initial.moves().size() == 1 ? "in the initial state" : "in the initial states", limit);
    }

    private static Expressions inModule(StepTarget.@Nullable Specification target, Consumer<Finding> warnings) {
        Path module = target == null ? Path.of("Naturals.tla") : target.module();
        ModuleSource source = ModuleSource.of(module, target == null ? List.of() : target.options().library());
        LoadRequest request = LoadRequest.of(Tool.EVALUATION, target == null ? LoadRequest.NO_CONFIGURATION : target.configuration());
        try {
            ModelChecks checks = ModelLoader.check(source, request);
            checks.findings().forEach(warnings);
            Configuration configuration = checks.configuration();
            Set<String> models = Assignments.modelValues(configuration);
            ModelLoader loader = ModelLoader.of(source, configuration);
            return new Expressions(loader.engine(request, warnings), definitions -> loader.extended(
                    source.resolve(List.of(), definitions, ModelLoader.overrides(configuration)), models::contains), models::contains);
        } catch (RefusedException e) {
            throw new SpecException(String.valueOf(e.getMessage()), e);
        } catch (ResolutionException e) {
            throw new SpecException(module + ": the module does not parse, or does not fit its configuration:\n" + e.getMessage(), e);
        }
    }

    private static ExpressionValue inTrace(String text, StepTarget.Trace trace, @Nullable Integer event, Duration limit,
            Consumer<Finding> warnings) {
        TraceWalk walk = trace.walk();
        walk.specification().notes().forEach(warnings);
        Expressions.Parsed parsed = Limits.call(Limits.REQUEST, () -> Expressions.of(walk.specification()).parse(text));
        RunTree.Node last = TraceRun.of(walk).last();
        if (event == null && walk.result().verdict() instanceof Verdict.Unknown unknown) {
            throw new StepException("The verdict is unknown after " + Words.of(walk.result().events(), "event") + ": " + unknown.reason()
                    + ". Name the event after which the expression is evaluated.", true);
        }
        int at = event != null ? event : (int) walk.result().events();
        RunTree.Node node = last.path().stream().filter(each -> each.events == at).findFirst().orElseThrow(() -> new StepException(
                "There is no state after event " + at + ": the trace is " + walk.result().verdict().word() + " after "
                        + Words.of(walk.result().events(), "event") + ".", walk.result().exitCode() == 3 || at == walk.result().events()
                        && !last.isRoot()));
        String place = at == 0 ? "in the initial state" : "after event " + at;
        IntPredicate isUnique = events -> events < walk.candidates().size() && walk.candidates().get(events) == 1;
        if (parsed.level() == Level.ACTION) {
            return new ExpressionValue(List.of(Limits.call(limit, () -> parsed.value(node))),
                    isUnique.test(at) && isUnique.test(at - 1) && walk.header().hidden().isEmpty(), "over event " + at);
        } else if (isUnique.test(at) && RecordedCode.of(walk.header()).filter(code -> mayBound(parsed, code)).isPresent()) {
            return bounded(parsed, node, place, limit);
        } else if (isUnique.test(at) || at >= walk.candidates().size() || parsed.level() == Level.CONSTANT) {
            return in(parsed, List.of(node.position().state()), isUnique.test(at), place, limit);
        }
        List<State> states = new ArrayList<>(List.of(node.position().state()));
        boolean[] all = {false};
        try (Replayer replayer = trace.replayer().withLimits(ReplayLimits.DEFAULT.withoutReduction());
                TraceSource source = trace.formats().open(trace.file())) {
            replayer.replay(source, (events, session) -> {
                if (events == at && session.hasAllStates()) {
                    session.states().forEach(plain -> states.add(new State(walk.specification().variables().keySet().stream()
                            .map(name -> walk.specification().values().decode(Objects.requireNonNull(plain.get(name))))
                            .toArray(Value[]::new))));
                    all[0] = true;
                }
            });
        }
        return in(parsed, states, all[0], place, limit);
    }

    /** A script may read only the exit status, so numbers are bounded only in definitions that the algorithm's own model bounds too. */
    private static boolean mayBound(Expressions.Parsed parsed, Ensemble<?, ?> code) {
        return code.algorithm().smallModel().bounds().containsKey("Nat") && !binds(parsed.expr());
    }

    private static boolean binds(Expr expr) {
        return expr instanceof Expr.Bind || expr.parts().stream().anyMatch(ExpressionValue::binds);
    }

    private static ExpressionValue bounded(Expressions.Parsed parsed, RunTree.Node node, String place, Duration limit) {
        BoundedExpression.Result result = Limits.call(limit, () -> new BoundedExpression(parsed).at(node));
        return new ExpressionValue(List.of(result.value()), true, parsed.level() == Level.CONSTANT ? "" : place, result.bound());
    }

    private static ExpressionValue in(Expressions.Parsed parsed, List<State> states, boolean all, String place, Duration limit) {
        boolean constant = parsed.level() == Level.CONSTANT;
        return new ExpressionValue(Limits.call(limit, () -> constant || states.size() == 1 ? List.of(parsed.value(null, states.get(0)))
                : states.stream().map(state -> parsed.value(null, state)).distinct().limit(MOST_VALUES).toList()), all || constant,
                constant ? "" : place);
    }
}
