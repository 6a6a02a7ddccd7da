package dev.synod.replay.report;

import dev.synod.files.Json;
import dev.synod.replay.result.Attempt;
import dev.synod.replay.result.Cause;
import dev.synod.replay.result.Coverage;
import dev.synod.replay.result.Divergence;
import dev.synod.replay.result.Operand;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.SourceLocation;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.result.VerdictDetail;
import dev.synod.replay.result.Violation;
import dev.synod.spec.finding.Finding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.SkippedLines;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Writes the result of a trace as JSON: the facts of {@link TraceText}, and all that it leaves out for length. */
@NullMarked
public final class TraceJson {
    private static final ObjectMapper JSON = Json.MAPPER;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private TraceJson() {}

    /**
     * Returns one result as an object.
     *
     * @param unfinished whether the trace is correct as far as it goes, and a whole one is asked for
     */
    public static ObjectNode of(ReplayResult result, boolean unfinished) {
        ObjectNode node = NODES.objectNode();
        node.put("trace", result.trace());
        TraceHeader header = result.header();
        if (header != null) {
            node.put("spec", header.spec());
        }
        Verdict verdict = result.saysNothing() ? new Verdict.Unknown(TraceText.NO_EVENTS, List.of()) : result.verdict();
        node.put("verdict", unfinished && verdict instanceof Verdict.Ok ? "incomplete" : verdict.word());
        node.put("complete", result.complete());
        node.put("events", result.events());
        node.put("seconds", result.duration().toNanos() / 1e9);
        node.put("eventsPerSecond", Math.round(result.eventsPerSecond()));
        node.set("actions", JSON.valueToTree(result.actions()));
        node.set("warnings", JSON.valueToTree(result.warnings()));
        node.set("weaknesses", JSON.valueToTree(result.weaknesses()));
        node.set("skipped", skipped(result.skipped()));
        node.putArray("judges").add("tlc");
        if (result.steps() != null) {
            node.putObject("steps").put("compiled", result.steps().compiled()).put("tlc", 0).put("compared", 0);
        }
        if (result.second() != null) {
            node.withArray("judges").add("synod");
            node.putObject("second").put("judged", result.second().judged()).put("open", result.second().open())
                    .set("why", JSON.valueToTree(result.second().why()));
        }
        reason(verdict, result, node);
        if (result.coverage() != null) {
            node.set("coverage", coverage(result.coverage()));
        }
        List<Finding> findings = result.allFindings();
        if (!findings.isEmpty()) {
            node.set("findings", findings(findings, result.file()));
        }
        return node;
    }

    /** Returns the rule and the causes of a failure. Events without a log are in the given file. */
    public static ObjectNode of(Cause cause, String file) {
        ObjectNode node = NODES.objectNode().put("rule", cause.rule());
        ArrayNode facts = node.putArray("causes");
        for (Cause.Fact fact : cause.facts()) {
            ObjectNode entry = facts.addObject().put("text", fact.text());
            entry.set("since", origin(fact.since(), file));
            entry.set("setBy", origin(fact.since() == null ? fact.setBy() : null, file));
        }
        return node;
    }

    private static JsonNode origin(Cause.Origin origin, String file) {
        return origin == null ? NODES.nullNode()
                : event(origin.event()).put("log", origin.log().isEmpty() ? file : origin.log()).put("line", origin.line());
    }

    /** Returns findings as an array. Those without a place are about the given file. */
    public static JsonNode findings(List<Finding> findings, String file) {
        return JSON.valueToTree(findings.stream().map(finding -> finding.orIn(file).fields()).toList());
    }

    /** Adds why the verdict is what it is. */
    private static void reason(Verdict verdict, ReplayResult result, ObjectNode node) {
        if (verdict instanceof Verdict.Diverged diverged) {
            ObjectNode divergence = divergence(diverged.divergence()).setAll(of(result.cause(), result.file()));
            if (result.detail() instanceof VerdictDetail.FailedHistory history) {
                divergence.set("timeline", history.timeline().json());
            }
            node.set("divergence", divergence);
        } else if (verdict instanceof Verdict.Violated violated) {
            ArrayNode violations = node.putArray("violations");
            violated.violations().forEach(v -> violations.addObject().<ObjectNode>setAll(violation(v))
                    .put("comment", result.comment(v)).setAll(of(result.cause(v), result.file())));
            node.set("undecided", JSON.valueToTree(violated.undecided()));
        } else if (verdict instanceof Verdict.Failed failed) {
            node.putObject("failure").put("node", failed.failure().node()).put("action", failed.failure().action())
                    .put("reason", failed.failure().reason());
        } else if (verdict instanceof Verdict.Known known) {
            ArrayNode met = node.putArray("known");
            known.met().forEach(m -> met.addObject().put("reason", m.entry().reason())
                    .set("divergence", divergence(m.divergence())));
            node.put("stopped", known.stopped());
        } else if (verdict instanceof Verdict.Unknown unknown) {
            node.put("reason", unknown.reason());
            node.set("toBlame", JSON.valueToTree(unknown.variables()));
            if (result.detail() instanceof VerdictDetail.Suspect suspect) {
                ObjectNode rejected = divergence(suspect.divergence()).put("log", suspect.log());
                node.set("suspect", rejected.setAll(of(suspect.cause(), suspect.log())));
            }
        } else if (verdict instanceof Verdict.Malformed malformed) {
            node.put("error", malformed.error());
        }
    }

