package dev.synod.files;

import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.json.JsonMapper;

/**
 * The settings with which all tools read and write JSON. Stored files and printed keys depend on them: properties keep their declared
 * order, enums are written by name, and an unknown key is an error. These are not the defaults of Jackson 3.
 *
 * <p>Jackson's exceptions are unchecked, also those that wrap an {@code IOException}. So read a file's bytes first, and parse those.
 */
@NullMarked
public final class Json {
    /** A mapper with only these settings. */
    public static final JsonMapper MAPPER = builder().build();

    private Json() {
    }

    /** Returns these settings, to which a caller adds its own. */
    public static JsonMapper.Builder builder() {
        return JsonMapper.builder(JsonStreams.builder().build()).configureForJackson2();
    }
}
