package dev.synod.replay.engine.stepping;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.SpecModel;
import dev.synod.replay.SpecStepper;
import dev.synod.replay.engine.analysis.DeclaredSymmetry;
import dev.synod.replay.engine.search.InitialStates;
import dev.synod.replay.engine.specification.Binding;
import dev.synod.replay.engine.specification.Dependencies;
import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.replay.engine.specification.Plan;
import dev.synod.replay.engine.specification.SpecLoader;
import dev.synod.replay.engine.values.Encoding;
import dev.synod.replay.engine.values.Evaluation;
import dev.synod.replay.engine.values.TraceValues;
import dev.synod.replay.engine.values.Updating;
import dev.synod.replay.engine.values.ValueTable;
import dev.synod.replay.numbers.NumberMap;
import dev.synod.replay.numbers.StateMemo;
import dev.synod.replay.source.SpecException;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.NextRelation.Call;
import dev.synod.spec.resolved.NextRelation.Condition;
import dev.synod.spec.resolved.NextRelation.Conjunction;
import dev.synod.spec.resolved.NextRelation.Exists;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol.Bound;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Computes a specification's steps between states that are arrays of numbers of values.
 *
 * <p>A disjunct of the next-state relation is a tree: each quantified identifier on its way branches into the elements of
 * its set, and a leaf is the disjunct's body with all identifiers bound. A set, and what a body does, depend on the
 * variables that stand in their text and on no others ({@link Dependencies}); so each is evaluated once for each choice
 * of these variables' values, and then looked up.
 */
public final class Stepper implements SpecStepper {
    private static final int[][] NO_STEPS = {};

    private final LoadedSpecification specification;
    private final TraceHeader header;
    private final List<Variable> variables;
    private final List<Disjunct> disjuncts = new ArrayList<>();
    private final Dependencies dependencies;
    private final ValueTable table = new ValueTable();
    private final boolean[] observed;
    private final boolean[] shared;
    private final Budget budget;
    private final Expr constraint;
    private final DeclaredSymmetry symmetry;
    /** Which states are in the model, by the variables that its constraint mentions; null where there is none. */
    private final StateMemo<Boolean> inModel;
    private final List<Predicate> asked;
    /** The numbers of the elements of each variable's value, where that is a set over which actions range. */
    private final List<StateMemo<int[]>> elements;

    public Stepper(LoadedSpecification specification, TraceHeader header) {
        this.specification = specification;
        this.header = header;
        variables = List.copyOf(specification.variables().values());
        dependencies = specification.dependencies();
        observed = new boolean[variables.size()];
        shared = new boolean[variables.size()];
        List<String> names = variables();
        header.observed().forEach(v -> observed[names.indexOf(v)] = true);
        header.shared().forEach(v -> shared[names.indexOf(v)] = true);
        constraint = new Expr.Op(Builtin.AND, specification.constraints(), Position.NONE);
        budget = new Budget(specification, dependencies);
        symmetry = new DeclaredSymmetry(specification, header, table);
        specification.plans().forEach(plan -> disjuncts.add(new Disjunct(plan)));
        elements = IntStream.range(0, variables.size()).mapToObj(position -> new StateMemo<int[]>(position)).toList();
        inModel = specification.bounds().constraint() == null ? null
                : new StateMemo<>(dependencies.of(constraint).stream().toArray());
        asked = IntStream.range(0, specification.bounds().asked().size()).mapToObj(Predicate::new).toList();
    }

    @Override
    public List<String> variables() {
        return variables.stream().map(v -> v.name()).toList();
    }

    @Override
    public synchronized int number(dev.synod.trace.Value value) {
        return number(specification.values().decode(value));
    }

    @Override
    public dev.synod.trace.Value value(int number) {
        return new Encoding(specification.values()).of(table.value(number));
    }

    @Override
    public String shown(int number) {
        return ValueText.brief(table.value(number));
    }

    @Override
    public int width() {
        return variables.size() + budget.size();
    }

    @Override
    public SpecModel model() {
        return budget.model(specification.model());
    }

    @Override
    public List<int[]> initial() {
        return specification.initial().stream().map(this::numbers).toList();
    }

    @Override
    public List<int[]> initial(TraceHeader header) {
        return new InitialStates(specification, header).states().stream().map(this::numbers).toList();
    }

    @Override
    public boolean inModel(int[] numbers) {
        return inModel == null || inModel.get(numbers, state -> guarded("the constraint", () -> holds(constraint, specification.top(), state(state))));
    }

    @Override
    public boolean holds(int predicate, int[] state) {
        return asked.get(predicate).holds(state);
    }

    /** A predicate that the model asks for, evaluated once for each choice of values of the variables in its text. */
    private final class Predicate {
        private final String text;
        private final Expr body;
        private final StateMemo<Boolean> known;

