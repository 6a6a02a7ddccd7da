package dev.synod.prove.schemas;

import static dev.synod.prove.logic.Terms.call;
import static dev.synod.prove.logic.Terms.implies;

import dev.synod.prove.logic.Deadline;
import dev.synod.prove.logic.Name;
import dev.synod.prove.logic.Op;
import dev.synod.prove.logic.Term;
import dev.synod.prove.logic.Terms;
import dev.synod.spec.resolved.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds instances of a schema by matching its parts against the goal and the other facts. */
@NullMarked
public final class Schemas {
    private static final int MOST = 8;
    private static final int PARTIAL = 24;

    private final List<Name> operators = new ArrayList<>();
    private final List<Name> unknowns = new ArrayList<>();
    private final Term body;
    private final List<Term> hypotheses = new ArrayList<>();
    /** The constants that stand for the bound variables of the goal and facts. */
    private final Set<Term> opened = new LinkedHashSet<>();

    private Schemas(Term schema) {
        Term rest = schema;
        while (rest.is(Op.SCHEMA) || rest.is(Op.IMPLIES) || rest.is(Op.ALL) && (rest.has(t -> t.is(Op.SCHEMA)) || isDeclared(rest))) {
            if (rest.is(Op.SCHEMA)) {
                operators.add(rest.name());
            } else if (rest.is(Op.IMPLIES)) {
                hypotheses.add(rest.arg(0));
            } else {
                unknowns.add(Name.constant(rest.hint()));
            }
            rest = rest.is(Op.ALL) ? Terms.open(rest, call(unknowns.get(unknowns.size() - 1))) : rest.body();
        }
        body = rest;
    }

    private static boolean isDeclared(Term quantified) {
        return quantified.hint().startsWith("NEW ");
    }

    /** Returns instances of a first-order schema, the most promising first. */
    public static List<Term> instances(Term schema, List<Term> facts, List<Term> goals) {
        return new Schemas(schema).find(facts, goals);
    }

    /** Returns whether a fact holds for all variables, state functions, actions or temporal formulas in some place. */
    public static boolean isModal(Term fact) {
        boolean declares = fact.is(Op.SCHEMA) || fact.is(Op.IMPLIES) || fact.is(Op.ALL);
        return declares && (fact.is(Op.SCHEMA) && fact.name().level() != Level.CONSTANT || isModal(fact.body()));
    }

    /** Returns instances of a {@link #isModal modal} schema that have parts in common with some formulas. */
    public static List<Term> modalInstances(Term schema, List<Term> formulas) {
        return new Schemas(schema).findModal(formulas);
    }

    private List<Term> findModal(List<Term> formulas) {
        Set<Term> targets = new LinkedHashSet<>();
        formulas.forEach(formula -> subterms(formula, targets));
        List<Term> patterns = new ArrayList<>();
        Stream.concat(Stream.of(body), hypotheses.stream()).forEach(part -> part.visit(patterns::add));
        List<Map<Name, Term>> partial = List.of(Map.of());
        for (Term pattern : patterns.stream().filter(part -> part.loose() == 0 && mentionsOperator(part) && !isFlexible(part)).toList()) {
            // Larger parts come first. A guess that does not fit a part is kept, after those that do.
            partial = partial.stream().flatMap(values -> Stream.concat(
                    targets.stream().flatMap(target -> match(pattern, target, values, List.of()).stream()), Stream.of(values)))
                    .filter(Schemas::respectsLevels).distinct().limit(PARTIAL).toList();
        }
        return partial.stream().filter(values -> values.keySet().containsAll(operators)).map(this::instance).distinct().limit(MOST)
                .toList();
    }

    /** A constant of a modal schema has the same value in all states, and a state function has no primes. */
    private static boolean respectsLevels(Map<Name, Term> values) {
        return values.entrySet().stream().allMatch(each -> each.getKey().level() == Level.CONSTANT ? isConstant(each.getValue())
                : each.getValue().level().atMost(each.getKey().level()));
    }

    private static boolean isConstant(Term value) {
        return value.level() == Level.CONSTANT && !value.has(part -> part.is(Op.CALL) && part.name().kind() == Name.Kind.PARAMETER);
    }

    private List<Term> find(List<Term> facts, List<Term> goals) {
        List<Term> wanted = goals.stream().flatMap(goal -> Stream.concat(Stream.of(goal), Terms.conjuncts(goal).stream())).distinct()
                .toList();
        List<Term> known = facts.stream().flatMap(fact -> Terms.conjuncts(fact).stream()).toList();
        Set<Term> inside = new LinkedHashSet<>();
        Stream.concat(goals.stream(), facts.stream()).forEach(term -> subterms(term, inside));
        List<Map<Name, Term>> found = new ArrayList<>();
        for (Term part : Terms.conjuncts(body)) {
            wanted.forEach(goal -> found.addAll(match(part, goal, Map.of(), List.of())));
        }
        // What matches a hypothesis is a better guess than the goal alone.
        List<Map<Name, Term>> fromFacts = new ArrayList<>();
        for (Term part : hypotheses) {
            if (mentionsOperator(part) && !isFlexible(part)) {
                known.forEach(fact -> fromFacts.addAll(match(part, fact, Map.of(), List.of())));
            }
        }
        found.addAll(isFlexible(body) ? 0 : found.size(), fromFacts);
        Set<Term> anchors = new LinkedHashSet<>();
        Stream.concat(Stream.of(body), hypotheses.stream()).forEach(part -> anchors(part, anchors));
        for (Term anchor : anchors) {
            inside.forEach(target -> found.addAll(match(anchor, target, Map.of(), List.of())));
        }
        List<Map<Name, Term>> complete = new ArrayList<>();
        for (Map<Name, Term> partial : found.stream().distinct().limit(PARTIAL).toList()) {
            complete.addAll(partial.keySet().containsAll(operators) ? List.of(partial) : anchors.stream()
                    .flatMap(anchor -> inside.stream().flatMap(target -> match(anchor, target, partial, List.of()).stream()))
                    .filter(values -> values.keySet().containsAll(operators)).limit(2).toList());
        }
        return complete.stream().map(values -> refined(values, known)).map(this::instance).distinct().limit(MOST).toList();
    }

