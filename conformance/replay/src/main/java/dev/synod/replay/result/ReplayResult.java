package dev.synod.replay.result;

import dev.synod.spec.checks.RefusedException;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.SkippedLines;
import dev.synod.trace.reader.syntax.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The outcome of replaying one trace.
 *
 * @param trace    the trace's name
 * @param header   its header, or null where that could not be read
 * @param verdict  the verdict
 * @param complete whether the trace's footer was read; the beginning of a run is a legal behaviour too, and an
 *                 incomplete trace that is ok is no more than that
 * @param events   the number of events that the specification explained
 * @param actions  how often each action of the specification explained an event, for all actions, in the order of
 *                 the specification's next-state relation
 * @param findings the warnings: what the user should know besides the verdict
 * @param duration how long the events took, without loading the specification
 * @param coverage which places of the next-state relation the events took; null where that was not to be counted
 * @param second   what a second evaluator judged besides TLC's; null where it was not asked
 * @param steps    who judged the steps; null where there were none to be judged
 * @param open     what the events left open
 * @param skipped  the lines that a mapping took for no events
 * @param file     the file that a finding without a place is about; empty for several logs
 * @param detail   what else is known of the verdict; null if nothing is
 * @param causes   what lies behind the false conjuncts, by violated property or under {@link #DIVERGENCE}
 */
public record ReplayResult(
        String trace,
        TraceHeader header,
        Verdict verdict,
        boolean complete,
        long events,
        Map<String, Long> actions,
        List<Finding> findings,
        Duration duration,
        Coverage coverage,
        Second second,
        StepCounts steps,
        Unlogged open,
        SkippedLines skipped,
        String file,
        VerdictDetail detail,
        Map<String, Cause> causes) {

    /** The key of a divergence's cause. No property has this name. */
    public static final String DIVERGENCE = "";

    /** What a header's source has if the trace is that of a machine of the kit. */
    private static final String MACHINE = "algorithm";
    private static final String UNSENT = ". If messages are kept there, one that is never sent goes unnoticed: "
            + "name that variable as a \"network\", and log what each step has \"sent\"";

    /**
     * What the second evaluator judged, which shares no code with TLC.
     *
     * @param judged how many initial states, steps and invariants both judged
     * @param open   how many it could not judge: nothing is known of these but what the engine says
     * @param why    what stood in the way, with how often it did
     */
    public record Second(long judged, long open, Map<String, Long> why) {
        /** Copies the reasons. */
        public Second {
            why = Collections.unmodifiableMap(new LinkedHashMap<>(why));
        }

        @Override
        public String toString() {
            return "two evaluators, which agree on " + judged + (open == 0 ? "" : "; " + open + " more were evaluated by the engine alone: "
                    + why.keySet().iterator().next() + (why.size() > 1 ? " and " + (why.size() - 1) + " more reasons" : ""));
        }
    }

    /**
     * Accepts no run with faults outside the system model, where a lost message may look like a slow one. Nor does it accept a
     * trace whose messages were dropped on the way, since one of them may be wrong.
     */
    public ReplayResult {
        findings = List.copyOf(findings);
        if (header != null && (verdict instanceof Verdict.Ok || verdict instanceof Verdict.Known)) {
            if (header.source().containsKey("outsideModel")) {
                verdict = new Verdict.Unknown("the run was made with faults outside the system model", List.of());
            } else if (header.hasDroppedMessages()) {
                verdict = new Verdict.Unknown(TraceHeader.DROPPED, List.of());
            }
        }
    }

    /** Creates a result for which no second evaluator was asked. */
    public ReplayResult(String trace, TraceHeader header, Verdict verdict, boolean complete, long events,
            Map<String, Long> actions, List<Finding> findings, Duration duration, Coverage coverage, StepCounts steps) {
        this(trace, header, verdict, complete, events, actions, findings, duration, coverage, null, steps, Unlogged.NOTHING,
                SkippedLines.NONE, trace, null, Map.of());
    }

    /** Creates a result without coverage. */
    public ReplayResult(String trace, TraceHeader header, Verdict verdict, boolean complete, long events,
            Map<String, Long> actions, List<Finding> findings, Duration duration) {
        this(trace, header, verdict, complete, events, actions, findings, duration, null, null);
    }

    /**
     * Returns the result for a trace that cannot be used.
     *
     * @param header its header, or null where not even that could be read
     * @param error  where, what was found, what was expected and what to do
     */
    public static ReplayResult unusable(String trace, TraceHeader header, String error) {
        return new ReplayResult(trace, header, new Verdict.Malformed(error), false, 0, Map.of(), List.of(), Duration.ZERO);
    }

    /** Returns the result for a trace of which not even the header can be read. */
    public static ReplayResult unusable(String trace, String error) {
        return unusable(trace, null, error);
    }

    /** Returns this result of a trace whose specification could not be loaded, with the errors that the exception has. */
    public ReplayResult refusedBy(RuntimeException cause) {
        return with(new VerdictDetail.LoadErrors(RefusedException.behind(cause)));
    }

    /** Returns this with more about its verdict; null for nothing. */
    public ReplayResult with(VerdictDetail more) {
        return explained(verdict, events, more, causes);
    }

    /** Returns this with the causes of its failures. */
    public ReplayResult with(Map<String, Cause> found) {
        return explained(verdict, events, detail, found);
    }

    /** Returns this with another verdict after so many events. Comments stay; the causes and another detail only if the verdict does. */
    public ReplayResult with(Verdict other, long count) {
        boolean same = other.equals(verdict);
        return explained(other, count, same || detail instanceof VerdictDetail.Comments ? detail : null, same ? causes : Map.of());
    }

    private ReplayResult explained(Verdict other, long count, VerdictDetail more, Map<String, Cause> found) {
        return new ReplayResult(trace, header, other, complete, count, actions, findings, duration, coverage, second, steps, open, skipped,
                file, more, found);
    }

    /** Returns this with what a second evaluator judged. */
    public ReplayResult judgedBy(Second evaluator) {
        return new ReplayResult(trace, header, verdict, complete, events, actions, findings, duration, coverage, evaluator, steps, open,
                skipped, file, detail, causes);
    }

    /** Returns this with another name, and another file for the findings without a place. */
    public ReplayResult named(String name, String inFile) {
        return new ReplayResult(name, header, verdict, complete, events, actions, findings, duration, coverage, second, steps, open,
                skipped, inFile, detail, causes);
    }

    /** Returns this as the result of one of several runs in a log. */
    public ReplayResult ofRun(String run) {
        return run.isEmpty() ? this : named(trace + "[" + run + "]", file);
    }

    /** Returns this with one more warning. */
    public ReplayResult plus(Finding warning) {
        return withFindings(Stream.concat(findings.stream(), Stream.of(warning)).toList());
    }

    /** Returns this with other warnings. */
    public ReplayResult withFindings(List<Finding> all) {
        return new ReplayResult(trace, header, verdict, complete, events, actions, all, duration, coverage, second, steps, open, skipped,
                file, detail, causes);
    }

    /** Returns what the user should know besides the verdict, a sentence each. */
    public List<String> warnings() {
        return Finding.texts(findings);
    }

    /** Returns the errors of loading, the gaps of an accepted trace, and the warnings. */
    public List<Finding> allFindings() {
        List<Finding> all = new ArrayList<>(detail instanceof VerdictDetail.LoadErrors refused ? refused.errors() : List.of());
        if (exitCode() == 0) {
            all.addAll(gaps());
        }
        all.addAll(findings);
        return all;
    }

    /** Returns the cause of the divergence. */
    public Cause cause() {
        return causes.getOrDefault(DIVERGENCE, Cause.NONE);
    }

    /** Returns the cause of a violation, whose rule is the property. */
    public Cause cause(Violation violation) {
        String rule = comment(violation).isEmpty() ? "" : violation.property() + ": " + comment(violation);
        return new Cause(rule, causes.getOrDefault(violation.property(), Cause.NONE).facts());
    }

    /** Returns the sentence of the first rule or property that is broken or suspected; empty if there is none. */
    public String rule() {
        if (detail instanceof VerdictDetail.Suspect suspect && !suspect.cause().rule().isEmpty()) {
            return "Suspected at " + suspect.log() + ":" + suspect.divergence().line() + ": " + suspect.cause().rule();
        }
        return (verdict instanceof Verdict.Violated violated ? cause(violated.violations().get(0)) : cause()).rule();
    }

    /** Returns the comment of a violated property; empty if it has none. */
    public String comment(Violation violation) {
        return detail instanceof VerdictDetail.Comments comments ? comments.byProperty().getOrDefault(violation.property(), "") : "";
    }

    /**
     * Returns the coverage of each specification by all accepted traces for which coverage was counted.
     *
     * @return one coverage a module, in the order of the results; empty if none was counted
     */
    public static List<Coverage> coverages(Collection<ReplayResult> results) {
        Map<String, Coverage> all = new LinkedHashMap<>();
        for (ReplayResult result : results) {
            if (result.coverage() != null && result.verdict() instanceof Verdict.Ok) {
                all.merge(result.coverage().module(), result.coverage(), Coverage::plus);
            }
        }
        return List.copyOf(all.values());
    }

    /** Returns the known divergences that the trace has; none unless its verdict is {@link Verdict.Known}. */
    public List<KnownDivergences.Met> met() {
        return verdict instanceof Verdict.Known known ? known.met() : List.of();
    }

    /**
     * Returns a sentence for each thing that the trace does not log, so that ok means less than it might. Older traces say less
     * than newer ones.
     */
    public List<String> weaknesses() {
        return Finding.texts(gaps());
    }

    /** Returns the weaknesses as findings. */
    public List<Finding> gaps() {
        List<Finding> gaps = new ArrayList<>();
        if (header != null && header.options().midRun()) {
            gaps.add(Finding.of(FindingKind.MID_RUN_START, header.source().containsKey("beganEarlier")
                    ? "it began before the log, so it is checked only in part, from "
                            + (header.unknownInitially().isEmpty() && !header.initial().isEmpty() ? "its first logged state"
                            : "any reachable state")
                    : "it starts mid-run in the given state, so it is not checked that this state is reachable"));
        }
        // A table of which no row is logged has a warning of its own, where something reads it.
        List<String> unknown = header == null ? List.of()
                : header.unknownInitially().stream().filter(variable -> !Row.variables(header).contains(variable)).toList();
        if (!unknown.isEmpty()) {
            gaps.add(Finding.of(FindingKind.UNLOGGED_INITIAL_VALUE, "it does not record the initial value of " + String.join(", ", unknown)
                    + ", so the initial state is not checked"));
        }
        // A machine of the kit logs all of its state. What is left is the network, which is no node's to log.
        List<String> unlogged = open.variables().stream().filter(name -> !isAccepted(FindingKind.UNLOGGED_VARIABLE, name)).toList();
        if (!unlogged.isEmpty() && header != null && !header.source().containsKey(MACHINE)) {
            gaps.add(Finding.of(FindingKind.UNLOGGED_VARIABLE, "it does not log " + String.join(", ", unlogged)
                    + ", so " + (unlogged.size() == 1 ? "that variable is" : "those variables are")
                    + " not compared with the program" + UNSENT).about(unlogged));
        }
        open.arguments().forEach((action, arguments) -> gaps.add(Finding.of(FindingKind.UNLOGGED_ARGUMENT,
                "it does not record " + String.join(", ", arguments) + " of " + action + ", so any value that allows the step is accepted"
                + (header != null && header.self() == null ? "; if that is the acting node, declare it (\"self\")" : ""))
                .about(List.of(action))));
        if (open.gap() != null) {
            gaps.add(Finding.of(FindingKind.MISSING_STEPS,
                    open.gap() + ", so steps are missing from the log, unless the clock also counts other events"));
        }
        gaps.removeIf(gap -> namesOf(gap).stream().allMatch(name -> isAccepted(gap.kind(), name)));
        return gaps;
    }

    /** Returns the names by which one of this result's findings is accepted. */
    public List<String> namesOf(Finding finding) {
        String spec = header == null || header.spec() == null || header.spec().isBlank() ? "trace" : header.spec();
        return finding.names().isEmpty() ? List.of(spec.substring(spec.lastIndexOf('/') + 1)) : finding.names();
    }

    /** Returns the note that stands for an accepted finding, or for its part about one name. */
    public static Finding acceptedAs(FindingKind kind, String name, String reason) {
        return Finding.of(FindingKind.ACCEPTED_FINDING, "accepted as " + kind.id() + " " + name + ": " + reason)
                .about(List.of(kind.id(), name));
    }

    private boolean isAccepted(FindingKind kind, String name) {
        return findings.stream()
                .anyMatch(note -> note.kind() == FindingKind.ACCEPTED_FINDING && note.names().equals(List.of(kind.id(), name)));
    }

    /**
     * Returns this result of events that leave so much open, from a log of which those lines were skipped. Where a step may
     * be among these, nothing is known of the run, however well the events fit.
     */
    public ReplayResult leaving(Unlogged left, SkippedLines lines) {
        boolean toItsEnd = verdict.exitCode() == 0;
        String step = toItsEnd ? hiddenStep(lines) : null;
        ReplayResult leaving = new ReplayResult(trace, header, verdict, complete, events, actions, findings, duration, coverage, second,
                steps, left, toItsEnd ? lines : lines.withoutUnmet(), file, detail, causes);
        if (!toItsEnd && lines.step() != null) {
            return leaving.plus(Finding.of(FindingKind.SKIPPED_STEP, "the fault may be the mapping's: " + lines.step()));
        }
        return step == null ? leaving : leaving.with(new Verdict.Unknown(step, List.of()), events);
    }

    private String hiddenStep(SkippedLines lines) {
        Map<String, Long> logged = new LinkedHashMap<>(actions);
        logged.keySet().removeAll(header.hidden());
        return lines.hiddenStep(logged);
    }

    /** Returns whether the trace is ok only since it has no events: one filter too many leaves none. One state of TLC's is checked. */
    public boolean saysNothing() {
        return verdict instanceof Verdict.Ok && events == 0
                && (header == null || !Value.of("TLC").equals(header.source().get("tool")));
    }

    /** Returns the exit status: that of the verdict, and "unknown" (3) for a trace without events. */
    public int exitCode() {
        return saysNothing() ? new Verdict.Unknown("no events", List.of()).exitCode() : verdict.exitCode();
    }

    /** Events a second, or 0 where no time was measured. */
    public double eventsPerSecond() {
        return duration.isZero() ? 0 : events * 1e9 / duration.toNanos();
    }

    /** Returns the number of the specification's actions that explained an event. */
    public long actionsCovered() {
        return actions.values().stream().filter(n -> n > 0).count();
    }
}
