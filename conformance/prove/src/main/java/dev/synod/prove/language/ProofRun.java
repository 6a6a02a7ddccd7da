package dev.synod.prove.language;

import dev.synod.prove.Obligations;
import dev.synod.prove.Prover;
import dev.synod.prove.encoding.sorted.FlatModule;
import dev.synod.prove.instance.FalseInvariant;
import dev.synod.prove.instance.FalseLiveness;
import dev.synod.prove.instance.InferredKinds;
import dev.synod.prove.instance.Instances;
import dev.synod.prove.instance.IntendedInvariants;
import dev.synod.prove.instance.LivenessClaim;
import dev.synod.prove.instance.OwnModels;
import dev.synod.prove.instance.ProofChecks;
import dev.synod.prove.instance.SafetyClaim;
import dev.synod.prove.instance.SpotCheck;
import dev.synod.prove.language.CheckedLeaf.Standing;
import dev.synod.prove.logic.Op;
import dev.synod.prove.logic.Term;
import dev.synod.prove.logic.Terms;
import dev.synod.prove.obligations.Fact;
import dev.synod.prove.obligations.IgnoredModules;
import dev.synod.prove.obligations.ImpureOperators;
import dev.synod.prove.obligations.Leaf;
import dev.synod.prove.obligations.Restatement;
import dev.synod.prove.obligations.Walk;
import dev.synod.prove.obligations.induction.Induction;
import dev.synod.prove.obligations.induction.ProofModule;
import dev.synod.prove.ranks.RankedLeaf;
import dev.synod.prove.reports.Diagnosis;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.results.InductionResult;
import dev.synod.spec.Origin;
import dev.synod.spec.Specification;
import dev.synod.spec.Unit;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.spec.sany.ProofReader;
import dev.synod.tlc.SharedModules;
import dev.synod.tlc.UnusableInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One run of the checker: a module's theorems, and the theorems of other modules that these use. */
@NullMarked
final class ProofRun {
    static final String CONSISTENCY = "The consistency of the assumptions";
    private static final String COMPANION = "_proofs";
    private static final String INNER = "Theorems of an inner module are not checked. Move the module to a file of its own";

    private final List<Path> folders = new ArrayList<>();
    private final ModuleProofs.Settings settings;
    private final ExecutorService pool;
    private final @Nullable ProofSession session;
    private final Consumer<CheckedLeaf> each;
    private final Map<String, ModuleProofs> modules = new HashMap<>();
    private final Map<ModuleProofs, AutomaticProofs> automatic = new HashMap<>();
    private final AutomaticReports reports = new AutomaticReports();
    private final Map<Position, CheckedTheorem> checked = new HashMap<>();
    private final Map<String, Boolean> inductions = new HashMap<>();
    private final Set<String> rests = new TreeSet<>();
    private final Map<ModuleProofs, Set<Fact>> assumptions = new LinkedHashMap<>();
    /** The failures of assertions in small instances. */
    private final List<String> assertions = new ArrayList<>();
    private final List<String> conflicts = new ArrayList<>();
    /** The theorems whose proofs in a companion module are being checked. Such a proof must not rest on the theorem itself. */
    private final Set<Position> delegated = new HashSet<>();
    /** The theorems that rest on the sorted encoding, by their own leaves or by the theorems that they use. */
    private final Set<Position> unconfirmed = new HashSet<>();
    /** The modules whose automatic proofs do. */
    private final Set<String> unconfirmedInductions = new HashSet<>();
    private final Set<String> impure = new HashSet<>();
    private final Specification syntax;
    private final ModuleProofs root;
    private final Path rootFile;
    private final List<Finding> findings;

    ProofRun(Path module, List<Path> library, ProofReader.Read read, ModuleProofs.Settings settings, Prover prover,
            ExecutorService pool, Consumer<CheckedLeaf> each, @Nullable ProofSession session) {
        this.session = session;
        this.settings = settings;
        this.pool = pool;
        this.each = each;
        rootFile = module;
        folders.add(Objects.requireNonNull(module.toAbsolutePath().normalize().getParent()));
        folders.addAll(SharedModules.library(module, library));
        syntax = read.syntax();
        root = new ModuleProofs(read.resolved(), syntax, settings, pool, session);
        modules.put(syntax.root(), root);
        findings = new ArrayList<>(ProofChecks.of(read.resolved(), module, library, mentionsLiveness(read.resolved())));
        root.theorems().values().forEach(this::noteImpureOperators);
        automatic.put(root, new AutomaticProofs(root, prover, module, folders));
        if (session != null) {
            session.begin(read.warnings());
            session.warn(findings.stream().filter(finding -> !finding.refuses()).toList());
        }
    }

