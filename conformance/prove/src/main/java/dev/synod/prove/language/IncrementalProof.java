package dev.synod.prove.language;

import dev.synod.prove.Obligations;
import dev.synod.prove.ProofVerdict;
import dev.synod.prove.Prover;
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
import dev.synod.prove.search.Search;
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
final class IncrementalProof implements LiveProof {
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
    IncrementalProof(Path cache, Duration limit) {
        this.cache = cache;
        this.limit = limit;
    }

    @Override
    public List<Finding> check(Path module, ProofReader.Read read, int line, Consumer<Supplier<List<StepStatus>>> listener)
            throws InterruptedException {
        if (++checks % SESSION_CHECKS == 0) {
            session = new ProofSession(true);
        }
        ExecutorService pool = Search.pool();
        try {
            ModuleProofs.Settings settings = new ModuleProofs.Settings(cache, limit, limit, null);
            ProofRun run = new ProofRun(module, List.of(), read, settings, settings.prover(), pool, leaf -> { }, session);
            FairnessCheck fairness = new FairnessCheck(module, List.of(), read, settings);
            if (!run.refusals().isEmpty()) {
                return run.refusals();
            } else if (ProofMethod.isOneInduction(read.resolved(), ProofModule.INVARIANT)) {
                return induction(module, run.root().spec(), fairness, listener);
            }
            ProofProgress progress = new ProofProgress(run.root());
            Runnable changed = () -> listener.accept(progress::steps);
            LeafHistory known = history.next();
            history = known;
            new BriefPass(run.root(), pool, progress, known, changed).run(line);
            run.root().observe((theorem, number, result) -> {
                // A search that was cancelled says nothing about the leaf.
                if (!pool.isShutdown()) {
                    Leaf leaf = theorem.leaves().get(number);
                    Obligation shown = ProofProgress.obligation(run.root(), leaf, result, session);
                    known.add(leaf, shown);
                    progress.put(theorem, number, shown);
                    changed.run();
                }
            });
            CheckedProof proof = run.check();
            List<Finding> findings = new ArrayList<>(progress.end(run.root(), proof, session));
            List<StepStatus> steps = progress.steps();
            listener.accept(() -> steps);
            findings.addAll(session.findings());
            findings.addAll(conclusion(proof.verdict() == ProofVerdict.PROVED, fairness, !session.unconfirmed().isEmpty(),
                    proof.rests()));
            return findings;
        } finally {
            pool.shutdownNow();
            // A leaf of this text must not write to the session during the next check.
            Thread.interrupted();
            if (!pool.awaitTermination(GRACE.toMillis(), TimeUnit.MILLISECONDS)) {
                session = new ProofSession(true);
            }
        }
    }

    private List<Finding> induction(Path module, ResolvedSpec spec, FairnessCheck fairness,
            Consumer<Supplier<List<StepStatus>>> listener) {
        List<Place> theorems = Stream.concat(SafetyClaim.of(spec).stream().map(SafetyClaim::position), TemporalTheorems.claimed(spec)
                .stream().map(Step::position))
                .filter(at -> at.module().equals(spec.name())).map(Position::place).distinct().toList();
        List<String> code = spec.sources().values().stream().flatMap(text -> TlaSource.withoutComments(String.join("\n", text)).lines())
                .map(String::stripTrailing).filter(text -> !text.isEmpty()).toList();
        List<StepStatus> meanwhile = failed != null && failed.code().equals(code) ? marked(theorems, failed.status(), failed.lines())
                : marked(theorems, Status.PENDING, List.of(ProofProgress.WAITING));
        listener.accept(() -> meanwhile);
        InductionResult result = Obligations.prove(new Prover().within(limit).remembering(cache).untilFailure(), module, List.of(),
                each -> { });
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
        return Stream.of(result.findings(), Finding.each(FindingKind.CHECKER_NOTE, result.notes()),
                conclusion(result.isProved(), fairness, result.isUnconfirmed(), result.rests())).flatMap(List::stream).toList();
    }

    private static List<StepStatus> marked(List<Place> theorems, Status status, List<String> lines) {
        return marked(theorems, status, lines, Optional.empty());
    }

    private static List<StepStatus> marked(List<Place> theorems, Status status, List<String> lines, Optional<Fix> fix) {
        return theorems.stream().map(at -> StepStatus.of(at, List.of(new Obligation(at, status, lines, fix)), List.of())).toList();
    }

    /** Returns the findings about the fair actions of a proved module, and the verdict. */
    private static List<Finding> conclusion(boolean proved, FairnessCheck fairness, boolean unconfirmed, List<String> rests) {
        List<Finding> findings = new ArrayList<>(proved ? fairness.findings() : List.of());
        findings.add(summary(proved && findings.stream().noneMatch(Finding::refuses), unconfirmed, rests));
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