    /** Adds the values of constants that the facts suggest. */
    private Map<Name, Term> refined(Map<Name, Term> values, List<Term> facts) {
        Map<Name, Term> more = values;
        for (Term part : hypotheses) {
            Map<Name, Term> before = more;
            List<Map<Name, Term>> matches = facts.stream().flatMap(fact -> match(part, fact, before, List.of()).stream()).distinct()
                    .toList();
            more = matches.size() == 1 && !part.is(Op.IN) ? matches.get(0) : more;
        }
        return more;
    }

    private Term instance(Map<Name, Term> values) {
        Term result = Terms.substitute(hypotheses.isEmpty() ? body : implies(Terms.of(Op.AND, hypotheses), body), values);
        for (Term free : Stream.concat(unknowns.stream().map(Terms::call), opened.stream()).toList()) {
            result = result.has(free::equals) ? Terms.bind(Op.ALL, List.of(), List.of(free), result) : result;
        }
        return result;
    }

    private boolean isFlexible(Term pattern) {
        return pattern.is(Op.CALL) && operators.contains(pattern.name());
    }

    private boolean mentionsOperator(Term pattern) {
        return pattern.has(this::isFlexible);
    }

    /** Collects the binders and applications of the schema that pass on one of its operators. */
    private void anchors(Term pattern, Set<Term> found) {
        if (mentionsOperator(pattern) && !isFlexible(pattern)) {
            if (pattern.loose() == 0 && (pattern.binds(pattern.args().size() - 1) > 0 || pattern.is(Op.CALL))) {
                found.add(pattern);
            }
            pattern.args().forEach(arg -> anchors(arg, found));
        }
    }

    private void subterms(Term term, Set<Term> found) {
        Deadline.check();
        if (term.args().isEmpty() || !found.add(term)) {
            return;
        }
        for (int i = 0; i < term.args().size(); i++) {
            List<Term> bound = Stream.generate(() -> Terms.fresh(term.hint())).limit(term.binds(i)).toList();
            opened.addAll(bound);
            subterms(bound.isEmpty() ? term.arg(i) : Terms.open(term, bound), found);
        }
    }

    /** Returns the extensions of a substitution under which a pattern is the target. No value may mention the local constants. */
    private List<Map<Name, Term>> match(Term pattern, Term target, Map<Name, Term> values, List<Term> local) {
        Deadline.check();
        if (pattern.is(Op.CALL) && (isFlexible(pattern) || unknowns.contains(pattern.name()))) {
            Term value = values.get(pattern.name());
            if (value != null) {
                return pattern.args().isEmpty() ? value.equals(target) ? List.of(values) : List.of()
                        : match(Terms.open(value, pattern.args()), target, values, local);
            }
            return pattern.args().isEmpty() ? assigned(values, pattern.name(), target, local) : abstracted(pattern, target, values, local);
        } else if (target.is(Op.AND) && target.args().size() == 1 && !pattern.is(Op.AND)) {
            return match(pattern, target.arg(0), values, local);
        } else if (pattern.op() != target.op() || !pattern.label().equals(target.label())
                || pattern.args().size() != target.args().size()) {
            return List.of();
        }
        List<Map<Name, Term>> all = List.of(values);
        for (int i = 0; i < pattern.args().size() && !all.isEmpty(); i++) {
            List<Term> bound = Stream.generate(() -> Terms.fresh("k")).limit(pattern.binds(i)).toList();
            Term ours = bound.isEmpty() ? pattern.arg(i) : Terms.open(pattern, bound);
            Term theirs = bound.isEmpty() ? target.arg(i) : Terms.open(target, bound);
            List<Term> inner = Stream.concat(local.stream(), bound.stream()).toList();
            all = all.stream().flatMap(each -> match(ours, theirs, each, inner).stream()).limit(MOST).toList();
        }
        return all;
    }

    private static List<Map<Name, Term>> assigned(Map<Name, Term> values, Name name, Term value, List<Term> local) {
        if (value.has(local::contains)) {
            return List.of();
        }
        Map<Name, Term> more = new HashMap<>(values);
        more.put(name, value);
        return List.of(more);
    }

    /** Solves {@code Q(arguments) = target} by abstracting the arguments from the target. */
    private List<Map<Name, Term>> abstracted(Term pattern, Term target, Map<Name, Term> values, List<Term> local) {
        List<Term> args = pattern.args().stream().map(arg -> Terms.substitute(arg, values)).toList();
        for (Term arg : args) {
            if (arg.is(Op.CALL) && unknowns.contains(arg.name())) {
                Set<Term> guesses = new LinkedHashSet<>(target.is(Op.CALL) ? target.args() : List.of());
                if (guesses.isEmpty()) {
                    target.visit(part -> guesses.addAll(part.is(Op.CALL) && part.args().isEmpty() ? List.of(part) : List.of()));
                }
                return guesses.stream().filter(guess -> !guess.is(Op.LAMBDA))
                        .flatMap(guess -> assigned(values, arg.name(), guess, local).stream())
                        .flatMap(more -> abstracted(pattern, target, more, local).stream()).limit(MOST).toList();
            }
        }
        return assigned(values, pattern.name(), Terms.bind(Op.LAMBDA, List.of(), args, target), local);
    }
}
