package dev.synod.prove.language;

import dev.synod.prove.Claim;
import dev.synod.prove.Entailment;
import dev.synod.prove.language.Context.Known;
import dev.synod.spec.Binding;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.Operator;
import dev.synod.spec.Origin;
import dev.synod.spec.Parameter;
import dev.synod.spec.Proof;
import dev.synod.spec.Specification;
import dev.synod.spec.Statement;
import dev.synod.spec.Substitution;
import dev.synod.spec.Unit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Goes through a proof and collects what its leaves claim.
 *
 * <p>Each step is reduced to two that are simple: to state something, which is then known, and to state that it suffices to show
 * something else.
 */
final class Walk {
    /** The module whose operators are orders to provers, such as which solver to ask. */
    static final String PRAGMAS = "TLAPS";

    /** The pragmas that stand for inference rules about other states, and do not only choose a solver. */
    private static final Pattern RULES = Pattern.compile("PTL|LS4|.*ENABLED.*|.*Cdot.*");

    private final Specification specification;
    private final Entailment entailment;
    private final List<Leaf> leaves = new ArrayList<>();

    Walk(Specification specification, Entailment entailment) {
        this.specification = specification;
        this.entailment = entailment;
    }

    /** Returns what was collected since it was asked for the last time. */
    List<Leaf> leaves() {
        List<Leaf> all = List.copyOf(leaves);
        leaves.clear();
        return all;
    }

    /** Returns the names of all definitions in a module, or in all that are not standard. */
    static Set<String> definitions(Specification specification, String only) {
        Set<String> all = new HashSet<>();
        specification.modules().values().stream().filter(m -> only == null ? !specification.standard().contains(m.name()) : m.name().equals(only))
                .forEach(m -> m.units().forEach(u -> {
                    u.named().filter(n -> u instanceof Unit.Definition).ifPresent(all::add);
                    if (u instanceof Unit.Instance instance && instance.name().isPresent()) {
                        definitions(specification, instance.module()).forEach(d -> all.add(instance.name().get() + "!" + d));
                    }
                }));
        return all;
    }

    // Proofs

    /** Collects the leaves of a proof. */
    void prove(Proof proof, Context context, Formula goal, String step, Origin place) {
        if (proof == null) {
            leaves.add(new Leaf(step, "", place, context, List.of(), Set.of(), goal, "There is no proof yet", true));
        } else if (proof instanceof Proof.Omitted) {
            leaves.add(new Leaf(step, "", proof.origin(), context, List.of(), Set.of(), goal, "The proof is OMITTED", true));
        } else if (proof instanceof Proof.Obvious) {
            claim(step, "", proof.origin(), context, usable(context), goal);
        } else if (proof instanceof Proof.By by) {
            by(by, context, goal, step);
        } else {
            steps((Proof.Steps) proof, context, goal);
        }
    }

    private static List<Known> usable(Context context) {
        return context.facts().stream().filter(Known::usable).toList();
    }

    private void claim(String step, String what, Origin place, Context context, List<Known> used, Formula goal) {
        leaves.add(new Leaf(step, what, place, context, used, context.definitions(), goal, "", false));
    }

    private void refuse(String step, Origin place, Context context, Formula goal, String why) {
        leaves.add(new Leaf(step, "", place, context, List.of(), Set.of(), goal, why, false));
    }

    private void by(Proof.By by, Context context, Formula goal, String step) {
        Context open = defined(by.evidence(), context, true);
        List<Known> cited = cited(by.evidence(), open, step, by.origin());
        if (cited == null) {
            return;
        }
        List<Known> used = new ArrayList<>(by.evidence().only() ? usable(open).stream().filter(Walk::isDomain).toList() : usable(open));
        cited.stream().filter(c -> !used.contains(c)).forEach(used::add);
        claim(step, "", by.origin(), open, used, goal);
    }

    /** Returns whether a fact says that a new name is an element of its set; that is known as long as the name is. */
    private static boolean isDomain(Known fact) {
        return fact.formula() instanceof Formula.Apply in && in.operator() == Builtin.IN
                && in.arguments().get(0) instanceof Formula.Apply name && name.arguments().isEmpty();
    }

