package dev.synod.prove.language;

import dev.synod.prove.Claim;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Operator;
import dev.synod.spec.Origin;
import dev.synod.spec.Statement;
import dev.synod.spec.Substitution;
import dev.synod.spec.Unit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What is known at a place in a proof, and what of it may be used without being named.
 *
 * <p>A context never changes: a step makes another one of it, for its own proof or for the steps that follow. So nothing can get
 * out of a proof but what its step states.
 *
 * @param names       what was declared and defined in the proof, in order
 * @param facts       what is known
 * @param definitions the names whose definitions may be used
 * @param timed       whether something was assumed that need not be true in every state; what follows from it need not, either
 */
record Context(List<Claim.Name> names, List<Known> facts, Set<String> definitions, boolean timed) {
    Context {
        names = List.copyOf(names);
        facts = List.copyOf(facts);
        definitions = Set.copyOf(definitions);
    }

    /**
     * A fact.
     *
     * @param label   the name of the step, theorem or assumption that states it; empty if it has none
     * @param formula what is true; null if there is no formula that says it
     * @param usable  whether it may be used without being named
     * @param always  whether it is true in every state
     * @param source  the theorem or assumption of a module that states it, so that it counts only as far as that is proved; empty
     *                for what the proof itself states
     */
    record Known(String label, Formula formula, boolean usable, boolean always, String source) {
        Known usable(boolean is) {
            return new Known(label, formula, is, always, source);
        }

        /** Returns a fact that has no formula. Nothing follows from it, and a leaf that uses it cannot be refuted. */
        static Known opaque(String label, boolean usable) {
            return new Known(label, null, usable, false, "");
        }

        /** Returns whether the solver is not told this fact. */
        boolean isDropped() {
            return formula == null || formula.origin().level() == Origin.Level.TEMPORAL;
        }

        Claim.Fact fact() {
            return new Claim.Fact(label, formula);
        }
    }

    static final Context EMPTY = new Context(List.of(), List.of(), Set.of(), false);

    /** Returns whether a step has a name by which it can be cited. What one without says may always be used. */
    static boolean isNamed(String step) {
        return !step.isEmpty() && !step.endsWith(">");
    }

    /** Returns this context with one more fact, which follows from what is known here. */
    Context stating(String label, Statement statement, boolean usable) {
        return with(new Known(label, Substitution.formula(statement).orElse(null), usable, !timed, ""));
    }

    Context with(Known fact) {
        List<Known> all = new ArrayList<>(facts);
        all.add(fact);
        return new Context(names, all, definitions, timed);
    }

    /** Returns this context with an assumption, which need not follow from anything. */
    Context assuming(String label, Formula formula, boolean usable) {
        Context then = new Context(names, facts, definitions, timed || formula.origin().level() != Origin.Level.CONSTANT);
        return then.with(new Known(label, formula, usable, !then.timed, ""));
    }

    /** Returns this context with a name of which nothing else is known than that it is in its set. */
    Context declaring(String label, Statement.New declared) {
        List<Claim.Name> all = new ArrayList<>(names);
        all.add(new Claim.Any(declared));
        boolean constant = declared.declaration() == Operator.Declaration.CONSTANT;
        Context then = new Context(all, facts, definitions, timed || !constant);
        // That a name is in its set may always be used.
        return declared.set().isEmpty() ? then : then.assuming(label, new Formula.Apply(Builtin.IN,
                List.of(name(declared), declared.set().get()), at(declared, constant)), true);
    }

    private static Origin at(Statement.New declared, boolean constant) {
        Origin set = declared.set().orElseThrow().origin();
        return constant ? set : new Origin(set.module(), set.beginLine(), set.beginColumn(), set.endLine(), set.endColumn(),
                Origin.Level.UNKNOWN, null);
    }

    private static Formula name(Statement.New declared) {
        return declared.declaration() == Operator.Declaration.CONSTANT ? Substitution.name(declared.parameter().name())
                : new Formula.Apply(new Operator.Declared(declared.declaration(), declared.parameter().name()), List.of(),
                        declared.origin());
    }

    /** Returns this context with all that a sequent assumes. */
    Context assumingAll(String label, Statement statement, boolean usable) {
        Context then = this;
        if (statement instanceof Statement.Sequent sequent) {
            for (Statement.Assumption assumption : sequent.assumptions()) {
                if (assumption instanceof Statement.New declared) {
                    then = then.declaring(label, declared);
                } else {
                    Optional<Formula> formula = Substitution.assumed(((Statement.Given) assumption).statement());
                    // What no formula says is not made use of.
                    then = formula.isPresent() ? then.assuming(label, formula.get(), usable)
                            : new Context(then.names, then.facts, then.definitions, true).with(Known.opaque(label, usable));
                }
            }
        }
        return then;
    }

    Context defining(Unit.Definition definition) {
        List<Claim.Name> all = new ArrayList<>(names);
        all.add(new Claim.Local(definition, true));
        return new Context(all, facts, definitions, timed).using(Set.of(definition.name()), true);
    }

    /** Returns this context with some definitions that may be used, or no longer. */
    Context using(Set<String> some, boolean usable) {
        Set<String> all = new HashSet<>(definitions);
        if (usable) {
            all.addAll(some);
        } else {
            all.removeAll(some);
        }
        return new Context(names, facts, all, timed);
    }

    /** Returns this context with some facts that may be used without being named, or no longer. */
    Context usable(Predicate<Known> which, boolean usable) {
        return new Context(names, facts.stream().map(f -> which.test(f) ? f.usable(usable) : f).toList(), definitions, timed);
    }

    /** Returns this context with a source for the facts that have none. */
    Context statedBy(String source) {
        return new Context(names, facts.stream().map(f -> f.source().isEmpty() ? new Known(f.label(), f.formula(), f.usable(), f.always(), source)
                : f).toList(), definitions, timed);
    }

    /** Returns what follows from some facts, with the names as they may be used here. */
    Claim claim(List<Known> from, Formula goal) {
        return claim(from, goal, definitions);
    }

    /** Returns this context with other definitions that may be used. */
    Claim claim(List<Known> from, Formula goal, Set<String> open) {
        return new Claim(names.stream().map(n -> n instanceof Claim.Local local
                ? new Claim.Local(local.definition(), open.contains(local.definition().name())) : n).toList(),
                from.stream().filter(f -> !f.isDropped()).map(Known::fact).toList(), goal, open);
    }
}
