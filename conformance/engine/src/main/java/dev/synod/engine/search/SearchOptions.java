package dev.synod.engine.search;

import dev.synod.engine.State;
import java.nio.file.Path;
import java.time.Duration;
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
 * @param coverage    whether to count the steps of each action, which takes time
 * @param states      receives each distinct state, from any worker
 * @param progress    receives the counts about once a second
 */
@NullMarked
public record SearchOptions(int workers, @Nullable Duration limit, long memoryBytes, Path folder, long diskReserve, boolean liveness,
        boolean coverage, Consumer<State> states, Consumer<SearchResult.Counts> progress) {
    /** Returns the options of a search with the whole heap and the folder for temporary files. */
    public static SearchOptions of(int workers, @Nullable Duration limit, boolean liveness, Consumer<State> states) {
        return new SearchOptions(workers, limit, Runtime.getRuntime().maxMemory(), Path.of(System.getProperty("java.io.tmpdir")), 0,
                liveness, false, states, counts -> { });
    }
}
