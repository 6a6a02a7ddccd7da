package dev.synod.tlc.cache;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The location of the user's cache. */
@NullMarked
public final class UserCache {
    private UserCache() {
    }

    /** Returns Synod's folder in it, which need not exist. */
    public static Path folder() {
        String cache = System.getenv("XDG_CACHE_HOME");
        return (cache == null || cache.isBlank() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(cache)).resolve("synod");
    }
}
