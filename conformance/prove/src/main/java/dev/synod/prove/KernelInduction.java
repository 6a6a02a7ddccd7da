package dev.synod.prove;

import dev.synod.prove.counterexamples.Candidate;
import dev.synod.prove.inference.SampledInduction;
import dev.synod.prove.instance.ObservedKinds;
import dev.synod.prove.instance.Sample;
import dev.synod.prove.kernel.LeafProof;
import dev.synod.prove.obligations.ImpureOperators;
import dev.synod.prove.obligations.InvarianceClaim;
import dev.synod.prove.obligations.induction.Induction;
import dev.synod.prove.obligations.induction.ProofModule;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.prove.results.Judgement.Status;
import dev.synod.prove.search.InductionSearch;
import dev.synod.prove.search.Premise;
import dev.synod.prove.search.Premise.Role;
import dev.synod.prove.search.Proposal;
import dev.synod.prove.solver.Z3Library;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.resolved.ResolvedSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An automatic proof by the kernel alone, for a module that the sorted encoding cannot translate. The engine looks for counterexamples
 * first, which is much quicker than a proof that fails.
 */
@NullMarked
final class KernelInduction {
    /** The part of the limit for one formula that the search for counterexamples may take. */
    private static final int SAMPLING = 3;

    private final Induction induction;
    private final ResolvedSpec spec;
    private final String invariant;
    private final Map<String, Integer> sizes;
    private final Duration limit;
    private final List<Sample> reached;
    private final Map<Premise, Candidate> refuted;
    private final List<Judgement> obligations = new ArrayList<>();

    /**
     * Searches for counterexamples.
     *
     * @param induction one that has not been translated
     * @param sizes     the constant sets that have a fixed number of elements
     */
    KernelInduction(Induction induction, String invariant, Map<String, Integer> sizes, Path module, List<Path> library, Duration limit) {
        this.induction = induction;
        this.invariant = invariant;
        this.sizes = sizes;
        this.limit = limit;
        spec = induction.specification().resolved();
        SampledInduction sampled = new SampledInduction(induction, invariant, sizes, module, library);
        refuted = sampled.search(limit.dividedBy(SAMPLING));
        reached = sampled.reached();
    }

    Optional<Candidate> counterexample() {
        return refuted.values().stream().findFirst();
    }

    /**
     * Tries the proof, once.
     *
     * @param obstacle what the sorted encoding cannot translate
     * @param whole    whether to go on after an obligation that is not proved
     * @param each     receives each obligation as soon as its verdict is known
     */
    InductionResult prove(String obstacle, @Nullable Path cache, boolean whole, Consumer<Judgement> each) {
        Consumer<Judgement> report = one -> {
            if (whole || isProvedSoFar()) {
                obligations.add(one);
                each.accept(one);
            }
        };
        InvarianceClaim claim = Confirmation.sized(InvarianceClaim.withLemmas(spec, spec.definition(invariant).orElseThrow()), sizes);
        refuted.values().stream().map(Refuting::judged).forEach(report);
        otherForms().forEach(report);
        if (whole || isProvedSoFar()) {
            prove(claim, cache, whole, report);
        }
        List<String> rests = new ArrayList<>(List.of("the solver, " + Z3Library.version(), Confirmation.KERNEL));
        Confirmation.assumptions(claim).forEach(rests::add);
        sizes.forEach((constant, size) -> rests.add(Induction.bound(constant, size)));
        return InductionResult.of(spec.name(), obligations).withRests(rests).afterFindings(List.of(Finding.of(
                FindingKind.UNCHECKED_DEFINEDNESS, "Not checked: that TLC can evaluate every expression. The kernel worked alone, "
                        + "because for the sorted encoding " + obstacle)));
    }

    private void prove(InvarianceClaim claim, @Nullable Path cache, boolean whole, Consumer<Judgement> report) {
        LeafProof proof = new LeafProof(claim.leaf());
        Proposal proposal = Proposal.of(claim.invariant(), induction, invariant).observing(ObservedKinds.of(reached), refuted.keySet());
        LikelyCauses causes = new LikelyCauses(spec, invariant, claim, proposal.conjuncts(), reached);
        try (InductionSearch search = new InductionSearch(proof, proposal, cache, limit).unfoldingRecursion()) {
            if (reached.isEmpty() && search.isVacuous()) {
                report.accept(Judgement.unknown("what is assumed is possible", Confirmation.NO_INITIAL_STATE));
                return;
            }
            search.prove((premise, proved) -> {
                if (proved) {
                    report.accept(proved(premise));
                } else if (!refuted.containsKey(premise)) {
                    report.accept(open(premise, whole ? search.openAction(premise) : Optional.empty(), causes));
                }
                return whole || proved;
            });
        }
        if (proof.isProved()) {
            // A property that is a conjunct of the invariant has needed no premise.
            List<String> reported = obligations.stream().filter(Judgement::property).map(Judgement::goal).toList();
            proposal.properties().stream().distinct().filter(name -> !reported.contains(name))
                    .forEach(name -> report.accept(proved(new Premise(Role.PROPERTY, name))));
            ImpureOperators.firstIn(claim.leaf().goal())
                    .ifPresent(name -> report.accept(Judgement.unknown("the theorems hold", ImpureOperators.warning(name))));
        } else if (isProvedSoFar()) {
            report.accept(Judgement.unknown("the theorems hold",
                    "The kernel could not derive them from the induction. Write the proof in steps"));
        }
    }

    private boolean isProvedSoFar() {
        return obligations.stream().allMatch(Judgement::isProved);
    }

    private Stream<Judgement> otherForms() {
        return induction.proof().others().stream().map(other -> Judgement.unknown(other.name(), "It " + ProofModule.OTHER_FORM));
    }

    private Judgement proved(Premise premise) {
        return Judgement.proved(premise.toString(), step(premise), premise.goal(), premise.role() == Role.PROPERTY);
    }

    private Judgement open(Premise premise, Optional<String> action, LikelyCauses causes) {
        String reason = "The kernel found no proof" + action.map(name -> " for " + name).orElse("")
                + (reached.isEmpty() ? ", and there is no small instance to search for a counterexample. "
                        : ", and the engine no counterexample. ") + causes.of(premise.goal());
        return new Judgement(premise.toString(), action.orElse(step(premise)), premise.goal(), premise.role() == Role.PROPERTY,
                Status.UNDECIDED, reason, Optional.empty());
    }

    private String step(Premise premise) {
        return switch (premise.role()) {
            case INITIATION -> "Init";
            case CONSECUTION -> induction.whole();
            case PROPERTY -> "";
        };
    }
}