    /** Returns what is named behind BY or USE; null if something of that is not known here. */
    private List<Known> cited(Proof.Evidence evidence, Context context, String step, Origin place) {
        List<Known> all = new ArrayList<>();
        for (Statement fact : evidence.facts()) {
            if (fact instanceof Formula.Apply name && name.operator() instanceof Operator.Stated stated) {
                List<Known> named = context.facts().stream().filter(f -> f.label().equals(stated.name())).toList();
                if (named.isEmpty()) {
                    refuse(step, place, context, null, stated.name() + " is not known here: " + (stated.name().contains("!")
                            ? "what an instance states is not taken over" : "only what was stated before, in this proof or around it, is"));
                    return null;
                }
                all.addAll(named);
            } else if (isPragma(fact)) {
                String rule = ((Formula.Apply) fact).operator().symbol();
                if (RULES.matcher(rule).matches()) {
                    all.add(Known.opaque(rule, true));
                }
            } else {
                Optional<Formula> formula = Substitution.formula(read(context, fact));
                if (formula.isEmpty()) {
                    refuse(step, place, context, null, "A fact that no formula says is not understood here");
                    return null;
                }
                all.add(supported(formula.get(), context, step));
            }
        }
        for (String module : evidence.modules()) {
            all.addAll(context.facts().stream().filter(f -> f.source().endsWith(" of " + module)).toList());
        }
        return all;
    }

    private boolean isPragma(Statement fact) {
        return fact instanceof Formula.Apply name && specification.find(specification.root(), name.operator().symbol())
                .filter(m -> m.module().equals(PRAGMAS)).isPresent();
    }

    /** Returns a formula that a step cites as a fact. It must be known, or follow from all that is. */
    private Known supported(Formula formula, Context context, String step) {
        for (Known known : context.facts()) {
            if (formula.equals(known.formula())) {
                return known;
            }
        }
        claim(step, "the fact that it cites", formula.origin(), context, context.facts(), formula);
        return new Known("", formula, true, !context.timed(), "");
    }

    private Context defined(Proof.Evidence evidence, Context context, boolean usable) {
        Set<String> names = new HashSet<>(evidence.definitions());
        evidence.definitionModules().forEach(m -> names.addAll(definitions(specification, m)));
        return context.using(names, usable);
    }

    /** Returns what is known after USE or HIDE. */
    Context used(Unit.Use use, Context context, String step) {
        Context then = defined(use.evidence(), context, !use.hide());
        if (use.hide()) {
            Set<Formula> formulas = new HashSet<>(use.evidence().parts());
            Set<String> labels = new HashSet<>();
            use.evidence().parts().forEach(f -> {
                if (f instanceof Formula.Apply name && name.operator() instanceof Operator.Stated stated) {
                    labels.add(stated.name());
                }
            });
            return then.usable(f -> labels.contains(f.label()) || formulas.contains(f.formula()), false);
        }
        List<Known> cited = cited(use.evidence(), then, step, use.origin());
        for (Known fact : cited == null ? List.of(Known.opaque("what the USE at " + use.origin() + " cites", true)) : cited) {
            then = then.facts().contains(fact) ? then.usable(fact::equals, true) : then.with(fact);
        }
        return then;
    }

    // Formulas of the text

    /** Returns a formula in which names of the proof are constants, and references to parts of others are what they mean. */
    private static Formula read(Context context, Formula formula) {
        Map<String, Formula> names = new HashMap<>();
        context.names().forEach(n -> {
            if (n instanceof Claim.Any any && any.declared().declaration() == Operator.Declaration.CONSTANT
                    && any.declared().parameter().arity() == 0) {
                names.put(any.declared().parameter().name(), Substitution.name(any.declared().parameter().name()));
            }
        });
        return Substitution.of(names, formula);
    }

    static Statement read(Context context, Statement statement) {
        if (statement instanceof Formula formula) {
            return read(context, formula);
        }
        Statement.Sequent sequent = (Statement.Sequent) statement;
        return new Statement.Sequent(sequent.boxed(), sequent.assumptions().stream().<Statement.Assumption>map(a -> a instanceof Statement.New known
                ? new Statement.New(known.declaration(), known.parameter(), known.set().map(s -> read(context, s)), known.origin())
                : new Statement.Given(read(context, ((Statement.Given) a).statement()))).toList(), read(context, sequent.goal()),
                sequent.origin());
    }

    static Formula goal(Statement statement) {
        return statement instanceof Formula formula ? formula : ((Statement.Sequent) statement).goal();
    }

    // Steps

    /** What is known, and what is to be shown. */
    private record Now(Context context, Formula goal) {}

    private void steps(Proof.Steps proof, Context before, Formula goal) {
        Now now = new Now(before, goal);
        for (Proof.Step step : proof.steps()) {
            now = step(step, now);
            if (now == null) {
                return;
            }
        }
    }

