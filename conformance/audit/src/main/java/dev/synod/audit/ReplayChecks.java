package dev.synod.audit;

import dev.synod.audit.MainModel.OnTraces;
import dev.synod.explore.Conformance;
import dev.synod.explore.Mutants;
import dev.synod.explore.RecordedTraces;
import dev.synod.explore.RecordedTraces.Outcome;
import dev.synod.explore.Schedule;
import dev.synod.explore.TraceRecording;
import dev.synod.replay.Replayer;
import dev.synod.replay.report.TraceText;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.PropertyChoice;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Mutant;
import dev.synod.spec.text.Words;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The part of an audit that validates traces: simulated schedules, mutants and recorded traces. */
@NullMarked
final class ReplayChecks {
    /** The number of schedules from which on every action must have been taken. */
    private static final int ENOUGH_FOR_EVERY_ACTION = 200;
    /**
     * The fewest different runs that so many schedules must have; with fewer, the same runs have been repeated again and again.
     */
    private static final int DIFFERENT = 20;
    private static final int EXPLAINED_TRACES = 3;

    private final Replayer replayer;
    private final Path failures;
    private final Findings findings;

    /** Takes the folder for the traces of failing schedules. */
    ReplayChecks(Replayer replayer, Path failures, Findings findings) {
        this.replayer = replayer;
        this.failures = failures;
        this.findings = findings;
    }

    /** Validates the schedules, and evaluates the main invariant in their states. */
    void schedules(AlgorithmProvider<?, ?> algorithm, List<Schedule> schedules, Optional<OnTraces> main, Consumer<String> progress) {
        int every = Math.max(1, schedules.size() / 4);
        Optional<Long> prefix = main.flatMap(OnTraces::steps);
        Conformance.Report whole = validate(algorithm, schedules, prefix.isPresent() ? Optional.empty() : main, done -> {
            if (done % every == 0) {
                progress.accept(algorithm.name() + ": " + done + " of " + schedules.size() + " schedules replayed");
            }
        });
        Conformance.Report last = whole;
        if (whole.failures().isEmpty() && prefix.isPresent()) {
            last = validate(algorithm, schedules.stream().map(schedule -> Sizes.cut(schedule, prefix.get())).toList(), main, done -> { });
        }
        if (last.failures().isEmpty()) {
            String extent = prefix.map(steps -> " in the first " + Words.of(steps, "step")).orElse("");
            passed(algorithm, schedules, whole, main.map(invariant -> "ok: " + invariant.name() + " holds" + extent).orElse("ok"));
        } else {
            failed(algorithm, last, main);
        }
    }

    private Conformance.Report validate(AlgorithmProvider<?, ?> algorithm, List<Schedule> schedules, Optional<OnTraces> invariant,
            Conformance.Progress progress) {
        if (invariant.isEmpty()) {
            return new Conformance(algorithm, replayer).check(schedules, progress);
        }
        try (Replayer checking = replayer.withProperties(invariant.get().choice())) {
            return new Conformance(algorithm, checking).check(schedules, progress);
        }
    }

    private void passed(AlgorithmProvider<?, ?> algorithm, List<Schedule> schedules, Conformance.Report report, String verdict) {
        List<String> never = schedules.size() < ENOUGH_FOR_EVERY_ACTION ? List.of() : report.actions().entrySet().stream()
                .filter(action -> action.getValue() == 0).map(Map.Entry::getKey).toList();
        String taken = never.isEmpty() ? verdict : "FAILED: never taken: " + String.join(", ", never);
        findings.add(finding(report, taken, Standing.of(never.isEmpty())));
        findings.noteSimulated(report.actionsCovered(), report.actions().size());
        boolean narrow = schedules.size() >= ENOUGH_FOR_EVERY_ACTION && report.different() < DIFFERENT;
        findings.add(new Row("what they covered", (narrow ? "FAILED: only " : "ok: ") + Coverage.of(algorithm, schedules,
                report.different()), Standing.of(!narrow)));
        // The comparison of steps may yet find the guard that is the cause.
        never.forEach(action -> findings.explainSymptom(algorithm.name() + ": no schedule takes the specification's action " + action));
    }

