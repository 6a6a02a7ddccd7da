package dev.synod.engine.vacuity;

import dev.synod.engine.vacuity.Occurrence.Role;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Derives a point for each part of an invariant or property without whose witness the property says less than it seems to. What the
 * property itself claims, such as that a set of errors is empty, gets none.
 */
@NullMarked
final class PropertyPoints {

    private final Source source;
    private final Vocabulary vocabulary;
    private final Probe root;
    private final Runnable checkSize;
    private final List<Point> points = new ArrayList<>();
    private final Set<Definition> actions = new HashSet<>();
    private final Set<Definition> excused = new HashSet<>();
    private final Set<Position> harmless = new HashSet<>();
    private final Set<String> probed = new HashSet<>();
    private final List<Expr> constantSubscripts = new ArrayList<>();
    private final List<Expr> unrelatedSubscripts = new ArrayList<>();
    private final List<Point> exemptions = new ArrayList<>();
    private String property = "";

    PropertyPoints(List<Expr> next, Source source, Vocabulary vocabulary, Probe root, Runnable checkSize) {
        this.source = source;
        this.vocabulary = vocabulary;
        this.root = root;
        this.checkSize = checkSize;
        next.forEach(relation -> actions.addAll(NextRelation.actions(relation)));
    }

    void add(String name, Expr formula, boolean isInvariant) {
        property = name;
        walk(formula, new Occurrence(Surroundings.NONE, isInvariant ? Probe.Mode.STATE : Probe.Mode.INITIAL, root, null, Role.ASSERTED,
                null));
    }

    List<Point> points() {
        return points;
    }

    /** Returns the points that say that a subscript exempts a step which violates its action. A witness makes a finding. */
    List<Point> exemptions() {
        return exemptions;
    }

    /** Returns the subscripts that make their {@code [A]_v} true of every step. */
    List<Expr> constantSubscripts() {
        return constantSubscripts;
    }

    /** Returns the subscripts of which a conjunct of the action mentions no variable, although it primes others. */
    List<Expr> unrelatedSubscripts() {
        return unrelatedSubscripts;
    }

    /** Returns whether a slip can only make its property fail, as in a type invariant, or is a word of an abstract specification. */
    boolean isHarmless(Vocabulary.Slip slip) {
        return harmless.contains(slip.literal().position()) && !isProbed(slip);
    }

    /** Returns whether a point shows if a slip's string occurs. */
    boolean isProbed(Vocabulary.Slip slip) {
        return probed.contains(slip.text());
    }

    private void excuse(Expr expr) {
        Exprs.reach(expr, excused, part -> harmless.add(part.position()));
    }

    private void walk(Expr expr, Occurrence at) {
        checkSize.run();
        if (Logic.isFixed(expr)) {
            return;
        } else if (at.mode() == Probe.Mode.INITIAL && expr.level() != Level.TEMPORAL) {
            excuse(expr);
            return;
        }
        Definition callee = Logic.callee(expr);
        if (callee != null) {
            // A refinement need not take every step that the abstract specification allows.
            if (isStepOfSpecification(callee)) {
                excuse(expr);
            } else {
                walk(Exprs.unfold(callee, expr.parts()), at.through(expr));
            }
        } else if (expr instanceof Expr.Let let) {
            walk(let.body(), at.in(at.around().in(let)));
        } else if (expr instanceof Expr.Bind bind) {
            binder(bind, at);
        } else if (expr.is(Builtin.IF) || expr instanceof Expr.Case) {
            Logic.arms(expr).forEach(arm -> arm(arm, at));
        } else if (expr instanceof Expr.Op op) {
            operator(op, at);
        } else if (Logic.calls(expr, "Sequences", "SelectSeq") && expr.parts().get(1) instanceof Expr.Lambda test) {
            walk(selected(expr.parts().get(0), test), at);
        } else if (expr instanceof Expr.Call || expr instanceof Expr.Index || expr instanceof Expr.Fields) {
            operands(expr, at);
        }
    }

