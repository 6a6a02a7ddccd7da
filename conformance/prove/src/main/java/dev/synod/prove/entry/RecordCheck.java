package dev.synod.prove.entry;

import dev.synod.prove.obligations.Fact;
import dev.synod.spec.Formula;
import dev.synod.spec.Module;
import dev.synod.spec.Origin;
import dev.synod.spec.Specification;
import dev.synod.spec.Unit;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Position;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Checks the record before any verdict leaves the prover. The kernel shows that a leaf follows from its facts; this
 * shows that those facts may be used. It takes the statements from the parser's tree, and not from the resolved form
 * that the record was made from.
 */
@NullMarked
final class RecordCheck {
    private final Map<String, Specification> trees = new HashMap<>();
    private final Set<String> listed;
    private final Set<ProofEntry> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<String> faults = new LinkedHashSet<>();

    /** Checks that each module name has one text, given all that was read and what the report lists as trusted. */
    RecordCheck(List<ModuleProofs> modules, Set<String> listed) {
        this.listed = listed;
        Map<String, List<String>> texts = new HashMap<>();
        for (ModuleProofs module : modules) {
            trees.put(module.syntax().root(), module.syntax());
            module.spec().sources().forEach((name,
                    text) -> require(text.equals(texts.computeIfAbsent(name, key -> text)),
                    "Two different modules are called " + name + ". Rename one"));
        }
    }

    /** Checks that each theorem of a module has one verdict. A hint has none, so no proof can use it. */
    RecordCheck covering(Module module, List<ProofEntry> results, List<Position> hints) {
        for (Unit.Theorem theorem : module.units(Unit.Theorem.class).toList()) {
            long verdicts = results.stream().filter(entry -> isAt(theorem, entry.position())).count();
            boolean isHint = theorem.proof().isPresent() && hints.stream().anyMatch(hint -> isAt(theorem, hint));
            require(verdicts == (isHint ? 0 : 1), "The theorem at " + theorem.origin() + " has no verdict of its own");
        }
        return this;
    }

    /** Checks those of some results that claim to hold, with all that they use, and returns every fault. */
    List<String> faults(List<ProofEntry> results) {
        results.stream().filter(ProofEntry::holds).forEach(this::check);
        return List.copyOf(faults);
    }

    private void check(ProofEntry entry) {
        if (!visited.add(entry)) {
            return;
        }
        String name = entry.result().name();
        require(units(entry.module()).anyMatch(unit -> isAt(unit, entry.position())
                && unit.named().orElse(name).equals(name)), name + " is not a statement of " + entry.module());
        for (ProofEntry.Use use : entry.uses()) {
            Fact.Source cited = use.source();
            String citation = name + " uses " + cited.name() + " of " + cited.position().module();
            // An induction proves its theorems together, from all assumptions and from what any of them cites.
            require(entry.automatic() || isEarlier(cited.position(), entry.position()),
                    citation + ", which comes later");
            if (cited.kind() == Fact.Kind.THEOREM) {
                checkTheorem(entry, use, citation);
            } else {
                require(listed.contains(cited.listed()), citation + ", which the report does not list");
                require(cited.kind() == Fact.Kind.LIBRARY || isAssumed(entry, cited),
                        citation + ", which is not an assumption of " + entry.module());
            }
        }
    }

    private void checkTheorem(ProofEntry user, ProofEntry.Use use, String citation) {
        ProofEntry proof = use.proof().filter(ProofEntry::holds)
                .filter(found -> found.position().equals(use.source().position())).orElse(null);
        if (proof == null) {
            faults.add(citation + ", which is not proved");
            return;
        }
        check(proof);
        List<Formula> needed = assumptions(proof.module());
        Definition instance = use.source().instance();
        // The theorem of an instance has a premise for each assumption of its own module, and for nothing inferred.
        boolean met = instance == null ? assumptions(user.module()).containsAll(needed)
                : proof.module().equals(proof.position().module()) && !proof.inferring()
                        && instance.premises().size() >= needed.size();
        require(met || isClosed(units(proof.module())),
                citation + " without the assumptions under which " + proof.module() + " proves it");
    }

    /** The assumption of an instance is its own premise. That of an inner module is no unit of any file. */
    private boolean isAssumed(ProofEntry user, Fact.Source cited) {
        Definition copy = cited.instance();
        if (copy != null && copy.premises().stream().anyMatch(premise -> Exprs.same(premise, copy.body()))) {
            return true;
        }
        Predicate<Unit> isIt = unit -> unit instanceof Unit.Assumption && isAt(unit, cited.position());
        List<Unit> home = units(tree(user.module()), cited.position().module()).toList();
        boolean needsNothing = copy != null || isClosed(home.stream());
        return (needsNothing ? home.stream() : units(user.module())).anyMatch(isIt);
    }

    /** The assumptions of a module without parameters mean the same everywhere: they are axioms, and are listed. */
    private static boolean isClosed(Stream<Unit> units) {
        return units.noneMatch(Unit.Declaration.class::isInstance);
    }

    private List<Formula> assumptions(String module) {
        return units(module).filter(Unit.Assumption.class::isInstance).flatMap(unit -> unit.parts().stream()).distinct()
                .toList();
    }

    private Specification tree(String module) {
        return Objects.requireNonNull(trees.get(module));
    }

    private Stream<Unit> units(String module) {
        return units(tree(module), module);
    }

    /** Returns the units of a module and of those that it extends. */
    private static Stream<Unit> units(Specification tree, String name) {
        return Stream.ofNullable(tree.modules().get(name)).flatMap(module -> Stream.concat(module.units().stream(),
                module.extendedModules().stream().flatMap(extended -> units(tree, extended))));
    }

    private static boolean isAt(Unit unit, Position at) {
        Origin origin = unit.origin();
        return origin.module().equals(at.module()) && origin.beginLine() == at.line()
                && origin.beginColumn() == at.column();
    }

    /** Modules need no order, since an entry can only refer to entries that were made before it. */
    private static boolean isEarlier(Position cited, Position user) {
        return !cited.module().equals(user.module())
                || (cited.line() == user.line() ? cited.column() < user.column() : cited.line() < user.line());
    }

    private void require(boolean condition, String fault) {
        if (!condition) {
            faults.add(fault);
        }
    }
}
