package dev.synod.audit;

import dev.synod.explore.Conformance;
import dev.synod.explore.Schedule;
import dev.synod.replay.Replayer;
import dev.synod.replay.result.TraceRule;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.PropertyChoice;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.spec.Builtin;
import dev.synod.spec.config.Configuration.Keyword;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.spec.sany.ProofReader;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The part of an audit that evaluates the invariants of models and proofs in simulated runs. These have sizes, faults
 * and lengths that the models lack, so only an invariant that is stated for all of them applies.
 */
@NullMarked
final class InvariantCheck {
    private static final String WHAT = "other invariants";
    /** Many invariants relate all pairs of messages, so their cost grows with the cube of a run's length. */
    private static final long MOST_STEPS = 100;

    private final Path specification;
    private final List<Path> library;
    private final Findings findings;
    private final Set<String> held = new LinkedHashSet<>();
    private final Set<String> undecided = new TreeSet<>();
    private final Set<String> inapplicable = new TreeSet<>();

    InvariantCheck(Path specification, List<Path> library, Findings findings) {
        this.specification = specification;
        this.library = library;
        this.findings = findings;
    }

    /** Returns the invariants that apply to every run, each once, grouped by the module that defines them. */
    private List<PropertyChoice> applicable(ModelChecks.Selection models, List<Path> proofs) {
        Optional<ResolvedSpec> spec = resolved(specification);
        if (spec.isEmpty()) {
            return List.of();
        }
        Set<String> ofModels = new LinkedHashSet<>();
        for (Model model : models.expecting(ExpectedResult.SUCCESS)) {
            inapplicable.addAll(ModelChecks.configuration(model).names(Keyword.INVARIANT));
            ofModels.addAll(models.unconditional(model, Keyword.INVARIANT, spec.get()));
        }
        Optional<MainModel> main = models.main();
        Set<String> seen = new LinkedHashSet<>(main.map(MainModel::conditional).orElse(Set.of()));
        main.map(MainModel::invariant).ifPresent(seen::add);
        List<PropertyChoice> choices = new ArrayList<>();
        choices.add(new PropertyChoice(null, ofModels.stream().filter(seen::add).toList(), List.of()));
        for (Path proof : proofs) {
            Optional<ResolvedSpec> module = resolved(proof);
            List<String> conjuncts = module.map(InvariantCheck::conjuncts).orElse(List.of());
            if (module.isPresent() && isUnconditional(module.get(), spec.get())) {
                choices.add(new PropertyChoice(proof, conjuncts.stream().filter(seen::add).toList(), List.of()));
            } else if (!conjuncts.isEmpty()) {
                inapplicable.add("those of " + module.orElseThrow().name());
            }
        }
        choices.forEach(choice -> inapplicable.removeAll(choice.invariants()));
        main.filter(MainModel::holdsInEveryRun).map(MainModel::invariant).ifPresent(inapplicable::remove);
        return choices.stream().filter(choice -> !choice.isEmpty()).toList();
    }

    /** Returns whether a proof is about the specification as it is, with no other premise than its Spec. */
    private static boolean isUnconditional(ResolvedSpec proof, ResolvedSpec spec) {
        boolean addsNothing = proof.extended().contains(spec.name()) && assumptions(proof) == assumptions(spec)
                && proof.variables().size() == spec.variables().size()
                && proof.constants().size() == spec.constants().size();
        List<Expr> premises = proof.statements().stream()
                .flatMap(step -> step.claim() instanceof Step.Assert theorem
                        ? Stream.of(theorem.statement()) : Stream.of())
                .filter(theorem -> theorem.is(Builtin.IMPLIES)).map(theorem -> theorem.parts().get(0))
                .filter(premise -> !premise.level().atMost(Level.ACTION)).toList();
        return addsNothing && spec.definition("Spec").isPresent() && !premises.isEmpty() && premises.stream()
                .allMatch(premise -> premise instanceof Expr.Call call && call.symbol().name().equals("Spec"));
    }

    private static long assumptions(ResolvedSpec spec) {
        return spec.statements().stream().filter(statement -> statement.claim() instanceof Step.Assume).count();
    }

