package dev.synod.prove;

import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.prove.backends.InductionOptions;
import dev.synod.prove.backends.ProofSettings;
import dev.synod.prove.encoding.sorted.FlatModule;
import dev.synod.prove.encoding.sorted.UntranslatableException;
import dev.synod.prove.inference.SampledInduction;
import dev.synod.prove.instance.Kinds;
import dev.synod.prove.obligations.GivenLemmas;
import dev.synod.prove.obligations.InvarianceClaim;
import dev.synod.prove.obligations.TemporalTheorems;
import dev.synod.prove.obligations.induction.Induction;
import dev.synod.prove.ranks.OpenCases;
import dev.synod.prove.ranks.TemporalProofs;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * One induction, with the theorems that follow from its invariant. It takes the cited lemmas for granted.
 *
 * @param each       receives each obligation as soon as its verdict is known
 * @param invariance receives the result before the step, refinement and liveness theorems are added to it
 */
@NullMarked
record InductionRun(ProofSettings settings, InductionOptions options, FlatModule specification, Path module,
        List<Path> library, Consumer<Judgement> each, Consumer<InductionResult> invariance) {
    InductionResult prove() {
        Induction induction = induction();
        int millis = (int) settings.limit().toMillis();
        try (Proving proof = new Proving(specification, module, library, induction, settings.cache(), millis, true)) {
            return proof.obstacle().map(this::byKernel).orElseGet(() -> bySorts(induction, proof));
        } catch (UntranslatableException e) {
            String obstacle = e.place() + " " + e.getMessage();
            if (!e.isMistake()) {
                return byKernel(obstacle);
            }
            Judgement judged = Judgement.unknown("the specification has a translation", obstacle);
            each.accept(judged);
            return InductionResult.of(specification.root(), List.of(judged));
        }
    }

    private InductionResult bySorts(Induction induction, Proving proof) {
        Confirmation confirmation = confirmation(induction);
        if (options.whole() && (proof.counts() || !GivenLemmas.ofInduction(specification.resolved()).isEmpty())) {
            proof.deferringTo(confirmation);
        }
        proof.choosingBy(confirmation);
        if (isExplaining()) {
            proof.sampling(() -> new SampledInduction(induction, options.invariant(), options.sizes(), module, library)
                    .search(settings.limit()).values());
        }
        InductionResult result = proof.prove(options.whole(), one -> {
            boolean mayChange = one.status() == Judgement.Status.MIXED_TYPES || options.whole() && one.isUndecided();
            if (!mayChange) {
                each.accept(one);
            }
        });
        List<Judgement> doubts =
                result.obligations().stream().filter(one -> one.status() == Judgement.Status.MIXED_TYPES).toList();
        boolean onlyDoubts = !doubts.isEmpty()
                && result.obligations().stream()
                        .allMatch(one -> one.isProved() || one.isUndecided() || doubts.contains(one));
        // If the kernel fails too, the doubt is the better explanation.
        if (onlyDoubts && kernel(induction()).prove("", settings.cache(), false, one -> { }).isProved()) {
            return byKernel("a value has mixed types where " + doubts.get(0).name());
        }
        doubts.forEach(each);
        result = options.whole() ? confirmation.completed(result, each) : result;
        result = Retesting.consistent(explained(result, Kinds.admissible(induction)), induction, module, library, each);
        boolean kernelOnly = !settings.portfolio().sorted();
        result = tested(result, induction, kernelOnly);
        result = kernelOnly ? confirmation.required(result, each)
                : confirmation.attempted(result, module, library, each);
        return temporal(result.provided(proof.inferred(result)), induction,
                kernelOnly ? confirmation::claim : confirmation::typedClaim, true);
    }

    InductionResult byKernel(String obstacle) {
        // A new induction has none of the kinds that a translation has inferred.
        Induction induction = induction();
        InductionResult result = kernel(induction).prove(obstacle, settings.cache(), options.whole(), each);
        result = tested(explained(result, (constant, value) -> true), induction, true);
        return temporal(result, induction, () -> Confirmation.sized(confirmation(induction).claim(), options.sizes()),
                false);
    }

    private KernelInduction kernel(Induction induction) {
        return new KernelInduction(induction, options.invariant(), options.sizes(), module, library, settings.limit());
    }

    private Induction induction() {
        return new Induction(specification, options.invariant(), options.without(), options.sizes());
    }

    private Confirmation confirmation(Induction induction) {
        return new Confirmation(induction, options.invariant(), options.sizes(), settings.cache(), settings.limit());
    }

    /** Returns whether a failure is about the module as it is written, so that a path to a violation explains it. */
    private boolean isExplaining() {
        return options.whole() && options.sizes().isEmpty() && options.keepsDefinitions();
    }

    /** Adds a path to a violation to a failed result, or else its open cases as lemmas. */
    private InductionResult explained(InductionResult result, BiPredicate<String, Value> admissible) {
        if (result.isProved() || !isExplaining()) {
            return result;
        }
        InductionResult explained = Retesting.explained(result, specification.resolved(), options.invariant(),
                admissible, module, library, settings.limit());
        return !explained.equals(result) ? explained
                : result.plusNotes(new OpenCases(specification, options.invariant()).of(result.obligations()));
    }

    /** Adds the lemmas about steps, and the test on a small instance. */
    private InductionResult tested(InductionResult result, Induction induction, boolean kernelOnly) {
        InductionResult all = new StepLemmas(induction, settings.limit(), settings.cache(), kernelOnly)
                .added(result, options.invariant(), each);
        return options.sizes().isEmpty() ? Retesting.tested(all, induction, module, library, each) : all;
    }

    /** Adds the theorems that the induction leaves out. Their facts are those of its claim, which the result lists. */
    private InductionResult temporal(InductionResult result, Induction induction, Supplier<InvarianceClaim> claim,
            boolean sorted) {
        invariance.accept(result);
        if (TemporalTheorems.claimed(specification.resolved()).isEmpty()) {
            return result;
        }
        Map<String, Integer> sizes = options.sizes();
        BiPredicate<String, Value> sized = (constant, value) -> !sizes.containsKey(constant)
                || value instanceof SetValue set && set.isEnumerable() && sizes.get(constant) == set.explicit().size();
        TemporalProofs.Settings how = new TemporalProofs.Settings(module, library, settings.cache(), settings.limit(),
                sorted ? sized.and(Kinds.admissible(induction)) : sized, sorted, options.whole());
        return new TemporalProofs(induction, options.invariant(), claim.get(), how).added(result, each);
    }
}
