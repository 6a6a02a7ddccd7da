package dev.synod.prove.language;

import dev.synod.prove.Obligations;
import dev.synod.prove.Prover;
import dev.synod.prove.encoding.sorted.FlatModule;
import dev.synod.prove.instance.SafetyClaim;
import dev.synod.prove.language.CheckedLeaf.Standing;
import dev.synod.prove.obligations.Fact;
import dev.synod.prove.obligations.GivenLemmas;
import dev.synod.prove.obligations.TemporalTheorems;
import dev.synod.prove.obligations.Walk;
import dev.synod.prove.obligations.induction.ProofModule;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.spec.Unit;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.tlc.UnusableInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Proves the automatic theorems that stand among written ones.
 *
 * <p>An induction proves many theorems at once, so it must not use a lemma that rests on one of them. The theorems are
 * therefore put into stages: a stage may use only what rests on earlier stages alone. A result holds up to its
 * {@link Outcome#uses}, which the caller must check.
 */
@NullMarked
final class AutomaticProofs {
    private final ModuleProofs module;
    private final ResolvedSpec spec;
    private final Prover prover;
    private final String invariant;
    private final Path file;
    private final List<Path> folders;
    private final Map<Position, Step> statements = new LinkedHashMap<>();
    private final Map<Position, Integer> depths = new HashMap<>();
    /** The attempts at each stage. Each leaves out the theorems whose properties have failed in the one before. */
    private final Map<Integer, List<Stage>> stages = new TreeMap<>();

    /**
     * The result for one theorem.
     *
     * @param failures the obligations that keep it from being proved; none if it is
     * @param uses     the theorems that its proof has taken for granted
     */
    record Outcome(List<Judgement> failures, List<Fact> uses, boolean unconfirmed, List<String> notes) {
        Standing standing() {
            return failures.isEmpty() ? Standing.PROVED
                    : failures.stream().anyMatch(Judgement::isRefuted) ? Standing.WRONG : Standing.OPEN;
        }
    }

    /** An attempt at a stage, with the result of its induction and that of all its theorems. */
    private record Stage(AutomaticStage selection, List<Step> members, InductionResult induction,
            InductionResult whole) {
    }

    /** Takes the hints and the automatic theorems from a module none of whose leaves has been started. */
    AutomaticProofs(ModuleProofs module, Prover prover, Path file, List<Path> folders) {
        this.module = module;
        this.prover = prover;
        this.file = file;
        this.folders = folders;
        spec = module.spec();
        invariant = Obligations.invariant(prover);
        spec.statements().forEach(step -> statements.put(step.position(), step));
        statements.forEach((position, step) -> {
            if (isHint(step)) {
                module.theorems().remove(position);
            } else if (ProofMethod.isOwn(spec, step) && method(step) == ProofMethod.AUTOMATIC) {
                module.leaveToInduction(position);
            }
        });
    }

    /** Returns the results of the stages that have run. */
    List<InductionResult> results() {
        return stages.values().stream().flatMap(List::stream).map(Stage::whole).toList();
    }

    /** Returns whether a checked theorem rests on a stage that may hold only for some of the allowed constants. */
    boolean restrictsConstants(Position statement) {
        return depth(statement) > 0 && (Obligations.isBounded(prover)
                || results().stream().anyMatch(result -> !result.provisos().isEmpty()));
    }

    /** Returns the result for the theorem with a statement; empty if it is not automatic. */
    Optional<Outcome> outcome(Position statement) {
        Step theorem = statements.get(statement);
        if (theorem == null || !isAutomatic(theorem)) {
            return Optional.empty();
        }
        Stage stage = run(stage(theorem)).stream().filter(attempt -> attempt.members().contains(theorem))
                .reduce((earlier, later) -> later).orElseThrow();
        List<Judgement> own = TemporalTheorems.includes(theorem) ? judgements(stage, theorem)
                : stage.induction().obligations();
        return Optional.of(new Outcome(own.stream().filter(each -> !each.isProved()).toList(),
                stage.selection().dependencies(theorem).stream().map(module::fact).distinct().toList(),
                stage.whole().isUnconfirmed(), stage.whole().notes()));
    }

    /** Runs the induction for which the module has hints, even if none of its own theorems has asked for it. */
    void followHints() {
        if (spec.statements().stream().anyMatch(step -> ProofMethod.isOwn(spec, step) && isHint(step))) {
            run(0);
        }
    }

    /** Returns the premises of a temporal theorem and its verdict, which follows them. */
    private static List<Judgement> judgements(Stage stage, Step theorem) {
        int earlier = TemporalTheorems.claimed(stage.selection().view()).stream().map(Step::position).toList()
                .indexOf(theorem.position());
        List<Judgement> induction = stage.induction().obligations();
        List<Judgement> own = new ArrayList<>();
        for (Judgement each : stage.whole().obligations()) {
            if (induction.contains(each)) {
                continue;
            }
            own.add(each);
            if (each.isTheorem() && earlier-- == 0) {
                // A premise may fail in an attempt that another has replaced.
                return each.isProved() ? List.of() : Stream.concat(induction.stream(), own.stream()).toList();
            } else if (each.isTheorem()) {
                own.clear();
            }
        }
        Judgement untried = Judgement.unknown("this theorem", "It was not tried, because the proof has ended before");
        return Stream.concat(induction.stream(), Stream.of(untried)).toList();
    }

    private ProofMethod method(Step step) {
        ProofMethod method = spec.definition(invariant).isEmpty() || GivenLemmas.isBundled(step) ? ProofMethod.WRITTEN
                : ProofMethod.of(spec, step, invariant);
        // A hint gets no verdict, so what the author may mean as a claim must not be taken for one.
        return method == ProofMethod.HINT && ProofMethod.isOwn(spec, step) && isClaim(step) ? ProofMethod.WRITTEN : method;
    }

    private boolean isClaim(Step step) {
        return step.proof() == null || spec.text(step.position()).stripLeading().startsWith("THEOREM");
    }

    private boolean isHint(Step step) {
        return method(step) == ProofMethod.HINT;
    }

    private boolean isAutomatic(Step step) {
        ProofMethod method = method(step);
        if (!ProofMethod.isOwn(spec, step)) {
            return method == ProofMethod.AUTOMATIC && GivenLemmas.statement(step).level() == Level.TEMPORAL
                    && isOnlyStated(step)
                    && (!TemporalTheorems.includes(step) || TemporalTheorems.claimed(spec).contains(step));
        }
        return method == ProofMethod.AUTOMATIC || method == ProofMethod.EITHER && !hasProvedLeaves(step);
    }

    /** Returns whether the module of an inherited theorem has neither a proof nor an invariant for it. */
    private boolean isOnlyStated(Step inherited) {
        String home = inherited.position().module();
        return module.syntax().find(home, invariant).isEmpty()
                && Stream.ofNullable(module.syntax().modules().get(home))
                        .flatMap(found -> found.units(Unit.Theorem.class))
                        .filter(theorem -> theorem.origin().beginLine() == inherited.position().line())
                        .allMatch(theorem -> theorem.proof().isEmpty());
    }

    private boolean hasProvedLeaves(Step step) {
        Walk.Theorem theorem = Objects.requireNonNull(module.theorems().get(step.position()));
        return module.start(theorem).stream().allMatch(leaf -> ModuleProofs.result(leaf).standing() == Standing.PROVED);
    }

    private Stream<Step> cited(Stream<Step> citing) {
        List<Definition> names = citing.flatMap(GivenLemmas::cited).toList();
        return spec.statements().stream().filter(step -> step.claim() instanceof Step.Assert && step.name() != null
                && names.contains(step.name()) && !GivenLemmas.isBundled(step) && !isHint(step));
    }

    /** Returns the first stage that can use all that an automatic theorem cites. An invariant is shared, not cited. */
    private int stage(Step theorem) {
        return cited(Stream.concat(ProofMethod.usesBefore(spec, theorem), Stream.of(theorem)))
                .mapToInt(used -> depth(used.position())
                        - (isAutomatic(used) && !TemporalTheorems.includes(used) ? 1 : 0)).max().orElse(0);
    }

    /** Returns the first stage on which a theorem does not rest. A written proof of another module rests on none. */
    private int depth(Position statement) {
        Integer known = depths.get(statement);
        if (known == null) {
            Step step = statements.get(statement);
            known = step != null && isAutomatic(step) ? stage(step) + 1
                    : Stream.ofNullable(module.theorems().get(statement)).flatMap(theorem -> theorem.leaves().stream())
                            .flatMap(leaf -> leaf.allFacts().stream()).flatMap(fact -> Stream.ofNullable(fact.source()))
                            .mapToInt(source -> depth(source.position())).max().orElse(0);
            depths.put(statement, known);
        }
        return known;
    }

    /** A stage repeats the invariants of the earlier ones, because its induction may need what they cite. */
    private boolean isMember(Step step, int number) {
        if (step.claim() instanceof Step.Use use) {
            return !use.hide() && (ProofMethod.isOwn(spec, step) || spec.definition(invariant)
                    .filter(found -> found.position().module().equals(step.position().module())).isPresent());
        }
        return isHint(step) || isAutomatic(step)
                && (TemporalTheorems.includes(step) ? stage(step) == number : stage(step) <= number);
    }

    private List<Stage> run(int number) {
        if (!stages.containsKey(number)) {
            List<Step> members = spec.statements().stream().filter(step -> isMember(step, number)).toList();
            stages.put(number, attempts(number, members));
        }
        return stages.get(number);
    }

    private List<Stage> attempts(int number, List<Step> members) {
        Stage first = prove(number, members);
        List<Step> rest = members.stream()
                .filter(step -> !ProofMethod.isOwn(spec, step) || !statesAFailedProperty(first, step)).toList();
        if (rest.size() == members.size() || rest.stream().noneMatch(this::isAutomatic)) {
            return List.of(first);
        }
        Stage failed = new Stage(first.selection(), members, first.induction(), first.induction());
        return Stream.concat(Stream.of(failed), attempts(number, rest).stream()).toList();
    }

    /**
     * Returns whether only properties fail in an induction, and a theorem states one of them. A wrong answer only loses
     * a proof: the theorem keeps its failure, and the others are proved anew.
     */
    private boolean statesAFailedProperty(Stage stage, Step theorem) {
        List<Judgement> failures = stage.induction().obligations().stream().filter(each -> !each.isProved()).toList();
        if (failures.isEmpty() || !failures.stream().allMatch(Judgement::property)) {
            return false;
        }
        FlatModule own = new FlatModule(spec.withStatements(List.of(theorem)), module.syntax());
        return SafetyClaim.ofInduction(own.resolved()).stream().flatMap(claim -> claim.properties().stream())
                .map(property -> ProofModule.name(own.formula(property)))
                .anyMatch(name -> failures.stream().anyMatch(failure -> failure.goal().equals(name)));
    }

    private Stage prove(int number, List<Step> members) {
        List<Step> available = cited(members.stream())
                .filter(step -> !members.contains(step) && depth(step.position()) <= number).toList();
        AutomaticStage selection = new AutomaticStage(module, members, available);
        List<InductionResult> induction = new ArrayList<>();
        InductionResult whole;
        try {
            whole = Obligations.proveAssumingLemmas(prover, new FlatModule(selection.view(), module.syntax()), file,
                    folders, selection.assumesInvariants(), induction::add);
        } catch (UnusableInputException e) {
            induction.clear();
            whole = InductionResult.of(spec.name(),
                    List.of(Judgement.unknown("the automatic proof", String.valueOf(e.getMessage()))));
        }
        return new Stage(selection, members, induction.isEmpty() ? whole : induction.get(induction.size() - 1), whole);
    }
}