    private boolean isStepOfSpecification(Definition callee) {
        return callee.level() == Level.ACTION && (callee.name().contains("!") || callee.name().equals("Next") || actions.contains(callee));
    }

    /** Returns the set of the indices that SelectSeq keeps. */
    private static Expr selected(Expr sequence, Expr.Lambda test) {
        Symbol.Bound index = new Symbol.Bound("index", 0, Position.NONE);
        Expr element = new Expr.Index(sequence, Exprs.name(index), test.position());
        Expr domain = new Expr.Op(Builtin.DOMAIN, List.of(sequence), sequence.position());
        return new Expr.Bind(Binder.FILTER, List.of(new Expr.Range(List.of(index), false, domain)),
                Exprs.substitute(test.body(), Map.of(test.parameters().get(0), element)), test.position());
    }

    private void operands(Expr expr, Occurrence at) {
        expr.parts().forEach(part -> walk(part, at.as(Role.MIXED)));
    }

    private void operator(Expr.Op op, Occurrence at) {
        switch (op.operator()) {
            case NOT -> walk(op.operand(0), at.as(at.role().negated()));
            case AND -> junction(Logic.operands(op, Builtin.AND), true, at);
            case OR -> junction(Logic.operands(op, Builtin.OR), false, at);
            case IMPLIES -> implication(op.operand(0), op.operand(1), at);
            case EQUAL, IN -> comparison(op, true, at);
            case UNEQUAL, NOT_IN -> comparison(op, false, at);
            case SUBSET_OF -> {
                if (at.role().favours(true)) {
                    excuse(op.operand(1));
                }
                operands(op, at);
            }
            case ALWAYS -> at.later(op.operand(0), root).ifPresent(later -> walk(op.operand(0), later));
            case EVENTUALLY -> eventually(op.operand(0), at);
            case LEADS_TO -> at.later(op.operand(0), root).ifPresent(later -> leadsTo(op.operand(0), op.operand(1), later));
            case BOX_ACTION -> step(op.operand(0), op.operand(1), at);
            case PRIME, UNCHANGED -> { }
            case ENABLED, COMPOSITION, ANGLE_ACTION, WEAK_FAIRNESS, STRONG_FAIRNESS, GUARANTEES -> excuse(op);
            default -> operands(op, at);
        }
    }

    /** Takes the operands of a conjunction, whose neutral value is true, or of a disjunction. */
    private void junction(List<Expr> operands, boolean neutral, Occurrence at) {
        if (operands.size() == 1 || at.role().claims(neutral)) {
            operands.forEach(operand -> walk(operand, at));
            return;
        }
        Occurrence any = at.as(at.role().weakened());
        Occurrence reached = any;
        for (int i = 0; i < operands.size(); i++) {
            Expr operand = operands.get(i);
            // Where the last operand is reached, it decides the formula.
            reached = i == operands.size() - 1 ? reached.as(at.role()) : reached;
            if (hasRival(operand, operands) && at.role().favours(!neutral) && operand.level().atMost(Level.STATE)) {
                // The other operands are no conditions here: that not all are neutral together is what the property says.
                Point point = truth(neutral ? "the conjunct " : "the disjunct ", operand, neutral, any);
                explain(point, operand, reached);
                any = any.inside(point);
            } else {
                walk(operand, reached);
            }
            reached = reached.onlyIf(neutral ? operand : Logic.not(operand));
        }
    }

    /** Returns whether another operand depends on the state or on a bound identifier, and so could have mattered. */
    private static boolean hasRival(Expr operand, List<Expr> operands) {
        return operands.stream().filter(other -> !Logic.isFixed(other)).count() > (Logic.isFixed(operand) ? 0 : 1);
    }

    private void implication(Expr antecedent, Expr consequent, Occurrence at) {
        if (consequent.is(Builtin.FALSE)) {
            walk(antecedent, at.as(at.role().negated()));
        } else if (at.role().favours(true)) {
            walk(consequent, condition("the antecedent ", antecedent, at));
        } else {
            walk(antecedent, at.as(at.role().negated()));
            walk(consequent, at.onlyIf(antecedent));
        }
    }

