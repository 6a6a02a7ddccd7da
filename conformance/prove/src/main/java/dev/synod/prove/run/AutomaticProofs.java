package dev.synod.prove.run;

import dev.synod.prove.backends.InductionOptions;
import dev.synod.prove.backends.ProofSettings;
import dev.synod.prove.certificate.Proviso;
import dev.synod.prove.induction.InductionRun;
import dev.synod.prove.induction.result.Derivations;
import dev.synod.prove.induction.result.InductionResult;
import dev.synod.prove.induction.result.Judgement;
import dev.synod.prove.instance.SafetyClaim;
import dev.synod.prove.kernel.obligations.ConstantLemmas;
import dev.synod.prove.kernel.obligations.Fact;
import dev.synod.prove.kernel.obligations.GivenLemmas;
import dev.synod.prove.kernel.obligations.TemporalTheorems;
import dev.synod.prove.kernel.obligations.Walk;
import dev.synod.prove.ranks.TemporalProofs;
import dev.synod.prove.run.CheckedLeaf.Standing;
import dev.synod.prove.sorted.encoding.FlatModule;
import dev.synod.prove.sorted.obligations.IgnoredCitations;
import dev.synod.prove.sorted.obligations.ProofModule;
import dev.synod.spec.Unit;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.spec.text.UnusableInputException;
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
 * Proves the automatic theorems of a module.
 *
 * <p>An induction proves many theorems at once, so it must not use a lemma that rests on one of them. The theorems are
 * therefore put into stages: a stage may use only what rests on earlier stages alone. A result holds up to its
 * {@link Outcome#uses}, which the caller must check.
 */
@NullMarked
final class AutomaticProofs {
    private static final Judgement UNTRIED =
            Judgement.unknown("this theorem", "It was not tried, because the proof has ended before");

    private final ModuleProofs module;
    private final ResolvedSpec spec;
    private final ProofSettings settings;
    private final InductionOptions options;
    private final TheoremMethods methods;
    private final boolean claimsInherited;
    private final String invariant;
    private final Path file;
    private final List<Path> folders;
    private final Map<Position, Step> statements = new LinkedHashMap<>();
    private final Map<Position, Integer> depths = new HashMap<>();
    /** The attempts at each stage. Each leaves out the theorems whose properties have failed in the one before. */
    private final Map<Integer, List<Stage>> stages = new TreeMap<>();
    private final ObligationList obligations = new ObligationList();
    private boolean strict;

    /**
     * The result for one theorem.
     *
     * @param failures the obligations that keep it from being proved; none if it is
     * @param uses     the theorems that its proof may have taken for granted
     * @param derived  the values of the kernel, without which it is not proved even if nothing has failed
     */
    record Outcome(List<Judgement> failures, List<Fact> uses, boolean unconfirmed, List<String> notes,
            Derivations derived) {
        Outcome failing(Judgement why) {
            return new Outcome(List.of(why), uses, unconfirmed, notes, derived);
        }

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
    AutomaticProofs(ModuleProofs module, ProofSettings settings, InductionOptions options, Path file,
            List<Path> folders) {
        this.module = module;
        this.settings = settings;
        this.options = options;
        this.file = file;
        this.folders = folders;
        spec = module.spec();
        invariant = options.invariant();
        methods = new TheoremMethods(spec, invariant);
        claimsInherited = methods.claimsInherited();
        spec.statements().forEach(step -> statements.put(step.position(), step));
        statements.forEach((position, step) -> {
            // No lemma needs the formula of such a USE, and the induction reports that it ignores it.
            if (isHint(step) || step.claim() instanceof Step.Use && isMain() && !methods.precedesWritten(step)) {
                module.theorems().remove(position);
            } else if (ProofMethod.isOwn(spec, step) && methods.of(step) == ProofMethod.AUTOMATIC) {
                module.leaveToInduction(position);
            }
        });
    }

    ModuleProofs module() {
        return module;
    }

    TheoremMethods methods() {
        return methods;
    }

    ObligationList obligations() {
        return obligations;
    }

    /** Returns the kernel's values from each stage that has run. */
    List<Derivations> derivations() {
        return stages.values().stream().flatMap(List::stream).map(this::derived).toList();
    }

    private Derivations derived(Stage stage) {
        Derivations all = stage.whole().derived().plus(stage.selection().derivations());
        return settings.portfolio().sorted() ? all : all.without(proviso -> proviso.reason() != Proviso.Reason.SIZE);
    }

    /** Returns the statements that need a verdict, the module's own first. */
    List<Fact.Source> claims() {
        Stream<Step> inherited = spec.statements().stream()
                .filter(step -> claimsInherited && !ProofMethod.isOwn(spec, step) && isAutomatic(step));
        return Stream.concat(module.theorems().values().stream().map(Walk.Theorem::source),
                inherited.map(module::source)).toList();
    }

    /** Returns whether some theorem has no other proof than an induction. */
    boolean hasInduction() {
        return methods.hasAutomatic() || claimsInherited && spec.statements().stream().anyMatch(this::isAutomatic);
    }

    /** Returns whether all that the module claims about its variables is left to the induction. */
    boolean isMain() {
        return claimsInherited && hasInduction();
    }

    List<Position> hints() {
        return spec.statements().stream().filter(step -> ProofMethod.isOwn(spec, step) && isHint(step))
                .map(Step::position).toList();
    }

    /**
     * Makes an induction that cannot be stated an error, unless the result of a written proof would be lost.
     *
     * @throws UnusableInputException if the module has no written proof, and states no induction either
     */
    void requireInduction() {
        boolean unwritten = methods.written().isEmpty();
        strict = unwritten || hasInduction() && methods.writtenAboutVariables().isEmpty();
        if (unwritten && !hasInduction()) {
            run(0);
        }
    }

    /** Returns the module as each successful induction has seen it. */
    Stream<FlatModule> provedViews() {
        return stages.values().stream().flatMap(List::stream).filter(stage -> stage.induction().isProved())
                .map(stage -> new FlatModule(stage.selection().view(), module.syntax()));
    }

    /** Returns the module as the first induction has seen it. A later one may assume what follows from the invariant itself. */
    Optional<ResolvedSpec> inductionView() {
        return stages.values().stream().map(attempts -> attempts.get(0).selection().view()).findFirst();
    }

    /** Returns the results of the stages that have run. */
    List<InductionResult> results() {
        return stages.values().stream().flatMap(List::stream).map(Stage::whole).toList();
    }

    /** Returns whether a proved theorem is still untested, and holds for all constants that an instance may have. */
    boolean needsTest(Position statement) {
        boolean restricted = !options.sizes().isEmpty()
                || results().stream().anyMatch(result -> !result.provisos().isEmpty());
        Step theorem = statements.get(statement);
        boolean tested = theorem != null && isAutomatic(theorem) && !TemporalTheorems.includes(theorem);
        return !tested && options.replaced().isEmpty() && !(restricted && depth(statement) > 0);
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
                stage.whole().isUnconfirmed(), stage.whole().notes(), derived(stage)));
    }

    /** Runs the induction for which the module has hints, even if none of its own theorems has asked for it. */
    void followHints() {
        if (!hints().isEmpty()) {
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
        return Stream.concat(induction.stream(), Stream.of(UNTRIED)).toList();
    }

    private boolean isHint(Step step) {
        return methods.of(step) == ProofMethod.HINT;
    }

    boolean isAutomatic(Position statement) {
        return statements.containsKey(statement) && isAutomatic(statements.get(statement));
    }

    private boolean isAutomatic(Step step) {
        ProofMethod method = methods.of(step);
        if (!ProofMethod.isOwn(spec, step)) {
            return method == ProofMethod.AUTOMATIC && GivenLemmas.statement(step).level() == Level.TEMPORAL
                    && (claimsInherited || isOnlyStated(step))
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
            boolean counts = !use.hide() || !methods.precedesWritten(step) || !use.evidence().definitions().isEmpty();
            return counts && (ProofMethod.isOwn(spec, step) || spec.definition(invariant)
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
        List<Step> unhidden = members.stream().filter(step -> !(step.claim() instanceof Step.Use use && use.hide()))
                .toList();
        // A HIDE may be meant for the written proofs.
        boolean mayUnfold = unhidden.size() < members.size() && !methods.written().isEmpty();
        boolean quiet = isSecondChance(members);
        Stage first = prove(number, members, !quiet && !mayUnfold);
        boolean decided = first.whole().isProved() ? !first.whole().isUnconfirmed() : first.whole().isRefuted();
        if (!decided && mayUnfold) {
            Stage unfolded = prove(number, unhidden, false);
            first = unfolded.whole().isProved() ? unfolded : first;
        }
        List<Step> rest = withoutFailedProperties(members, first);
        if (!options.whole() || rest.size() == members.size() || rest.stream().noneMatch(this::isAutomatic)) {
            obligations.add(first.whole().obligations(), quiet);
            return List.of(first);
        }
        obligations.add(first.induction().obligations(), quiet);
        Stage failed = new Stage(first.selection(), members, first.induction(), first.induction());
        return Stream.concat(Stream.of(failed), attempts(number, rest).stream()).toList();
    }

    /** Returns whether a stage is only for theorems whose written proofs have failed. Their leaves explain it. */
    private boolean isSecondChance(List<Step> members) {
        List<Step> own = members.stream().filter(step -> ProofMethod.isOwn(spec, step) && isAutomatic(step)).toList();
        return !own.isEmpty() && own.stream().map(step -> module.theorems().get(step.position()))
                .allMatch(AutomaticProofs::isMeantAsWritten);
    }

    /** PTL shows that the author meant a written proof, whose verdict then stands. */
    static boolean isMeantAsWritten(Walk.Theorem theorem) {
        return theorem.leaves().get(theorem.leaves().size() - 1).citesTemporalLogic();
    }

    private List<Step> withoutFailedProperties(List<Step> members, Stage stage) {
        // An inherited theorem that is only cited has no verdict of its own to keep its failure.
        return members.stream()
                .filter(step -> !(claimsInherited || ProofMethod.isOwn(spec, step)) || !statesAFailedProperty(stage, step)).toList();
    }

    private static boolean failsOnlyInProperties(InductionResult induction) {
        return !induction.isProved()
                && induction.obligations().stream().allMatch(each -> each.isProved() || each.property());
    }

    /**
     * Returns whether only properties fail in an induction, and a theorem states one of them. A wrong answer only loses
     * a proof: the theorem keeps its failure, and the others are proved anew.
     */
    private boolean statesAFailedProperty(Stage stage, Step theorem) {
        List<Judgement> failures = stage.induction().obligations().stream().filter(each -> !each.isProved()).toList();
        if (!failsOnlyInProperties(stage.induction())) {
            return false;
        }
        FlatModule own = new FlatModule(spec.withStatements(List.of(theorem)), module.syntax());
        return SafetyClaim.ofInduction(own.resolved()).stream().flatMap(claim -> claim.properties().stream())
                .map(property -> ProofModule.name(own.formula(property)))
                .anyMatch(name -> failures.stream().anyMatch(failure -> failure.goal().equals(name)));
    }

    /** Runs an induction. If it is live, each obligation is told at once, unless a further attempt may replace it. */
    private Stage prove(int number, List<Step> members, boolean live) {
        List<Step> available = cited(members.stream())
                .filter(step -> !members.contains(step) && depth(step.position()) <= number).toList();
        AutomaticStage selection = new AutomaticStage(module, members, available);
        List<InductionResult> induction = new ArrayList<>();
        InductionResult whole;
        try {
            FlatModule view = new FlatModule(selection.view(), module.syntax(), options.replaced(),
                    module.parsed().translator());
            InductionRun run = new InductionRun(settings, options, view, file, folders,
                    obligation -> {
                        if (live && induction.stream().noneMatch(AutomaticProofs::failsOnlyInProperties)) {
                            obligations.tell(obligation);
                        }
                    }, induction::add);
            // Only the kernel lets an induction assume a conjunct []P before a step.
            whole = selection.assumesInvariants() ? run.byKernel("a cited invariant has no translation") : run.prove();
            whole = whole.afterFindings(IgnoredCitations.of(view, invariant)).plusNotes(notes(whole));
        } catch (UnusableInputException e) {
            if (strict) {
                throw e;
            }
            induction.clear();
            whole = InductionResult.of(spec.name(),
                    List.of(Judgement.unknown("the automatic proof", String.valueOf(e.getMessage()))));
        }
        return new Stage(selection, members, induction.isEmpty() ? whole : induction.get(induction.size() - 1), whole);
    }

    /** Returns what the module has and its inductions leave out. */
    private List<String> notes(InductionResult result) {
        List<String> notes = new ArrayList<>();
        List<String> uncited = ConstantLemmas.uncited(spec);
        if (!result.isProved() && !uncited.isEmpty()) {
            notes.add("The induction uses only cited lemmas. If it needs the others, add: USE "
                    + String.join(", ", uncited));
        }
        notes.addAll(TemporalProofs.unused(spec));
        return notes;
    }
}