    /** Warns of each operator that a model checker reads differently, at the first theorem that depends on it. */
    private void noteImpureOperators(Walk.Theorem theorem) {
        List<Term> formulas = theorem.leaves().stream().flatMap(leaf -> leaf.formulas().stream()).distinct().toList();
        for (String name : ImpureOperators.in(Terms.of(Op.TUPLE, formulas))) {
            if (impure.add(name)) {
                findings.add(Finding.of(FindingKind.IMPURE_OPERATOR, Place.of(theorem.source().position()),
                        "the proof treats " + name + " as a fixed function, but a model checker may give it another value at each call",
                        "Write a choice with \\E, and keep a changing value in a variable"));
                rests.add(name + " as a fixed function");
            }
        }
    }

    /** The parser looks a module up by its name, so this path gives it the root's folders in the root's order. */
    private Path besideRoot(Path file) {
        return rootFile.resolveSibling(file.getFileName());
    }

    private ModuleProofs read(Path file) {
        ProofReader.Read read = ProofReader.read(besideRoot(file), folders);
        ModuleProofs module = new ModuleProofs(read.resolved(), read.syntax(), settings, pool, session);
        // An instance may substitute values of other kinds than an induction infers, so this one may infer none.
        automatic.put(module, new AutomaticProofs(module, settings.prover().kernelOnly(), file, folders));
        return module;
    }

    private AutomaticProofs automatic(ModuleProofs module) {
        return Objects.requireNonNull(automatic.get(module));
    }

    /** Returns the results of the inductions for the module's automatic theorems. */
    List<InductionResult> inductions() {
        return automatic(root).results();
    }

    /** Returns whether a theorem may depend on fairness: all do but those of the form {@code Spec => []P} and those about steps. */
    private static boolean mentionsLiveness(ResolvedSpec spec) {
        List<Position> safety = SafetyClaim.of(spec).stream().map(SafetyClaim::position).toList();
        return spec.statements().stream().anyMatch(step -> step.position().module().equals(spec.name())
                && step.claim() instanceof Step.Assert claim && claim.statement().level() == Level.TEMPORAL
                && safety.stream().noneMatch(step.position()::contains));
    }

    ModuleProofs root() {
        return root;
    }

    /** Returns the errors for which no theorem is checked. */
    List<Finding> refusals() {
        return findings.stream().filter(Finding::refuses).toList();
    }

    CheckedProof check() {
        List<CheckedTheorem> refused = refusals().stream()
                .map(error -> unchecked("The module", syntax.module().origin(), error.toString())).toList();
        if (!refused.isEmpty()) {
            return new CheckedProof(syntax.root(), refused, List.of());
        }
        root.theorems().values().forEach(root::start);
        List<CheckedTheorem> all = new ArrayList<>();
        root.theorems().values().forEach(theorem -> all.add(tested(theorem, checked(root, theorem))));
        automatic(root).followHints();
        List<String> remaining = reports.remaining(inductions());
        if (!remaining.isEmpty()) {
            all.add(unchecked("The induction", syntax.module().origin(), String.join("\n    ", remaining)));
        }
        automatic.values().forEach(proofs -> proofs.results().forEach(this::relyOn));
        syntax.module().units(Unit.Nested.class).flatMap(Unit.Nested::theorems)
                .forEach(theorem -> all.add(unchecked(theorem.named().orElse(syntax.root() + ":" + theorem.origin().beginLine()),
                        theorem.origin(), INNER)));
        assumptions.forEach((module, facts) -> {
            List<Fact> contradictory = module.contradictory(List.copyOf(facts), !all.stream().allMatch(CheckedTheorem::isProved));
            if (!contradictory.isEmpty()) {
                all.add(unchecked(CONSISTENCY, ModuleProofs.origin(contradictory.get(0).position()),
                        "The assumptions that the proofs use contradict each other, so anything would follow from them: "
                                + String.join(", ", contradictory.stream().map(ProofRun::named).toList())));
            }
        });
        conflicts.forEach(why -> all.add(unchecked(CONSISTENCY, syntax.module().origin(), why)));
        rests.addAll(IgnoredModules.of(root.spec(), rootFile, folders));
        if (session != null) {
            session.warn(inductions().stream().flatMap(result -> result.findings().stream()).distinct().toList());
            session.warn(modelFailures(all));
            List<Walk.Theorem> written = List.copyOf(root.theorems().values());
            session.end(IntStream.range(0, all.size())
                    .mapToObj(i -> i < written.size() ? root.withObligations(written.get(i), all.get(i)) : all.get(i))
                    .map(theorem -> Outlines.of(root.spec(), theorem, session)).toList());
        }
        return new CheckedProof(syntax.root(), all, List.copyOf(rests));
    }