    /** Explains the shortest failing run; the others mostly have the same cause. */
    private void failed(AlgorithmProvider<?, ?> algorithm, Conformance.Report report, Optional<OnTraces> main) {
        long unknown = count(report, Verdict.Unknown.class);
        long violating = count(report, Verdict.Violated.class);
        long leaving = report.failures().size() - unknown - violating;
        if (count(report, Verdict.Malformed.class) == report.failures().size()) {
            findings.add(finding(report, "FAILED: " + leaving + " could not be validated", Standing.WRONG));
        } else if (report.failures().stream().allMatch(run -> undoneAction(run).isPresent())) {
            findings.add(finding(report, "FAILED: " + leaving + " came to rest while an action was possible", Standing.WRONG));
        } else if (leaving > 0) {
            findings.add(finding(report, "FAILED: " + leaving + " left the specification", Standing.WRONG));
        } else if (violating > 0) {
            findings.add(finding(report, "FAILED: " + violating + " violated " + main.orElseThrow().name(), Standing.WRONG));
        } else {
            findings.add(finding(report, "UNKNOWN: " + unknown + " could not be decided", Standing.UNDECIDED));
        }
        Comparator<Conformance.Failure> decidedFirst = Comparator.comparing(run -> run.result().verdict() instanceof Verdict.Unknown);
        explain(algorithm, Collections.min(report.failures(), decidedFirst.thenComparingLong(run -> run.result().events())),
                main.map(OnTraces::choice).orElse(PropertyChoice.NONE), "");
    }

    /** Writes the trace of a run that has failed with some invariants, and explains it. The options tell a replay where they are. */
    void explain(AlgorithmProvider<?, ?> algorithm, Conformance.Failure failure, PropertyChoice invariants, String options) {
        Path file = failures.resolve(algorithm.name() + "-" + failure.schedule().seed() + ".ndjson");
        Findings.write(file, failure.trace());
        undoneAction(failure).ifPresent(action -> findings.explain(algorithm.name() + ": the policy \"" + failure.schedule().policy()
                + "\" comes to rest while " + action + " is possible. If that is intended, let the provider's optional() return Set.of(\""
                + action + "\"). Otherwise the policy must take that action, and the machine must enable it"));
        StringBuilder replay = new StringBuilder("synod replay " + Words.shell(file));
        if (!(failure.result().verdict() instanceof Verdict.Diverged)) {
            replay.append(options);
            invariants.invariants().forEach(name -> replay.append(" --invariant ").append(name));
        }
        boolean isViolated = failure.result().verdict() instanceof Verdict.Violated;
        ReplayResult shown = isViolated ? failure.result().named(file.toString(), file.toString()) : failure.result();
        findings.explain(TraceText.of(shown, replay.toString()));
    }

    /** Returns the action that is still possible at the end of a run whose steps are all allowed. */
    private static Optional<String> undoneAction(Conformance.Failure run) {
        return run.result().verdict() instanceof Verdict.Diverged diverged && diverged.divergence().atEnd()
                ? Optional.of(diverged.divergence().closest().action()) : Optional.empty();
    }

    private static long count(Conformance.Report report, Class<? extends Verdict> kind) {
        return report.failures().stream().map(failure -> failure.result().verdict()).filter(kind::isInstance).count();
    }

    private static Row finding(Conformance.Report report, String verdict, Standing standing) {
        return new Row(report.schedules() + " simulated schedules", verdict, standing, null, report.events(), report.eventsPerSecond(),
                report.actionsCovered() + " of " + report.actions().size());
    }

    void mutants(AlgorithmProvider<?, ?> algorithm, List<Mutant> all,
            Consumer<String> progress) {
        if (all.isEmpty()) {
            findings.add(Row.none("mutants"));
            return;
        }
        progress.accept(algorithm.name() + ": " + all.size() + " mutants");
        int surviving = 0;
        int otherwise = 0;
        for (Mutant mutant : all) {
            Mutants.Outcome outcome = Mutants.check(mutant, replayer);
            if (!outcome.killed()) {
                findings.explainLast("mutant " + mutant.name() + ": " + outcome.reason());
                surviving += outcome.rejected().isEmpty() ? 1 : 0;
                otherwise += outcome.rejected().isEmpty() ? 0 : 1;
            }
        }
        if (otherwise > 0) {
            findings.explainLast("If the specification was changed on purpose, correct the reasons that these mutants state");
        }
        // The stated reason quotes the specification, so a harmless edit of that can put it out of date.
        String verdict = surviving > 0 ? "FAILED: " + surviving + " not rejected"
                : otherwise > 0 ? "out of date: " + otherwise + " rejected for another reason" : "ok: each rejected for its reason";
        Standing standing = surviving > 0 ? Standing.WRONG : otherwise > 0 ? Standing.UNDECIDED : Standing.GOOD;
        findings.add(new Row(all.size() + " mutants", verdict, standing));
        if (standing == Standing.UNDECIDED) {
            findings.noteOutdated("the stated reasons of mutants");
        }
    }

