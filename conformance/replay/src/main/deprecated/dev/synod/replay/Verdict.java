package dev.synod.replay;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.replay.result.Verdict}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Verdict {
    String word();

    int exitCode();

    /** The former name of {@link dev.synod.replay.result.Verdict.Diverged}. */
    interface Diverged extends Verdict {
        dev.synod.replay.result.Divergence divergence();
    }

    /** The former name of {@link dev.synod.replay.result.Verdict.Known}. */
    interface Known extends Verdict {
        List<dev.synod.replay.result.KnownDivergences.Met> met();

        boolean stopped();
    }

    /** The former name of {@link dev.synod.replay.result.Verdict.Malformed}. */
    interface Malformed extends Verdict {
        String error();
    }

    /** The former name of {@link dev.synod.replay.result.Verdict.Ok}. */
    interface Ok extends Verdict {
    }

    /** The former name of {@link dev.synod.replay.result.Verdict.Unknown}. */
    interface Unknown extends Verdict {
        String reason();

        List<String> variables();
    }

    /** The former name of {@link dev.synod.replay.result.Verdict.Violated}. */
    interface Violated extends Verdict {
        List<dev.synod.replay.result.Violation> violations();

        List<String> undecided();
    }
}
