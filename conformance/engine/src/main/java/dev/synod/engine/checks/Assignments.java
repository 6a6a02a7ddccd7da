package dev.synod.engine.checks;

import dev.synod.spec.config.Configuration;
import dev.synod.spec.config.TlaValue;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Severity;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import dev.synod.trace.SimilarNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Checks the assignments under CONSTANT. TLC accepts several kinds that it then does not apply. */
@NullMarked
public final class Assignments {
    private final Function<Overrides, ResolvedSpec> resolver;
    private final ResolvedSpec plain;
    private final LoadRequest request;
    private final List<Finding> found;

    /** Takes the specification without overrides, and the list to which findings are added. */
    Assignments(Function<Overrides, ResolvedSpec> resolver, ResolvedSpec plain, LoadRequest request, List<Finding> found) {
        this.resolver = resolver;
        this.plain = plain;
        this.request = request;
        this.found = found;
    }

    /** Returns what a configuration changes in the meaning of names. */
    public static Overrides overrides(Configuration configuration) {
        Map<Overrides.Name, String> replaced = new LinkedHashMap<>();
        configuration.substitutions().forEach((name, definition) -> replaced.put(Overrides.Name.of(name), definition));
        configuration.within().stream().filter(within -> within.value() == null)
                .forEach(within -> replaced.put(new Overrides.Name(within.module(), within.name()), within.definition()));
        return new Overrides(replaced, values(configuration).keySet());
    }

    /** Returns all values that a configuration gives, also those for one module. */
    public static Map<Overrides.Name, TlaValue> values(Configuration configuration) {
        Map<Overrides.Name, TlaValue> assigned = new LinkedHashMap<>();
        configuration.values().forEach((name, value) -> assigned.put(Overrides.Name.of(name), value));
        configuration.within().stream().filter(within -> within.value() != null)
                .forEach(within -> assigned.put(new Overrides.Name(within.module(), within.name()), within.value()));
        return assigned;
    }

    /** Returns the names of the model values in a configuration. */
    public static Set<String> modelValues(Configuration configuration) {
        return values(configuration).values().stream().flatMap(Assignments::modelValuesIn).collect(Collectors.toSet());
    }

    private static Stream<String> modelValuesIn(TlaValue value) {
        if (value instanceof TlaValue.SetOf set) {
            return set.elements().stream().flatMap(Assignments::modelValuesIn);
        }
        return value instanceof TlaValue.Model model ? Stream.of(model.name()) : Stream.empty();
    }

    /** Returns the configuration without the assignments that do not fit the module, and reports those. */
    Configuration fitting() {
        Configuration given = request.configuration();
        Map<String, TlaValue> values = new LinkedHashMap<>(given.values());
        values.entrySet().removeIf(entry -> isIgnored(entry.getKey(), entry.getValue()));
        values.forEach(this::reportTruthValue);
        Map<String, String> substitutions = new LinkedHashMap<>(given.substitutions());
        substitutions.entrySet().removeIf(entry -> isInvalid(entry.getKey(), entry.getValue()));
        return new Configuration(given.file(), values, substitutions, given.within().stream().filter(this::fits).toList(), given.names());
    }

    /** A model value differs from TRUE and from FALSE without an error. It is meant if a constant has its name. */
    private void reportTruthValue(String name, TlaValue value) {
        modelValuesIn(value).filter(word -> word.matches("(?i)true|false") && !plain.names().containsKey(word)).findFirst()
                .ifPresent(word -> found.add(Finding.of(FindingKind.MISSPELT_VALUE, request.placeOf(name),
                        "in the value of " + name + ", " + word + " is a model value, and not a truth value",
                        "Write " + word.toUpperCase(Locale.ROOT)).about(List.of(name))));
    }

