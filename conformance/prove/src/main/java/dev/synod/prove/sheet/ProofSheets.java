package dev.synod.prove.sheet;

import dev.synod.files.Json;
import dev.synod.prove.backends.InductionOptions;
import dev.synod.prove.backends.ProofSettings;
import dev.synod.prove.induction.ConjunctNeeds;
import dev.synod.prove.induction.result.Judgement;
import dev.synod.prove.kernel.logic.UnsupportedException;
import dev.synod.prove.kernel.obligations.Fact;
import dev.synod.prove.reports.Outline;
import dev.synod.prove.reports.Outline.Status;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.run.CheckedLeaf;
import dev.synod.prove.run.CheckedTheorem;
import dev.synod.prove.run.ModuleProver;
import dev.synod.prove.run.ModuleResult;
import dev.synod.prove.run.ProofEntry;
import dev.synod.prove.run.ProofFiles;
import dev.synod.prove.run.ProofListener;
import dev.synod.prove.run.ProofRunner;
import dev.synod.prove.run.Statements;
import dev.synod.prove.sheet.ProofSheet.Grid;
import dev.synod.prove.sheet.ProofSheet.Problem;
import dev.synod.prove.sheet.ProofSheet.Theorem;
import dev.synod.prove.sorted.encoding.FlatModule;
import dev.synod.prove.sorted.encoding.UntranslatableException;
import dev.synod.prove.sorted.obligations.ProofModule;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.spec.source.SharedModules;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;

/**
 * Proves a module as {@code synod prove} does, and describes the result for a page.
 *
 * @param work     the folder for cached proofs and recorded results
 * @param progress receives a line now and then
 */
@NullMarked
public record ProofSheets(Path work, List<Path> library, ProofSettings settings, Consumer<String> progress) {
    private static final ObjectMapper JSON = Json.MAPPER;
    /** In a proof that fails, a cell may be false although it has no counterexample yet. It is not worth more time. */
    private static final Duration FAILING = Duration.ofSeconds(1);
    /** The kernel gets so many times the limit for a case of a proof. An undecided proof has already had that time in vain. */
    private static final int KERNEL_PATIENCE = 3;

    /** Returns whether a module has a proof, and does not only state theorems. */
    public boolean hasProof(Path module) throws IOException {
        return ProofFiles.content(module, library, ProofFiles.INVARIANT) == ProofFiles.Content.PROOFS;
    }

    /**
     * Returns the {@link ProofSheet} of a module as JSON.
     *
     * @throws UnusableInputException if the module is invalid, or has no theorem
     */
    public JsonNode json(Path module) throws IOException {
        ModuleResult result = prove(module);
        ResolvedSpec spec = result.statements().spec();
        List<Judgement> failures = result.inductions().stream().flatMap(induction -> induction.obligations().stream())
                .filter(one -> !one.isProved()).distinct().sorted(Comparator.comparing(one -> !one.isRefuted())).toList();
        List<Theorem> theorems = result.entries().stream().flatMap(entry -> theorem(entry, result).stream()).toList();
        List<String> notes = Stream.of(result.inheritedFailures(), result.session().warnings(), result.obligations().notes(),
                result.statements().hintsNote().stream().toList()).flatMap(List::stream).toList();
        return JSON.valueToTree(new ProofSheet(spec.name(), result.recorded(), theorems, result.obligations().constants(),
                StatedAssumptions.of(result), result.obligations().provisos(), result.obligations().rests(), grid(result, failures),
                writtenProofs(result), problems(result, failures), notes,
                Excerpts.module(spec, spec.name())));
    }

    private ModuleResult prove(Path module) throws IOException {
        ProofSession session = new ProofSession();
        return switch (ProofFiles.content(module, library, ProofFiles.INVARIANT)) {
            case PROOFS -> new ProofRunner(work, settings, InductionOptions.DEFAULT).prove(module, library, session, ProofListener.NONE,
                    (obligation, exclusion) -> { }, ProofRunner.SecondOpinion.NONE).result();
            // The page says of each theorem that it has no proof.
            case BARE_THEOREMS -> new ModuleProver(settings, InductionOptions.DEFAULT, false)
                    .prove(module, library, session, ProofListener.NONE);
            case NOTHING -> throw new UnusableInputException(module.toString(), "a module without a theorem", "a module with a THEOREM",
                    "name the module with the proof. For the results of its models, name no file");
        };
    }

    private static Optional<Theorem> theorem(ProofEntry entry, ModuleResult result) {
        Statements statements = result.statements();
        List<String> lines = statements.lines(entry);
        return lines.isEmpty() ? Optional.empty() : Optional.of(new Theorem(statements.name(entry).orElse(""), String.join("\n", lines),
                Excerpts.comment(statements.spec(), entry.position()), Excerpts.place(entry.position()), status(entry, result)));
    }