        Predicate(int index) {
            text = specification.bounds().asked().get(index);
            body = specification.definition(SpecLoader.ASKED + index).body();
            known = new StateMemo<>(dependencies.of(body).stream().toArray());
        }

        boolean holds(int[] numbers) {
            return known.get(numbers, state -> guarded(text, () -> {
                if (evaluator().value(body, specification.top(), state(state), specification.unknown()) instanceof BoolValue value) {
                    return value.value();
                }
                throw new SpecException(text + " is neither true nor false. Ask for a predicate of one state");
            }));
        }
    }

    @Override
    public Map<String, String> show(int[] state) {
        Map<String, String> shown = new LinkedHashMap<>();
        for (int i = 0; i < variables.size(); i++) {
            shown.put(variables.get(i).name(), ValueText.brief(table.value(state[i])));
        }
        for (int i = 0; i < budget.size(); i++) {
            shown.put("times " + budget.action(i), Integer.toString(state[variables.size() + i]));
        }
        return shown;
    }

    private int[] numbers(State state) {
        int[] numbers = new int[width()];
        for (int i = 0; i < variables.size(); i++) {
            numbers[i] = number(state.get(variables.get(i)));
        }
        return numbers;
    }

    private int number(Value value) {
        return table.number(value);
    }

    private State state(int[] numbers) {
        Value[] values = new Value[variables.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = table.value(numbers[i]);
        }
        return new State(values);
    }

    /** Returns a new evaluator, since any thread may ask. */
    private Evaluator evaluator() {
        return new Evaluator(specification.engine());
    }

    // -- the tree of a disjunct --------------------------------------------------------------------------------------

    /**
     * An identifier, or a tuple of them, that ranges over a set.
     *
     * @param reads   the variables of which the set speaks, and the guards before it
     * @param varying whether the set itself changes with the state
     */
    private record Slot(Exists exists, int depth, int[] reads, boolean varying) {
        Bound[] ids() {
            return exists.ids().toArray(Bound[]::new);
        }
    }

    private final class Disjunct {
        private final Plan plan;
        private final List<Slot> slots = new ArrayList<>();
        /** The first of the body's guards, up to one that mentions a variable. */
        private final List<Expr> constant = new ArrayList<>();
        /** The body's other first conjuncts that are guards. They are false in most states. */
        private final List<Expr> guards = new ArrayList<>();
        /** For each of the guards the variables that it mentions. */
        private final List<int[]> guardReads;
        /** The variables that the rest of the body mentions. */
        private final int[] reads;
        /** Whether the guards and the sets speak of no other variables. */
        private final boolean readsAll;
        /** What it makes of states, by the values of these variables and of those of which the sets speak. */
        private final StateMemo<Steps> steps;
        /** The actions that the model counts of the disjunct, by their positions in a state. */
        private final int[] counted;
        private final Branch root;

        Disjunct(Plan plan) {
            this.plan = plan;
            counted = budget.counted(plan.disjunct());
            BitSet way = new BitSet();
            BitSet conditions = new BitSet();
            BitSet beside = new BitSet();
            BitSet unchanged = new BitSet();
            List<NextRelation.Node> path = plan.disjunct().path();
            for (int depth = 0; depth < path.size(); depth++) {
                if (path.get(depth) instanceof Call call) {
                    for (Expr arg : call.site().arguments()) {
                        way.or(dependencies.of(arg));
                    }
                } else if (path.get(depth) instanceof Exists exists) {
                    BitSet set = dependencies.of(exists.bound());
                    set.or(way);
                    boolean varying = !set.isEmpty();
                    set.or(conditions);
                    int[] positions = set.stream().toArray();
                    slots.add(new Slot(exists, depth, positions, varying));
                } else if (path.get(depth) instanceof Condition condition) {
                    if (isStep(condition.expression())) {
                        throw new SpecException(specification.module() + ": the next-state relation applies "
                                + plan.disjunct().name() + " inside of an IF whose condition speaks of the next state ("
                                + condition.expression().position() + "), which the explorer does not take apart. "
                                + "Write the condition as a conjunct of the action");
                    }
                    conditions.or(dependencies.of(condition.expression()));
                } else if (path.get(depth) instanceof Conjunction conjunction) {
                    for (Expr e : conjunction.before()) {
                        if (!isStep(e)) {
                            conditions.or(dependencies.of(e));
                        }
                    }
                    for (List<Expr> part : List.of(conjunction.before(), conjunction.after())) {
                        for (Expr e : part) {
                            Dependencies.Action action = dependencies.action(e);
                            beside.or(action.speaksOf());
                            unchanged.or(action.unchanged());
                        }
                    }
                }
            }
            Expr whole = plan.disjunct().body();
            if (way.isEmpty() && path.stream().noneMatch(n -> n instanceof Condition || n instanceof Conjunction)) {
                for (Expr guard : dependencies.guards(whole)) {
                    (guards.isEmpty() && dependencies.of(guard).isEmpty() ? constant : guards).add(guard);
                }
            }
            guardReads = guards.stream().map(guard -> dependencies.of(guard).stream().toArray()).toList();
            Dependencies.Action action = dependencies.action(whole, guards);
            BitSet body = action.speaksOf();
            body.or(way);
            body.or(conditions);
            body.or(beside);
            BitSet known = (BitSet) body.clone();
            known.or(action.unchanged());
            known.or(unchanged);
            if (known.cardinality() < variables.size()) {
                // The body leaves some variable open: no shortcut.
                body.set(0, variables.size());
            }
            reads = body.stream().toArray();
            guardReads.forEach(mentioned -> Arrays.stream(mentioned).forEach(body::set));
            slots.forEach(slot -> Arrays.stream(slot.reads()).forEach(body::set));
            readsAll = reads.length == body.cardinality();
            steps = new StateMemo<>(body.stream().toArray());
            root = new Branch(this, null, -1);
        }

