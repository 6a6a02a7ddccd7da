package dev.synod.prove.obligations.induction;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Operator;
import dev.synod.spec.Specification;
import dev.synod.spec.Unit;
import dev.synod.tlc.UnusableInputException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Names that mean one thing in a module and another, or nothing, in a module that extends it. The first are those of its LOCAL definitions.
 *
 * <p>A proof unfolds definitions, and so brings formulas of one module into another. If {@code Spec == Init /\ ...} came from a module with
 * an {@code Init} of its own, a proof would be about the wrong one.
 */
public final class Homonyms {
    private final Specification specification;
    /** The names that mean something in an extended module, and nothing in the specification's own. */
    private final Set<String> elsewhere = new HashSet<>();

    /**
     * Looks for such names in all modules that the specification extends.
     *
     * @throws UnusableInputException if one of them means something else in the specification's own module
     */
    public Homonyms(Specification specification) {
        this.specification = specification;
        String root = specification.root();
        for (String module : ProofModule.extended(specification, root, new LinkedHashSet<>())) {
            if (!module.equals(root) && !specification.standard().contains(module)) {
                names(module).forEach(name -> {
                    Optional<Specification.Meaning> there = specification.find(module, name);
                    Optional<Specification.Meaning> here = specification.find(root, name);
                    if (there.isPresent() && here.isEmpty()) {
                        elsewhere.add(name);
                    } else if (there.isPresent() && !isSame(there.get(), here.get())) {
                        throw new UnusableInputException(root, name + ", which means one thing in " + module + " and another here",
                                "names that a proof cannot confuse", "rename one of them");
                    }
                });
            }
        }
    }

    /** Returns a specification in which no name of its own module means something else in one that this extends; throws as above if one does. */
    static Specification refused(Specification specification) {
        return new Homonyms(specification).specification;
    }

    private Set<String> names(String module) {
        Set<String> names = new LinkedHashSet<>();
        specification.modules().get(module).units().stream().filter(u -> !(u instanceof Unit.Nested)).flatMap(u -> u.parts().stream())
                .flatMap(Formula::all).forEach(f -> {
                    if (f instanceof Formula.Apply a && !(a.operator() instanceof Builtin) && !(a.operator() instanceof Operator.Bound)) {
                        names.add(a.operator().symbol());
                    } else if (f instanceof Formula.OperatorArgument a) {
                        names.add(a.operator().symbol());
                    }
                });
        return names;
    }

    /** What comes from a standard module is the same, whichever way it comes. */
    private boolean isSame(Specification.Meaning one, Specification.Meaning other) {
        return one.equals(other) || one.module().equals(other.module()) && one.unit().equals(other.unit())
                && specification.standard().contains(one.module());
    }

    /** Returns whether a name, which nothing has here, means something in an extended module. */
    public boolean isElsewhere(String name) {
        return elsewhere.contains(name);
    }

    /** Returns whether a name means something, here or in an extended module. A new name must not. */
    public boolean isTaken(String name) {
        return isElsewhere(name) || specification.find(specification.root(), name).isPresent();
    }
}
