package dev.synod.files;

import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.StreamReadConstraints;
import synod.shaded.jackson.core.StreamWriteConstraints;
import synod.shaded.jackson.core.json.JsonFactory;
import synod.shaded.jackson.core.json.JsonFactoryBuilder;

/** The settings of JSON's parsers and generators. Code that needs no mapper uses only this class, because a mapper is slow to load. */
@NullMarked
public final class JsonStreams {
    /** A value of a trace may be nested 256 deep, and the Informal Trace Format needs up to three levels for each of those. */
    private static final int NESTING = 1_000;

    private JsonStreams() {
    }

    /** Returns these settings, to which a caller adds its own. */
    public static JsonFactoryBuilder builder() {
        return JsonFactory.builderWithJackson2Defaults()
                .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(NESTING).build())
                .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(NESTING).build());
    }
}
