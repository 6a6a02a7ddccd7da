package dev.synod.maven;

import dev.synod.explore.ProofResults;
import dev.synod.prove.ProofResult;
import dev.synod.prove.ProofVerdict;
import dev.synod.prove.Prover;
import dev.synod.prove.language.CheckedLeaf;
import dev.synod.prove.language.CheckedProof;
import dev.synod.prove.language.CheckedTheorem;
import dev.synod.prove.language.Outlines;
import dev.synod.prove.language.ProofChecker;
import dev.synod.prove.reports.ProofSession;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Remarks;
import dev.synod.tlc.ModuleReport;
import dev.synod.tlc.ModuleReport.Status;
import dev.synod.tlc.process.ModuleTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.eclipse.aether.RepositorySystem;

/**
 * Proves the theorems of the modules {@code X_proof.tla} by induction, or checks their structured proofs. Results are cached. Proofs
 * in other modules are checked with the TLA+ proof manager, or reported as skipped if it is not installed.
 */
@Mojo(name = "prove", requiresProject = false, threadSafe = true)
public final class ProveMojo extends AbstractModulesMojo {

    /** The command that runs the proof manager. */
    @Parameter(property = "synod.tlapm", defaultValue = "tlapm")
    private String tlapm;

    /** Whether to count as proved only what the kernel has confirmed from the module's own assumptions. */
    @Parameter(property = "synod.kernelOnly", defaultValue = "false")
    private boolean kernelOnly;

    /** Whether to skip this goal. */
    @Parameter(property = "synod.prove.skip", defaultValue = "false")
    private boolean skipProve;

    @Parameter(defaultValue = "${plugin}", readonly = true)
    private PluginDescriptor plugin;

    @Inject
    private RepositorySystem repositories;

    /** Creates the goal; Maven fills in the parameters. */
    public ProveMojo() {
    }

    @Override
    boolean isSkipped() {
        return super.isSkipped() || skipProve;
    }

    @Override
    ModuleReport apply(ModuleTools tools, Path module) throws IOException, InterruptedException {
        ProofResults.Attempt attempt = new ProofResults(work()).begin(module, library(List.of(module)));
        ModuleReport report = module.getFileName().toString().endsWith(Prover.PROOF) ? prove(module, attempt) : tools.prove(module, tlapm);
        if (report.status() != Status.SKIPPED && report.status() != Status.NOTHING_TO_DO) {
            attempt.record(report.status() == Status.DONE ? ProofResults.Result.PROVED
                    : report.status() == Status.WRONG ? ProofResults.Result.REFUTED : ProofResults.Result.UNKNOWN);
        }
        return report;
    }

    private ModuleReport prove(Path module, ProofResults.Attempt attempt) throws IOException {
        if (!Z3Download.isPresent()) {
            Z3Download.add(plugin, repositories, session().getRepositorySession(), project().getRemotePluginRepositories());
        }
        Path known = work().resolve("proofs");
        if (ProofChecker.isFor(module, library(List.of(module)))) {
            ProofChecker checker = (kernelOnly ? new ProofChecker().kernelOnly() : new ProofChecker()).remembering(known);
            ProofSession last = new ProofSession();
            CheckedProof proof = timeLimit().map(checker::within).orElse(checker).check(module, library(List.of(module)), each -> { }, last);
            last.warnings().forEach(getLog()::warn);
            attempt.outline(last.outline());
            List<CheckedLeaf> leaves = proof.theorems().stream().flatMap(t -> t.leaves().stream()).toList();
            return report(module, proof.verdict(), leaves.size() + " leaves" + unconfirmed(proof.rests()),
                    Stream.concat(leaves.stream().flatMap(ProveMojo::lines), proof.theorems().stream().flatMap(ProveMojo::lines)));
        }
        Prover prover = (kernelOnly ? new Prover().kernelOnly() : new Prover()).remembering(known);
        ProofResult result = timeLimit().map(prover::within).orElse(prover).prove(module, library(List.of(module)), each -> { });
        attempt.outline(Outlines.of(result));
        if (result.verdict() == ProofVerdict.PROVED) {
            Remarks.copyOf(result.notes()).findings().forEach(warning -> getLog().warn(warning.toString()));
        }
        return report(module, result.verdict(), result.proved() + " obligations" + unconfirmed(result.rests()),
                Stream.concat(result.obligations().stream().flatMap(o -> o.story().stream()), result.notes().stream()));
    }

    /** Returns the parts of a proof that the kernel has not confirmed, as the end of a sentence. */
    private static String unconfirmed(List<String> rests) {
        List<String> parts = Remarks.copyOf(rests).findings().stream().filter(rest -> rest.kind() == FindingKind.UNCONFIRMED_PROOF)
                .map(Finding::message).toList();
        return parts.isEmpty() ? "" : "; relies on " + String.join(", ", parts);
    }

    private static Stream<String> lines(CheckedLeaf leaf) {
        return leaf.standing() == CheckedLeaf.Standing.PROVED ? Stream.of()
                : Stream.concat(Stream.of(leaf.place() + " " + leaf.step() + " of " + leaf.theorem()), leaf.story().stream());
    }

    private static Stream<String> lines(CheckedTheorem theorem) {
        return theorem.upTo().isEmpty() ? Stream.of()
                : Stream.of(theorem.name() + " relies on unproved statements: " + String.join(", ", theorem.upTo()));
    }

    private static ModuleReport report(Path module, ProofVerdict verdict, String proved, Stream<String> story) {
        Status status = switch (verdict) {
            case PROVED -> Status.DONE;
            case REFUTED -> Status.WRONG;
            case UNKNOWN -> Status.UNDECIDED;
        };
        return new ModuleReport(module, status, status == Status.DONE ? proved : String.join("\n", story.toList()), Optional.empty(),
                Optional.empty());
    }
}
