package dev.synod.audit;

import dev.synod.audit.claims.Claims;
import dev.synod.audit.claims.ProvedTheorem;
import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import dev.synod.prove.backends.InductionOptions;
import dev.synod.prove.backends.ProofSettings;
import dev.synod.prove.induction.result.InductionResult;
import dev.synod.prove.induction.result.Judgement;
import dev.synod.prove.instance.SafetyClaim;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.run.CheckedLeaf;
import dev.synod.prove.run.InvariantAdvisor;
import dev.synod.prove.run.ModuleProver;
import dev.synod.prove.run.ModuleResult;
import dev.synod.prove.run.ProofEntry;
import dev.synod.prove.run.ProofFiles;
import dev.synod.prove.run.ProofListener;
import dev.synod.prove.run.TheoremMethods;
import dev.synod.spec.cache.ContentHash;
import dev.synod.spec.cache.ProofResults;
import dev.synod.spec.cache.ProofResults.Result;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.text.UnsupportedByToolException;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import dev.synod.tlc.KitFingerprint;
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
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.ObjectMapper;

/** The part of an audit that checks a proof. Only a proof that the kernel confirms passes. It needs the prover. */
@NullMarked
final class ProofCheck {
    /** The limit for one formula. A search for counterexamples takes a few times as long. */
    private static final Duration GLANCE = Duration.ofSeconds(2);

    private static final ObjectMapper JSON = Json.MAPPER;

    private final Path module;
    private final List<Path> library;
    private final Path work;
    private final Path cache;
    /** The report of the refuted obligation, or else of the first one that is open. */
    private final List<String> failure = new ArrayList<>();
    private Marker passed = new Marker(List.of(), List.of(), "");
    private boolean refuted;

    /**
     * What a proof has shown. The components are the keys of the marker's JSON.
     *
     * @param invariants those of the module's own theorems, each with its premise unless that is Spec
     * @param conditions the provisos and the added assumptions, as the end of a sentence
     */
    record Marker(List<ProvedTheorem> theorems, List<String> invariants, String conditions) {
    }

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
            InductionResult result = new InvariantAdvisor(ProofSettings.DEFAULT.within(GLANCE), InductionOptions.DEFAULT)
                    .refute(module, library);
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

    /** Checks the proof, and that it proves each of its theorems that the claims in a folder cite. */
    void run(String what, Path folder, Findings findings) {
        try {
            Path marker = passedMarker();
            if (recall(marker)) {
                proved(what, " (up to date)", findings);
                checkCitations(folder, findings);
                return;
            }
            ProofResults.Attempt attempt = new ProofResults(work).begin(module, library);
            Result result = prove(attempt);
            attempt.record(result);
            // A module may have been edited meanwhile.
            if (result == Result.PROVED && marker.equals(passedMarker())) {
                Files.createDirectories(cache);
                OutputFile.write(marker, JSON.writeValueAsBytes(passed));
            }
            report(what, result, findings);
            if (result == Result.PROVED) {
                checkCitations(folder, findings);
            }
        } catch (UnsupportedByToolException e) {
            findings.add(new Row(what, "UNKNOWN: Z3 cannot be loaded", Standing.UNDECIDED));
            findings.explain(String.valueOf(e.getMessage()));
        } catch (UnusableInputException e) {
            findings.add(new Row(what, "FAILED: it is invalid", Standing.WRONG));
            findings.explain(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a marker, and returns whether there is one. If it is damaged, the module is proved again. */
    private boolean recall(Path marker) {
        try {
            passed = JSON.readValue(Files.readAllBytes(marker), Marker.class);
            return true;
        } catch (JacksonException | IOException e) {
            return false;
        }
    }

    private void checkCitations(Path folder, Findings findings) {
        for (String cited : CitedProofs.unproved(folder, module, passed.theorems())) {
            findings.add(new Row("theorem " + cited, "UNKNOWN: its module does not prove it", Standing.UNDECIDED));
            findings.explain(Claims.FILE_NAME + " cites " + cited + ", which is not among the theorems that this module "
                    + "proves; a hint is none. Correct the name, or cite the module in which the theorem stands");
        }
    }

    /** Returns the file that says what this prover has proved of the modules as they are now. */
    private Path passedMarker() throws IOException {
        ContentHash inputs = CitedProofs.inputs(module, library).add("audit", KitFingerprint.of(ProofCheck.class));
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
            attempt.theorems(result.proved());
            passed = new Marker(ProvedTheorem.of(JSON.valueToTree(result.proved())), invariants(result), result.conditions());
            result.firstFailure().map(Judgement::story).ifPresent(failure::addAll);
            return result.recorded();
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

    private static List<String> invariants(ModuleResult result) {
        ResolvedSpec spec = result.statements().spec();
        List<Position> proved = result.entries().stream().filter(ProofEntry::isConfirmed).map(ProofEntry::position).toList();
        List<String> invariants = new ArrayList<>();
        for (SafetyClaim claim : SafetyClaim.of(spec)) {
            String premise = text(spec, claim.behaviour());
            if (claim.position().module().equals(spec.name()) && proved.contains(claim.position())) {
                claim.properties().forEach(property ->
                        invariants.add(text(spec, property) + (premise.equals("Spec") ? "" : " under " + premise)));
            }
        }
        return invariants;
    }

    private void proved(String what, String remark, Findings findings) {
        String stated = passed.invariants().isEmpty() ? "" : " " + String.join(", ", passed.invariants());
        findings.addProof(new Row(what, "ok: proved" + stated + passed.conditions() + remark, Standing.GOOD), passed.invariants());
    }

    private static String text(ResolvedSpec spec, Expr formula) {
        return spec.text(formula.position()).replaceAll("\\s+", " ");
    }

    private void report(String what, Result result, Findings findings) {
        if (result == Result.PROVED) {
            proved(what, "", findings);
            return;
        }
        findings.add(switch (result) {
            case REFUTED -> new Row(what, "FAILED: an obligation is false", Standing.WRONG);
            case UNCONFIRMED -> new Row(what, "UNKNOWN: the kernel has not confirmed it", Standing.UNDECIDED);
            default -> new Row(what, "UNKNOWN: an obligation is open", Standing.UNDECIDED);
        });
        Consumer<String> explanation = result == Result.REFUTED ? findings::explain : findings::explainSymptom;
        explanation.accept(Words.path(module) + ": the proof " + (refuted ? "fails" : "is not complete"));
        failure.forEach(line -> explanation.accept("  " + line));
        explanation.accept("  for all its obligations, run: synod prove " + Words.shell(Words.path(module)));
    }
}
