package dev.synod.replay.search;

import dev.synod.engine.State;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.values.InterchangeableValues;
import dev.synod.replay.values.Renaming;
import dev.synod.trace.TraceEvent;

/**
 * Makes sure that states which differ only in names are told apart by nothing while they are followed as one.
 *
 * @param specification the specification to which the states belong
 * @param reader        tells which names an event distinguishes
 */
record SymmetryWatch(LoadedSpecification specification, EventReader reader) {

    /**
     * Returns a set of states in a more reduced form, under a larger group; the same set if there is none.
     *
     * @throws SearchEnd.NoSymmetry if a value is of a kind that cannot be renamed
     */
    ReducedStates coarser(ReducedStates states, TraceEvent event) {
        try {
            return specification.symmetry().blocks().isEmpty() ? states
                    : states.coarser(specification.symmetry(), reader.alike(event));
        } catch (Renaming.UnknownKind e) {
            throw new SearchEnd.NoSymmetry();
        }
    }

    /** Begins to note whether the evaluation distinguishes names that the states do not. */
    void begin(ReducedStates states) {
        if (!states.plain()) {
            specification.evaluator().watch().watchSymmetry(specification.symmetry().renaming()::speaksOfElements);
        }
    }

    /**
     * Checks that the evaluation has distinguished no such names.
     *
     * @throws SearchEnd.NoSymmetry if it has
     */
    void check(ReducedStates states) {
        if (!states.plain() && specification.evaluator().watch().distinguished()) {
            throw new SearchEnd.NoSymmetry();
        }
    }

    /** Ends the watch, however the search ended. */
    void end() {
        specification.evaluator().watch().watchSymmetry(null);
    }

    /**
     * Returns the state that stands for all that differ from this one only in names.
     *
     * @param group tells which states count as one
     * @throws SearchEnd.NoSymmetry if a value is of a kind that cannot be renamed
     */
    static State canonical(ReducedStates group, State state) {
        try {
            return group.canonical(state);
        } catch (Renaming.UnknownKind e) {
            throw new SearchEnd.NoSymmetry();
        }
    }

    /** Returns the values of a state that need not be distinguished; null where all must be. */
    static InterchangeableValues interchangeable(ReducedStates group, State state) {
        return group.plain() ? null : group.interchangeable(state);
    }
}
