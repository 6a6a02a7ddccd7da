package dev.synod.prove.run;

import dev.synod.prove.ProofVerdict;
import dev.synod.prove.certificate.ParsedModule;
import dev.synod.prove.certificate.Proviso;
import dev.synod.prove.induction.result.Derivations;
import dev.synod.prove.induction.result.InductionResult;
import dev.synod.prove.induction.result.Judgement;
import dev.synod.prove.instance.AddedAssumptions;
import dev.synod.prove.instance.OwnModels;
import dev.synod.prove.instance.ProofChecks;
import dev.synod.prove.instance.SafetyClaim;
import dev.synod.prove.kernel.logic.Op;
import dev.synod.prove.kernel.logic.Term;
import dev.synod.prove.kernel.logic.Terms;
import dev.synod.prove.kernel.obligations.ConstantLemmas;
import dev.synod.prove.kernel.obligations.Fact;
import dev.synod.prove.kernel.obligations.IgnoredModules;
import dev.synod.prove.kernel.obligations.ImpureOperators;
import dev.synod.prove.kernel.obligations.TemporalTheorems;
import dev.synod.prove.kernel.obligations.Walk;
import dev.synod.prove.ranks.FairStepProofs;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.run.CheckedLeaf.Standing;
import dev.synod.prove.sorted.obligations.ProofModule;
import dev.synod.spec.Module;
import dev.synod.spec.Origin;
import dev.synod.spec.Unit;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.spec.resolved.Symbol;
import dev.synod.spec.sany.SpecificationReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * One run of the prover: it asks the {@link ProofRecord} for each theorem of the root, and checks the module as a
 * whole.
 */
@NullMarked
final class ProofRun {
    static final String CONSISTENCY = "The consistency of the assumptions";
    static final String FAIRNESS = "The fairness";
    private static final String FINAL_CHECK = "The final check";
    private static final String INNER = "Theorems of an inner module are not checked. Move the module to a file of its own";
    private static final String APPENDED =
            "Theorems of a module that follows another one in its file are not checked. Move the module to a file of its own";

    private final ProofModules modules;
    private final AutomaticProofs root;
    private final ResolvedSpec spec;
    private final Module tree;
    private final ProofSession session;
    private final ProofListener listener;
    private final boolean strict;
    private final LeafResults leaves;
    private final ProofRecord record;
    /** The root's theorems in order, then inherited ones, then failed checks. The verdict depends on this alone. */
    private final List<CheckedTheorem> results = new ArrayList<>();
    /** The same as obligations: one of these has failed if and only if one of the results has. */
    private final List<Judgement> obligations = new ArrayList<>();
    /** The statements whose own results are among the obligations, or in the reason of one. */
    private final Set<Position> explained = new HashSet<>();
    private final List<ProofEntry> lemmas = new ArrayList<>();
    /** The findings that are errors. Each becomes a failed result. */
    private final List<Finding> refusals = new ArrayList<>();

    /** The file beside which the models lie. */
    private Path modelled;
    private List<Finding> failingModels = List.of();

    /** Takes the arguments of a {@link ModuleProver}. */
    ProofRun(ProofModules modules, ProofListener listener, boolean strict) {
        this.listener = listener;
        this.strict = strict;
        this.modules = modules;
        modelled = modules.rootFile;
        root = modules.root();
        spec = modules.read.resolved();
        tree = modules.read.syntax().module();
        session = modules.session;
        root.obligations().observe(listener.obligations());
        leaves = new LeafResults(modules, listener);
        record = new ProofRecord(modules, leaves);
        session.begin(modules.read.warnings());
        // Fairness matters to all theorems about behaviours but those of the form Spec => []P.
        note(ProofChecks.of(spec, modules.rootFile, modules.folders.stream().skip(1).toList(),
                !TemporalTheorems.claimed(spec).isEmpty()));
        note(ProofChecks.repeatedVariables(modules.read.syntax()));
        root.module().theorems().values().forEach(this::noteImpureOperators);
    }