    private static Status status(ProofEntry entry, ModuleResult result) {
        Optional<Status> failure = entry.result().leaves().stream().map(leaf -> Status.valueOf(leaf.standing().name()))
                .filter(status -> status != Status.PROVED).min(Comparator.naturalOrder());
        if (failure.isPresent()) {
            return failure.get();
        }
        // A check of the whole module, such as that of the consistency of its assumptions, casts doubt on each theorem.
        boolean doubted = !entry.holds() || failedChecks(result).findAny().isPresent();
        return doubted ? Status.CONDITIONAL : entry.unconfirmed() ? Status.UNCONFIRMED : Status.PROVED;
    }

    private static Stream<CheckedTheorem> failedChecks(ModuleResult result) {
        return result.proof().theorems().stream().filter(check -> !check.isProved() && !check.name().equals(ModuleResult.INDUCTION)
                && result.entries().stream().noneMatch(entry -> entry.result().equals(check)));
    }

    /** The outline also has the obligations of the induction, which have no line, and some of its theorems. */
    private static List<Outline> writtenProofs(ModuleResult result) {
        List<Integer> automatic = result.entries().stream().filter(ProofEntry::automatic).map(ProofEntry::position)
                .filter(place -> place.module().equals(result.proof().module())).map(Position::line).toList();
        return result.session().outline().stream().filter(step -> step.line() > 0 && !automatic.contains(step.line()))
                .map(theorem -> doubted(theorem, result)).toList();
    }

    /** The outline has a failed check of the whole module beside the theorems, which may all be proved there. */
    private static Outline doubted(Outline theorem, ModuleResult result) {
        List<String> failed = failedChecks(result).map(CheckedTheorem::name).distinct().toList();
        return theorem.status() != Status.PROVED || failed.isEmpty() ? theorem : new Outline(theorem.text(), theorem.comment(),
                theorem.line(), Status.CONDITIONAL, List.of("Not proved: " + String.join("; ", failed)), theorem.steps());
    }

    private static List<Problem> problems(ModuleResult result, List<Judgement> failures) {
        List<Problem> problems = new ArrayList<>();
        failures.forEach(one -> problems.add(problem(one)));
        for (CheckedLeaf leaf : result.elsewhere()) {
            problems.add(new Problem(ModuleResult.lines(leaf).get(0), Status.valueOf(leaf.standing().name()), leaf.story()));
        }
        failedChecks(result).forEach(check -> problems.add(new Problem(check.name(), Status.OPEN,
                check.leaves().stream().flatMap(leaf -> leaf.story().stream()).toList())));
        if (result.isUnconfirmed()) {
            problems.add(problem(result.firstFailure().orElseThrow()));
        }
        return problems;
    }

    private static Problem problem(Judgement failure) {
        String details = String.join("\n", failure.story().stream().skip(1).toList()).stripIndent();
        return new Problem(failure.name(), failure.isRefuted() ? Status.WRONG : Status.OPEN, details.lines().toList());
    }

    private Grid grid(ModuleResult result, List<Judgement> failures) {
        Optional<FlatModule> specification = result.statements().ofInduction().filter(view -> view.isVisible(ProofModule.INVARIANT));
        if (specification.isEmpty()) {
            return Grid.NONE;
        }
        Duration limit = failures.stream().anyMatch(Judgement::isRefuted) ? Collections.min(List.of(FAILING, settings.limit()))
                : failures.isEmpty() ? settings.limit().multipliedBy(KERNEL_PATIENCE) : settings.limit().dividedBy(KERNEL_PATIENCE);
        List<Path> folders = new ArrayList<>(List.of(result.module().toAbsolutePath().normalize().resolveSibling("")));
        folders.addAll(SharedModules.library(result.module(), library));
        try (ConjunctNeeds needs = new ConjunctNeeds(specification.get(), result.module(), folders,
                !result.obligations().provisos().isEmpty(), settings, limit)) {
            return new InductionGrid(specification.get(), needs, failures, unprovedLemmas(result, specification.get().resolved()))
                    .grid(progress);
        } catch (UnusableInputException | UntranslatableException | UnsupportedException e) {
            // The induction cannot be stated, and one of the problems says why.
            return Grid.NONE;
        }
    }

    /** Returns the names of the theorems that an induction takes for granted, and that the kernel has not confirmed. */
    private static List<String> unprovedLemmas(ModuleResult result, ResolvedSpec view) {
        List<Position> seen = view.statements().stream().map(Step::position).toList();
        List<ProofEntry> members = result.entries().stream().filter(entry -> entry.automatic() && seen.contains(entry.position())).toList();
        // A liveness or refinement theorem may cite more than the induction gets.
        List<ProofEntry> invariants = members.stream().filter(entry -> !result.statements().invariants(entry).isEmpty()).toList();
        return (invariants.isEmpty() ? members : invariants).stream().flatMap(entry -> entry.uses().stream())
                .filter(use -> use.source().kind() == Fact.Kind.THEOREM && use.proof().filter(ProofEntry::isConfirmed).isEmpty())
                .map(use -> use.source().name()).distinct().toList();
    }
}
