package dev.synod.prove.entry;

import dev.synod.prove.ProofVerdict;
import dev.synod.prove.backends.InductionOptions;
import dev.synod.prove.backends.ProofSettings;
import dev.synod.prove.inference.ExclusionSearch;
import dev.synod.prove.instance.SafetyClaim;
import dev.synod.prove.obligations.Leaf;
import dev.synod.prove.obligations.TemporalTheorems;
import dev.synod.prove.obligations.induction.ProofModule;
import dev.synod.prove.reports.Fix;
import dev.synod.prove.reports.LiveProof;
import dev.synod.prove.reports.NewConjunct;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.reports.StepStatus;
import dev.synod.prove.reports.StepStatus.Obligation;
import dev.synod.prove.reports.StepStatus.Status;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.spec.sany.ProofReader;
import dev.synod.tlc.TlaSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A {@link LiveProof} that keeps the results of its leaves from one edit to the next. */
@NullMarked
public final class IncrementalProof implements LiveProof {
    private static final Duration GRACE = Duration.ofSeconds(1);
    /** A session keeps every failure that it has seen, so it is replaced after so many checks. */
    private static final int SESSION_CHECKS = 100;

    private final Path cache;
    private final Duration limit;
    private ProofSession session = new ProofSession(true);
    private LeafHistory history = new LeafHistory();
    private @Nullable FailedInduction failed;
    private int checks;

    /** The last failure of an automatic proof, with the lines of its modules. It is shown while the same lines are checked again. */
    private record FailedInduction(List<String> code, Status status, List<String> lines) { }

    /** Takes a folder for the proofs that are found, and the time for a leaf. */
    public IncrementalProof(Path cache, Duration limit) {
        this.cache = cache;
        this.limit = limit;
    }

    @Override
    public List<Finding> check(Path module, ProofReader.Read read, int line, Consumer<Supplier<List<StepStatus>>> listener)
            throws InterruptedException {
        if (++checks % SESSION_CHECKS == 0) {
            session = new ProofSession(true);
        }
        // Only the first failure of an automatic proof is shown.
        boolean whole = !AutomaticProofs.isAlone(read.resolved(), ProofModule.INVARIANT);
        ProofModules modules = new ProofModules(module, List.of(), read, ProofSettings.DEFAULT.within(limit).remembering(cache),
                InductionOptions.of(ProofModule.INVARIANT, whole), session);
        ExecutorService pool = modules.pool;
        ModuleProofs root = modules.root().module();
        try (modules) {
            ProofRun run = new ProofRun(modules, leaf -> { }, obligation -> { });
            if (!run.refusals().isEmpty()) {
                return run.refusals();
            } else if (run.isByObligations()) {
                return induction(module, root.spec(), run, listener);
            }
            ProofProgress progress = new ProofProgress(root);
            Runnable changed = () -> listener.accept(progress::steps);
            LeafHistory known = history.next();
            history = known;
            new BriefPass(root, pool, progress, known, changed).run(line);
            root.observe((theorem, number, result) -> {
                // A search that was cancelled says nothing about the leaf.
                if (!pool.isShutdown()) {
                    Leaf leaf = theorem.leaves().get(number);
                    Obligation shown = ProofProgress.obligation(root, leaf, result, session);
                    known.add(leaf, shown);
                    progress.put(theorem, number, shown);
                    changed.run();
                }
            });
            ModuleResult checked = run.check();
            List<Finding> findings = new ArrayList<>(progress.end(root, checked.proof(), session));
            List<StepStatus> steps = progress.steps();
            listener.accept(() -> steps);
            findings.addAll(conclusion(run, checked));
            return findings;
        } finally {
            // A leaf of this text must not write to the session during the next check.
            Thread.interrupted();
            if (!pool.awaitTermination(GRACE.toMillis(), TimeUnit.MILLISECONDS)) {
                session = new ProofSession(true);
            }
        }
    }

