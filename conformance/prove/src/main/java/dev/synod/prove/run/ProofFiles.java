package dev.synod.prove.run;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Module;
import dev.synod.spec.Origin;
import dev.synod.spec.Proof;
import dev.synod.spec.Specification;
import dev.synod.spec.Statement;
import dev.synod.spec.Unit;
import dev.synod.spec.config.SourceText;
import dev.synod.spec.sany.ProofReader;
import dev.synod.spec.source.TlaSource;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds out which modules have proofs. */
@NullMarked
public final class ProofFiles {
    /** How the names of files with proof modules end. */
    public static final String PROOF = "_proof.tla";
    /** The usual name of the inductive invariant. */
    public static final String INVARIANT = "Invariant";
    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"");
    private static final Set<String> THEOREM_WORDS = Set.of("THEOREM", "LEMMA", "PROPOSITION", "COROLLARY");

    /** What a module has. */
    public enum Content {
        /** A written proof, or an {@code Invariant} with a theorem {@code Spec => []P}, or a name that promises either. */
        PROOFS,
        /** Theorems, none of which has a proof. */
        BARE_THEOREMS,
        /** No theorem. */
        NOTHING
    }

    private ProofFiles() {
    }

    /** Returns what a module has. One that has a theorem and does not parse counts as a proof, so that its error is reported. */
    public static Content content(Path module, List<Path> library, String invariant) throws IOException {
        if (module.toString().endsWith(PROOF) || !AppendedModules.withProofs(module).isEmpty()) {
            return Content.PROOFS;
        }
        Specification specification;
        try {
            specification = ProofReader.syntax(module, library);
        } catch (UnusableInputException | StackOverflowError e) {
            return mentionsTheorem(module) ? Content.PROOFS : Content.NOTHING;
        }
        List<Unit.Theorem> own = Stream.concat(specification.module().units(Unit.Theorem.class),
                specification.module().units(Unit.Nested.class).flatMap(Unit.Nested::theorems)).toList();
        if (own.stream().anyMatch(ProofFiles::hasProof) || addsInduction(specification, invariant)) {
            return Content.PROOFS;
        }
        return own.isEmpty() && AppendedModules.withTheorems(module).isEmpty() ? Content.NOTHING : Content.BARE_THEOREMS;
    }

    /** Returns whether a module has proofs of its own theorems. One without the keyword of a theorem is not parsed. */
    public static boolean provesOwnTheorems(Path module, List<Path> library) throws IOException {
        return module.toString().endsWith(PROOF)
                || mentionsTheorem(module) && content(module, library, INVARIANT) == Content.PROOFS;
    }

    private static boolean claimsInvariance(Unit.Theorem theorem) {
        return theorem.statement() instanceof Formula.Apply implies && implies.operator() == Builtin.IMPLIES
                && hasAlwaysConjunct(implies.arguments().get(1));
    }

    /** Returns whether a theorem is about behaviours and has no proof, so that one may be generated. */
    public static boolean isBareAndTemporal(Unit.Theorem theorem) {
        Statement goal = theorem.statement() instanceof Statement.Sequent sequent ? sequent.goal() : theorem.statement();
        return theorem.proof().isEmpty() && goal.origin().level() == Origin.Level.TEMPORAL;
    }

    private static boolean hasAlwaysConjunct(Formula formula) {
        return formula instanceof Formula.Apply apply && (apply.operator() == Builtin.ALWAYS
                || apply.operator() == Builtin.AND && apply.arguments().stream().anyMatch(ProofFiles::hasAlwaysConjunct));
    }

    private static boolean hasProof(Unit.Theorem theorem) {
        return theorem.proof().filter(proof -> !(proof instanceof Proof.Omitted)).isPresent();
    }

    /** Returns whether the invariant meets a theorem in this module, and not already in one that it extends. */
    private static boolean addsInduction(Specification specification, String invariant) {
        if (specification.find(specification.root(), invariant).isEmpty()) {
            return false;
        }
        Set<Unit.Theorem> open = claims(specification, specification.root());
        for (String extended : specification.module().extendedModules()) {
            if (specification.find(extended, invariant).isPresent()) {
                open.removeAll(claims(specification, extended));
            }
        }
        return !open.isEmpty() || specification.module().units(Unit.Theorem.class).anyMatch(ProofFiles::isBareAndTemporal);
    }

    /** Returns the theorems {@code Spec => []P} without a proof, of a module and of those that it extends. */
    private static Set<Unit.Theorem> claims(Specification specification, String name) {
        Module module = Objects.requireNonNull(specification.modules().get(name));
        Set<Unit.Theorem> claims = new HashSet<>();
        module.units(Unit.Theorem.class).filter(theorem -> !hasProof(theorem) && claimsInvariance(theorem)).forEach(claims::add);
        module.extendedModules().forEach(extended -> claims.addAll(claims(specification, extended)));
        return claims;
    }

    private static boolean mentionsTheorem(Path module) throws IOException {
        String text = SourceText.searchable(module);
        String code = STRING.matcher(TlaSource.ofModule(text)).replaceAll("");
        return Arrays.stream(code.split("\\W+")).anyMatch(THEOREM_WORDS::contains);
    }
}
