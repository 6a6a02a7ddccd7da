package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.compile.ForkingProgram;
import dev.synod.engine.model.BoundAction;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.model.Plan;
import dev.synod.engine.packed.Tables;
import dev.synod.engine.tree.ActionForest;
import dev.synod.engine.tree.Budgets;
import dev.synod.engine.tree.Formula;
import dev.synod.engine.tree.Learner;
import dev.synod.engine.tree.PackedState;
import dev.synod.engine.tree.PredicateForest;
import dev.synod.engine.tree.Roots;
import dev.synod.engine.tree.Successors;
import dev.synod.engine.tree.TreeAccount;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Value;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Answers the questions of a search about states, packed or not, for one thread. It throws the errors of the plain evaluator. */
@NullMarked
final class StateSpace {
    private static final long[] WORD_SEEDS = new long[Tables.MOST_WORDS];
    private static final long[] ZERO_HASHES = new long[Tables.MOST_WORDS];

    static {
        for (int i = 0; i < WORD_SEEDS.length; i++) {
            WORD_SEEDS[i] = Value.mix(i);
            ZERO_HASHES[i] = Value.mix(WORD_SEEDS[i]);
        }
    }

    final ModelEvaluator steps;
    final SafetyChecks checks;
    final StateIdentity identity;
    final Predicates invariants;
    final Predicates constraints;
    final Predicates actionConstraints;

    private final Predicates stepProperties;
    private final Model model;
    private final Evaluator evaluator;
    private final List<Item> disjuncts;
    private final Budgets budgets;
    private final SpotCheck ofSuccessors;
    private final SpotCheck ofFingerprints;
    private final @Nullable Learnt learnt;

    /** What there is once states are packed. */
    private record Learnt(Packing packing, Tables tables, Learner learner, ActionForest actions, @Nullable ClassFingerprints classes) {
    }

    /**
     * Creates the state space.
     *
     * @param plans   the disjuncts, if steps are to be told apart by them; else empty
     * @param packing null to keep all states as values
     */
    StateSpace(Model model, Evaluator evaluator, List<Plan> plans, Budgets budgets, @Nullable Packing packing) {
        this.model = model;
        this.evaluator = evaluator;
        this.disjuncts = plans.stream().map(BoundAction::whole).toList();
        this.budgets = budgets;
        steps = new ModelEvaluator(model, evaluator);
        checks = new SafetyChecks(model, evaluator);
        identity = new StateIdentity(model, evaluator);
        ofSuccessors = new SpotCheck(budgets);
        ofFingerprints = new SpotCheck(budgets);
        learnt = packing == null ? null : plant(packing);
        invariants = predicates("invariants", checks.invariants, ForkingProgram.Aim.VIOLATION, false);
        stepProperties = predicates("steps", checks.steps, ForkingProgram.Aim.FALSITY, true);
        constraints = predicates("constraints", checks.constraints, ForkingProgram.Aim.FALSITY, false);
        actionConstraints = predicates("action constraints", checks.actionConstraints, ForkingProgram.Aim.FALSITY, true);
    }

    static boolean isReduced(Model model) {
        return model.view() != null || !model.symmetry().isEmpty();
    }

    private Learnt plant(Packing packing) {
        Learner learner = new Learner(packing.layout, budgets, evaluator);
        List<Formula> actions = disjuncts.isEmpty() ? List.of(Formula.of(model.behaviour().next().get(0)))
                : disjuncts.stream().map(Formula::of).toList();
        Roots roots = packing.roots("actions", actions, ForkingProgram.Aim.SUCCESSORS, false, evaluator);
        return new Learnt(packing, packing.layout.tables(), learner, new ActionForest(learner, roots, model),
                isReduced(model) ? new ClassFingerprints(model, packing, learner, evaluator, identity) : null);
    }

    /** Prepares the predicates that all threads know by one name. */
    Predicates predicates(String name, Conjuncts conjuncts, ForkingProgram.Aim aim, boolean ofSteps) {
        PredicateForest forest = learnt == null || conjuncts.formulas.isEmpty() ? null
                : new PredicateForest(learnt.learner(), learnt.packing().roots(name, conjuncts.formulas, aim, ofSteps, evaluator));
        return new Predicates(model, conjuncts, this::values, forest, budgets);
    }

    boolean packs() {
        return learnt != null;
    }

    /** Returns the account of the trees; null before states are packed. */
    @Nullable TreeAccount account() {
        return learnt == null ? null : learnt.learner().account;
    }

    /** Returns the number of words that packed states use so far. */
    int width() {
        return learnt == null ? 0 : learnt.tables().width();
    }

    /** Sets the value of {@code TLCGet("level")}. */
    void level(int level) {
        evaluator.watch().level(level);
    }

    State values(PackedState state) {
        return learnt == null ? Objects.requireNonNull(state.values) : learnt.learner().values(state);
    }

    /** Puts a complete state into a buffer. It may share values with a similar one. */
    void load(State state, @Nullable PackedState similar, PackedState into) {
        if (learnt == null) {
            into.set(state);
        } else {
            learnt.learner().pack(state, similar, into);
        }
    }