    private List<Finding> induction(Path module, ResolvedSpec spec, ProofRun run, Consumer<Supplier<List<StepStatus>>> listener) {
        List<Place> theorems = Stream.concat(SafetyClaim.of(spec).stream().map(SafetyClaim::position), TemporalTheorems.claimed(spec)
                .stream().map(Step::position))
                .filter(at -> at.module().equals(spec.name())).map(Position::place).distinct().toList();
        List<String> code = spec.sources().values().stream().flatMap(text -> TlaSource.withoutComments(String.join("\n", text)).lines())
                .map(String::stripTrailing).filter(text -> !text.isEmpty()).toList();
        List<StepStatus> meanwhile = failed != null && failed.code().equals(code) ? marked(theorems, failed.status(), failed.lines())
                : marked(theorems, Status.PENDING, List.of(ProofProgress.WAITING));
        listener.accept(() -> meanwhile);
        ModuleResult checked = run.check();
        InductionResult result = checked.obligations();
        Status status = result.isRefuted() ? Status.WRONG : !result.isProved() ? Status.OPEN
                : result.isUnconfirmed() ? Status.UNCONFIRMED : Status.PROVED;
        List<String> lines = result.firstFailure().map(Judgement::story)
                .orElse(List.of(status == Status.UNCONFIRMED ? ProofProgress.UNCONFIRMED : "By automatic induction"));
        if (!Thread.currentThread().isInterrupted()) {
            failed = result.isProved() ? null : new FailedInduction(code, status, ProofSession.withoutPositions(lines));
        }
        listener.accept(() -> marked(theorems.isEmpty() ? List.of(Place.NONE) : theorems, status, lines));
        // The failure is shown at once, and the clause that excludes it when it is found.
        ExclusionSearch exclusions = new ExclusionSearch(module, List.of(), ProofModule.INVARIANT, Set.of(), limit);
        result.firstFailure().flatMap(exclusions::of).ifPresent(found -> {
            List<String> longer = Stream.concat(lines.stream(), found.lines().stream()).toList();
            Optional<Fix> fix = spec.definition(ProofModule.INVARIANT).map(Definition::body)
                    .filter(body -> body.position().module().equals(spec.name())).map(body -> new NewConjunct(body, found.clause()));
            listener.accept(() -> marked(theorems.isEmpty() ? List.of(Place.NONE) : theorems, status, longer, fix));
        });
        return Stream.concat(Finding.each(FindingKind.CHECKER_NOTE, result.notes()).stream(), conclusion(run, checked).stream()).toList();
    }

    private static List<StepStatus> marked(List<Place> theorems, Status status, List<String> lines) {
        return marked(theorems, status, lines, Optional.empty());
    }

    private static List<StepStatus> marked(List<Place> theorems, Status status, List<String> lines, Optional<Fix> fix) {
        return theorems.stream().map(at -> StepStatus.of(at, List.of(new Obligation(at, status, lines, fix)), List.of())).toList();
    }

    /** Returns the findings about the module and those that it cites, and the verdict. */
    private List<Finding> conclusion(ProofRun run, ModuleResult result) {
        List<Finding> findings = new ArrayList<>(session.findings());
        findings.addAll(run.refusals());
        result.elsewhere().forEach(leaf ->
                findings.add(Finding.of(FindingKind.LIMITED_CHECK, String.join("\n", ModuleResult.lines(leaf)))));
        findings.add(summary(result.verdict() == ProofVerdict.PROVED, !session.unconfirmed().isEmpty(), result.obligations().rests()));
        return findings;
    }

    private static Finding summary(boolean proved, boolean unconfirmed, List<String> rests) {
        if (proved && unconfirmed) {
            return Finding.of(FindingKind.UNCONFIRMED_PROOF, "the module is unconfirmed. It rests on: " + String.join("; ", rests));
        }
        return !proved ? Finding.of(FindingKind.LIMITED_CHECK, "the module is not proved") : Finding.of(FindingKind.CHECKER_NOTE,
                "the module is proved" + (rests.isEmpty() ? "" : ". It rests on: " + String.join("; ", rests)));
    }
}
