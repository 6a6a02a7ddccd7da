package dev.synod.replay.result;

import dev.synod.replay.history.Timeline;
import dev.synod.spec.finding.Attachments;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;

/** Keeps the calls around the failure of a history beside its divergence. */
@API(status = API.Status.INTERNAL)
@NullMarked
public final class HistoryFailures {
    private static final Attachments<Divergence, Timeline> TIMELINES = new Attachments<>();

    private HistoryFailures() {}

    /** Attaches a timeline, and returns the divergence. */
    public static Divergence noted(Divergence divergence, Timeline timeline) {
        return TIMELINES.attach(divergence, timeline);
    }

    static Optional<Timeline> of(Divergence divergence) {
        return TIMELINES.of(divergence);
    }
}