    /** Puts a state of a batch into a buffer, in the present form. */
    void load(Batch batch, int row, PackedState into) {
        batch.rows.load(row, into, width());
        into.fingerprint = batch.fingerprints[row];
        into.number = batch.numbers[row];
        if (batch.early && packs()) {
            load(values(into), null, into);
            into.fingerprint = fingerprint(into, null);
        }
        into.unsure = batch.unsure;
    }

    /** Returns the odd fingerprint of a state's class. */
    long fingerprint(PackedState state, @Nullable PackedState parent) {
        if (learnt == null) {
            return identity.of(values(state)) | 1;
        }
        ClassFingerprints classes = learnt.classes();
        return classes == null ? ownFingerprint(state) : ofClass(classes, state, parent != null && parent.isPacked ? parent : state) | 1;
    }

    /** Returns the odd fingerprint of the state itself. A word that is zero adds nothing, so it stays the same when states grow. */
    long ownFingerprint(PackedState state) {
        if (!state.isPacked) {
            return values(state).hash() | 1;
        }
        long sum = hash(state.words, 0) + hash(state.words, 1);
        for (int i = width() - 1; i >= PackedState.NARROW; i--) {
            sum += hash(state.words, i);
        }
        return sum | 1;
    }

    private static long hash(long[] words, int index) {
        return Value.mix(words[index] + WORD_SEEDS[index]) - ZERO_HASHES[index];
    }

    private long ofClass(ClassFingerprints classes, PackedState state, PackedState similar) {
        if (!state.isPacked) {
            return classes.of(values(state));
        }
        long fingerprint;
        try {
            fingerprint = classes.of(state, similar);
        } catch (EvalException e) {
            return classes.of(values(state));
        }
        if (ofFingerprints.isDue() && fingerprint != classes.of(values(state))) {
            throw SpotCheck.difference("the view or the symmetry", model, values(state));
        }
        return fingerprint;
    }

    /** Enumerates the successors of a state. An action is the index of a disjunct, or 0. */
    void successors(PackedState from, Successors sink) {
        if (learnt == null || !from.isPacked) {
            byEvaluator(from, from, sink);
            return;
        } else if (learnt.learner().account.usesTrees() && ofSuccessors.isDue()) {
            compare(from, learnt.actions());
        }
        learnt.actions().successors(from, sink);
    }

    /** Enumerates the successors by one disjunct. */
    void successors(PackedState from, int action, Successors sink) {
        byEvaluator(from, action, from, sink);
    }

    private void byEvaluator(PackedState from, @Nullable PackedState similar, Successors sink) {
        if (disjuncts.isEmpty()) {
            steps.successors(values(from), to -> {
                model.requireComplete(to);
                load(to, similar, sink.buffer());
                sink.accept(0);
                return false;
            });
        }
        for (int action = 0; action < disjuncts.size(); action++) {
            byEvaluator(from, action, similar, sink);
        }
    }

    private void byEvaluator(PackedState from, int action, @Nullable PackedState similar, Successors sink) {
        steps.successors(List.of(disjuncts.get(action)), values(from), to -> {
            model.requireComplete(to);
            load(to, similar, sink.buffer());
            sink.accept(action);
            return false;
        });
    }

    /** Returns whether the constraints exclude a step from a state of some level, or an initial state. It leaves that level set. */
    boolean excludes(@Nullable PackedState from, PackedState to, int depth) {
        level(depth + 1);
        boolean outside = constraints.violatedIn(to, from) != null;
        level(depth);
        return outside || from != null && actionConstraints.violatedOn(from, to) != null;
    }

    /** Returns the property that a step violates; null if there is none. */
    @Nullable String violatedOn(PackedState from, PackedState to) {
        boolean holds = checks.steps.formulas.isEmpty() || checks.allowsStuttering && isSame(from, to);
        return holds ? null : stepProperties.violatedOn(from, to);
    }

    private boolean isSame(PackedState one, PackedState other) {
        int width = width();
        return one.isPacked && other.isPacked ? Arrays.equals(one.words, 0, width, other.words, 0, width)
                : values(one).equals(values(other));
    }

    private void compare(PackedState from, ActionForest actions) {
        if (!new Listing().of(sink -> actions.successors(from, sink)).equals(new Listing().of(sink -> byEvaluator(from, null, sink)))) {
            throw SpotCheck.difference("the successors", model, values(from));
        }
    }

    /** Lists successors by their actions, their values and their bits, so that a comparison tests the packing too. */
    private final class Listing implements Successors {
        private final PackedState buffer = new PackedState();
        private final Set<List<Object>> found = new HashSet<>();

        /** Returns nothing if the enumeration fails. */
        Optional<Set<List<Object>>> of(Consumer<Successors> enumeration) {
            try {
                enumeration.accept(this);
                return Optional.of(found);
            } catch (EvalException e) {
                return Optional.empty();
            }
        }

        @Override
        public PackedState buffer() {
            return buffer;
        }

        @Override
        public void accept(int action) {
            found.add(List.of(action, values(buffer), ownFingerprint(buffer)));
        }
    }
}
