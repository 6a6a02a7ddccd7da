package dev.synod.explore.audit;

import dev.synod.engine.Engine;
import dev.synod.explore.ProofResults;
import dev.synod.explore.ProofResults.Result;
import dev.synod.prove.Obligations;
import dev.synod.prove.ProofVerdict;
import dev.synod.prove.Prover;
import dev.synod.prove.backends.ProofSettings;
import dev.synod.prove.entry.ModuleProver;
import dev.synod.prove.entry.ModuleResult;
import dev.synod.prove.entry.ProofListener;
import dev.synod.prove.entry.TheoremMethods;
import dev.synod.prove.instance.SafetyClaim;
import dev.synod.prove.language.CheckedLeaf;
import dev.synod.prove.modules.ProofFiles;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.prove.solver.ProofCache;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.sany.ProofReader;
import dev.synod.tlc.ContentHash;
import dev.synod.tlc.KitFingerprint;
import dev.synod.tlc.UnsupportedByToolException;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.Words;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The part of an audit that checks a proof. Only a proof that the kernel confirms passes. It needs the prover. */
@NullMarked
final class ProofCheck {
    /** The limit for one formula. A search for counterexamples takes a few times as long. */
    private static final Duration GLANCE = Duration.ofSeconds(2);

    private final Path module;
    private final List<Path> library;
    private final Path work;
    private final Path cache;
    /** The report of the refuted obligation, or else of the first one that is open. */
    private final List<String> failure = new ArrayList<>();
    /** What the proof has inferred about the constants, and needs. */
    private List<String> provisos = List.of();
    private boolean refuted;

    ProofCheck(Path module, List<Path> library, Path work) {
        this.module = module;
        this.library = library;
        this.work = work;
        this.cache = work.resolve("proofs");
    }

    /** Looks briefly for a counterexample to an automatic proof that has changed. Finding none says nothing. */
    void glance(String what, Findings findings) {
        try {
            if (Files.exists(passedMarker())
                    || TheoremMethods.read(module, library, ProofFiles.INVARIANT).automaticPart().isEmpty()) {
                return;
            }
            InductionResult result = Obligations.refute(new Prover().within(GLANCE), module, library);
            refuted = result.isRefuted();
            if (refuted) {
                failure.addAll(result.firstFailure().orElseThrow().story());
                new ProofResults(work).begin(module, library).record(Result.REFUTED);
                report(what, Result.REFUTED, findings);
            }
        } catch (UnusableInputException | UnsupportedByToolException e) {
            // The whole check reports this, or has another way to prove the module.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void run(String what, Findings findings) {
        try {
            Path passed = passedMarker();
            if (Files.exists(passed)) {
                proved(what, " (up to date)", findings);
                return;
            }
            ProofResults.Attempt attempt = new ProofResults(work).begin(module, library);
            Result result = prove(attempt);
            attempt.record(result);
            // A module may have been edited meanwhile, and the marker cannot hold provisos.
            if (result == Result.PROVED && provisos.isEmpty() && passed.equals(passedMarker())) {
                ProofCache.add(passed);
            }
            report(what, result, findings);
        } catch (UnsupportedByToolException e) {
            findings.add(new Finding(what, "UNKNOWN: Z3 cannot be loaded", Grade.UNDECIDED));
            findings.explain(String.valueOf(e.getMessage()));
        } catch (UnusableInputException e) {
            findings.add(new Finding(what, "FAILED: it is invalid", Grade.WRONG));
            findings.explain(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the file whose existence says that this prover has proved the modules as they are now. */
    private Path passedMarker() throws IOException {
        ContentHash inputs = CitedProofs.inputs(module, library).add("prover", KitFingerprint.of(Prover.class, Engine.class));
        return cache.resolve("audited-" + inputs.hex());
    }

    private Result prove(ProofResults.Attempt attempt) throws IOException {
        try {
            ModuleResult result = new ModuleProver(ProofSettings.DEFAULT.remembering(cache)).prove(module, library,
                    new ProofSession(), ProofListener.of(leaf -> {
                        if (leaf.standing() == CheckedLeaf.Standing.WRONG || leaf.standing() == CheckedLeaf.Standing.OPEN) {
                            // A wrong step of another module leaves this one unknown, as it does for the command.
                            boolean own = module.endsWith(leaf.place().module() + ".tla");
                            end(own && leaf.standing() == CheckedLeaf.Standing.WRONG, ModuleResult.lines(leaf));
                        }
                    }, obligation -> {
                        if (obligation.isRefuted()) {
                            end(true, obligation.story());
                        }
                    }));
            attempt.outline(result.session().outline());
            provisos = result.obligations().provisos();
            result.obligations().firstFailure().map(Judgement::story).ifPresent(failure::addAll);
            return result(result.verdict(), !result.session().unconfirmed().isEmpty());
        } catch (CancellationException e) {
            if (failure.isEmpty()) {
                throw e;
            }
            return refuted ? Result.REFUTED : Result.UNKNOWN;
        }
    }

    /** Ends the proof. An open step has used its whole time limit, and those after it often would too. */
    private void end(boolean isFalse, List<String> report) {
        refuted = isFalse;
        failure.addAll(report);
        throw new CancellationException();
    }

    private static Result result(ProofVerdict verdict, boolean unconfirmed) {
        return verdict == ProofVerdict.PROVED && unconfirmed ? Result.UNCONFIRMED : Result.valueOf(verdict.name());
    }

    /** Adds a row with the invariants of the module's own theorems, each with its premise unless that is Spec. */
    private void proved(String what, String remark, Findings findings) {
        ResolvedSpec spec = ProofReader.read(module, library).resolved();
        List<String> invariants = new ArrayList<>();
        for (SafetyClaim claim : SafetyClaim.of(spec)) {
            String premise = text(spec, claim.behaviour());
            if (claim.position().module().equals(spec.name())) {
                claim.properties().forEach(property ->
                        invariants.add(text(spec, property) + (premise.equals("Spec") ? "" : " under " + premise)));
            }
        }
        String stated = invariants.isEmpty() ? "" : " " + String.join(", ", invariants);
        findings.addProof(new Finding(what, "ok: proved" + stated + remark, Grade.GOOD), invariants);
    }

    private static String text(ResolvedSpec spec, Expr formula) {
        return spec.text(formula.position()).replaceAll("\\s+", " ");
    }

    private void report(String what, Result result, Findings findings) {
        if (result == Result.PROVED) {
            proved(what, provisos.isEmpty() ? "" : ", provided that " + String.join(" and ", provisos), findings);
            return;
        }
        findings.add(switch (result) {
            case REFUTED -> new Finding(what, "FAILED: an obligation is false", Grade.WRONG);
            case UNCONFIRMED -> new Finding(what, "UNKNOWN: the kernel has not confirmed it", Grade.UNDECIDED);
            default -> new Finding(what, "UNKNOWN: an obligation is open", Grade.UNDECIDED);
        });
        Consumer<String> explanation = result == Result.REFUTED ? findings::explain : findings::explainSymptom;
        explanation.accept(Words.path(module) + ": the proof " + (refuted ? "fails" : "is not complete"));
        failure.forEach(line -> explanation.accept("  " + line));
        explanation.accept("  for all its obligations, run: synod prove " + Words.shell(Words.path(module)));
    }
}
