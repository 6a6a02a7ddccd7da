package dev.synod.prove.modules;

import dev.synod.prove.encoding.sorted.FlatModule;
import dev.synod.prove.logic.Term;
import dev.synod.prove.logic.Terms;
import dev.synod.prove.obligations.induction.Induction;
import dev.synod.prove.obligations.induction.KindFormula;
import dev.synod.prove.obligations.induction.ProofModule;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.ResolvedSpec;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the constants to which an automatic proof gives a type that its specification does not. Such a type is an assumption that nobody
 * has stated: an invariant that uses the processes as truth values is proved for two processes only.
 */
@NullMarked
public final class AddedTypes {
    private AddedTypes() {
    }

    /**
     * Returns the constants whose inferred types depend on the invariant, or on a property that one module states.
     *
     * @param without the conjuncts that the proof leaves out
     * @param author  the name of that module
     */
    public static List<String> of(Path module, Set<String> without, String author) {
        FlatModule flat = FlatModule.read(module, List.of(), Map.of());
        ProofModule proof = ProofModule.of(flat, ProofModule.INVARIANT).without(without);
        return beyond(flat, proof, Stream.concat(proof.conjuncts().stream(), proof.properties().stream())
                .filter(part -> isGiven(flat.resolved(), part.name(), author)));
    }

    /** Returns whether an inferred type depends on a conjunct that the proof module adds to the specification and the properties. */
    public static boolean byInvariant(Induction induction) {
        FlatModule flat = induction.specification();
        ProofModule proof = induction.proof();
        return !induction.inferred().isEmpty() && !beyond(flat, proof, Stream.concat(proof.properties().stream(),
                proof.conjuncts().stream().filter(part -> isGiven(flat.resolved(), part.name(), flat.resolved().name())))).isEmpty();
    }

    private static List<String> beyond(FlatModule flat, ProofModule proof, Stream<ProofModule.Conjunct> given) {
        Map<String, String> types = types(flat, proof);
        if (types.isEmpty()) {
            return List.of();
        }
        ProofModule bare = new ProofModule(proof.init(), proof.next(), proof.variables(), given.toList(), List.of(), Map.of(), List.of(),
                List.of());
        types.entrySet().removeAll(types(flat, bare).entrySet());
        return List.copyOf(types.keySet());
    }

    private static boolean isGiven(ResolvedSpec spec, String name, String author) {
        Set<Definition> used = new HashSet<>();
        spec.definition(name).ifPresent(definition -> Exprs.reach(Exprs.name(definition), used, part -> { }));
        return !used.isEmpty() && used.stream().noneMatch(definition -> definition.position().module().equals(author));
    }

    /** The kernel alone infers no types. Each is returned as the formula that the kernel assumes. */
    private static Map<String, String> types(FlatModule flat, ProofModule proof) {
        Induction induction = new Induction(flat, proof, Map.of());
        Map<String, String> types = new TreeMap<>();
        if (induction.obstacle().isEmpty()) {
            Term value = Terms.fresh("value");
            induction.inferred().forEach((constant, kind) -> types.put(constant, KindFormula.of(value, kind).toString()));
        }
        return types;
    }
}
