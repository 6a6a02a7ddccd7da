package dev.synod.explore.explorer;

import dev.synod.explore.explorer.TlcCount.TlcCounter;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.system.SmallModel;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** What an exploration is asked to do, and within which limits. */
@NullMarked
record SearchSettings(AlgorithmProvider<?, ?> algorithm, SpecFolders specs, SmallModel model, int workers, int mostDepth, long mostStates,
        Duration mostTime, boolean tlc, OptionalLong pinned, TlcCounter counter, Listener progress) {
    /**
     * The number of states up to which TLC runs with the first compiler only, since it is done before the second one pays off.
     */
    static final long FEW_STATES = 20_000;

    /** Receives each completed level of a search, and at its end the actions that were taken. */
    interface Listener {
        void level(int depth, long specStates, long systemStates);

        void took(Set<String> actions);

        void differs(Supplier<Exploration.Departure> run);
    }

    /**
     * Returns the words about promises that were kept; none if the model has no promises.
     *
     * @param cut whether it was not looked for
     */
    String possible(boolean cut) {
        return model.possible().isEmpty() ? "" : cut ? "; possibility properties were not checked"
                : "; always possible: " + String.join(", ", model.possible());
    }
}
