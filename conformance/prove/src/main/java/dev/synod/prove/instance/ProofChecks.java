package dev.synod.prove.instance;

import dev.synod.engine.model.ModuleSource;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.Module;
import dev.synod.spec.Operator;
import dev.synod.spec.Specification;
import dev.synod.spec.Unit;
import dev.synod.spec.checks.ModuleChecks;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Checks the modules of a proof, and whether an evaluator would give their operators another meaning. */
@NullMarked
public final class ProofChecks {
    private ProofChecks() {
    }

    /** Returns the findings of {@link ModuleChecks}, and warnings of Java overrides, of slips in theorems, and of equal choices. */
    public static List<Finding> of(ResolvedSpec spec, Path module, List<Path> library, boolean fairness) {
        List<Finding> found = new ArrayList<>(ModuleChecks.of(spec, module, library, fairness));
        for (Path entry : library) {
            if (ModuleSource.of(module, List.of(entry)).hasJavaOverrides(spec)) {
                found.add(Finding.of(FindingKind.UNUSED_JAVA_OVERRIDE, Place.of(spec.name() + ".tla"),
                        "the proof is about the TLA+ definitions, not about the Java overrides in " + entry,
                        "Make sure that they agree, because the other tools run the overrides"));
            }
        }
        found.addAll(equalChoices(spec));
        found.addAll(TheoremSlips.in(spec));
        return found;
    }

    /** SANY only warns of a variable that two extended modules declare. TLC takes it for one, and a proof for two. */
    public static List<Finding> repeatedVariables(Specification syntax) {
        List<Unit.Declaration> variables = syntax.modules().values().stream()
                .flatMap(module -> module.units(Unit.Declaration.class))
                .filter(unit -> unit.declaration() == Operator.Declaration.VARIABLE).toList();
        List<Finding> found = new ArrayList<>();
        for (Module module : syntax.modules().values()) {
            for (String name : variables.stream().map(unit -> unit.parameter().name()).distinct().toList()) {
                List<String> homes = module.extendedModules().stream().flatMap(each -> syntax.find(each, name).stream())
                        .filter(meaning -> variables.contains(meaning.unit())).map(Specification.Meaning::module)
                        .distinct().toList();
                if (homes.size() > 1) {
                    found.add(Finding.of(FindingKind.AMBIGUOUS_NAME, Place.of(module.name() + ".tla"),
                            "the variable " + name + " is declared in " + String.join(" and in ", homes),
                            "Declare it in one module, and extend that in the others"));
                }
            }
        }
        return found;
    }

    /** TLC cannot evaluate a CHOOSE without a set, so a configuration gives each such definition a model value of its own. */
    private static List<Finding> equalChoices(ResolvedSpec spec) {
        List<Definition> choices = spec.names().values().stream().filter(ProofChecks::isUnboundedChoice).map(Definition.class::cast)
                .sorted(Comparator.comparingInt((Definition choice) -> choice.position().line()).thenComparing(Definition::name)).toList();
        List<Finding> found = new ArrayList<>();
        for (int i = 0; i < choices.size(); i++) {
            Definition later = choices.get(i);
            choices.subList(0, i).stream()
                    .filter(first -> !first.source().name().equals(later.source().name()) && Exprs.same(first.body(), later.body()))
                    .findFirst().ifPresent(first -> found.add(Finding.of(FindingKind.EQUAL_CHOICES, Place.of(later.position()),
                            first.name() + " and " + later.name() + " are the same value in the proof, because they have the same CHOOSE, "
                                    + "but model values make them differ",
                            "If they should differ, exclude " + first.name() + " in the definition of " + later.name())));
        }
        return found;
    }

    private static boolean isUnboundedChoice(Symbol symbol) {
        return symbol instanceof Definition definition && definition.arity() == 0 && !definition.source().builtIn()
                && definition.body() instanceof Expr.Bind choice && choice.binder() == Binder.CHOOSE
                && choice.ranges().get(0).set() == null;
    }
}