        String name() {
            return plan.disjunct().name();
        }

        /** Returns all that it makes of a state. */
        Steps steps(int[] state) {
            return steps.get(state, from -> {
                List<Branch> leaves = new ArrayList<>();
                List<int[]> next = new ArrayList<>();
                collect(root, from, leaves, next);
                return leaves.isEmpty() ? Steps.NONE : new Steps(leaves.toArray(Branch[]::new), next.toArray(int[][]::new));
            });
        }

        /** Returns all that it makes of a state; null if nobody has asked for all yet. */
        Steps known(int[] state) {
            return steps.get(state);
        }

        private void collect(Branch branch, int[] state, List<Branch> leaves, List<int[]> next) {
            if (branch.leaf()) {
                // What has the same key is kept once.
                for (int[] step : branch.steps(state, !readsAll)) {
                    leaves.add(branch);
                    next.add(step);
                }
                return;
            }
            Branch[] branches = branch.elements(state).branches();
            if (branches == null) {
                throw notEnumerable(branch);
            }
            for (Branch child : branches) {
                collect(child, state, leaves, next);
            }
        }

        /** Returns whether the model allows no further step of the disjunct. */
        boolean spent(int[] state) {
            for (int i : counted) {
                if (state[variables.size() + i] >= budget.most(i)) {
                    return true;
                }
            }
            return false;
        }

        /**
         * Returns the state to which a step leads: the very same array if the step changes nothing, as many do.
         *
         * @param step -1 where a variable stays as it is
         */
        int[] after(int[] state, int[] step) {
            int[] next = state;
            for (int i = 0; i < step.length; i++) {
                if (step[i] >= 0) {
                    next = next == state ? state.clone() : next;
                    next[i] = step[i];
                }
            }
            for (int i : counted) {
                next = next == state ? state.clone() : next;
                next[variables.size() + i]++;
            }
            return next;
        }
    }

    private static boolean isStep(Expr expression) {
        return !expression.level().atMost(Level.STATE);
    }

    /** A choice of values for the first identifiers; where all are bound, also the effect of the body. */
    private final class Branch {
        private final Disjunct disjunct;
        private final Branch parent;
        private final int level;
        private final int value;
        private final ConcurrentHashMap<Integer, Branch> byValue = new ConcurrentHashMap<>();
        /** The elements of the set of the next identifier; null where all are bound. */
        private final StateMemo<Elements> sets;
        /** What each guard says; null until the branch is asked where all identifiers are bound. */
        private volatile List<StateMemo<Guarded>> guards;
        /** The steps of the body where the guards hold, -1 where a variable stays as it is. */
        private final StateMemo<int[][]> steps;
        /** What the guards say that mention no variable; null if not known yet. */
        private volatile Guarded constant;

        Branch(Disjunct disjunct, Branch parent, int value) {
            this.disjunct = disjunct;
            this.parent = parent;
            this.level = parent == null ? 0 : parent.level + 1;
            this.value = value;
            this.sets = leaf() ? null : new StateMemo<>(slot().reads());
            this.steps = new StateMemo<>(disjunct.reads);
        }

        boolean leaf() {
            return level == disjunct.slots.size();
        }

        /** Returns what the guards say that mention no variable, and so are the same in every state. */
        Guarded constant(int[] state) {
            if (constant == null) {
                constant = !leaf() ? Guarded.OPEN : disjunct.constant.stream().map(guard -> Stepper.this.guarded(guard, this, state))
                        .filter(says -> says != Guarded.OPEN).findFirst().orElse(Guarded.OPEN);
            }
            return constant;
        }

        /** Returns what the guards say of a state: the first that is not true decides. */
        private Guarded guarded(int[] state) {
            Guarded says = constant(state);
            if (says != Guarded.OPEN || disjunct.guards.isEmpty()) {
                return says;
            }
            List<StateMemo<Guarded>> own = guards;
            if (own == null) {
                own = disjunct.guardReads.stream().map(StateMemo<Guarded>::new).toList();
                guards = own;
            }
            for (int i = 0; i < own.size() && says == Guarded.OPEN; i++) {
                Expr guard = disjunct.guards.get(i);
                says = own.get(i).get(state, from -> Stepper.this.guarded(guard, this, from));
            }
            return says;
        }