    private boolean isIgnored(String name, TlaValue value) {
        Symbol symbol = plain.names().get(name);
        String ignored = "the value for " + name + " has no effect, because ";
        if (symbol instanceof Symbol.Declared declared && declared.isVariable()) {
            return report(FindingKind.IGNORED_VALUE, name, ignored + "it is a variable", "Set it in the initial predicate");
        } else if (symbol != null || value instanceof TlaValue.Model model && model.name().equals(name)) {
            return false;
        }
        String message = ignored + "module " + plain.name() + " has no such constant or definition";
        Optional<String> meant = inInstance(name).or(() -> misspelt(name));
        Set<String> models = modelValues(request.configuration());
        // A configuration may number more model values than it uses: s1 = 1, s2 = 2, s3 = 3, Server = {s1, s2}.
        if (models.contains(name) && inInstance(name).isEmpty()
                || meant.isEmpty() && models.stream().map(Assignments::unnumbered).anyMatch(unnumbered(name)::equals)) {
            return report(FindingKind.UNUSED_VALUE, name, ignored + name + " is a model value in this configuration", "Remove the line");
        }
        // Other tools are often given the configuration of a model that extends their module, and has more constants.
        Severity severity = meant.isPresent() || request.tool() == Tool.MODEL_CHECKING ? Severity.ERROR : Severity.WARNING;
        return found.add(new Finding(FindingKind.IGNORED_VALUE, severity, request.placeOf(name), message,
                meant.orElse("Correct the name, or remove the line; only the form a = a declares a model value")));
    }

    private static String unnumbered(String name) {
        return name.replaceAll("\\d+", "0");
    }

    private Optional<String> inInstance(String name) {
        return plain.names().keySet().stream().filter(other -> other.endsWith("!" + name)).findFirst().flatMap(plain::definition)
                .map(meant -> "For the one in an instance, write " + name + " = [" + meant.source().module() + "] before the value");
    }

    private Optional<String> misspelt(String name) {
        return SimilarNames.nearest(name, plain.names().keySet())
                .or(() -> IntStream.range(1, name.length())
                        .mapToObj(i -> name.substring(0, i - 1) + name.charAt(i) + name.charAt(i - 1) + name.substring(i + 1))
                        .filter(plain.names()::containsKey).findFirst())
                .map(meant -> "Correct it if " + meant + " is meant, or remove it");
    }

    private boolean isInvalid(String name, String replacement) {
        Symbol replaced = plain.names().get(name);
        Symbol by = plain.names().get(replacement);
        if (replaced != null && by != null && replaced.arity() != by.arity()) {
            return report(FindingKind.INVALID_OVERRIDE, name, replacement + ", which has " + by.arity() + " parameters, cannot replace "
                    + name + ", which has " + replaced.arity(), "Give both the same parameters");
        }
        // The resolver decides the rest, because it knows the other spellings of operators.
        return (replaced == null || by == null) && !resolves(Overrides.Name.of(name), replacement, name + " <- " + replacement);
    }

    private boolean resolves(Overrides.Name name, String replacement, String line) {
        try {
            return !resolver.apply(new Overrides(Map.of(name, replacement), Set.of())).names().isEmpty();
        } catch (ResolutionException e) {
            return !report(FindingKind.INVALID_OVERRIDE, name.name(), line + " cannot be applied: " + e.getMessage(),
                    "Correct the name, or use the module that defines it. " + plain.name() + " defines " + Formulas.definitions(plain));
        }
    }

    private boolean fits(Configuration.Within within) {
        Overrides.Name name = new Overrides.Name(within.module(), within.name());
        if (within.value() == null) {
            return resolves(name, within.definition(), within.line());
        }
        String why = "TLC gives values only to the definitions of a named module, and not to its constants";
        try {
            if (resolver.apply(new Overrides(Map.of(), Set.of(name))).constants().size() != plain.constants().size()) {
                return true;
            }
        } catch (ResolutionException e) {
            why = String.valueOf(e.getMessage());
        }
        return !report(FindingKind.IGNORED_VALUE, within.name(), within.line() + " has no effect, because " + why, "Correct the line");
    }

    private boolean report(FindingKind kind, String name, String message, String remedy) {
        return found.add(Finding.of(kind, request.placeOf(name), message, remedy));
    }
}
