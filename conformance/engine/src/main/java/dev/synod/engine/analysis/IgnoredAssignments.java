package dev.synod.engine.analysis;

import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import dev.synod.tlc.Configuration;
import dev.synod.tlc.result.TlaValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Finds the assignments under CONSTANT that TLC accepts and then does not apply. */
@NullMarked
final class IgnoredAssignments {
    private final Function<Overrides, ResolvedSpec> resolver;
    private final ResolvedSpec plain;
    private final List<String> found = new ArrayList<>();

    /** Takes the specification without any overrides. */
    IgnoredAssignments(Function<Overrides, ResolvedSpec> resolver, ResolvedSpec plain) {
        this.resolver = resolver;
        this.plain = plain;
    }

    /** Returns the descriptions of what has been found. */
    List<String> found() {
        return List.copyOf(found);
    }

    /** Returns a configuration without the values for names that do not exist. TLC itself refuses such a name before {@code <-}. */
    Configuration withoutUnknownNames(Configuration configuration) {
        Map<String, TlaValue> values = new LinkedHashMap<>(configuration.values());
        values.entrySet().removeIf(entry -> isUnknown(entry.getKey(), entry.getValue()));
        return new Configuration(configuration.file(), values, configuration.substitutions(),
                configuration.within().stream().filter(within -> within.value() == null || !isUnknown(within)).toList(),
                configuration.names());
    }

    private boolean isUnknown(String name, TlaValue value) {
        Symbol symbol = plain.names().get(name);
        if (symbol instanceof Symbol.Declared declared && declared.isVariable()) {
            return found.add("the value for " + name + " has no effect, because it is a variable. Set it in the initial predicate");
        }
        // Only this form declares a model value.
        if (symbol != null || value instanceof TlaValue.Model model && model.name().equals(name)) {
            return false;
        }
        return found.add("the value for " + name + " has no effect, because module " + plain.name()
                + " has no such constant or definition. " + remedy(name));
    }

    private String remedy(String name) {
        for (Map.Entry<String, Symbol> entry : plain.names().entrySet()) {
            if (entry.getKey().endsWith("!" + name) && entry.getValue() instanceof Definition definition) {
                return "For the one in an instance, write " + name + " = [" + definition.source().module() + "] before the value";
            }
        }
        return "Correct the name, or remove the line; only the form a = a declares a model value";
    }

    private boolean isUnknown(Configuration.Within within) {
        String line = within.line() + " has no effect, because ";
        try {
            Overrides.Name name = new Overrides.Name(within.module(), within.name());
            return resolver.apply(new Overrides(Map.of(), Set.of(name))).constants().size() == plain.constants().size()
                    && found.add(line + "TLC gives values only to the definitions of a named module, and not to its constants");
        } catch (ResolutionException e) {
            return found.add(line + e.getMessage());
        }
    }

    /** Looks for the overrides that are lost inside an instance. */
    void findLost(Configuration configuration, ResolvedSpec configured) {
        found.addAll(new LostOverrides(resolver, plain, configured, configuration.names().values().stream().flatMap(List::stream).toList())
                .find(configuration.substitutions(), configuration.values().keySet(), configuration.within()));
    }
}