    private static ObjectNode skipped(SkippedLines lines) {
        ObjectNode node = NODES.objectNode();
        node.put("lines", lines.lines());
        node.set("kinds", JSON.valueToTree(lines.kinds()));
        node.set("unmet", JSON.valueToTree(lines.unmet()));
        return node;
    }

    /** Returns a coverage as an object. */
    public static ObjectNode coverage(Coverage coverage) {
        ObjectNode node = NODES.objectNode();
        node.put("module", coverage.module());
        node.put("places", coverage.places().size());
        node.put("taken", coverage.taken());
        node.put("percent", coverage.percent());
        ArrayNode all = node.putArray("all");
        for (Coverage.Place p : coverage.places()) {
            ObjectNode place = all.addObject();
            place.put("action", p.action());
            place.put("kind", p.kind().toString());
            place.put("text", p.text());
            place.set("location", location(p.location()));
            place.put("taken", p.taken());
        }
        return node;
    }

    private static ObjectNode violation(Violation v) {
        ObjectNode node = NODES.objectNode();
        node.put("property", v.property());
        node.put("kind", v.kind());
        node.set("definition", location(v.definition()));
        node.put("line", v.line());
        node.set("event", v.event() == null ? null : event(v.event()));
        node.put("hidden", v.hidden());
        node.put("conjunct", v.conjunct());
        node.set("location", location(v.location()));
        node.put("reason", v.reason());
        node.set("operands", operands(v.operands()));
        node.set("before", texts(v.before()));
        node.set("after", texts(v.after()));
        node.set("reads", JSON.valueToTree(v.reads()));
        node.put("explanations", v.explanations());
        return node;
    }

    private static ArrayNode operands(List<Operand> operands) {
        ArrayNode node = NODES.arrayNode();
        operands.forEach(o -> node.addObject().put("expression", o.expression()).put("value", o.value()));
        return node;
    }

    private static ObjectNode location(SourceLocation at) {
        ObjectNode location = NODES.objectNode();
        location.put("module", at.module());
        location.put("file", at.file() == null ? null : at.file().toString());
        location.put("line", at.line());
        location.put("column", at.column());
        return location;
    }

    private static ObjectNode event(TraceEvent e) {
        ObjectNode event = NODES.objectNode();
        event.put("n", e.n());
        event.put("node", e.node());
        event.put("action", e.action());
        event.put("text", e.describe());
        ObjectNode logged = event.putObject("state");
        e.state().forEach((k, v) -> logged.put(k, v.toString()));
        return event;
    }

    private static ObjectNode divergence(Divergence d) {
        ObjectNode node = NODES.objectNode();
        node.put("line", d.line());
        node.set("event", event(d.event()));
        ArrayNode attempts = node.putArray("attempts");
        d.attempts().forEach(a -> attempts.add(attempt(a)));
        node.put("candidates", d.candidates());
        node.put("orbits", d.orbits());
        node.set("before", texts(d.before()));
        ArrayNode possible = node.putArray("possible");
        d.possible().forEach(p -> possible.addObject().put("expression", p.expression()).put("more", p.more())
                .set("values", JSON.valueToTree(p.values())));
        ObjectNode enabled = node.putObject("enabled");
        enabled.set("here", JSON.valueToTree(d.enabled().here()));
        enabled.put("elsewhere", d.enabled().elsewhere());
        enabled.set("open", JSON.valueToTree(d.enabled().open()));
        enabled.put("cut", d.enabled().cut());
        return node;
    }

    private static ObjectNode attempt(Attempt a) {
        ObjectNode node = NODES.objectNode();
        node.put("action", a.action());
        node.set("bindings", texts(a.bindings()));
        node.put("conjunct", a.conjunct());
        node.set("location", location(a.location()));
        node.put("reason", a.reason());
        node.set("operands", operands(a.operands()));
        ArrayNode differences = node.putArray("differences");
        a.differences().forEach(v -> differences.addObject()
                .put("variable", v.variable())
                .put("before", v.before())
                .put("expected", v.expected())
                .put("logged", v.logged()));
        node.put("conjunctsPassed", a.passed());
        return node;
    }

    private static ObjectNode texts(Map<String, String> texts) {
        ObjectNode node = NODES.objectNode();
        texts.forEach(node::put);
        return node;
    }
}