    private void note(List<Finding> findings) {
        findings.stream().filter(Finding::refuses).forEach(refusals::add);
        session.warn(findings.stream().filter(finding -> !finding.refuses()).toList());
    }

    /** Warns of each operator that a model checker reads differently, at the first theorem that depends on it. */
    private void noteImpureOperators(Walk.Theorem theorem) {
        List<Term> formulas = theorem.leaves().stream().flatMap(leaf -> leaf.formulas().stream()).distinct().toList();
        for (String name : ImpureOperators.in(Terms.of(Op.TUPLE, formulas))) {
            if (record.reliedOn.add(name + " as a fixed function")) {
                note(List.of(Finding.of(FindingKind.IMPURE_OPERATOR, Place.of(theorem.source().position()),
                        "the proof treats " + name + " as a fixed function, but a model checker may give it another value at each call",
                        "Write a choice with \\E, and keep a changing value in a variable")));
            }
        }
    }

    /** Takes the models from beside another module than the root. */
    ProofRun withModelsBeside(Path module) {
        modelled = module;
        return this;
    }

    List<Finding> refusals() {
        return refusals;
    }

    /** Proves the module. Each theorem that the parser lists gets a verdict, or is named as a hint. */
    ModuleResult check() {
        return check(true);
    }

    /** Proves the statements that a caller has selected, which may lack some that the parser lists. */
    ModuleResult checkSelection() {
        return check(false);
    }

    /** Returns what a check has shown about a specification. */
    Answers answers(String specification, ModuleResult result) {
        return new Answers(root.module().parsed(), specification, result.entries(), root.derivations(),
                lemma -> record.cited(lemma, root).proof().flatMap(ProofEntry::certificate));
    }

    private ModuleResult check(boolean complete) {
        if (!refusals.isEmpty()) {
            refusals.forEach(error -> fail("The module", tree.origin(), error.toString()));
            return result(List.of());
        }
        // A caller that selects the statements asks about those alone.
        List<String> appended = complete ? AppendedModules.withProofs(modules.rootFile) : List.of();
        if (strict && appended.isEmpty()) {
            if (root.methods().written().isEmpty() && !modules.read.warnings().isEmpty()) {
                // This refuses the text that only TLAPS accepts.
                SpecificationReader.read(modules.rootFile, modules.folders);
            }
            root.requireInduction();
        }
        root.module().theorems().values().forEach(root.module()::start);
        List<ProofEntry> entries = new ArrayList<>();
        boolean lemmasDue = root.hasInduction();
        for (Fact.Source claim : root.claims()) {
            if (lemmasDue && root.isAutomatic(claim.position())) {
                reportLemmas();
                lemmasDue = false;
            }
            record.entry(root, claim).ifPresent(entries::add);
        }
        entries.forEach(entry -> results.add(entry.result()));
        root.followHints();
        leaves.remaining(tree.origin()).ifPresent(results::add);
        reportOthers(entries);
        tree.units(Unit.Nested.class).flatMap(Unit.Nested::theorems).forEach(theorem -> fail(
                theorem.named().orElse(spec.name() + ":" + theorem.origin().beginLine()), theorem.origin(), INNER));
        appended.forEach(name -> fail("The module " + name, tree.origin(), APPENDED));
        checkConsistency();
        checkFairness();
        checkModels(entries);
        List<String> faults = new ArrayList<>(homonyms());
        if (complete) {
            Map<Position, String> verdicts = new HashMap<>();
            entries.forEach(entry -> verdicts.put(entry.position(), entry.result().name()));
            root.module().parsed().withoutVerdict(verdicts, root.hints())
                    .forEach(place -> faults.add("The theorem at " + place + " has no verdict of its own"));
        }
        if (!faults.isEmpty()) {
            results.replaceAll(theorem -> !theorem.upTo().isEmpty() ? theorem
                    : new CheckedTheorem(theorem.name(), theorem.leaves(), Set.of("the final check")));
            faults.forEach(fault -> fail(FINAL_CHECK, tree.origin(), fault));
        }
        return result(faults.isEmpty() ? entries : List.of());
    }