    /** Adds the point that a formula is true somewhere, and returns the occurrence of what it is the condition of. */
    private Occurrence condition(String name, Expr formula, Occurrence at) {
        if (formula.level() != Level.TEMPORAL) {
            Point point = truth(name, formula, true, at);
            if (at.mode() == Probe.Mode.INITIAL && formula.level() == Level.STATE) {
                point.inAnyState = at.later(formula, root).map(later -> new Point(point.kind, point.position, "later",
                        root.child(later.mode(), later.around().reached(formula)), _ -> "")).orElse(null);
            }
            explain(point, formula, at.as(Role.NEGATIVE));
            return at.given(formula).behind(point);
        }
        Expr temporal = Logic.unfolded(formula);
        if (temporal.is(Builtin.ALWAYS) || temporal.is(Builtin.EVENTUALLY)) {
            Expr operand = temporal.parts().get(0);
            // Every behaviour may stutter, so only the operands of other forms need a witness.
            if (!Logic.unfolded(operand).is(Builtin.BOX_ACTION)) {
                at.later(operand, root).ifPresent(later -> condition("the premise ", operand, later));
            }
        } else if (temporal.is(Builtin.AND)) {
            temporal.parts().forEach(conjunct -> condition("the premise ", conjunct, at));
        }
        return at;
    }

    private void leadsTo(Expr left, Expr right, Occurrence at) {
        if (!at.role().favours(true)) {
            return;
        }
        Occurrence triggered = condition("the left side ", left, at);
        if (left.level().atMost(Level.STATE) && right.level().atMost(Level.STATE)) {
            Point waiting = point(FindingKind.VACUOUS_CONDITION, right, "waiting", Logic.not(right), triggered,
                    wording -> "the right side " + source.quote(right) + wording.isAlways("true") + " as soon as the left side is");
            explain(waiting, right, at.as(Role.POSITIVE));
        } else {
            triggered.later(right, root).ifPresent(later -> walk(right, later));
        }
    }

    private void eventually(Expr goal, Occurrence at) {
        if (at.role().claims(true) && goal.level() == Level.STATE) {
            Point open = truth("the goal ", goal, false, at);
            at.as(Role.POSITIVE).later(goal, root).ifPresent(later -> explain(open, goal, later));
        } else {
            at.later(goal, root).ifPresent(later -> walk(goal, later));
        }
    }

    private void step(Expr action, Expr subscript, Occurrence at) {
        if (at.role().favours(true)) {
            Expr changed = Logic.not(Logic.op(Builtin.UNCHANGED, subscript));
            Point point = point(FindingKind.VACUOUS_CONDITION, subscript, "changed", changed, at,
                    wording -> "the subscript " + source.quote(subscript) + wording.isNever("changed"));
            if (subscript.level() == Level.CONSTANT) {
                point.hint = " (it has no variable)";
                constantSubscripts.add(subscript);
            } else if (at.role().claims(true)) {
                exemption(action, subscript, at);
            }
            walk(action, at.given(changed).behind(point));
        }
    }