        Slot slot() {
            return disjunct.slots.get(level);
        }

        Branch child(int number) {
            Branch child = byValue.get(number);
            return child != null ? child : byValue.computeIfAbsent(number, n -> new Branch(disjunct, this, n));
        }

        /** Returns the elements of the set of the next identifier. */
        Elements elements(int[] state) {
            return sets.get(state, from -> evaluateSet(this, from));
        }

        /**
         * Returns the steps of the body from a state; -1 where a variable stays as it is.
         *
         * @param kept whether they are looked up where they are known, and kept where not
         */
        int[][] steps(int[] state, boolean kept) {
            return switch (guarded(state)) {
                case CLOSED -> NO_STEPS;
                case OPEN -> kept ? steps.get(state, from -> evaluateBody(this, from)) : evaluateBody(this, state);
                // The body says what is wrong. What it does in another state is no answer.
                case WITHOUT_VALUE -> evaluateBody(this, state);
            };
        }

        /** Returns the value that was chosen at that level. */
        int chosen(int at) {
            Branch branch = this;
            while (branch.level > at + 1) {
                branch = branch.parent;
            }
            return branch.value;
        }
    }

    /**
     * What a disjunct makes of a state.
     *
     * @param leaves the choice of identifiers for each step
     * @param next   what it leads to: -1 where a variable stays as it is
     */
    private record Steps(Branch[] leaves, int[][] next) {
        static final Steps NONE = new Steps(new Branch[0], NO_STEPS);
    }

    /**
     * A set that an identifier ranges over.
     *
     * @param branches its elements, without those for which the body is false in every state; null where the set cannot
     *                 be enumerated
     * @param numbers  all its elements
     */
    private record Elements(Value set, Branch[] branches, int[] numbers) {
        /** Where a guard before the set is false; the set might have no value there. */
        static final Elements NONE = new Elements(null, new Branch[0], new int[0]);