    InductionResult checkLemmas() {
        reportLemmas();
        homonyms().forEach(fault -> fail(FINAL_CHECK, tree.origin(), fault));
        return InductionResult.of(spec.name(), obligations);
    }

    /** Returns a fault for each module name that stands for two texts in this run. */
    private List<String> homonyms() {
        List<ParsedModule> all = modules.all().stream().map(module -> module.module().parsed()).toList();
        return all.stream().flatMap(one -> all.stream().flatMap(other -> one.homonyms(other).stream())).distinct()
                .map(name -> "Two different modules are called " + name + ". Rename one").toList();
    }

    /** The lemmas about constants precede the induction, because its obligations may rest on the cited ones. */
    private void reportLemmas() {
        List<Step> cited = ConstantLemmas.cited(spec);
        List<Step> all = Stream.concat(cited.stream(), ConstantLemmas.written(spec).stream())
                .distinct().sorted(Comparator.comparingInt(spec.statements()::indexOf)).toList();
        for (Step lemma : all) {
            String title = "the lemma " + (lemma.name() == null ? "at " + lemma.position() : lemma.name().name());
            Optional<ProofEntry> entry = record.cited(root.module().source(lemma), root).proof();
            entry.ifPresent(lemmas::add);
            Judgement result = entry.map(found -> judgement(title, found))
                    .orElse(Judgement.unknown(title, "It has no proof for these definitions"));
            if (!result.isProved() && cited.contains(lemma)) {
                root.obligations().keepOnlyFailures();
            }
            report(result);
        }
    }

    /** Adds the obligations of the inductions, and one for each theorem whose result these do not give. */
    private void reportOthers(List<ProofEntry> entries) {
        // A theorem that was meant as written keeps its verdict, even if its automatic proof has a counterexample.
        boolean refuted = proof().verdict() == ProofVerdict.REFUTED;
        for (Judgement one : root.obligations().all()) {
            Judgement listed = one.isRefuted() && !refuted ? Judgement.unknown(one.name(), one.reason()) : one;
            if (root.obligations().isTold(one)) {
                obligations.add(listed);
            } else {
                report(listed);
            }
        }
        for (ProofEntry entry : entries) {
            boolean shown = obligations.stream()
                    .anyMatch(isWrong(entry) ? Judgement::isRefuted : one -> !one.isProved());
            boolean covered = entry.automatic() ? entry.holds() || shown : explained.contains(entry.position());
            if (!covered) {
                String name = spec.statements().stream().filter(step -> step.position().equals(entry.position()))
                        .map(ProofModule::name).findFirst().orElseThrow();
                report(judgement(name, entry));
            }
        }
    }

    /** Returns why a statement does not hold, with the reasons of those that it uses, unless these have been given. */
    private List<String> reasons(ProofEntry entry) {
        explained.add(entry.position());
        List<String> lines = new ArrayList<>();
        ModuleResult.failedLeaves(entry.result()).forEach(lines::addAll);
        for (ProofEntry.Use use : entry.uses().stream().filter(each -> !each.unproved().isEmpty()).toList()) {
            String name = use.proof().isPresent() ? use.source().name() : String.join(", ", use.unproved());
            lines.add("It uses " + name + ", which is not proved");
            use.proof().filter(used -> !explained.contains(used.position())).map(this::reasons).ifPresent(lines::addAll);
        }
        return lines;
    }

    private Judgement judgement(String title, ProofEntry entry) {
        Judgement.Status failure = isWrong(entry) ? Judgement.Status.REFUTED : Judgement.Status.UNKNOWN;
        return Judgement.of(title, entry.holds() ? Judgement.Status.PROVED : failure, String.join("\n", reasons(entry)));
    }

