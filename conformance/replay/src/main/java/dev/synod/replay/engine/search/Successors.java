package dev.synod.replay.engine.search;

import dev.synod.replay.ReplayLimits;
import dev.synod.replay.StepEvaluation;
import dev.synod.replay.engine.analysis.CoveragePoints;
import dev.synod.replay.engine.analysis.Independence;
import dev.synod.replay.engine.compiled.CompiledSteps;
import dev.synod.replay.engine.specification.Binding;
import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.replay.engine.specification.NextRelation.Exists;
import dev.synod.replay.engine.specification.Plan;
import dev.synod.replay.engine.values.Evaluation;
import dev.synod.replay.engine.values.InterchangeableValues;
import dev.synod.replay.engine.values.Membership;
import dev.synod.replay.engine.values.StateSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tla2sany.semantic.OpDeclNode;
import tlc2.tool.TLCState;
import tlc2.tool.impl.ReplayTool;
import tlc2.tool.impl.ReplayTool.Item;
import tlc2.util.Context;
import tlc2.value.impl.Value;

/**
 * Finds the next states by single disjuncts of the next-state relation that agree with what a trace says of them, within a
 * number of choices.
 */
public final class Successors {
    private static final int[] NOTHING = {};

    /**
     * A question: which steps one disjunct allows from one state.
     *
     * @param plan   the disjunct
     * @param action the name by which the event calls it, or null
     * @param args   the arguments that are known, by name
     * @param hints  values to be tried first for the others
     * @param from   the state before the step
     * @param given  a state in which the variables are bound whose next value is known
     * @param interchangeable where it is not null, of next states that differ only in the names of these one suffices
     */
    public record Question(Plan plan, String action, Map<String, Value> args, Supplier<List<Value>> hints, TLCState from, TLCState given,
            InterchangeableValues interchangeable) {

        /** Returns the question for a disjunct that no event names. */
        public static Question hidden(Plan plan, Map<String, Value> args, TLCState from, TLCState given, InterchangeableValues interchangeable) {
            return new Question(plan, null, args, List::of, from, given, interchangeable);
        }
    }

    /** Receives the next states. */
    public interface Listener {
        /**
         * Receives one next state, whose values are settled.
         *
         * @param next    the next state
         * @param places  the places of the next-state relation that the step takes, if these are counted
         * @param context the values of the disjunct's identifiers
         */
        void found(TLCState next, int[] places, Context context);
    }

    private final LoadedSpecification specification;
    private final long most;
    private final SecondJudge second;
    private final CoveragePoints places;
    private final Independence independence;
    private final CompiledSteps compiled;
    private final StepEvaluation evaluation;
    /** Whether only TLC's evaluator judges at present. */
    private boolean tlcOnly;
    /** Whether TLC's evaluator is asked only for a comparison. */
    private boolean comparing;
    private long choices;

    /**
     * @param limits       how many choices may be made
     * @param second       who else judges each step
     * @param places       the places of the next-state relation to be counted, or null
     * @param independence tells which quantifiers ask a variable for an element, or null where nobody wants to know
     * @param compiled     the actions compiled
     */
    public Successors(LoadedSpecification specification, ReplayLimits limits, SecondJudge second, CoveragePoints places,
            Independence independence, CompiledSteps compiled) {
        this.specification = specification;
        this.most = limits.choices();
        this.second = second;
        this.places = places;
        this.independence = independence;
        this.compiled = compiled;
        this.evaluation = compiled.evaluation();
    }

    /** Resets the count of choices. */
    public void beginCounting() {
        choices = 0;
    }

    /** Counts a choice, and returns whether it may be made. */
    boolean mayTry() {
        return ++choices <= most;
    }

