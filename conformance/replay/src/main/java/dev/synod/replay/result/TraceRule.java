package dev.synod.replay.result;

import dev.synod.spec.finding.Checked;
import dev.synod.spec.finding.Effect;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.NearestNames;
import dev.synod.spec.finding.Ruling;
import dev.synod.spec.finding.Severity;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Gives a trace, history or test that its specification allows the verdict that its findings and the user's acceptances leave. */
@NullMarked
public final class TraceRule {
    /** The rule without acceptances. */
    public static final TraceRule DEFAULT = new TraceRule(List.of(), false, "synod replay --accept or Replayer.accepting");
    /** Applies no finding. It is for a caller that only asks how far events fit, and presents no verdict. */
    public static final TraceRule NONE = new TraceRule(Map.of(), false, "", List.of(), false);

    private static final String PLACEHOLDER = "REASON";
    private static final Pattern FORM = Pattern.compile("(\\S+)\\s+(\\S.*?)\\s*:\\s*(\\S.*)");

    private final Map<Subject, String> reasons;
    private final boolean strict;
    private final String option;
    private final List<String> requested;
    private final boolean applies;

    private record Subject(FindingKind kind, String name) {
        String acceptance(String reason) {
            return kind.id() + " " + name + ": " + reason;
        }
    }

    /**
     * Reads acceptances of the form {@code ID NAME: REASON}.
     *
     * @param option where the front end takes them
     * @throws UnusableInputException if one has another form, or an id that a trace cannot accept
     */
    public TraceRule(List<String> acceptances, boolean strict, String option) {
        this(read(acceptances, option), strict, option, List.of(), true);
    }

    private TraceRule(Map<Subject, String> reasons, boolean strict, String option, List<String> requested, boolean applies) {
        this.reasons = reasons;
        this.strict = strict;
        this.option = option;
        this.requested = List.copyOf(requested);
        this.applies = applies;
    }

    private static Map<Subject, String> read(List<String> acceptances, String option) {
        Map<Subject, String> reasons = new LinkedHashMap<>();
        List<FindingKind> kinds = FindingKind.acceptable(Checked.TRACES);
        for (String acceptance : acceptances) {
            Matcher form = FORM.matcher(acceptance.strip());
            if (!form.matches() || form.group(3).equals(PLACEHOLDER)) {
                throw new UnusableInputException(option, '"' + acceptance + '"', "an id, a name and a reason",
                        "write ID NAME: REASON, with a reason of your own");
            }
            FindingKind kind = kinds.stream().filter(known -> known.id().equals(form.group(1))).findFirst()
                    .orElseThrow(() -> new UnusableInputException(option, form.group(1),
                            NearestNames.oneOf(form.group(1), kinds.stream().map(FindingKind::id).toList()),
                            "use the id that the failure prints"));
            reasons.put(new Subject(kind, form.group(2)), form.group(3));
        }
        return reasons;
    }

    /** Returns this rule with further acceptances from another option, and strict if it is or if that is asked for. */
    public TraceRule amended(List<String> acceptances, boolean stricter, String from) {
        Map<Subject, String> all = new LinkedHashMap<>(reasons);
        all.putAll(read(acceptances, from));
        return new TraceRule(all, strict || stricter, from, requested, true);
    }

    /** Returns this rule for a user who has asked for these properties by name, and not only through a configuration. */
    public TraceRule requesting(List<String> properties) {
        return new TraceRule(reasons, strict, option, properties, applies);
    }

    /** Returns the options that give {@code synod replay} this rule, with a space before each. */
    public String options() {
        return (strict ? " --strict" : "") + reasons.entrySet().stream()
                .map(accepted -> " --accept " + Words.shell(accepted.getKey().acceptance(accepted.getValue())))
                .collect(Collectors.joining());
    }

    /**
     * What the rule makes of some findings.
     *
     * @param findings those to report: each that blocks is an error with its acceptance, and each that is accepted is a note
     * @param blocking the ids of those that keep the check from passing
     */
    public record Judged(List<Finding> findings, List<String> blocking) {
        /** Returns why the check does not pass, as the end of a sentence. */
        public String reason() {
            return "these findings are not accepted: " + String.join(", ", blocking);
        }
    }

    /** Applies each finding's effect. */
    public ReplayResult judge(ReplayResult result) {
        if (!applies || result.exitCode() != 0) {
            return result;
        }
        List<Finding> gaps = result.gaps();
        Judged judged = judge(Stream.concat(gaps.stream(), result.findings().stream()).toList(), result::namesOf);
        ReplayResult reported = result.withFindings(judged.findings().stream()
                .filter(found -> !gaps.contains(found) || result.findings().contains(found)).toList());
        String reason = "the specification allows the events that were checked, but " + judged.reason();
        return judged.blocking().isEmpty() ? reported : reported.with(new Verdict.Unknown(reason, List.of()), result.events());
    }

    /** Applies the effects of the findings of a check without a {@link ReplayResult}. One without names goes by the module's name. */
    public Judged judge(List<Finding> findings, String module) {
        return judge(findings, found -> found.names().isEmpty() ? List.of(module) : found.names());
    }

    private Judged judge(List<Finding> all, Function<Finding, List<String>> names) {
        List<Finding> findings = new ArrayList<>();
        List<String> blocking = new ArrayList<>();
        for (Finding found : all) {
            Effect effect = found.severity() == Severity.NOTE ? Effect.NONE : found.kind().effect(Checked.TRACES, isEvident(found));
            List<Subject> open = new ArrayList<>();
            for (String name : names.apply(found)) {
                Subject subject = new Subject(found.kind(), name);
                String reason = reasons.get(subject);
                if (reason != null && effect.isAcceptable()) {
                    findings.add(ReplayResult.acceptedAs(found.kind(), name, reason));
                } else {
                    open.add(subject);
                }
            }
            Ruling ruling = effect.ruling(open.isEmpty(), strict);
            if (ruling == Ruling.BLOCKS) {
                findings.add(withAcceptances(found, open));
                blocking.add(found.kind().id());
            } else if (ruling == Ruling.REPORTED) {
                findings.add(found);
            }
        }
        return new Judged(findings.stream().distinct().toList(), blocking.stream().distinct().toList());
    }

    /** Returns whether a finding meets the condition of its rule. A configuration may list liveness properties for its model alone. */
    private boolean isEvident(Finding found) {
        return found.kind() == FindingKind.NOT_HONOURED ? !Collections.disjoint(found.names(), requested) : !found.names().isEmpty();
    }

    private Finding withAcceptances(Finding found, List<Subject> open) {
        String quoted = open.stream().map(subject -> '"' + subject.acceptance(PLACEHOLDER) + '"')
                .collect(Collectors.joining(" and "));
        return new Finding(found.kind(), Severity.ERROR, found.place(), found.message(),
                (found.remedy().isEmpty() ? "" : found.remedy() + ". ") + "To accept it, give " + quoted + " to " + option,
                found.names());
    }
}