    /** A wrong step of another module leaves this one unknown. */
    private boolean isWrong(ProofEntry entry) {
        return entry.module().equals(spec.name())
                && entry.result().leaves().stream().anyMatch(leaf -> leaf.standing() == Standing.WRONG);
    }

    private void checkConsistency() {
        record.assumptions.forEach((module, facts) -> {
            boolean failed = !results.stream().allMatch(CheckedTheorem::isProved);
            List<Fact> contradictory = module.contradictory(List.copyOf(facts), failed);
            if (!contradictory.isEmpty()) {
                fail(CONSISTENCY, ModuleProofs.origin(contradictory.get(0).position()),
                        "The assumptions that the proofs use contradict each other, so anything would follow from them: "
                                + String.join(", ", contradictory.stream().map(ProofRun::named).toList()));
            }
        });
        modules.conflicts().forEach(why -> fail(CONSISTENCY, tree.origin(), why));
    }

    private static String named(Fact assumption) {
        return assumption.label().isEmpty() ? assumption.position().toString() : assumption.label();
    }

    /** A proved module may be vacuous if a fair action has a step that the next-state relation lacks. */
    private void checkFairness() {
        if (proof().verdict() == ProofVerdict.PROVED) {
            note(new FairStepProofs(spec, modules.rootFile, modules.folders, modules.settings.limit())
                    .findings(root.module()::cacheEntry));
            refusals.forEach(error -> fail(FAIRNESS, tree.origin(), error.toString()));
        }
    }

    /** A proof must not assume away the model beside it, or claim what that model violates. */
    private void checkModels(List<ProofEntry> entries) {
        failingModels = modelFailures(entries);
        List<Position> proved = entries.stream().filter(ProofEntry::holds).map(ProofEntry::position).toList();
        // With replaced definitions or fixed sizes the proof is about something else on purpose.
        if (proved.isEmpty() || !modules.options.replaced().isEmpty() || !modules.options.sizes().isEmpty()) {
            return;
        }
        List<Step> added = AddedAssumptions.of(spec, modules.read.syntax());
        List<Step> theorems = spec.statements().stream().filter(step -> proved.contains(step.position())).toList();
        List<String> conflicts = new ArrayList<>(OwnModels.falseAssumptions(spec, added, theorems, modelled, modules.folders));
        if (!failingModels.isEmpty()) {
            conflicts.addAll(OwnModels.violatedProperties(spec, theorems, modelled, modules.folders));
        }
        if (!conflicts.isEmpty()) {
            results.replaceAll(theorem -> !theorem.isProved() || !theorem.upTo().isEmpty() ? theorem
                    : new CheckedTheorem(theorem.name(), theorem.leaves(), Set.of(ModuleResult.MODELS)));
            CheckedLeaf leaf = new CheckedLeaf(ModuleResult.MODELS, "", tree.origin(), Standing.UNCHECKED, conflicts);
            results.add(new CheckedTheorem(leaf.theorem(), List.of(leaf), Set.of()));
            Judgement doubt = Judgement.unknown(ModuleResult.MODELS, String.join("\n", conflicts));
            obligations.add(doubt);
            listener.obligations().accept(doubt);
            listener.asLeaves().accept(leaf);
        }
    }

    private void fail(String name, Origin place, String why) {
        results.add(new CheckedTheorem(name, List.of(leaves.unchecked(name, place, why)), Set.of()));
        report(Judgement.unknown(name, why));
    }

    private void report(Judgement obligation) {
        obligations.add(obligation);
        listener.asObligations().accept(obligation);
    }

    private CheckedProof proof() {
        return new CheckedProof(spec.name(), results, List.copyOf(record.reliedOn));
    }

