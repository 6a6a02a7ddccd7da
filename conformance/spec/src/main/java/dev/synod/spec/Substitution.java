package dev.synod.spec;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces names in formulas by other formulas.
 *
 * <p>A name that is bound in the formula keeps its meaning: it is not replaced, and if something that is put in would fall under
 * it, the bound name gets another one. References to parts of definitions are replaced by what they mean.
 */
public final class Substitution {
    private final Map<String, Formula> values;
    /** The names that occur in the replacements. */
    private final Set<String> free = new HashSet<>();

    private Substitution(Map<String, Formula> values) {
        this.values = values;
        values.values().forEach(v -> symbols(v, true, free));
    }

    /**
     * Returns a formula with some names replaced by other formulas.
     *
     * @param values names of expressions, each with what takes its place
     */
    public static Formula of(Map<String, Formula> values, Formula formula) {
        return new Substitution(values).in(formula);
    }

    private List<Formula> in(List<Formula> formulas) {
        return formulas.stream().map(this::in).toList();
    }

    private Formula in(Formula f) {
        if (f instanceof Formula.Apply a) {
            return a.arguments().isEmpty() && !(a.operator() instanceof Builtin) && values.containsKey(a.operator().symbol())
                    ? values.get(a.operator().symbol()) : new Formula.Apply(operator(a.operator()), in(a.arguments()), a.origin());
        } else if (f instanceof Formula.OperatorArgument a) {
            return new Formula.OperatorArgument(operator(a.operator()), a.origin());
        } else if (f instanceof Formula.Bind b) {
            return bound(b);
        } else if (f instanceof Formula.Lambda l) {
            Renamed renamed = hiding(l.parameters().stream().map(Parameter::name).toList(), List.of(l.body()));
            return new Formula.Lambda(parameters(l.parameters(), renamed), renamed.inside().in(l.body()), l.origin());
        } else if (f instanceof Formula.FunctionApply a) {
            return new Formula.FunctionApply(in(a.function()), in(a.arguments()), a.origin());
        } else if (f instanceof Formula.RecordValue r) {
            return new Formula.RecordValue(fields(r.fields()), r.origin());
        } else if (f instanceof Formula.RecordSet r) {
            return new Formula.RecordSet(fields(r.fields()), r.origin());
        } else if (f instanceof Formula.Select s) {
            return new Formula.Select(in(s.record()), s.field(), s.origin());
        } else if (f instanceof Formula.Except e) {
            return new Formula.Except(in(e.function()), e.updates().stream()
                    .map(u -> new Formula.Update(in(u.path()), in(u.value()), u.origin())).toList(), e.origin());
        } else if (f instanceof Formula.Case c) {
            return new Formula.Case(c.arms().stream().map(a -> new Formula.Arm(a.condition().map(this::in), in(a.value()),
                    a.origin())).toList(), c.origin());
        } else if (f instanceof Formula.Let l) {
            Renamed renamed = hiding(l.definitions().stream().flatMap(d -> d.named().stream()).toList(), l.parts());
            return new Formula.Let(l.definitions().stream().map(d -> renamed.inside().in(d, renamed)).toList(),
                    renamed.inside().in(l.body()), l.origin());
        } else if (f instanceof Formula.Label l) {
            return l.body() instanceof Formula body ? in(body) : l;
        } else if (f instanceof Formula.Subexpression part && part.parts().isEmpty()
                && part.meaning().all().noneMatch(Formula.Instantiated.class::isInstance)) {
            return in(part.meaning());
        } else if (f instanceof Formula.Subexpression part) {
            return new Formula.Subexpression(part.selectors().stream().map(s -> new Formula.Selector(s.symbol(), in(s.arguments()))).toList(),
                    in(part.meaning()), part.origin());
        } else if (f instanceof Formula.Instantiated i) {
            return new Formula.Instantiated(i.module(), substitutions(i.substitutions()), i.body(), i.origin());
        }
        return f;
    }

    /** Returns the replacement of an operator that has arguments, which can only be another name. */
    private Operator operator(Operator operator) {
        return !(operator instanceof Builtin) && values.get(operator.symbol()) instanceof Formula.Apply other ? other.operator() : operator;
    }

    private List<Formula.Field> fields(List<Formula.Field> fields) {
        return fields.stream().map(f -> new Formula.Field(f.name(), in(f.value()), f.origin())).toList();
    }

    private Formula bound(Formula.Bind bind) {
        Renamed renamed = hiding(bind.bindings().stream().flatMap(b -> b.names().stream()).toList(), List.of(bind.body()));
        return new Formula.Bind(bind.binder(), bindings(bind.bindings(), renamed), renamed.inside().in(bind.body()), bind.origin());
    }

    private List<Binding> bindings(List<Binding> bindings, Renamed renamed) {
        return bindings.stream().map(b -> new Binding(b.names().stream().map(renamed::of).toList(), b.tuple(), b.set().map(this::in)))
                .toList();
    }

    private static List<Parameter> parameters(List<Parameter> parameters, Renamed renamed) {
        return parameters.stream().map(p -> new Parameter(renamed.of(p.name()), p.arity())).toList();
    }