    List<Outcome> recordedIn(Path folder, String name, boolean brief) {
        List<Outcome> outcomes = List.of();
        if (Files.isDirectory(folder) && brief) {
            outcomes = recorded(folder, name, replayer);
        } else if (Files.isDirectory(folder)) {
            try (Replayer twice = replayer.withSecondOpinion()) {
                outcomes = recorded(folder, name, twice);
            }
        }
        if (outcomes.isEmpty()) {
            findings.add(Row.none("recorded traces"));
        }
        return outcomes;
    }

    private List<Outcome> recorded(Path folder, String name, Replayer judging) {
        List<Outcome> outcomes = RecordedTraces.check(folder, judging);
        List<Outcome> unexpected = new ArrayList<>();
        for (Outcome outcome : outcomes) {
            if (outcome.expected().verdict().equals("diverged") && outcome.result().verdict() instanceof Verdict.Ok) {
                accepted(outcome);
                continue;
            }
            findings.addRecordedTrace(new Row("trace " + outcome.trace().getFileName(),
                    (outcome.asExpected() ? "ok: " : "out of date: now ") + outcome.result().verdict().word()
                            + (outcome.result().complete() || !outcome.asExpected()
                                    || !outcome.expected().verdict().equals("incomplete") ? "" : ", incomplete")
                            + alone(outcome.result().second()),
                    outcome.asExpected() ? Standing.GOOD : Standing.UNDECIDED, null, outcome.result().events(), null,
                    outcome.result().actionsCovered() + " of " + outcome.result().actions().size()));
            if (!outcome.asExpected()) {
                unexpected.add(outcome);
                if (!(outcome.result().verdict() instanceof Verdict.Unknown)) {
                    findings.noteOutdated("recorded traces");
                }
            }
        }
        unexpected.stream().limit(EXPLAINED_TRACES)
                .forEach(outcome -> findings.explainLast(Words.path(outcome.trace()) + " is out of date: " + outcome.difference()));
        if (unexpected.size() > EXPLAINED_TRACES) {
            findings.explainLast("and " + Words.of(unexpected.size() - EXPLAINED_TRACES, "more recorded trace"));
        }
        if (!unexpected.isEmpty()) {
            String remedy = TraceRecording.all().containsKey(name) ? "record them again: synod record " + name + classPath(name)
                    : "record them again, and correct " + Words.path(folder.resolve(RecordedTraces.EXPECTATIONS));
            findings.explainLast("To see the difference, run: synod replay " + Words.shell(Words.path(unexpected.get(0).trace())));
            findings.explainLast("If the specification was changed on purpose, and nothing else fails, " + remedy);
        }
        return outcomes;
    }

    /** The audit goes on, because a later check may show what harm the step does. */
    private void accepted(Outcome forbidden) {
        findings.addRecordedTrace(new Row("trace " + forbidden.trace().getFileName(), "FAILED: a forbidden trace is accepted",
                Standing.WRONG));
        String guard = forbidden.expected().conjunct() == null ? "" : ", which it rejected by " + forbidden.expected().conjunct();
        findings.explainLast("The specification now accepts " + Words.path(forbidden.trace()) + guard + ". Restore the condition; if"
                + " the run is meant to be allowed, change its verdict to \"ok\" in " + RecordedTraces.EXPECTATIONS);
    }

    /** Returns the option with which the command line runs the classes of this audit, and not the copies in its jar. */
    private static String classPath(String name) {
        Stream<Object> code = Stream.concat(Algorithms.all().stream().filter(algorithm -> algorithm.name().equals(name)),
                Stream.ofNullable(TraceRecording.all().get(name)));
        return code.map(each -> each.getClass().getProtectionDomain().getCodeSource().getLocation())
                .map(location -> Path.of(URI.create(location.toString()))).filter(Files::isDirectory).distinct()
                .map(classes -> " --classpath " + Words.shell(Words.path(classes))).collect(Collectors.joining());
    }

    /** Returns what only one of the two evaluators judged, as the end of a verdict; mostly nothing. */
    private static String alone(ReplayResult.@Nullable Second second) {
        return second == null || second.open() == 0 ? "" : ", " + second.open() + " checked by the engine alone";
    }
}
