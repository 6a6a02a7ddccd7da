package dev.synod.prove.entry;

import dev.synod.prove.entry.ProofEntry.Use;
import dev.synod.prove.language.CheckedLeaf;
import dev.synod.prove.language.CheckedTheorem;
import dev.synod.prove.logic.Term;
import dev.synod.prove.obligations.Fact;
import dev.synod.prove.obligations.Leaf;
import dev.synod.prove.obligations.Restatement;
import dev.synod.prove.obligations.Walk;
import dev.synod.prove.ranks.RankedLeaf;
import dev.synod.prove.reports.ProofSession;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Position;
import dev.synod.tlc.UnusableInputException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The one record of what is proved. A statement is tried when its entry is first asked for. */
@NullMarked
final class ProofRecord {
    static final String COMPANION = "_proofs";

    /** Only grows. It has every assumption and trusted theorem that an entry uses, by its name in the report. */
    final Set<String> rests = new TreeSet<>();
    /** Only grows. It has the assumptions that written proofs use, for the search for a contradiction. */
    final Map<ModuleProofs, Set<Fact>> assumptions = new LinkedHashMap<>();
    /** An entry is put once, after all that it uses, and never changes. Until then its key has an empty value. */
    private final Map<Key, Optional<ProofEntry>> entries = new HashMap<>();
    private final ProofModules modules;
    private final AutomaticProofs root;
    private final LeafResults leaves;

    /** A statement, by the position of its whole unit, and the module under whose assumptions it is tried. */
    private record Key(AutomaticProofs home, Position statement) {
    }

    ProofRecord(ProofModules modules, LeafResults leaves) {
        this.modules = modules;
        this.leaves = leaves;
        root = modules.root();
    }

    /** Returns the entry of a statement in a module; empty if that does not try it, or is trying it just now. */
    Optional<ProofEntry> entry(AutomaticProofs home, Fact.Source statement) {
        Key key = new Key(home, statement.position());
        if (entries.putIfAbsent(key, Optional.empty()) == null) {
            entries.put(key, tried(home, statement));
        }
        return Objects.requireNonNull(entries.get(key));
    }

    private Optional<ProofEntry> tried(AutomaticProofs home, Fact.Source statement) {
        Walk.Theorem theorem = home.module().theorems().get(statement.position());
        if (theorem != null && !home.equals(root)) {
            if (mayBeReplaced(home, theorem)) {
                return Optional.empty();
            } else if (theorem.leaves().stream().allMatch(Leaf::omitted)
                    && modules.file(statement.position().module() + COMPANION).isPresent()) {
                Use proof = inCompanion(home.module(), theorem.source());
                return Optional.of(made(home, statement, List.of(), List.of(proof), false, List.of()));
            }
        }
        return home.outcome(statement.position()).map(outcome -> automatic(home, statement, outcome))
                .or(() -> Optional.ofNullable(theorem).map(own -> written(home, own)));
    }

    private ProofEntry automatic(AutomaticProofs home, Fact.Source statement, AutomaticProofs.Outcome outcome) {
        List<CheckedLeaf> results = leaves.automatic(home.module(), statement, outcome);
        List<Position> bySorts = !outcome.unconfirmed() ? List.of()
                : results.stream().map(leaf -> ProofSession.position(leaf.place())).toList();
        return made(home, statement, results, uses(outcome.uses(), home), true, bySorts);
    }

    private ProofEntry written(AutomaticProofs home, Walk.Theorem theorem) {
        ModuleProofs module = home.module();
        List<CheckedLeaf> results = leaves.written(module, theorem);
        if (theorem.leaves().stream().anyMatch(leaf -> RankedLeaf.of(module.spec(), leaf).isPresent())) {
            rests.add("the theorems of Ranks_proof and ChannelRanks (trusted)");
        }
        List<Position> bySorts = theorem.leaves().stream().filter(module::isProvedBySorts).map(Leaf::position).toList();
        bySorts.forEach(leaf -> modules.session.unconfirmed(
                Finding.of(FindingKind.UNCONFIRMED_PROOF, "the sorted encoding at " + leaf + " (unconfirmed)")));
        List<Fact> used = theorem.leaves().stream().flatMap(leaf -> leaf.allFacts().stream()).distinct().toList();
        return made(home, theorem.source(), results, uses(used, home), false, bySorts);
    }

    private ProofEntry made(AutomaticProofs home, Fact.Source statement, List<CheckedLeaf> results, List<Use> uses,
            boolean automatic, List<Position> bySorts) {
        Set<String> upTo = uses.stream().flatMap(use -> use.unproved().stream()).collect(Collectors.toSet());
        List<ProofEntry> used = uses.stream().flatMap(use -> use.proof().stream()).toList();
        boolean inferring = (automatic && home.infersTypes()) || used.stream().anyMatch(ProofEntry::inferring);
        boolean unconfirmed = !bySorts.isEmpty() || used.stream().anyMatch(ProofEntry::unconfirmed);
        CheckedTheorem result = new CheckedTheorem(statement.name(), results, upTo);
        if (home.equals(root)) {
            result = leaves.tested(statement.position(), result);
            if (unconfirmed) {
                modules.session.unconfirmed(statement.name(), bySorts);
            }
        }
        return new ProofEntry(home.module().spec().name(), statement.position(), result, uses, automatic, inferring,
                unconfirmed);
    }

