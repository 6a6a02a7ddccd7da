package dev.synod.explore.explorer;

import dev.synod.replay.BoundedSpec;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.stepping.Stepper;
import dev.synod.trace.TraceHeader;
import java.io.Closeable;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps specifications loaded, each with the constants and the bounds of a model, so that another exploration of the same model
 * neither loads nor evaluates them again.
 *
 * <p>Its memory grows with what is explored, until it is closed. May be used by several threads.
 */
public final class LoadedSpecs implements Closeable {
    private final Map<Key, Stepper> loaded = new HashMap<>();

    /** Creates an empty cache. */
    public LoadedSpecs() {
    }

    private record Key(Path module, List<Path> library, TraceHeader header, SpecBounds bounds) {}

    /**
     * Returns a stepper for a specification, which is loaded if necessary.
     *
     * @param header the constants, and the variables that an event gives; where a run begins is not the specification's
     * @throws SpecException if it does not parse, or does not fit the constants or the bounds
     */
    synchronized Stepper stepper(Path module, List<Path> library, TraceHeader header, SpecBounds bounds) {
        TraceHeader own = header.withInitial(Map.of()).withSource(Map.of());
        return loaded.computeIfAbsent(new Key(module, library, own, bounds),
                key -> new BoundedSpec(module, library, own, bounds).stepper());
    }

    @Override
    public synchronized void close() {
        loaded.clear();
    }
}