    /** Returns what is known after a step; null if it was the last one, or what it states could not be read. */
    private Now step(Proof.Step step, Now now) {
        Context context = now.context();
        boolean usable = !Context.isNamed(step.name());
        Proof proof = step.proof().orElse(null);
        if (step.claim() instanceof Proof.Qed) {
            prove(proof, context, now.goal(), step.name(), step.origin());
            return null;
        } else if (step.claim() instanceof Proof.Define define) {
            return defined(define, step, now);
        } else if (step.claim() instanceof Proof.InCase chosen) {
            Formula condition = read(context, chosen.condition());
            return stated(step, new Statement.Sequent(false, List.of(new Statement.Given(condition)), now.goal(), step.origin()), now);
        } else if (step.claim() instanceof Proof.Assert stated && !stated.suffices()) {
            return stated(step, read(context, stated.statement()), now);
        } else if (step.claim() instanceof Proof.Assert stated) {
            Statement statement = read(context, stated.statement());
            if (isBoxed(statement) || Substitution.formula(statement).isEmpty()) {
                return refused(step, now, "It suffices to show something about operators or behaviours, which is not understood here");
            }
            prove(proof, context.stating(step.name(), statement, true), now.goal(), step.name(), step.origin());
            return new Now(context.assumingAll(step.name(), statement, usable), goal(statement));
        } else if (step.claim() instanceof Proof.Pick pick) {
            return picked(step, pick, now);
        } else if (step.claim() instanceof Proof.Have have) {
            return had(step, have, now);
        } else if (step.claim() instanceof Proof.Take take) {
            return taken(step, take, now);
        }
        return witnessed(step, (Proof.Witness) step.claim(), now);
    }

    private static boolean isBoxed(Statement statement) {
        return statement instanceof Statement.Sequent sequent && sequent.boxed();
    }

    private Now refused(Proof.Step step, Now now, String why) {
        refuse(step.name(), step.origin(), now.context(), now.goal(), why + ". The steps after it were not checked either");
        return null;
    }

    private Now stated(Proof.Step step, Statement statement, Now now) {
        if (isBoxed(statement)) {
            return refused(step, now, "A []ASSUME is not understood here");
        }
        boolean usable = !Context.isNamed(step.name());
        prove(step.proof().orElse(null), now.context().assumingAll(step.name(), statement, usable), goal(statement), step.name(),
                step.origin());
        return new Now(now.context().stating(step.name(), statement, usable), now.goal());
    }

    private Now defined(Proof.Define define, Proof.Step step, Now now) {
        Context context = now.context();
        for (Unit unit : define.units()) {
            if (unit instanceof Unit.Use use) {
                context = used(use, context, step.name());
            } else if (unit instanceof Unit.OperatorDefinition d) {
                context = context.defining(new Unit.OperatorDefinition(d.name(), d.parameters(), read(context, d.body()), d.local(),
                        d.origin()));
            } else if (unit instanceof Unit.FunctionDefinition d) {
                Context outside = context;
                context = context.defining(new Unit.FunctionDefinition(d.name(), d.bindings().stream().map(b -> new Binding(b.names(),
                        b.tuple(), b.set().map(s -> read(outside, s)))).toList(), read(context, d.body()), d.local(), d.origin()));
            } else {
                return refused(step, now, "An INSTANCE within a proof is not understood here");
            }
        }
        return new Now(context, now.goal());
    }

    private Now picked(Proof.Step step, Proof.Pick pick, Now now) {
        if (pick.bindings().stream().anyMatch(Binding::tuple)) {
            return refused(step, now, "PICK of a tuple is not understood here");
        }
        Context context = now.context();
        List<Binding> bindings = pick.bindings().stream().map(b -> new Binding(b.names(), false, b.set().map(s -> read(context, s)))).toList();
        Formula property = read(context, pick.property());
        Origin at = pick.property().origin();
        prove(step.proof().orElse(null), context, new Formula.Bind(Binder.EXISTS, bindings, property, unknown(at)), step.name(), step.origin());
        Context then = context;
        for (Binding binding : bindings) {
            for (String name : binding.names()) {
                then = then.declaring(step.name(), constant(name, binding.set(), step.origin()));
            }
        }
        return new Now(then.assuming(step.name(), read(then, property), !Context.isNamed(step.name())), now.goal());
    }

    private static Statement.New constant(String name, Optional<Formula> set, Origin at) {
        return new Statement.New(Operator.Declaration.CONSTANT, new Parameter(name, 0), set, at);
    }

    private static Origin unknown(Origin at) {
        return new Origin(at.module(), at.beginLine(), at.beginColumn(), at.endLine(), at.endColumn(), Origin.Level.UNKNOWN, null);
    }

    private Formula exposed(Now now) {
        Set<String> everything = new HashSet<>(definitions(specification, null));
        now.context().names().forEach(n -> {
            if (n instanceof Claim.Local local) {
                everything.add(local.definition().name());
            }
        });
        return entailment.exposed(now.context().claim(List.of(), now.goal(), everything));
    }

