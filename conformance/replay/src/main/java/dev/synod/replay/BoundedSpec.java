package dev.synod.replay;

import dev.synod.engine.checks.Tool;
import dev.synod.replay.source.Library;
import dev.synod.replay.source.PropertyChoice;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecSource;
import dev.synod.replay.specification.LoadRequests;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.stepping.Stepper;
import dev.synod.trace.TraceHeader;
import java.io.Closeable;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** A specification with the constants of a header and a model's bounds, loaded to be explored. */
public final class BoundedSpec implements Closeable {
    private final Stepper stepper;

    /**
     * Loads a specification.
     *
     * @param module  its module's file
     * @param library folders and jars in which modules that it extends or instantiates may be, besides its own folder
     * @param header  the constants, and the variables that an event gives
     * @throws SpecException if it does not parse, or does not fit the constants or the bounds
     */
    public BoundedSpec(Path module, List<Path> library, TraceHeader header, SpecBounds bounds) {
        this(source(module, library, header, bounds, SpecConfiguration.NONE));
    }

    private BoundedSpec(SpecSource source) {
        LoadedSpecification loaded = new LoadedSpecification(source, LoadRequests.of(Tool.EXPLORATION, source, "the instance"), null);
        stepper = new SpecEngine(loaded, ReplayLimits.DEFAULT, PropertyChoice.NONE, false).stepper(source.header());
    }

    /**
     * Loads a specification whose initial predicate and next-state relation a configuration names.
     *
     * @param configuration names them, and nothing else
     */
    public static BoundedSpec configured(Path module, List<Path> library, TraceHeader header, SpecBounds bounds,
            SpecConfiguration configuration) {
        return new BoundedSpec(source(module, library, header, bounds, configuration));
    }

    private static SpecSource source(Path module, List<Path> library, TraceHeader header, SpecBounds bounds,
            SpecConfiguration configuration) {
        return new SpecSource(module, new Library(module, library, Set.of()), header, bounds, configuration);
    }

    /** Takes steps; may be used by several threads. */
    public Stepper stepper() {
        return stepper;
    }

    @Override
    public void close() {
        // It holds nothing but memory.
    }
}
