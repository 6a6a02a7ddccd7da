package dev.synod.prove;

import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.prove.encoding.sorted.Kind;
import dev.synod.prove.instance.SafetyClaim;
import dev.synod.prove.instance.SpotCheck;
import dev.synod.prove.obligations.induction.Induction;
import dev.synod.spec.resolved.ResolvedSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Tests the properties of a proof by induction on a small instance before they are reported as proved. */
@NullMarked
final class Retesting {
    private Retesting() {
    }

    /** Returns the result, with one more obligation that is unknown if a reachable state violates a proved property. */
    static ProofResult tested(ProofResult result, Induction induction, Path module, List<Path> library, Consumer<ProofResult.Judged> each) {
        if (result.verdict() != ProofVerdict.PROVED || !induction.specification().replaced().isEmpty()) {
            return result;
        }
        ResolvedSpec spec = induction.specification().resolved();
        return SpotCheck.violation(spec, SafetyClaim.of(spec), module, library, admissible(induction)).map(why -> {
            ProofResult.Judged doubt = new ProofResult.Judged("the properties hold in a small instance", "", "", ProofVerdict.UNKNOWN, why,
                    Optional.empty());
            each.accept(doubt);
            return new ProofResult(result.module(), Stream.concat(result.obligations().stream(), Stream.of(doubt)).toList(), result.rests(),
                    result.notes());
        }).orElse(result);
    }

    /** Returns whether a value of a constant has the kind that the translation has taken for granted. */
    static BiPredicate<String, Value> admissible(Induction induction) {
        Map<String, Kind> kinds = induction.constants();
        return (constant, value) -> !kinds.containsKey(constant) || fits(value, kinds.get(constant));
    }

    private static boolean fits(Value value, Kind kind) {
        if (kind instanceof Kind.SetOf set) {
            return value instanceof SetValue elements && elements.isEnumerable() && elements.allMatch(e -> fits(e, set.element()));
        }
        return kind instanceof Kind.Thing || kind == Kind.Simple.NOTHING || value.kind() == (kind == Kind.Simple.INT ? Value.Kind.INTEGER
                : kind == Kind.Simple.BOOL ? Value.Kind.BOOLEAN : kind == Kind.Simple.STR ? Value.Kind.STRING : Value.Kind.FUNCTION);
    }
}
