package dev.synod.replay;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.replay.result.Coverage}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Coverage {
    dev.synod.replay.result.Coverage plus(dev.synod.replay.result.Coverage other);

    List<dev.synod.replay.result.Coverage.Place> never();

    long taken();

    double percent();

    static List<dev.synod.replay.result.Coverage> of(Collection<? extends ReplayResult> results) {
        return dev.synod.replay.result.ReplayResult.coverages(
                results.stream().map(dev.synod.replay.result.ReplayResult.class::cast).toList());
    }

    String module();

    List<dev.synod.replay.result.Coverage.Place> places();

    /** The former name of {@link dev.synod.replay.result.Coverage.Kind}. */
    interface Kind {
        dev.synod.replay.result.Coverage.Kind ACTION = dev.synod.replay.result.Coverage.Kind.ACTION;

        dev.synod.replay.result.Coverage.Kind DISJUNCT = dev.synod.replay.result.Coverage.Kind.DISJUNCT;

        dev.synod.replay.result.Coverage.Kind THEN = dev.synod.replay.result.Coverage.Kind.THEN;

        dev.synod.replay.result.Coverage.Kind ELSE = dev.synod.replay.result.Coverage.Kind.ELSE;

        dev.synod.replay.result.Coverage.Kind CASE = dev.synod.replay.result.Coverage.Kind.CASE;

        dev.synod.replay.result.Coverage.Kind OTHER = dev.synod.replay.result.Coverage.Kind.OTHER;

        static dev.synod.replay.result.Coverage.Kind[] values() {
            return dev.synod.replay.result.Coverage.Kind.values();
        }

        static dev.synod.replay.result.Coverage.Kind valueOf(String name) {
            return dev.synod.replay.result.Coverage.Kind.valueOf(name);
        }

        String name();

        int ordinal();
    }

    /** The former name of {@link dev.synod.replay.result.Coverage.Place}. */
    interface Place {
        String action();

        dev.synod.replay.result.Coverage.Kind kind();

        String text();

        dev.synod.replay.result.SourceLocation location();

        long taken();
    }
}