    private ModuleResult result(List<ProofEntry> entries) {
        modules.all().stream().flatMap(module -> module.results().stream()).forEach(induction -> {
            // The solver comes first, and every report names it.
            induction.rests().stream().skip(1).forEach(record.reliedOn::add);
            induction.unconfirmed().forEach(session::unconfirmed);
        });
        if (session.unconfirmed().isEmpty() && entries.stream().anyMatch(ProofEntry::unconfirmed)) {
            session.unconfirmed(Finding.of(FindingKind.UNCONFIRMED_PROOF, "the sorted encoding (unconfirmed)"));
        }
        // The sorted encoding lists an unnamed assumption by its line and column, and the record by its line.
        for (Step step : spec.statements()) {
            if (step.claim() instanceof Step.Assume && step.name() == null
                    && record.reliedOn.contains("ASSUME " + ModuleProofs.origin(step.position()))) {
                record.reliedOn.remove(root.module().source(step).listed());
            }
        }
        session.unconfirmed().forEach(part -> record.reliedOn.add(part.message()));
        record.reliedOn.addAll(IgnoredModules.of(spec, modules.rootFile, modules.folders));
        session.warn(failingModels);
        session.warn(ofInductions(InductionResult::findings));
        applyFindings();
        List<String> notes = new ArrayList<>(ofInductions(InductionResult::notes));
        if (!entries.isEmpty()) {
            notes.addAll(UncheckedTheorems.notes(spec, entries));
        }
        InductionResult listed = new InductionResult(spec.name(), obligations, ofInductions(InductionResult::rests),
                session.unconfirmed(), session.findings(), notes,
                spec.constants().stream().map(Symbol::name).toList(), provisos(entries), Derivations.NONE);
        return new ModuleResult(modules.rootFile, proof(), entries, lemmas, leaves.elsewhere, root.results(),
                listed.plusRests(List.copyOf(record.reliedOn)), session,
                new Statements(root.module().parsed(), root.hints(), root.inductionView()));
    }

    private void applyFindings() {
        ProofRule rule = new ProofRule(spec, modules.settings.strict());
        if (proof().verdict() == ProofVerdict.PROVED) {
            session.findings().stream().flatMap(found -> rule.objection(found).stream()).distinct()
                    .forEach(why -> fail(ModuleResult.FINDINGS, tree.origin(), why));
        }
        session.replaceFindings(rule::reported);
    }

    /** Returns the conditions of the certificates, and those that the sorted encoding adds. The caller knows the sizes. */
    private List<String> provisos(List<ProofEntry> entries) {
        Stream<String> certified = entries.stream().flatMap(entry -> entry.certificate().stream())
                .flatMap(certificate -> certificate.provisos().stream())
                .filter(proviso -> proviso.reason() == Proviso.Reason.TYPE).map(Proviso::text);
        return Stream.concat(ofInductions(InductionResult::provisos).stream(), certified).distinct().toList();
    }

    private <T> List<T> ofInductions(Function<InductionResult, List<T>> part) {
        return root.results().stream().flatMap(result -> part.apply(result).stream()).distinct().toList();
    }

    /** Returns why model checking fails although an invariant is proved. */
    private List<Finding> modelFailures(List<ProofEntry> entries) {
        List<Position> invariants = SafetyClaim.of(spec).stream().map(SafetyClaim::position).toList();
        if (!modules.options.keepsDefinitions() || entries.stream().filter(entry -> entry.result().isProved())
                .noneMatch(entry -> entry.automatic() || invariants.contains(entry.position()))) {
            return List.of();
        }
        List<Finding> failures = OwnModels.failures(spec, modelled, modules.folders);
        return !failures.isEmpty() ? failures : leaves.assertions.stream().limit(1).map(failure -> Finding.of(FindingKind.FAILING_MODEL,
                Place.of(spec.name() + ".tla"), failure, "A proof does not show that assertions hold. Run synod check")).toList();
    }
}
