package dev.synod.maven;

import dev.synod.prove.ProofVerdict;
import dev.synod.prove.backends.InductionOptions;
import dev.synod.prove.backends.ProofSettings;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.run.AppendedModules;
import dev.synod.prove.run.ModuleResult;
import dev.synod.prove.run.ProofFiles;
import dev.synod.prove.run.ProofListener;
import dev.synod.prove.run.ProofRunner;
import dev.synod.spec.cache.ProofResults;
import dev.synod.spec.manifest.ProofSources;
import dev.synod.spec.text.UnsupportedByToolException;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.tlc.ModuleReport;
import dev.synod.tlc.ModuleReport.Status;
import dev.synod.tlc.process.ModuleTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.eclipse.aether.RepositorySystem;

/**
 * Checks every module that has a proof: by induction, or step by step. Results are cached. If the TLA+ proof manager is installed, it
 * checks the structured proofs of the modules that are not named {@code X_proof.tla}.
 */
@Mojo(name = "prove", defaultPhase = LifecyclePhase.VERIFY, requiresProject = false, threadSafe = true)
public final class ProveMojo extends AbstractModulesMojo {

    /** The command that runs the proof manager. */
    @Parameter(property = "synod.tlapm", defaultValue = "tlapm")
    private String tlapm;

    /** Whether a proof must do without inferred types of constants, and follow from the module's own assumptions. */
    @Parameter(property = "synod.kernelOnly", defaultValue = "false")
    private boolean kernelOnly;

    /** Whether a proof with a warning that is not accepted fails the build. */
    @Parameter(property = "synod.strict", defaultValue = "false")
    private boolean strict;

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
    List<Path> modulesBelow(Path folder) {
        Set<Path> skipped = new HashSet<>(notSources());
        skipped.add(work().toAbsolutePath().normalize());
        return ProofSources.below(folder, skipped::contains);
    }

    @Override
    ModuleReport apply(ModuleTools tools, Path module) throws IOException, InterruptedException {
        ProofFiles.Content content = ProofFiles.content(module, library(List.of(module)), ProofFiles.INVARIANT);
        if (content != ProofFiles.Content.PROOFS) {
            return report(module, Status.NOTHING_TO_DO, content == ProofFiles.Content.NOTHING ? "no proof" : "its theorems have no proofs");
        }
        // The proof manager would pass over the modules that follow the first one in a file.
        if (!module.getFileName().toString().endsWith(ProofFiles.PROOF) && AppendedModules.withProofs(module).isEmpty()) {
            ProofResults.Attempt attempt = new ProofResults(work()).begin(module, library(List.of(module)));
            ModuleReport external = tools.prove(module, tlapm);
            if (external.status() != Status.SKIPPED && external.status() != Status.NOTHING_TO_DO) {
                attempt.record(result(external.status()));
                return external;
            }
        }
        if (!Z3Download.isPresent()) {
            Z3Download.add(plugin, repositories, session().getRepositorySession(), project().getRemotePluginRepositories());
        }
        try {
            return prove(module);
        } catch (UnsupportedByToolException e) {
            return report(module, Status.UNDECIDED, e.getMessage());
        } catch (UnusableInputException e) {
            return report(module, Status.WRONG, e.getMessage());
        } catch (RuntimeException | StackOverflowError e) {
            getLog().debug(e);
            return report(module, Status.UNDECIDED, "the prover failed with " + e + ". For details, run Maven with -X");
        }
    }

    private static ProofResults.Result result(Status status) {
        return switch (status) {
            case DONE -> ProofResults.Result.PROVED;
            case WRONG -> ProofResults.Result.REFUTED;
            default -> ProofResults.Result.UNKNOWN;
        };
    }

    private ModuleReport prove(Path module) throws IOException {
        ProofSettings settings = (kernelOnly ? ProofSettings.DEFAULT.kernelOnly() : ProofSettings.DEFAULT).strict(strict);
        ProofRunner runner = new ProofRunner(work(), timeLimit().map(settings::within).orElse(settings), InductionOptions.DEFAULT);
        List<String> advice = new ArrayList<>();
        ModuleResult result = runner.prove(module, library(List.of(module)), new ProofSession(), ProofListener.NONE,
                (obligation, exclusion) -> advice.addAll(exclusion.lines()), ProofRunner.SecondOpinion.NONE).result();
        result.statements().hintsNote().ifPresent(note -> getLog().info(module.getFileName() + ": " + note));
        result.session().warnings().forEach(getLog()::warn);
        if (result.verdict() == ProofVerdict.PROVED) {
            return report(module, Status.DONE, result.extent() + result.conditions());
        }
        if (result.mayNeedAConjunct()) {
            advice.add("If the invariant is too weak, synod prove --suggest looks for the missing conjuncts");
        }
        List<String> story = Stream.concat(result.failures().stream().flatMap(List::stream), advice.stream()).toList();
        return report(module, result.verdict() == ProofVerdict.REFUTED ? Status.WRONG : Status.UNDECIDED, String.join("\n", story));
    }

    private static ModuleReport report(Path module, Status status, String message) {
        return new ModuleReport(module, status, message, Optional.empty(), Optional.empty());
    }
}