    /**
     * Finds the next states.
     *
     * @param notes takes why some may be missing
     */
    public void find(Question question, SearchNotes notes, Listener listener) {
        Plan plan = question.plan();
        CompiledSteps.Action action = mayBeCompiled() && independence == null ? compiled.of(plan) : null;
        List<TLCState> found = action == null ? null
                : action.next(question.action(), question.args(), question.from(), question.given());
        if (found != null) {
            Context context = action.context();
            if (action.isToBeCompared()) {
                compare(plan, found, (own, theirs) -> find(question, own, theirs));
            }
            found(new Body(question, List.of(), context, notes, listener), found);
            return;
        }
        Binding binding = Binding.of(specification, plan, question.action(), question.args(), question.hints());
        if (binding == null) {
            return;
        }
        if (specification.unsteady(plan) != null) {
            notes.miss("TLC cannot evaluate " + plan.disjunct().name() + ": " + specification.unsteady(plan)
                    + " has no value that is the same each time");
            return;
        }
        try {
            binding.walk(question.from(), question.given(), new Binding.Visitor() {
                @Override
                public void body(List<Item> items, Context context) {
                    evaluate(new Body(question, items, context, notes, listener));
                }

                @Override
                public void notMember(Exists exists, Value value, Value set, Context inside) {
                    enumerated(exists);
                }

                @Override
                public void enumerated(Exists exists) {
                    if (independence != null && independence.asks(plan, exists)) {
                        notes.dependOnElements();
                    }
                }

                @Override
                public void open(Exists exists, String why) {
                    notes.miss(plan.disjunct().name() + " was not tried with all values of " + exists.names() + ": " + why);
                }

                @Override
                public boolean mayTry() {
                    return Successors.this.mayTry();
                }

                @Override
                public Predicate<Value> worthTrying(Collection<Value> chosen) {
                    return question.interchangeable() == null ? value -> true : question.interchangeable().worthTrying(chosen);
                }
            });
        } catch (RuntimeException | StackOverflowError e) {
            noteIfEvaluation(plan, e, notes);
        }
    }

    /** The body of a disjunct with its identifiers bound, and the listener for its next states. */
    private record Body(Question question, List<Item> items, Context context, SearchNotes notes, Listener listener) {
        Plan plan() {
            return question.plan();
        }
    }

    private void evaluate(Body body) {
        TLCState from = body.question().from();
        CompiledSteps.Action action = mayBeCompiled() ? compiled.of(body.plan()) : null;
        List<TLCState> found = action == null ? null : action.next(body.context(), from, body.question().given());
        if (found != null) {
            if (action.isToBeCompared()) {
                compare(body.plan(), found, (own, theirs) -> evaluate(
                        new Body(body.question(), body.items(), body.context(), own, theirs)));
            }
            found(body, found);
            return;
        }
        if (!comparing) {
            compiled.leave();
        }
        try {
            specification.tool().nextStates(body.items(), from, body.question().given(), next -> found(body, next, false));
        } catch (Exhausted e) {
            body.notes().miss(e.getMessage());
        } catch (ReplayTool.UndeterminedChoice e) {
            noteIfEvaluation(body.plan(), e, body.notes());
        } catch (RuntimeException | StackOverflowError e) {
            if (e instanceof SearchEnd || !Evaluation.isEvaluationError(e)) {
                throw e;
            }
            evaluateFreely(body);
        }
    }

    /** Returns whether some steps are judged by the compiled form alone. */
    public boolean isCompiled() {
        return evaluation == StepEvaluation.COMPILED;
    }

    /** Sets whether only TLC's evaluator judges steps, or also the compiled form where it can. */
    public void leaveToTlc(boolean only) {
        tlcOnly = only;
    }

    /** Returns whether the compiled form may be used: not where the evaluation itself is observed. */
    private boolean mayBeCompiled() {
        return !tlcOnly && evaluation != StepEvaluation.TLC && places == null && !specification.tool().isWatching();
    }

    /** A search by TLC's evaluator. */
    private interface Search {
        void by(SearchNotes notes, Listener listener);
    }

    /** Compares the compiled form's next states with those of TLC's evaluator, where that can evaluate the action. */
    private void compare(Plan plan, List<TLCState> found, Search search) {
        long tried = choices;
        SearchNotes notes = new SearchNotes();
        StateSet theirs = new StateSet();
        tlcOnly = true;
        comparing = true;
        try {
            search.by(notes, (next, taken, context) -> theirs.keep(next));
        } finally {
            tlcOnly = false;
            comparing = false;
            choices = tried;
        }
        StateSet ours = new StateSet();
        found.stream().filter(TLCState::allAssigned).forEach(ours::keep);
        if (notes.missed() == null && (ours.size() != theirs.size() || !theirs.list().stream().allMatch(ours::contains))) {
            throw new SearchEnd.Disagreement("two evaluators disagree on the action " + plan.disjunct().name()
                    + ": compiled it leads to " + ours.size() + " states, by TLC's evaluator to " + theirs.size()
                    + (ours.size() == theirs.size() ? " others" : "") + ". With -Dsynod.steps=tlc TLC's judges alone");
        }
    }