    /** Any {@code [A]_v} exempts the steps that leave v unchanged. That is a slip only if such a step changes what A is about. */
    private void exemption(Expr action, Expr subscript, Occurrence at) {
        Set<Symbol.Declared> lacking = Logic.primedVariables(action);
        lacking.removeAll(Exprs.declared(subscript));
        if (lacking.isEmpty()) {
            return;
        }
        // Such a conjunct cannot depend on whether the subscript changes, so every step that changes only its variables is exempt.
        List<Symbol.Declared> listed = Exprs.declared(subscript).stream().filter(Symbol.Declared::isVariable).toList();
        if (Exprs.conjuncts(Logic.unfolded(action)).stream().anyMatch(conjunct -> !Logic.primedVariables(conjunct).isEmpty()
                && Collections.disjoint(Exprs.declared(conjunct), listed))) {
            unrelatedSubscripts.add(subscript);
        }
        Expr others = Logic.op(Builtin.TUPLE, lacking.stream().map(Exprs::name).toArray(Expr[]::new));
        Expr exempt = Logic.op(Builtin.AND, Logic.op(Builtin.UNCHANGED, subscript), Logic.not(Logic.op(Builtin.UNCHANGED, others)),
                Logic.not(action));
        String names = lacking.stream().map(Symbol::name).collect(Collectors.joining(", "));
        String message = "in " + property + ", the subscript " + source.quote(subscript) + " lacks " + names
                + ", so it exempts a step that violates the action";
        Point point = new Point(FindingKind.INCOMPLETE_SUBSCRIPT, subscript.position(), Exercise.EXEMPT_STEP,
                at.guard().child(at.mode(), at.around().reached(exempt)), _ -> message);
        point.part = "`" + names + "`";
        exemptions.add(point);
    }

    private void arm(Logic.Arm arm, Occurrence at) {
        // An arm that is a truth value is how IF spells a connective, and a failing arm must not be reached.
        boolean matters = at.role().favours(true) && !Logic.isFixed(arm.value()) && !Logic.calls(arm.value(), "TLC", "Assert");
        Occurrence inside = at;
        Expr condition = arm.condition();
        for (Expr passed : arm.passed()) {
            if (matters && condition == null && arm.passed().size() == 1 && passed.level() != Level.TEMPORAL) {
                inside = inside.behind(truth("the condition ", passed, false, inside));
            }
            inside = inside.onlyIf(Logic.not(passed));
        }
        if (condition != null && matters) {
            inside = condition("the condition ", condition, inside);
        } else if (condition != null) {
            walk(condition, inside.as(arm.value().is(Builtin.FALSE) ? at.role().negated() : Role.MIXED));
            inside = inside.onlyIf(condition);
        }
        walk(arm.value(), inside);
    }

    private void binder(Expr.Bind bind, Occurrence at) {
        Binder binder = bind.binder();
        if (!Logic.isBounded(bind) || binder == Binder.CHOOSE || binder == Binder.FUNCTION) {
            return;
        }
        boolean quantifier = binder == Binder.FOR_ALL || binder == Binder.EXISTS;
        boolean ifEmpty = binder == Binder.FOR_ALL;
        Occurrence inside = at;
        for (Expr.Range range : bind.ranges()) {
            Expr set = Objects.requireNonNull(range.set());
            Occurrence outside = inside;
            inside = inside.in(inside.around().over(range));
            if (!quantifier || !at.role().favours(!ifEmpty) && !Logic.isFixed(bind.body())) {
                Point point = point(FindingKind.EMPTY_DOMAIN, set, "domain", Logic.TRUE, inside,
                        wording -> "the domain " + source.quote(set) + wording.isAlways("empty") + qualifier(at));
                explain(point, set, outside.as(Role.MIXED));
                inside = inside.behind(point);
            } else {
                inside = inside.ifReached();
            }
        }
        if (binder == Binder.FILTER) {
            condition("the filter ", bind.body(), inside);
        } else {
            walk(bind.body(), quantifier ? inside : inside.as(Role.MIXED));
        }
    }

    /** Takes an equation or a test of membership, which has a truth value if the operands match. */
    private void comparison(Expr.Op op, boolean ifMatched, Occurrence at) {
        Role matched = ifMatched ? at.role() : at.role().negated();
        boolean equation = op.is(Builtin.EQUAL) || op.is(Builtin.UNEQUAL);
        Expr left = op.operand(0);
        Expr right = op.operand(1);
        if (equation && (isNothing(left) || isNothing(right))) {
            emptiness(isNothing(left) ? right : left, at.as(matched.negated()));
            return;
        }
        Expr listed = Logic.unfolded(right);
        if (!equation && listed.is(Builtin.SET) && !Logic.isFixed(left)) {
            listed.parts().forEach(element -> value(op, Logic.op(Builtin.EQUAL, left, element), element, at.as(matched)));
        } else {
            Expr match = Logic.op(equation ? Builtin.EQUAL : Builtin.IN, left, right);
            value(op, match, left, at.as(matched));
            value(op, match, right, at.as(matched));
        }
        operands(op, at);
    }