    /** Returns the statements among the facts of a proof in a module, and tries those that are theorems. */
    private List<Use> uses(List<Fact> facts, AutomaticProofs user) {
        List<Use> uses = new ArrayList<>();
        for (Fact fact : facts) {
            Fact.Source source = fact.source();
            if (source != null && source.kind() == Fact.Kind.THEOREM) {
                uses.add(cited(source, user));
            } else if (source != null) {
                uses.add(new Use(source, Optional.empty(), Set.of()));
                rests.add(source.listed());
                if (source.kind() == Fact.Kind.ASSUMPTION) {
                    noteAssumption(fact, user.module());
                }
            }
        }
        return uses;
    }

    /** The root shares the assumptions of the modules that it extends, so these must be consistent together. */
    private void noteAssumption(Fact assumption, ModuleProofs user) {
        ModuleProofs whole = root.module();
        boolean shared = !whole.theorems().isEmpty() && whole.spec().extended().contains(user.spec().name());
        Optional<Fact> inRoot = whole.end().facts().stream()
                .filter(fact -> shared && Objects.equals(fact.source(), assumption.source())).findFirst();
        assumptions.computeIfAbsent(inRoot.isPresent() ? whole : user, key -> new LinkedHashSet<>())
                .add(inRoot.orElse(assumption));
    }

    /**
     * Tries a cited theorem in its own module. The root shares its constants and assumptions with a module that it
     * extends, and not with an instance. So only then may the proof infer types, or come from the root's invariant.
     */
    Use cited(Fact.Source source, AutomaticProofs user) {
        String name = source.position().module();
        boolean own = name.equals(user.module().spec().name());
        boolean inherited = !own && user.equals(root) && source.instance() == null
                && root.module().spec().extended().contains(name);
        Optional<AutomaticProofs> home = own ? Optional.of(user) : modules.named(name);
        Optional<ProofEntry> proof = home.flatMap(found ->
                entry(inherited && found.isAutomatic(source.position()) ? modules.extended(found) : found, source));
        if (inherited && proof.filter(ProofEntry::holds).isEmpty()) {
            Optional<ProofEntry> byInvariant = entry(root, source).filter(entry -> entry.result().isProved());
            proof = byInvariant.isPresent() ? byInvariant : proof;
        }
        Set<String> itself = Set.of(own && user.equals(root) ? source.name() : source.name() + " of " + name);
        return new Use(source, proof,
                proof.map(ProofEntry::result).filter(CheckedTheorem::isProved).map(CheckedTheorem::upTo)
                        .orElse(itself));
    }

    /** As in the libraries of TLAPS, a module X may state theorems that {@code X_proofs} states again and proves. */
    private Use inCompanion(ModuleProofs home, Fact.Source stated) {
        String name = home.spec().name();
        Function<String, Use> because = why -> new Use(stated, Optional.empty(),
                Set.of(stated.name() + " of " + name + " (" + name + COMPANION + " " + why + ")"));
        AutomaticProofs companion;
        try {
            companion = modules.named(name + COMPANION).orElseThrow();
        } catch (UnusableInputException e) {
            return because.apply("does not parse");
        }
        if (companion.equals(root)) {
            return because.apply("cites it instead of its own theorem");
        }
        return companion.module().theorems().values().stream().map(Walk.Theorem::source)
                .filter(proved -> proved.name().equals(stated.name())).findFirst()
                .map(proved -> Restatement.difference(stated, home.end(), proved, companion.module().end()).map(because)
                        .orElseGet(() -> cited(proved, companion)))
                .orElseGet(() -> because.apply("has no such theorem"));
    }

    /** Another module is read as it is written, so its proofs say nothing about a replaced definition. */
    private boolean mayBeReplaced(AutomaticProofs home, Walk.Theorem theorem) {
        Set<String> replaced = modules.options.replaced().keySet();
        if (replaced.isEmpty()) {
            return false;
        }
        List<Term> formulas = theorem.leaves().stream()
                .flatMap(leaf -> leaf.from(leaf.allFacts(), Set.of()).formulas().stream()).toList();
        return home.isAutomatic(theorem.source().position()) || theorem.leaves().stream().anyMatch(Leaf::omitted)
                || Leaf.reached(formulas, name -> true).stream()
                        .anyMatch(name -> name.symbol() instanceof Definition used
                        && replaced.stream().anyMatch(key -> ("!" + key).endsWith("!" + used.source().name())));
    }
}