    private Unit in(Unit unit, Renamed outer) {
        if (unit instanceof Unit.OperatorDefinition d) {
            Renamed renamed = hiding(d.parameters().stream().map(Parameter::name).toList(), d.parts());
            return new Unit.OperatorDefinition(outer.of(d.name()), parameters(d.parameters(), renamed), renamed.inside().in(d.body()),
                    d.local(), d.origin());
        } else if (unit instanceof Unit.FunctionDefinition d) {
            Renamed renamed = hiding(d.bindings().stream().flatMap(b -> b.names().stream()).toList(), d.parts());
            return new Unit.FunctionDefinition(outer.of(d.name()), bindings(d.bindings(), renamed), renamed.inside().in(d.body()),
                    d.local(), d.origin());
        } else if (unit instanceof Unit.Instance i) {
            Renamed renamed = hiding(i.parameters().stream().map(Parameter::name).toList(), i.parts());
            return new Unit.Instance(i.name(), parameters(i.parameters(), renamed), i.module(),
                    renamed.inside().substitutions(i.substitutions()), i.local(), i.origin());
        }
        return unit;
    }

    private List<Unit.Substitution> substitutions(List<Unit.Substitution> all) {
        return all.stream().map(s -> new Unit.Substitution(s.name(), in(s.value()))).toList();
    }

    /** The new names of bound names, and the substitution that applies where they are bound. */
    private record Renamed(Map<String, String> names, Substitution inside) {
        String of(String name) {
            return names.getOrDefault(name, name);
        }
    }

    /** Returns how to go on within formulas in which some names are bound. A new name for one of them is none that these formulas use. */
    private Renamed hiding(List<String> bound, List<Formula> within) {
        Map<String, Formula> inner = new HashMap<>(values);
        Map<String, String> names = new HashMap<>();
        Set<String> taken = new HashSet<>(free);
        taken.addAll(bound);
        within.forEach(f -> symbols(f, true, taken));
        bound.forEach(inner::remove);
        if (!inner.isEmpty()) {
            for (String name : bound) {
                if (free.contains(name)) {
                    String other = name;
                    while (taken.contains(other)) {
                        other += "_";
                    }
                    taken.add(other);
                    names.put(name, other);
                    inner.put(name, new Formula.Apply(new Operator.Bound(other), List.of(), constant()));
                }
            }
        }
        return new Renamed(names, new Substitution(inner));
    }

    /** Returns the names in a formula that nothing in it binds, also those in the parts of definitions to which it refers. */
    public static Set<String> names(Formula formula) {
        Set<String> names = new HashSet<>();
        symbols(formula, false, names);
        return names;
    }

    private static void symbols(Formula formula, boolean bound, Set<String> found) {
        formula.all().forEach(f -> {
            if (f instanceof Formula.Apply || f instanceof Formula.OperatorArgument) {
                Operator operator = f instanceof Formula.Apply a ? a.operator() : ((Formula.OperatorArgument) f).operator();
                if (bound || !(operator instanceof Operator.Bound)) {
                    found.add(operator.symbol());
                }
            } else if (f instanceof Formula.Subexpression part) {
                symbols(part.meaning(), bound, found);
            }
        });
    }

    private static Origin constant() {
        return new Origin("", 0, 0, 0, 0, Origin.Level.CONSTANT, null);
    }

    /** Returns a formula that is just a name, of which is only known that it is the same in every state. */
    public static Formula name(String name) {
        return new Formula.Apply(new Operator.Declared(Operator.Declaration.CONSTANT, name), List.of(), constant());
    }

    /**
     * Returns a sequent as one formula: for all that is new, the assumptions imply the goal.
     *
     * @return empty if something new in it is an operator, or depends on a state
     */
    public static Optional<Formula> formula(Statement statement) {
        if (statement instanceof Formula formula) {
            return Optional.of(formula);
        }
        Statement.Sequent sequent = (Statement.Sequent) statement;
        Formula all = sequent.goal();
        for (int i = sequent.assumptions().size() - 1; i >= 0; i--) {
            Statement.Assumption assumption = sequent.assumptions().get(i);
            if (assumption instanceof Statement.New known) {
                if (known.declaration() != Operator.Declaration.CONSTANT || known.parameter().arity() > 0) {
                    return Optional.empty();
                }
                all = new Formula.Bind(Formula.Binder.FOR_ALL, List.of(new Binding(List.of(known.parameter().name()), false, known.set())),
                        all, at(known.origin(), all, known.set().orElse(all)));
            } else {
                Optional<Formula> given = assumed(((Statement.Given) assumption).statement());
                if (given.isEmpty()) {
                    return Optional.empty();
                }
                all = new Formula.Apply(Builtin.IMPLIES, List.of(given.get(), all), at(given.get().origin(), all, given.get()));
            }
        }
        return Optional.of(all);
    }

    /**
     * Returns an assumption of a sequent as one formula.
     *
     * @return empty as for {@link #formula}, and for {@code []ASSUME ... []PROVE}, which says less than the implication
     */
    public static Optional<Formula> assumed(Statement statement) {
        return statement instanceof Statement.Sequent sequent && sequent.boxed() ? Optional.empty() : formula(statement);
    }

    /** Returns a place with the highest level among some formulas. */
    private static Origin at(Origin place, Formula... parts) {
        Origin.Level level = Origin.Level.CONSTANT;
        for (Formula part : parts) {
            Origin.Level own = part.origin().level();
            if (own == Origin.Level.UNKNOWN || level == Origin.Level.UNKNOWN) {
                level = Origin.Level.UNKNOWN;
            } else if (own.compareTo(level) > 0) {
                level = own;
            }
        }
        return new Origin(place.module(), place.beginLine(), place.beginColumn(), place.endLine(), place.endColumn(), level, null);
    }
}
