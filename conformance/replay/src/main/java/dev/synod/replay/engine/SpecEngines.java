package dev.synod.replay.engine;

import dev.synod.replay.ReplayLimits;
import dev.synod.replay.SpecChecker;
import dev.synod.replay.SpecCheckers;
import dev.synod.replay.source.PropertyChoice;
import dev.synod.replay.source.SpecSource;
import org.jspecify.annotations.NullMarked;

/** Loads specifications into the engine. */
@NullMarked
public final class SpecEngines implements SpecCheckers {
    @Override
    public SpecChecker load(SpecSource source, ReplayLimits limits, PropertyChoice properties, boolean coverage) {
        return new SpecEngine(source, limits, properties, coverage);
    }
}
