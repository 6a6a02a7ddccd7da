package dev.synod.engine.library;

import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.Comparisons;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.StrictComparisons;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.RandomChoices;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The operators of the standard modules and of the modules that come with Synod. A user's own copy of a module has none of them. */
@NullMarked
public final class BuiltInLibrary implements Library {
    /** The modules whose definitions are placeholders. */
    private static final Set<String> PRIMITIVE = Set.of("Naturals", "Integers", "Reals", "Sequences", "FiniteSets", "TLC", "Randomization");

    private final ExternalInputs inputs;

    /** Takes what reads files and the environment. */
    public BuiltInLibrary(ExternalInputs inputs) {
        this.inputs = inputs;
    }

    @Override
    public @Nullable Operator find(Definition.Source definition) {
        if (RandomChoices.isRandom(definition)) {
            return RandomOperators.refusing(definition.name());
        } else if (!definition.builtIn()) {
            return null;
        }
        String name = definition.name();
        Operator found = switch (definition.module()) {
            case "Naturals", "Integers", "Reals" -> NumberOperators.find(name);
            case "Sequences" -> SequenceOperators.find(name);
            case "FiniteSets" -> finiteSets(name);
            case "Bags" -> BagOperators.find(name);
            case "TLC" -> TlcOperators.find(name);
            case RandomChoices.MODULE -> RandomOperators.find(name);
            case "Json", "CSV", "IOUtils", "TLCExt", "SVG", "Statistics", "GraphViz" ->
                    InputOperators.find(definition.module(), name, inputs);
            default -> CommunityOperators.find(definition.module(), name);
        };
        return found != null || !PRIMITIVE.contains(definition.module()) ? found : arguments -> {
            throw new EvalException(name + " of module " + definition.module() + " is not supported: it has no value that is an integer"
                    + " and the same each time");
        };
    }

    private static @Nullable Operator finiteSets(String name) {
        return switch (name) {
            case "Cardinality" -> a -> {
                SetValue set = a.set(0);
                if (a.isStrict()) {
                    StrictComparisons.requireDistinct(set);
                }
                return Comparisons.alike(set, set).cardinality();
            };
            case "IsFiniteSet" -> a -> {
                SetValue set = a.set(0);
                if (!set.isEnumerable() && !set.isInfinite()) {
                    throw new EvalException("it is not known whether " + set + " is finite");
                }
                return BoolValue.of(set.isEnumerable());
            };
            default -> null;
        };
    }
}