    private static List<String> conjuncts(ResolvedSpec proof) {
        Optional<Definition> invariant = proof.definition("Invariant")
                .filter(found -> found.arity() == 0 && found.level().atMost(Level.STATE));
        List<String> names = new ArrayList<>();
        for (Expr conjunct : invariant.map(found -> Exprs.conjuncts(found.body())).orElse(List.of())) {
            boolean named = conjunct instanceof Expr.Call call && call.arguments().isEmpty()
                    && proof.definition(call.symbol().name()).isPresent();
            names.add(named ? ((Expr.Call) conjunct).symbol().name() : "Invariant");
        }
        return names;
    }

    private Optional<ResolvedSpec> resolved(Path module) {
        try {
            return Optional.of(ProofReader.read(module, library).resolved());
        } catch (UnusableInputException e) {
            // The check of the models, or of the proof, reports the error.
            return Optional.empty();
        }
    }

    /** Takes the number, the first seed and the length of the audit's schedules. */
    void run(AlgorithmProvider<?, ?> algorithm, int count, long seed, long steps, ModelChecks.Selection models,
            List<Path> proofs, Replayer replayer, ReplayChecks replays) {
        long length = Math.min(steps, models.main().flatMap(MainModel::steps).orElse(MOST_STEPS));
        List<Schedule> schedules = Sizes.forInvariants(algorithm, count, seed, length);
        List<PropertyChoice> choices = applicable(models, proofs);
        for (PropertyChoice choice : choices.isEmpty() ? List.of(PropertyChoice.NONE) : choices) {
            Optional<Conformance.Failure> failure = firstFailure(algorithm, schedules, choice, replayer);
            if (failure.isPresent()) {
                Verdict verdict = failure.get().result().verdict();
                List<String> violated = verdict instanceof Verdict.Violated found
                        ? found.violations().stream().map(violation -> violation.property()).toList() : List.of();
                String outcome = violated.isEmpty() ? "a run is " + verdict.word()
                        : "a run violates " + String.join(", ", violated);
                boolean unknown = verdict instanceof Verdict.Unknown;
                findings.add(new Row(WHAT, (unknown ? "UNKNOWN: " : "FAILED: ") + outcome,
                        unknown ? Standing.UNDECIDED : Standing.WRONG));
                replays.explain(algorithm, failure.get(), new PropertyChoice(choice.module(), violated, List.of()),
                        choice.module() == null ? "" : " --spec " + Words.shell(Words.path(choice.module())));
                if (!violated.isEmpty()) {
                    findings.explain("  note      the run has " + Words.of(failure.get().schedule().nodes(), "node")
                            + ". An invariant that is meant only for some instances belongs under \"conditional\""
                            + " in the entry \"main\" of siblings.json");
                }
                return;
            }
        }
        String sizes = String.join(", ", schedules.stream().map(Schedule::nodes).distinct().sorted()
                .map(String::valueOf).toList());
        findings.add(new Row(WHAT, "ok: " + held.size() + " hold in " + Words.of(schedules.size(), "run") + " of "
                + sizes + " nodes" + listed("; cannot be evaluated: ", undecided)
                + listed("; not stated for every run: ", inapplicable), Standing.GOOD));
    }

    private static String listed(String heading, Set<String> names) {
        return names.isEmpty() ? "" : heading + String.join(", ", names);
    }

    /** Validates the runs. An invariant that cannot be evaluated in one, mostly for an infinite set, is dropped. */
    private Optional<Conformance.Failure> firstFailure(AlgorithmProvider<?, ?> algorithm, List<Schedule> schedules,
            PropertyChoice choice, Replayer replayer) {
        // The findings about an invariant's text count in the check of its model, where they can be accepted.
        try (Replayer checking = replayer.withProperties(choice).withRule(TraceRule.NONE)) {
            Conformance conformance = new Conformance(algorithm, checking);
            for (int i = 0; i < schedules.size(); i++) {
                Conformance.Report run = conformance.check(List.of(schedules.get(i)), done -> { });
                for (Conformance.Failure failure : run.failures()) {
                    List<String> open = failure.result().verdict() instanceof Verdict.Unknown unknown
                            ? Stream.of(unknown.reason().split("\\W+")).filter(choice.invariants()::contains).toList()
                            : List.of();
                    if (open.isEmpty()) {
                        return Optional.of(failure);
                    }
                    undecided.addAll(open);
                    List<String> others = choice.invariants().stream().filter(name -> !open.contains(name)).toList();
                    return firstFailure(algorithm, schedules.subList(i, schedules.size()),
                            new PropertyChoice(choice.module(), others, List.of()), replayer);
                }
            }
        }
        held.addAll(choice.invariants());
        return Optional.empty();
    }
}
