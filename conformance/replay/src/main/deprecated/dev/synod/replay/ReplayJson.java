package dev.synod.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.replay.result.ReplayJson}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class ReplayJson {
    private ReplayJson() {
    }

    public static String of(List<? extends ReplayResult> results) {
        return dev.synod.replay.result.ReplayJson.of(results.stream().map(dev.synod.replay.result.ReplayResult.class::cast).toList());
    }

    public static JsonNode of(ReplayResult result) {
        return dev.synod.replay.result.ReplayJson.of((dev.synod.replay.result.ReplayResult) result);
    }

    public static ObjectNode of(Coverage coverage) {
        return dev.synod.replay.result.ReplayJson.of((dev.synod.replay.result.Coverage) coverage);
    }
}
