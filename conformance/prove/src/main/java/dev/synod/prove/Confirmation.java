package dev.synod.prove;

import dev.synod.prove.kernel.LeafProof;
import dev.synod.prove.obligations.Fact;
import dev.synod.prove.obligations.InvarianceClaim;
import dev.synod.prove.obligations.induction.Induction;
import dev.synod.prove.search.InductionSearch;
import dev.synod.prove.search.Proposal;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.ResolvedSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Has the kernel prove the theorems of an automatic proof again, so that the verdict does not rest on the sorted encoding. */
@NullMarked
final class Confirmation {
    private static final String OPEN = "The kernel found no proof. It knows the type of a constant only from an ASSUME, and facts about "
            + "Cardinality only if the module extends FiniteSetTheorems";

    private Confirmation() {
    }

    /** Returns a proved result with the kernel's obligations added; any other result as it is. */
    static ProofResult confirmed(ProofResult result, Induction induction, String invariant, @Nullable Path cache, Duration limit,
            Consumer<ProofResult.Judged> each) {
        if (result.verdict() != ProofVerdict.PROVED) {
            return result;
        }
        ResolvedSpec spec = induction.specification().resolved();
        InvarianceClaim claim = InvarianceClaim.of(spec, (Definition) Objects.requireNonNull(spec.names().get(invariant)));
        LeafProof proof = new LeafProof(claim.leaf());
        List<ProofResult.Judged> obligations = new ArrayList<>(result.obligations());
        BiConsumer<String, Boolean> report = (name, proved) -> {
            obligations.add(new ProofResult.Judged("the kernel confirms that " + name, "", "",
                    proved ? ProofVerdict.PROVED : ProofVerdict.UNKNOWN, proved ? "" : OPEN, Optional.empty()));
            each.accept(obligations.get(obligations.size() - 1));
        };
        InductionSearch.prove(proof, Proposal.of(claim.invariant(), induction, invariant), cache, limit, report);
        report.accept("the theorems hold", proof.isProved());
        List<String> rests = new ArrayList<>(List.of(result.rests().get(0), "the kernel"));
        claim.leaf().facts().stream().map(Fact::source).filter(Objects::nonNull)
                .map(source -> source.kind() == Fact.Kind.LIBRARY ? source.position().module() + " (trusted)" : source.name()).distinct()
                .forEach(rests::add);
        return new ProofResult(result.module(), obligations, rests, result.notes());
    }
}
