package dev.synod.spec.resolved;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What a configuration changes in the meaning of names. A name that is overridden in one module only has that module in its key.
 *
 * @param replaced {@code name <- definition}: for each constant or definition, the definition that takes its place
 * @param assigned {@code name = value}: the definitions that become constants; constants may be listed too
 */
@NullMarked
public record Overrides(Map<Name, String> replaced, Set<Name> assigned) {
    /** No overrides. */
    public static final Overrides NONE = new Overrides(Map.of(), Set.of());

    /**
     * A name to override.
     *
     * @param module the module in which it is looked up; empty for the root module
     */
    public record Name(String module, String name) {
        /** Returns a name of the root module. */
        public static Name of(String name) {
            return new Name("", name);
        }

        @Override
        public String toString() {
            return module.isEmpty() ? name : "[" + module + "]" + name;
        }
    }
}
