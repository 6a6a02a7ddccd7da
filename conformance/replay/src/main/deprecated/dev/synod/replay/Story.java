package dev.synod.replay;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.replay.result.ReplayStory}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class Story {
    private Story() {
    }

    public static List<String> of(ReplayResult result, String again) {
        return dev.synod.replay.result.ReplayStory.of((dev.synod.replay.result.ReplayResult) result, again);
    }

    public static List<String> of(Coverage coverage, long traces) {
        return dev.synod.replay.result.ReplayStory.of((dev.synod.replay.result.Coverage) coverage, traces);
    }
}