    /** Returns why model checking fails although a theorem {@code Spec => []P} is proved. */
    private List<Finding> modelFailures(List<CheckedTheorem> results) {
        if (results.stream().noneMatch(CheckedTheorem::isProved) || SafetyClaim.of(root.spec()).stream()
                .noneMatch(claim -> root.theorems().containsKey(claim.position()))) {
            return List.of();
        }
        List<Finding> failures = OwnModels.failures(root.spec(), rootFile, folders);
        return !failures.isEmpty() ? failures : assertions.stream().limit(1).map(failure -> Finding.of(FindingKind.FAILING_MODEL,
                Place.of(syntax.root() + ".tla"), failure, "A proof does not show that assertions hold. Run synod check")).toList();
    }

    private static String named(Fact assumption) {
        return assumption.label().isEmpty() ? assumption.position().toString() : assumption.label();
    }

    /** Returns a theorem with one more leaf if it is a proved invariant that a small instance violates. */
    private CheckedTheorem tested(Walk.Theorem theorem, CheckedTheorem result) {
        Position place = theorem.source().position();
        // The instance might have constants about which an automatic theorem claims nothing.
        if (!result.isProved() || !result.upTo().isEmpty() || automatic(root).restrictsConstants(place)) {
            return result;
        }
        List<SafetyClaim> claims = SafetyClaim.of(root.spec()).stream().filter(claim -> claim.position().equals(place)).toList();
        return SpotCheck.violation(root.spec(), claims, rootFile, folders, (constant, value) -> true, assertions::add).map(why -> {
            List<CheckedLeaf> leaves = new ArrayList<>(result.leaves());
            leaves.addAll(unchecked(result.name(), ModuleProofs.origin(place), why).leaves());
            CheckedTheorem doubted = new CheckedTheorem(result.name(), leaves, Set.of());
            checked.put(place, doubted);
            return doubted;
        }).orElse(result);
    }

    /** Returns a path to a state that violates an invariant of a theorem, or a behaviour that violates it; empty if none is found. */
    private List<String> violation(Walk.Theorem theorem) {
        ResolvedSpec spec = root.spec();
        if (settings.diagnosis().isZero()) {
            return List.of();
        }
        List<String> path = IntendedInvariants.of(spec, theorem.source().position())
                .map(claim -> new FalseInvariant(spec, claim.properties()).search(
                        new Instances(spec, claim.behaviour(), (constant, value) -> true), rootFile, folders,
                        settings.diagnosis().dividedBy(2))).orElse(List.of());
        return !path.isEmpty() ? path : LivenessClaim.of(spec, theorem.source().position())
                .map(claim -> new FalseLiveness(spec, claim).search(rootFile, folders, settings.diagnosis())).orElse(List.of());
    }

    private CheckedTheorem unchecked(String name, Origin place, String why) {
        CheckedLeaf leaf = new CheckedLeaf(name, "", place, Standing.UNCHECKED, List.of(why));
        each.accept(leaf);
        return new CheckedTheorem(name, List.of(leaf), Set.of());
    }

    private CheckedTheorem checked(ModuleProofs module, Walk.Theorem theorem) {
        CheckedTheorem known = checked.get(theorem.source().position());
        if (known != null) {
            return known;
        }
        Optional<AutomaticProofs.Outcome> outcome = automatic(module).outcome(theorem.source().position());
        List<CheckedLeaf> leaves = outcome.map(found -> automaticLeaves(module, theorem, found))
                .orElseGet(() -> writtenLeaves(module, theorem));
        List<Fact> used = outcome.map(AutomaticProofs.Outcome::uses)
                .orElseGet(() -> theorem.leaves().stream().flatMap(leaf -> leaf.allFacts().stream()).distinct().toList());
        CheckedTheorem result = new CheckedTheorem(theorem.source().name(), leaves, unproved(used, module));
        if (outcome.isEmpty() && theorem.leaves().stream().anyMatch(leaf -> RankedLeaf.of(module.spec(), leaf).isPresent())) {
            rests.add("the theorems of Ranks_proof and ChannelRanks (trusted)");
        }
        List<Position> bySorts = theorem.leaves().stream()
                .filter(leaf -> outcome.map(AutomaticProofs.Outcome::unconfirmed).orElseGet(() -> module.isProvedBySorts(leaf)))
                .map(Leaf::position).toList();
        noteUnconfirmed(module, theorem, bySorts, used);
        checked.put(theorem.source().position(), result);
        return result;
    }