    private static boolean isNothing(Expr expr) {
        return (expr.is(Builtin.SET) || expr.is(Builtin.TUPLE)) && expr.parts().isEmpty()
                || expr instanceof Expr.Literal literal && literal.value().equals(BigInteger.ZERO);
    }

    /** Takes a collection, or its size, in the role of the formula that it is not empty. */
    private void emptiness(Expr collection, Occurrence at) {
        Definition callee = Logic.callee(collection);
        if (callee != null) {
            emptiness(Exprs.unfold(callee, collection.parts()), at.through(collection));
        } else if (Logic.calls(collection, "FiniteSets", "Cardinality") || Logic.calls(collection, "Sequences", "Len")
                || collection.is(Builtin.CUP)) {
            collection.parts().forEach(part -> emptiness(part, at));
        } else if (Logic.calls(collection, "Sequences", "SelectSeq") && collection.parts().get(1) instanceof Expr.Lambda test) {
            emptiness(selected(collection.parts().get(0), test), at);
        } else if (collection instanceof Expr.Bind filter && filter.binder() == Binder.FILTER) {
            walk(new Expr.Bind(Binder.EXISTS, filter.ranges(), filter.body(), filter.position()), at);
        } else if (collection.is(Builtin.CAP)) {
            operands(collection, at);
        }
    }

    /** Adds the point that a comparison meets one of its operands, if that is a value that should occur. */
    private void value(Expr comparison, Expr match, Expr operand, Occurrence at) {
        if (at.role().favours(true) || Logic.isFixed(match)) {
            excuse(operand);
            return;
        }
        Optional<String> foreign = vocabulary.foreignString(operand);
        foreign.ifPresent(probed::add);
        // A property may well deny a value that the specification has a way to produce.
        if (foreign.isPresent() || at.role() == Role.NEGATIVE && Logic.isFixed(operand) && match.is(Builtin.EQUAL)) {
            Point point = point(FindingKind.ABSENT_VALUE, comparison, "value " + operand.position(), match, at,
                    wording -> "the value " + source.quote(operand) + wording.isNever("matched") + " in " + source.quote(comparison)
                            + qualifier(at));
            point.part = source.identify(operand) + " " + point.part;
            point.hint = foreign.map(vocabulary::hint).orElse("");
            point.foreign = foreign.filter(vocabulary::isBuiltNowhereElse).orElse("");
        }
    }

    private Point truth(String name, Expr formula, boolean value, Occurrence at) {
        return point(FindingKind.VACUOUS_CONDITION, formula, Boolean.toString(value), value ? formula : Logic.not(formula), at,
                wording -> name + source.quote(formula) + wording.isNever(Boolean.toString(value)) + qualifier(at));
    }

    private static String qualifier(Occurrence at) {
        return (at.mode() == Probe.Mode.INITIAL ? " in an initial state" : "") + at.around().qualifier();
    }

    /** Walks the subformula of a point. */
    private void explain(Point point, Expr formula, Occurrence at) {
        int first = points.size();
        walk(formula, at.inside(point));
        point.parts = List.copyOf(points.subList(first, points.size()));
    }

    private Point point(FindingKind kind, Expr part, String detail, Expr witness, Occurrence at, Function<Wording, String> message) {
        Expr call = at.call();
        Point point = new Point(kind, part.position(), detail + (call == null ? "" : " via " + call.position()),
                at.guard().child(at.mode(), at.around().reached(witness)), message);
        point.enclosing = at.enclosing();
        point.usage = property + (call == null ? "" : ", through " + source.quote(call));
        point.property = property;
        point.part = source.identify(part) + (call == null ? "" : " " + source.identify(call));
        points.add(point);
        return point;
    }
}