    /** Passes on the next states that the compiled form found. */
    private void found(Body body, List<TLCState> states) {
        try {
            for (TLCState next : states) {
                found(body, next, true);
            }
        } catch (Exhausted e) {
            body.notes().miss(e.getMessage());
        }
    }

    private void found(Body body, TLCState next, boolean settled) {
        count(body.plan());
        if (next.allAssigned()) {
            accept(body, settled ? next : specification.settled(next, body.question().from()));
        } else {
            body.notes().miss(body.plan().disjunct().name() + " leaves open the next value of " + next.getUnassigned()
                    .stream().map(v -> v.getName().toString()).sorted().toList() + ", which the trace does not log");
        }
    }

    /** Evaluates a body without the logged values, and compares these afterwards. */
    private void evaluateFreely(Body body) {
        TLCState from = body.question().from();
        try {
            specification.tool().nextStates(body.items(), from, TLCState.Empty.createEmpty(), next -> {
                count(body.plan());
                boolean open = false;
                for (OpDeclNode variable : TLCState.Empty.getVars()) {
                    Value logged = (Value) body.question().given().lookup(variable.getName());
                    Value own = (Value) next.lookup(variable.getName());
                    if (own == null && logged != null) {
                        next.bind(variable.getName(), logged);
                    } else if (own == null) {
                        open = true;
                    } else if (logged != null && !Membership.same(specification.values().settle(own), logged)) {
                        return;
                    }
                }
                if (open) {
                    body.notes().miss(body.plan().disjunct().name()
                            + " leaves open the next value of variables that the trace does not log");
                } else {
                    accept(body, specification.settled(next, from));
                }
            });
        } catch (Exhausted e) {
            body.notes().miss(e.getMessage());
        } catch (RuntimeException | StackOverflowError e) {
            noteIfEvaluation(body.plan(), e, body.notes());
        }
    }

    /** Reports a step to the listener, unless the second judge objects or the configuration forbids it. */
    private void accept(Body body, TLCState next) {
        TLCState from = body.question().from();
        if (comparing) {
            body.listener().found(next, NOTHING, body.context());
            return;
        }
        String objection = second.objection(body.plan(), from, next);
        if (objection != null) {
            body.notes().miss(objection);
        } else if (isTaken(from, next, body.notes())) {
            body.listener().found(next, places == null ? NOTHING : places.taken(body.plan(), body.items(), from, next),
                    body.context());
        }
    }

    /** Returns whether the configuration leaves a state without successors, and notes it. */
    public boolean isOutside(TLCState state, SearchNotes notes) {
        if (!specification.isConstrained() || specification.tool().isInModel(state)) {
            return false;
        }
        notes.miss("states outside of CONSTRAINT " + String.join(", ", specification.configuration().constraints()) + " of "
                + specification.configuration().file() + " were not followed, as TLC would not explore what comes after them. "
                + "Leave the constraint out to hold the trace to the specification alone");
        return true;
    }

    /** Returns whether the configuration lets a step be taken, and notes it if it does not. */
    private boolean isTaken(TLCState from, TLCState to, SearchNotes notes) {
        if (!specification.isConstrained() || specification.tool().isInActions(from, to)) {
            return true;
        }
        notes.miss("steps that ACTION_CONSTRAINT " + String.join(", ", specification.configuration().actionConstraints())
                + " of " + specification.configuration().file() + " excludes were not taken, as TLC would not take them. "
                + "Leave it out to hold the trace to the specification alone");
        return false;
    }

    private void count(Plan plan) {
        if (!mayTry()) {
            throw new Exhausted("not all next states of " + plan.disjunct().name() + " were tried: there are too many "
                    + ReplayLimits.limit("choices", most));
        }
    }

    private static void noteIfEvaluation(Plan plan, Throwable e, SearchNotes notes) {
        if (e instanceof SearchEnd end) {
            throw end;
        } else if (Evaluation.isEvaluationError(e)) {
            notes.miss("TLC cannot evaluate " + plan.disjunct().name() + ": " + Evaluation.message(e));
        } else if (e instanceof RuntimeException defect) {
            throw defect;
        } else {
            throw (Error) e;
        }
    }

    /** Thrown where no further choice may be made. */
    private static final class Exhausted extends SearchEnd {
        private static final long serialVersionUID = 1L;

        Exhausted(String message) {
            super(message);
        }
    }
}