    private List<CheckedLeaf> automaticLeaves(ModuleProofs module, Walk.Theorem theorem, AutomaticProofs.Outcome outcome) {
        List<CheckedLeaf> tried = module.start(theorem).stream().map(ModuleProofs::result).toList();
        List<CheckedLeaf> leaves = reports.leaves(theorem, tried, outcome);
        for (int i = 0; module.equals(root) && i < leaves.size(); i++) {
            root.observer().checked(theorem, i, leaves.get(i));
            each.accept(leaves.get(i));
        }
        return leaves;
    }

    private List<CheckedLeaf> writtenLeaves(ModuleProofs module, Walk.Theorem theorem) {
        List<CheckedLeaf> leaves = new ArrayList<>();
        List<String> violation = null;
        for (Future<CheckedLeaf> future : module.start(theorem)) {
            CheckedLeaf leaf = ModuleProofs.result(future);
            if (module.equals(root) && leaf.standing() != Standing.PROVED && !module.isRepairable(leaf)) {
                List<String> story = new ArrayList<>(leaf.story());
                if (violation == null) {
                    violation = violation(theorem);
                    story.addAll(violation);
                }
                if (!violation.isEmpty()) {
                    story.removeAll(List.of(Diagnosis.MORE_TIME, Diagnosis.MORE_STEPS));
                }
                // Some leaf of a false theorem is wrong. The one that shows the behaviour stands for it.
                boolean refuted = leaf.standing() == Standing.OPEN && FalseLiveness.refutes(story);
                leaf = new CheckedLeaf(leaf.theorem(), leaf.step(), leaf.place(), refuted ? Standing.WRONG : leaf.standing(), story);
            }
            leaves.add(leaf);
            if (module.equals(root)) {
                each.accept(leaf);
            }
        }
        module.remember(theorem, leaves);
        return leaves;
    }

    /** Returns what is not proved of the facts that a proof in a module uses, and notes what else they rest on. */
    private Set<String> unproved(List<Fact> used, ModuleProofs module) {
        Set<String> upTo = new TreeSet<>();
        for (Fact fact : used) {
            Fact.Source source = fact.source();
            if (source != null && source.kind() == Fact.Kind.THEOREM) {
                upTo.addAll(isProvedByInduction(fact, source, module) ? Set.of() : unproved(fact, source, module));
            } else if (source != null && source.kind() == Fact.Kind.LIBRARY) {
                rests.add(source.name() + " of " + source.position().module() + " (trusted)");
            } else if (source != null) {
                rests.add(source.name());
                assumptions.computeIfAbsent(module, key -> new LinkedHashSet<>()).add(fact);
            }
        }
        return upTo;
    }

    private void relyOn(InductionResult result) {
        // The solver comes first, and every report names it.
        result.rests().stream().skip(1).forEach(rests::add);
        result.unconfirmed().forEach(this::relyOn);
    }

    private void relyOn(Finding unconfirmedPart) {
        rests.add(unconfirmedPart.message());
        if (session != null) {
            session.unconfirmed(unconfirmedPart);
        }
    }

    /** The theorems that this one uses have been checked. */
    private void noteUnconfirmed(ModuleProofs module, Walk.Theorem theorem, List<Position> own, List<Fact> facts) {
        own.forEach(leaf -> relyOn(Finding.of(FindingKind.UNCONFIRMED_PROOF, "the sorted encoding at " + leaf + " (unconfirmed)")));
        if (!own.isEmpty() || facts.stream().anyMatch(this::isUnconfirmed)) {
            unconfirmed.add(theorem.source().position());
            if (session != null && module.equals(root)) {
                session.unconfirmed(theorem.source().name(), own);
            }
        }
    }

    private boolean isUnconfirmed(Fact fact) {
        Fact.Source source = fact.source();
        return source != null && source.kind() == Fact.Kind.THEOREM
                && (unconfirmed.contains(source.position()) || unconfirmedInductions.contains(source.position().module()));
    }

    /**
     * Returns whether a fact is a theorem about behaviours of an extended module, all of which one induction
     * proves. An instance does not count: it may substitute values of other kinds than that proof takes for granted.
     */
    private boolean isProvedByInduction(Fact fact, Fact.Source source, ModuleProofs user) {
        String name = source.position().module();
        Term claim = fact.formula();
        if (!user.equals(root) || claim == null || claim.level() != Level.TEMPORAL || name.equals(syntax.root())
                || fact.label().contains("!") || !isExtended(name, syntax.root())) {
            return false;
        }
        return inductions.computeIfAbsent(name, key -> file(name).filter(file -> name.endsWith("_proof")
                && ProofMethod.isOneInduction(Objects.requireNonNull(module(name)).spec(), ProofModule.INVARIANT))
                .map(file -> induction(name, file)).orElse(false));
    }