    private Now had(Proof.Step step, Proof.Have have, Now now) {
        if (!(exposed(now) instanceof Formula.Apply implies) || implies.operator() != Builtin.IMPLIES) {
            return refused(step, now, "HAVE is for a goal that is an implication, and this one is not");
        }
        Formula premise = read(now.context(), have.premise());
        Formula given = implies.arguments().get(0);
        if (!premise.equals(given)) {
            List<Known> from = new ArrayList<>(usable(now.context()));
            from.add(new Known("the goal's premise", given, true, false, ""));
            claim(step.name(), "what HAVE assumes, from what the goal assumes", have.premise().origin(), now.context(), from, premise);
        }
        return new Now(now.context().assuming(step.name(), premise, !Context.isNamed(step.name())), implies.arguments().get(1));
    }

    /** One bound name with the set that it ranges over. */
    private record One(String name, Optional<Formula> set) {}

    private static List<One> each(List<Binding> bindings) {
        return bindings.stream().flatMap(b -> b.names().stream().map(n -> new One(n, b.set()))).toList();
    }

    private static Formula rest(Binder binder, List<One> names, Formula body, Origin at) {
        return names.isEmpty() ? body : new Formula.Bind(binder, names.stream().map(n -> new Binding(List.of(n.name()), false, n.set())).toList(),
                body, at);
    }

    private Now taken(Proof.Step step, Proof.Take take, Now now) {
        if (take.bindings().stream().anyMatch(Binding::tuple)) {
            return refused(step, now, "TAKE of a tuple is not understood here");
        }
        Now then = now;
        for (One wanted : each(take.bindings())) {
            if (!(exposed(then) instanceof Formula.Bind all) || all.binder() != Binder.FOR_ALL || all.bindings().get(0).tuple()) {
                return refused(step, then, "TAKE is for a goal that begins with \\A, and this one does not");
            }
            List<One> bound = each(all.bindings());
            Optional<Formula> set = wanted.set().map(s -> read(now.context(), s));
            if (set.isPresent() != bound.get(0).set().isPresent()) {
                return refused(step, then, "TAKE " + wanted.name() + " must name a set if and only if the goal does");
            } else if (set.isPresent() && !set.equals(bound.get(0).set())) {
                claim(step.name(), "that all values of the goal's " + bound.get(0).name() + " are taken", step.origin(), then.context(),
                        usable(then.context()), new Formula.Apply(Builtin.SUBSET_OF, List.of(bound.get(0).set().get(), set.get()),
                                unknown(step.origin())));
            }
            Formula body = rest(Binder.FOR_ALL, bound.subList(1, bound.size()), all.body(), all.origin());
            then = new Now(then.context().declaring(step.name(), constant(wanted.name(), set, step.origin())),
                    Substitution.of(Map.of(bound.get(0).name(), Substitution.name(wanted.name())), body));
        }
        return then;
    }

    private Now witnessed(Proof.Step step, Proof.Witness witness, Now now) {
        Now then = now;
        for (Formula text : witness.witnesses()) {
            if (!(exposed(then) instanceof Formula.Bind some) || some.binder() != Binder.EXISTS || some.bindings().get(0).tuple()) {
                return refused(step, then, "WITNESS is for a goal that begins with \\E, and this one does not");
            }
            List<One> bound = each(some.bindings());
            Formula value = read(now.context(), text);
            Optional<Formula> set = bound.get(0).set();
            if (set.isPresent()) {
                if (!(value instanceof Formula.Apply in) || in.operator() != Builtin.IN) {
                    return refused(step, then, "WITNESS must say that the value is an element of the goal's set, as in WITNESS e \\in S");
                }
                value = in.arguments().get(0);
                Formula element = new Formula.Apply(Builtin.IN, List.of(value, set.get()), unknown(text.origin()));
                claim(step.name(), "that the witness is an element of the goal's set", text.origin(), then.context(),
                        usable(then.context()), element);
                then = new Now(then.context().stating(step.name(), element, true), then.goal());
            }
            Formula body = rest(Binder.EXISTS, bound.subList(1, bound.size()), some.body(), some.origin());
            if (value.origin().level() == Origin.Level.CONSTANT) {
                then = new Now(then.context(), Substitution.of(Map.of(bound.get(0).name(), value), body));
            } else {
                // What depends on the state may not be put where the next state is spoken of. So its value now gets a name.
                String name = unwritten(bound.get(0).name(), then.context());
                Context named = then.context().declaring(step.name(), constant(name, Optional.empty(), step.origin()))
                        .assuming(step.name(), new Formula.Apply(Builtin.EQUAL, List.of(Substitution.name(name), value), unknown(text.origin())),
                                true);
                then = new Now(named, Substitution.of(Map.of(bound.get(0).name(), Substitution.name(name)), body));
            }
        }
        return then;
    }

    /** Returns a name that nothing else has here, and that no later step can give to anything, since it is none that TLA+ allows. */
    private static String unwritten(String wanted, Context context) {
        String name = wanted + " now";
        while (context.names().stream().map(Claim.Name::called).anyMatch(name::equals)) {
            name += " too";
        }
        return name;
    }
}
