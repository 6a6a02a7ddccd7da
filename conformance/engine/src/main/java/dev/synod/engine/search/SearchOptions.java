package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.tree.Budgets;
import dev.synod.spec.analysis.VacuityAnalysis;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How to search a model.
 *
 * @param limit       the longest time; null for none
 * @param memoryBytes the heap that the search may use. A safety search keeps states and paths on disk as far as needed
 * @param folder      where it does that
 * @param diskReserve how many bytes of the disk must stay free
 * @param liveness    whether to check the temporal properties too
 * @param coverage    whether to count the steps of each action
 * @param states      receives each distinct state, from any worker. That takes time, unless it is {@link #NO_LISTENER}
 * @param saving      where a safety search keeps its checkpoint; null for none
 */
@NullMarked
public record SearchOptions(int workers, @Nullable Duration limit, long memoryBytes, Path folder, long diskReserve, boolean liveness,
        boolean coverage, Consumer<State> states, Listener progress, Budgets budgets, @Nullable Saving saving) {

    /** Stands for a caller that does not need the states, so that they need not be unpacked. */
    public static final Consumer<State> NO_LISTENER = state -> { };

    /** Receives the progress of a search. */
    public interface Listener {
        /** Takes the counts, about once a second. */
        void accept(SearchResult.Counts counts);

        /** Takes the number of distinct initial states, once all are found. */
        default void initialStates(long count) {
        }

        /** Is told that the states which are found from now on lie one level deeper. */
        default void levelBegins() {
        }

        /** Returns whether the search is to keep its states for {@link #completed}. */
        default boolean wantsStates() {
            return false;
        }

        /** Takes all states of a search that has found no violation, unless they are too many. */
        default void completed(VacuityAnalysis.Reached states) {
        }

        /** Returns whether the search is to end as at its time limit. It is asked before each level, and about once a second. */
        default boolean wantsEnd(Duration elapsed, int level) {
            return false;
        }
    }

    /**
     * The checkpoint of a search, which is resumed if the file exists. The caller makes sure that it is of the same model. It is written
     * periodically, at a limit of time or memory, and when the calling thread is interrupted.
     */
    public record Saving(Path file, Duration period) {
    }

    /** Creates options with the usual budgets and without checkpoints. */
    public SearchOptions(int workers, @Nullable Duration limit, long memoryBytes, Path folder, long diskReserve, boolean liveness,
            boolean coverage, Consumer<State> states, Listener progress) {
        this(workers, limit, memoryBytes, folder, diskReserve, liveness, coverage, states, progress,
                Budgets.of(memoryBytes, workers), null);
    }

    /** Returns the options of a search with the whole heap and the folder for temporary files. */
    public static SearchOptions of(int workers, @Nullable Duration limit, boolean liveness, Consumer<State> states) {
        return new SearchOptions(workers, limit, Runtime.getRuntime().maxMemory(), Path.of(System.getProperty("java.io.tmpdir")), 0,
                liveness, false, states, counts -> { });
    }

    /** Returns these options with other budgets. */
    public SearchOptions with(Budgets other) {
        return new SearchOptions(workers, limit, memoryBytes, folder, diskReserve, liveness, coverage, states, progress, other, saving);
    }

    /** Returns these options with checkpoints. */
    public SearchOptions with(Saving other) {
        return new SearchOptions(workers, limit, memoryBytes, folder, diskReserve, liveness, coverage, states, progress, budgets, other);
    }

    /** Returns the options of a further search, which gets the rest of the time and reports no progress. */
    SearchOptions after(Duration spent) {
        Duration left = limit == null ? null : Collections.max(List.of(limit.minus(spent), Duration.ofMillis(1)));
        return new SearchOptions(workers, left, memoryBytes, folder, diskReserve, liveness, false, NO_LISTENER, counts -> { });
    }
}