    private boolean induction(String name, Path file) {
        try {
            InductionResult result = Obligations.prove(settings.prover().untilFailure(), besideRoot(file), folders, each -> { });
            relyOn(result);
            if (result.isUnconfirmed()) {
                unconfirmedInductions.add(name);
            }
            if (result.isProved() && settings.portfolio().sorted()) {
                conflict(file).ifPresent(conflicts::add);
            }
            return result.isProved();
        } catch (UnusableInputException e) {
            return false;
        }
    }

    /** An automatic proof has not seen the assumptions that this module adds, which may contradict the kinds that it has inferred. */
    private Optional<String> conflict(Path file) {
        FlatModule proved = FlatModule.read(besideRoot(file), folders, Map.of());
        FlatModule whole = new FlatModule(root.spec(), syntax);
        if (whole.assumptions().size() == proved.assumptions().size()) {
            return Optional.empty();
        }
        Induction induction = new Induction(proved, ProofModule.INVARIANT, Set.of(), Map.of());
        // The kernel alone infers no kinds.
        return induction.obstacle().isPresent() ? Optional.empty() : InferredKinds.conflict(induction, whole, rootFile, folders);
    }

    private boolean isExtended(String name, String by) {
        dev.synod.spec.Module module = syntax.modules().get(by);
        return module != null && module.extendedModules().stream().anyMatch(each -> each.equals(name) || isExtended(name, each));
    }

    private Optional<Path> file(String module) {
        return folders.stream().map(folder -> folder.resolve(module + ".tla")).filter(Files::isRegularFile).findFirst();
    }

    private @Nullable ModuleProofs module(String name) {
        if (!modules.containsKey(name)) {
            file(name).ifPresent(file -> modules.put(name, read(file)));
        }
        return modules.get(name);
    }

    /** As in the libraries of TLAPS, a module X may state theorems that {@code X_proofs} states again and proves. */
    private Set<String> unprovedInCompanion(Walk.Theorem stated, String home) {
        String name = stated.source().name();
        Function<String, Set<String>> because = why -> Set.of(name + " of " + home + " (" + home + COMPANION + " " + why + ")");
        ModuleProofs companion;
        try {
            companion = Objects.requireNonNull(module(home + COMPANION));
        } catch (UnusableInputException e) {
            return because.apply("does not parse");
        }
        if (companion.equals(root)) {
            return because.apply("cites it instead of its own theorem");
        }
        Walk.Theorem proved = companion.theorems().values().stream().filter(theorem -> theorem.source().name().equals(name)).findFirst()
                .orElse(null);
        if (proved == null) {
            return because.apply("has no such theorem");
        }
        Set<String> open = Restatement.difference(stated, proved).map(because).orElseGet(() -> unproved(proved.source(), companion));
        if (unconfirmed.contains(proved.source().position())) {
            unconfirmed.add(stated.source().position());
        }
        return open;
    }

    /** A theorem that is only stated in an extended module counts if the invariant of the citing module proves it. */
    private Set<String> unproved(Fact fact, Fact.Source source, ModuleProofs user) {
        Set<String> open = unproved(source, user);
        String home = source.position().module();
        if (open.isEmpty() || !user.equals(root) || fact.label().contains("!") || !isExtended(home, syntax.root())) {
            return open;
        }
        return automatic(root).outcome(source.position()).filter(found -> found.standing() == Standing.PROVED).map(found -> {
            Set<String> upTo = unproved(found.uses(), root);
            if (found.unconfirmed() || found.uses().stream().anyMatch(this::isUnconfirmed)) {
                unconfirmed.add(source.position());
            }
            return upTo;
        }).orElse(open);
    }

    /** Returns what is not proved of a theorem and of those that it uses. */
    private Set<String> unproved(Fact.Source source, ModuleProofs user) {
        String name = source.position().module();
        ModuleProofs home = module(name);
        Walk.Theorem theorem = home == null ? null : home.theorems().get(source.position());
        if (theorem != null && !root.equals(home) && theorem.leaves().stream().allMatch(Leaf::omitted)
                && file(name + COMPANION).isPresent() && delegated.add(source.position())) {
            Set<String> open = unprovedInCompanion(theorem, name);
            delegated.remove(source.position());
            return open;
        }
        CheckedTheorem result = home == null || theorem == null ? null : checked(home, theorem);
        return result != null && result.isProved() ? result.upTo()
                : Set.of(root.equals(home) && root.equals(user) ? source.name() : source.name() + " of " + name);
    }
}