        boolean contains(int number) {
            for (int element : numbers) {
                if (element == number) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * Returns whether the guards and conditions up to a depth of the disjunct's way hold, as far as they depend on one state
     * only.
     */
    private boolean open(Branch branch, int depth, State state) {
        List<NextRelation.Node> path = branch.disjunct.plan.disjunct().path();
        for (int i = 0; i < depth; i++) {
            if (path.get(i) instanceof Condition condition) {
                if (holds(condition.expression(), context(branch, i), state) != condition.holds()) {
                    return false;
                }
            } else if (path.get(i) instanceof Conjunction conjunction) {
                for (Expr guard : conjunction.before()) {
                    if (isStep(guard)) {
                        // What stands behind it may not have a value where it is false.
                        break;
                    }
                    if (!holds(guard, context(branch, i), state)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /** What a guard says of a state: the body may be true, or it is false, or the guard has no value there. */
    private enum Guarded { OPEN, CLOSED, WITHOUT_VALUE }

    private Guarded guarded(Expr guard, Branch leaf, int[] numbers) {
        State state = state(numbers);
        try {
            return !(evaluator().value(guard, context(leaf, leaf.disjunct.plan.disjunct().path().size()), state,
                    specification.unknown()) instanceof BoolValue value) ? Guarded.WITHOUT_VALUE : value.value() ? Guarded.OPEN : Guarded.CLOSED;
        } catch (RuntimeException e) {
            if (Evaluation.isEvaluationError(e)) {
                return Guarded.WITHOUT_VALUE;
            }
            throw e;
        }
    }

    private boolean holds(Expr expression, Context context, State state) {
        if (evaluator().value(expression, context, state, specification.unknown()) instanceof BoolValue value) {
            return value.value();
        }
        throw new SpecException("a condition that is not a boolean: " + expression.position());
    }

    private Elements evaluateSet(Branch branch, int[] numbers) {
        Slot slot = branch.slot();
        State state = state(numbers);
        return guarded(branch.disjunct.name(), () -> {
            if (!open(branch, slot.depth(), state)) {
                return Elements.NONE;
            }
            Value set = evaluator().value(
                    slot.exists().bound(), context(branch, slot.depth()), state, specification.unknown());
            if (!(set instanceof SetValue enumerable) || !enumerable.isEnumerable()) {
                return new Elements(set, null, null);
            }
            OptionalInt variable = dependencies.variable(slot.exists().bound());
            int[] members = variable.isEmpty() ? members(enumerable)
                    : elements.get(variable.getAsInt()).get(numbers, from -> members(enumerable));
            List<Branch> branches = new ArrayList<>();
            for (int number : members) {
                Branch child = branch.child(number);
                if (child.constant(numbers) != Guarded.CLOSED) {
                    branches.add(child);
                }
            }
            return new Elements(set, branches.toArray(Branch[]::new), members);
        });
    }

    private int[] members(SetValue set) {
        return Order.sorted(set).stream().mapToInt(this::number).toArray();
    }

    private int[][] evaluateBody(Branch leaf, int[] numbers) {
        State from = state(numbers);
        Disjunct disjunct = leaf.disjunct;
        return guarded(disjunct.name(), () -> {
            List<int[]> found = new ArrayList<>();
            if (!open(leaf, disjunct.plan.disjunct().path().size(), from)) {
                return new int[0][];
            }
            evaluator().nextStates(items(leaf), from, specification.unknown(), next -> {
                        if (!next.isComplete()) {
                            throw new SpecException(disjunct.name() + " leaves open the next value of "
                                    + specification.unassigned(next)
                                    + ". A specification to explore must fix every variable");
                        }
                        int[] after = new int[variables.size()];
                        Arrays.fill(after, -1);
                        for (int position : disjunct.reads) {
                            Value value = next.get(variables.get(position));
                            int number = value == table.value(numbers[position]) ? numbers[position] : number(value);
                            after[position] = number == numbers[position] ? -1 : number;
                        }
                        found.add(after);
                return false;
                    });
            return found.toArray(int[][]::new);
        });
    }

    /** Returns the body, with the conjuncts that stand beside it on the way, in their order. */
    private List<Item> items(Branch leaf) {
        List<NextRelation.Node> path = leaf.disjunct.plan.disjunct().path();
        List<Item> items = new ArrayList<>();
        items.add(new Item(leaf.disjunct.plan.disjunct().body(), context(leaf, path.size())));
        for (int i = path.size() - 1; i >= 0; i--) {
            if (path.get(i) instanceof Conjunction conjunction) {
                Context context = context(leaf, i);
                items.addAll(0, conjunction.before().stream().map(e -> new Item(e, context)).toList());
                conjunction.after().forEach(e -> items.add(new Item(e, context)));
            }
        }
        return items;
    }

    /** Returns the context at a depth of the disjunct's way, with the identifiers as the branch has bound them. */
    private Context context(Branch branch, int depth) {
        Context context = specification.top();
        List<NextRelation.Node> path = branch.disjunct.plan.disjunct().path();
        int level = 0;
        for (int i = 0; i < depth; i++) {
            context = path.get(i) instanceof Exists exists ? Binding.bound(context, exists, table.value(branch.chosen(level++)))
                    : Plan.entered(path.get(i), context);
        }
        return context;
    }

    private interface Evaluated<T> {
        T get();
    }

    private static <T> T guarded(String what, Evaluated<T> evaluated) {
        try {
            return evaluated.get();
        } catch (RuntimeException e) {
            if (e instanceof SpecException || !Evaluation.isEvaluationError(e)) {
                throw e;
            }
            throw new SpecException("Synod cannot evaluate " + what + ": " + Evaluation.message(e));
        }
    }

    // -- all steps ---------------------------------------------------------------------------------------------------

    @Override
    public void successors(int[] state, Consumer<int[]> found) {
        AllSteps all = allSteps(state);
        for (int i = 0; i < all.size(); i++) {
            found.accept(all.after(i));
        }
    }

    @Override
    public AllSteps allSteps(int[] state) {
        return new StepsFrom(state);
    }

    /** All steps from one state, disjunct by disjunct. */
    private final class StepsFrom implements AllSteps {
        private final int[] from;
        private final Steps[] steps = new Steps[disjuncts.size()];
        /** The index of the first step of each disjunct, and behind them the number of all steps. */
        private final int[] first = new int[steps.length + 1];
        private final int[][] after;

        StepsFrom(int[] from) {
            this.from = from;
            for (int i = 0; i < steps.length; i++) {
                Disjunct disjunct = disjuncts.get(i);
                steps[i] = disjunct.spent(from) ? Steps.NONE : disjunct.steps(from);
                first[i + 1] = first[i] + steps[i].next().length;
            }
            after = new int[first[steps.length]][];
            for (int i = 0; i < steps.length; i++) {
                int at = first[i];
                for (int[] step : steps[i].next()) {
                    after[at++] = disjuncts.get(i).after(from, step);
                }
            }
        }

        @Override
        public int size() {
            return after.length;
        }

        @Override
        public int[] after(int index) {
            return after[index];
        }

        /** Returns the choice of identifiers with which a step is taken. */
        Branch leaf(int index) {
            int disjunct = 0;
            while (first[disjunct + 1] <= index) {
                disjunct++;
            }
            return steps[disjunct].leaves()[index - first[disjunct]];
        }
    }

    @Override
    public Optional<int[]> beside(Set<String> actions, int[] state) {
        for (Disjunct disjunct : disjuncts) {
            if (!actions.contains(disjunct.name()) && !disjunct.spent(state)) {
                Optional<int[]> other = Arrays.stream(disjunct.steps(state).next()).map(next -> disjunct.after(state, next))
                        .filter(after -> !Arrays.equals(after, state)).findFirst();
                if (other.isPresent()) {
                    return other;
                }
            }
        }
        return Optional.empty();
    }

    private SpecException notEnumerable(Branch branch) {
        Expr bound = branch.slot().exists().bound();
        String set = bound instanceof Expr.Call call ? call.symbol().name() : specification.source().text(bound);
        return new SpecException(branch.disjunct.name() + " ranges over " + set + ", a set that cannot be enumerated. "
                + "Put a finite set in its place (--bound " + set + "=...)");
    }

    @Override
    public Optional<String> step(int[] from, int[] to) {
        return leaf(from, to).map(leaf -> {
            List<String> args = new ArrayList<>();
            arguments(leaf).forEach((name, value) -> args.add(name + " = " + ValueText.brief(value)));
            return leaf.disjunct.name() + (args.isEmpty() ? "" : "(" + String.join(", ", args) + ")");
        });
    }

    @Override
    public Optional<Taken> taken(int[] from, int[] to) {
        return leaf(from, to).map(leaf -> {
            Encoding encoding = new Encoding(specification.values());
            Map<String, dev.synod.trace.Value> args = new LinkedHashMap<>();
            arguments(leaf).forEach((name, value) -> {
                try {
                    args.put(name, encoding.of(value));
                } catch (SpecException e) {
                    // It is infinite.
                }
            });
            return new Taken(leaf.disjunct.name(), args);
        });
    }

    /** Returns the first choice of identifiers with which a disjunct leads from one state to the other. */
    private Optional<Branch> leaf(int[] from, int[] to) {
        StepsFrom all = new StepsFrom(from);
        return IntStream.range(0, all.size()).filter(i -> Arrays.equals(all.after(i), to)).mapToObj(all::leaf).findFirst();
    }

    private Map<String, Value> arguments(Branch leaf) {
        Map<Bound, Value> bound = new java.util.IdentityHashMap<>();
        for (int i = 0; i < leaf.level; i++) {
            Slot slot = leaf.disjunct.slots.get(i);
            Value value = table.value(leaf.chosen(i));
            if (!slot.exists().tuple()) {
                bound.put(slot.ids()[0], value);
            }
        }
        Plan plan = leaf.disjunct.plan;
        Map<String, Value> args = new LinkedHashMap<>();
        String name = plan.disjunct().name();
        for (String argument : plan.arguments(name)) {
            if (plan.target(name, argument) instanceof Plan.Identifier identifier && bound.containsKey(identifier.id())) {
                args.put(argument, bound.get(identifier.id()));
            }
        }
        return args;
    }

    // -- events ------------------------------------------------------------------------------------------------------

    @Override
    public synchronized Event event(TraceEvent event) {
        List<Plan> named = event.action() == null ? specification.plans() : specification.named(event.action());
        if (named == null) {
            if (specification.actionDefinition(event.action()) == null) {
                throw new SpecException("the action " + event.action() + ", which is none of "
                        + String.join(", ", specification.actions()));
            }
            named = List.of();
        }
        if (!specification.plans().containsAll(named)) {
            // Their places are those in another list than that of the disjuncts.
            throw new SpecException("the action " + event.action() + ", which is no disjunct of the next-state relation "
                    + "but a part of one. Its disjuncts are " + String.join(", ", specification.actions()));
        }
        Value node = specification.values().string(event.node());
        Map<String, Value> args = new LinkedHashMap<>();
        if (event.args() != null) {
            event.args().forEach((name, value) -> args.put(name, specification.values().decode(value)));
        }
        List<Matching> matchings = new ArrayList<>();
        for (Plan plan : named) {
            Map<String, Value> all = new LinkedHashMap<>(args);
            if (header.self() != null && plan.target(event.action(), header.self()) != null) {
                all.putIfAbsent(header.self(), node);
            }
            Matching matching = matching(disjuncts.get(plan.disjunct().index()), event.action(), all);
            if (matching != null) {
                matchings.add(matching);
            }
        }
        return new Prepared(matchings, changes(event, node));
    }

    /**
     * How an event's arguments bind the identifiers of a disjunct.
     *
     * @param given the number of each value, or -1 where any will do
     * @param leaf  the only choice that they leave; null where there are more
     */
    private record Matching(Disjunct disjunct, int[] given, Branch leaf, Map<Bound, Value> inTuples,
            List<Map.Entry<Plan.Comparison, Value>> comparisons) {}

    private Matching matching(Disjunct disjunct, String action, Map<String, Value> args) {
        int[] given = new int[disjunct.slots.size()];
        Arrays.fill(given, -1);
        Map<Bound, Value> inTuples = new java.util.IdentityHashMap<>();
        List<Map.Entry<Plan.Comparison, Value>> comparisons = new ArrayList<>();
        for (Map.Entry<String, Value> arg : args.entrySet()) {
            Plan.Target target = disjunct.plan.target(action, arg.getKey());
            if (target == null) {
                return null;
            }
            if (target instanceof Plan.Comparison comparison) {
                comparisons.add(Map.entry(comparison, arg.getValue()));
                continue;
            }
            Bound id = ((Plan.Identifier) target).id();
            for (int i = 0; i < given.length; i++) {
                Slot slot = disjunct.slots.get(i);
                if (slot.exists().tuple() && Arrays.asList(slot.ids()).contains(id)) {
                    inTuples.put(id, arg.getValue());
                } else if (slot.ids()[0] == id) {
                    int number = number(arg.getValue());
                    if (given[i] >= 0 && given[i] != number) {
                        return null;
                    }
                    given[i] = number;
                }
            }
        }
        Branch leaf = disjunct.root;
        for (int i = 0; i < given.length && leaf != null; i++) {
            leaf = given[i] < 0 ? null : leaf.child(given[i]);
        }
        return new Matching(disjunct, given, leaf, inTuples, comparisons);
    }

    /** Returns the changes of the variables that an event gives. */
    private Change[] changes(TraceEvent event, Value node) {
        Change[] changes = new Change[variables.size()];
        for (int i = 0; i < changes.length; i++) {
            dev.synod.trace.Value logged = event.state().get(variables.get(i).name());
            if (logged != null) {
                if (!observed[i] && !shared[i]) {
                    throw new SpecException("an event that gives " + variables.get(i).name()
                            + ", which the header does not list");
                }
                changes[i] = new Change(i, node, logged);
            }
        }
        return changes;
    }

    private final class Change {
        private final int position;
        private final Value node;
        private final dev.synod.trace.Value logged;
        private final NumberMap known = new NumberMap();

        Change(int position, Value node, dev.synod.trace.Value logged) {
            this.position = position;
            this.node = node;
            this.logged = logged;
        }

        int after(int before) {
            return known.get(before, number -> evaluate(table.value(number)));
        }

        private int evaluate(Value before) {
            Value after;
            synchronized (Stepper.this) {
                if (shared[position]) {
                    after = changed(before);
                } else {
                    after = TraceValues.except(before, node, changed(TraceValues.apply(before, node)));
                }
            }
            if (after == null) {
                throw new SpecException("a value of " + variables.get(position).name() + " at " + node
                        + ", which is not in its domain");
            }
            return number(after);
        }

        private Value changed(Value before) {
            if (logged instanceof dev.synod.trace.Value.Except except) {
                return specification.values().except(before, except);
            } else if (logged instanceof dev.synod.trace.Value.Updates updates) {
                return Updating.apply(specification.values(), variables.get(position).name(), before, updates);
            }
            return specification.values().decode(logged);
        }
    }

    private final class Prepared implements Event {
        private final List<Matching> matchings;
        private final Change[] changes;

        Prepared(List<Matching> matchings, Change[] changes) {
            this.matchings = matchings;
            this.changes = changes;
        }

        @Override
        public void from(int[] state, Consumer<int[]> found) {
            for (Matching matching : matchings) {
                if (!matching.disjunct().spent(state)) {
                    Steps known = matching.disjunct().known(state);
                    if (known == null) {
                        walk(matching, matching.disjunct().root, state, found);
                    } else {
                        among(known, matching, state, found);
                    }
                }
            }
        }

        /** Hands on those of a state's steps that are the event. */
        private void among(Steps steps, Matching matching, int[] state, Consumer<int[]> found) {
            for (int i = 0; i < steps.leaves().length; i++) {
                if (isTaken(matching, steps, i, state)) {
                    found.accept(matching.disjunct().after(state, steps.next()[i]));
                }
            }
        }

        @Override
        public void among(AllSteps all, IntConsumer found) {
            StepsFrom own = (StepsFrom) all;
            for (Matching matching : matchings) {
                int disjunct = matching.disjunct().plan.disjunct().index();
                Steps steps = own.steps[disjunct];
                for (int i = 0; i < steps.leaves().length; i++) {
                    if (isTaken(matching, steps, i, own.from)) {
                        found.accept(own.first[disjunct] + i);
                    }
                }
            }
        }

        private boolean isTaken(Matching matching, Steps steps, int index, int[] state) {
            Branch leaf = steps.leaves()[index];
            return isGiven(matching, leaf) && (matching.comparisons().isEmpty() || compare(matching, leaf, state))
                    && agrees(steps.next()[index], state);
        }

        private boolean isGiven(Matching matching, Branch leaf) {
            if (matching.leaf() != null) {
                return leaf == matching.leaf();
            }
            for (Branch branch = leaf; branch.parent != null; branch = branch.parent) {
                int given = matching.given()[branch.level - 1];
                Slot slot = matching.disjunct().slots.get(branch.level - 1);
                if (given >= 0 ? given != branch.value : slot.exists().tuple() && !fits(matching, slot, branch.value)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public boolean spent(int[] state) {
            if (budget.size() == 0 || matchings.isEmpty()) {
                return false;
            }
            for (Matching matching : matchings) {
                if (!matching.disjunct().spent(state)) {
                    return false;
                }
            }
            return true;
        }

        private void walk(Matching matching, Branch branch, int[] state, Consumer<int[]> found) {
            if (branch.leaf()) {
                if (!matching.comparisons().isEmpty() && !compare(matching, branch, state)) {
                    return;
                }
                for (int[] step : branch.steps(state, true)) {
                    if (agrees(step, state)) {
                        found.accept(matching.disjunct().after(state, step));
                    }
                }
                return;
            }
            Elements elements = branch.elements(state);
            int given = matching.given()[branch.level];
            if (given >= 0) {
                if (elements.branches() == null ? member(elements.set(), given) : elements.contains(given)) {
                    walk(matching, branch.child(given), state, found);
                }
                return;
            }
            if (elements.branches() == null) {
                throw notEnumerable(branch);
            }
            for (Branch child : elements.branches()) {
                if (!branch.slot().exists().tuple() || fits(matching, branch.slot(), child.value)) {
                    walk(matching, child, state, found);
                }
            }
        }

        private boolean member(Value set, int number) {
            try {
                return SetValue.cast(set).contains(table.value(number));
            } catch (RuntimeException e) {
                if (Evaluation.isEvaluationError(e)) {
                    return false;
                }
                throw e;
            }
        }

        private boolean fits(Matching matching, Slot slot, int number) {
            TupleValue tuple = TupleValue.sequence(table.value(number));
            for (int i = 0; i < slot.ids().length; i++) {
                Value wanted = matching.inTuples().get(slot.ids()[i]);
                if (wanted != null && number(wanted) != number(tuple.item(i))) {
                    return false;
                }
            }
            return true;
        }

        private boolean compare(Matching matching, Branch leaf, int[] numbers) {
            State state = state(numbers);
            return guarded(matching.disjunct().name(), () -> {
                for (Map.Entry<Plan.Comparison, Value> c : matching.comparisons()) {
                    Value actual = evaluator().value(c.getKey().expression(),
                            context(leaf, c.getKey().depth()), state, specification.unknown());
                    if (number(actual) != number(c.getValue())) {
                        return false;
                    }
                }
                return true;
            });
        }

        /** Returns whether a step agrees with the changes that the event gives. */
        private boolean agrees(int[] step, int[] state) {
            for (int i = 0; i < step.length; i++) {
                if (observed[i] || shared[i]) {
                    int after = step[i] >= 0 ? step[i] : state[i];
                    if (after != (changes[i] == null ? state[i] : changes[i].after(state[i]))) {
                        return false;
                    }
                }
            }
            return true;
        }
    }

    // -- symmetry ----------------------------------------------------------------------------------------------------

    @Override
    public int permutations() {
        return symmetry.size();
    }

    @Override
    public int[] image(int[] state, int permutation) {
        int[] image = state.clone();
        for (int i = 0; i < variables.size(); i++) {
            image[i] = symmetry.image(state[i], permutation);
        }
        return image;
    }

    // -- bounds ------------------------------------------------------------------------------------------------------

    @Override
    public Optional<List<dev.synod.trace.Value>> bounded(String action, String parameter) {
        List<Plan> named = specification.named(action);
        for (Plan plan : named == null ? List.<Plan>of() : named) {
            if (!(plan.target(action, parameter) instanceof Plan.Identifier identifier)) {
                continue;
            }
            Disjunct disjunct = disjuncts.get(plan.disjunct().index());
            if (disjunct.plan != plan) {
                // A part of a disjunct: its number is one of another list.
                continue;
            }
            for (Slot slot : disjunct.slots) {
                if (slot.exists().tuple() || slot.ids()[0] != identifier.id()
                        || dependencies.operators(slot.exists().bound()).stream()
                                .noneMatch(specification.bounds().sets()::containsKey)) {
                    continue;
                }
                if (slot.varying()) {
                    throw new SpecException("the bounds concern " + parameter + " of " + action
                            + ", whose set changes with the state. Bound another definition");
                }
                Value set = evaluator().value(slot.exists().bound(), specification.top(), state(initial().get(0)),
                        specification.unknown());
                return Optional.of(elements(set, action + "'s " + parameter));
            }
        }
        return Optional.empty();
    }

    private List<dev.synod.trace.Value> elements(Value set, String what) {
        if (!(set instanceof SetValue enumerable) || !enumerable.isEnumerable()) {
            throw new SpecException("a bound of " + what + " that is no finite set: " + ValueText.brief(set)
                    + ". Bound it by a finite set, such as 0..1");
        }
        Encoding encoding = new Encoding(specification.values());
        return Order.sorted(enumerable).stream().map(encoding::of).toList();
    }
}
