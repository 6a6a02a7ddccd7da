package dev.synod.check.report;

import dev.synod.check.CheckedModel;
import dev.synod.check.CheckedModels;
import dev.synod.check.ModelVerdict;
import dev.synod.check.Outcome;
import dev.synod.check.diagnostic.CounterexampleText;
import dev.synod.check.diagnostic.ModelDiagnostic;
import dev.synod.check.expected.ExpectedViolations;
import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Severity;
import dev.synod.spec.manifest.Expectation;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.text.Words;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.Location;
import dev.synod.tlc.result.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.SerializationFeature;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * A check report in the Static Analysis Results Interchange Format (SARIF 2.1.0, OASIS), which code review tools show at
 * the lines that it names: one result for each model that did not come out as expected, at the definition of the violated
 * property, or at the last action where no property is violated, with the counterexample as a code flow. Each warning or
 * error among the findings is a further result, under its id.
 *
 * <p>Paths are relative to the nearest folder with version control around the first model ({@code %SRCROOT%}), or to the
 * current folder where there is none. The same report gives the same bytes on every machine.
 */
public final class SarifReport {

    private static final String SCHEMA = "https://json.schemastore.org/sarif-2.1.0.json";
    private static final ObjectMapper JSON = Json.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
    private static final String ROOT = "%SRCROOT%";
    /** Tools that show results refuse files with too many steps. */
    private static final int MOST_STEPS = 200;
    private static final String PINNED = "pinned-figure";
    private static final String MISSING = "missing-failure";
    private static final String UNUSABLE = "unusable-input";

    /** The description of each kind of result, by its identifier. */
    private static final Map<String, String> RULES = new TreeMap<>(Map.ofEntries(
            Map.entry("assumption-failure", "An assumption of the specification is false for this model."),
            Map.entry("configuration-error", "TLC cannot use the model's configuration."),
            Map.entry("deadlock-failure", "A deadlock is reachable."),
            Map.entry("evaluation-error", "TLC cannot evaluate the specification."),
            Map.entry("limit-reached", "The time, the memory or the disk ran out before the search was complete."),
            Map.entry("liveness-failure", "An infinite behaviour violates a temporal property."),
            Map.entry(MISSING, "A failure that the manifest expects was not found."),
            Map.entry("not-supported", "The model needs a missing library or a newer TLC."),
            Map.entry("parse-error", "The specification does not parse."),
            Map.entry(PINNED, "A state count or the violated property differs from the manifest."),
            Map.entry("safety-failure", "A finite behaviour violates a property."),
            Map.entry("stopped", "The check was stopped before the model was done."),
            Map.entry("tool-crash", "TLC terminated abnormally."),
            Map.entry(UNUSABLE, "A file of the model cannot be used.")));

    private final Function<Model, String> again;
    private final Path root;

    private SarifReport(Function<Model, String> again, Path root) {
        this.again = again;
        this.root = root;
    }

    /**
     * Writes the report.
     *
     * @param report the report
     * @param again  the command that checks a model again
     * @param file   the file to write; its folder is created if need be
     * @throws IOException if the file cannot be written
     */
    public static void write(CheckedModels report, Path file, Function<Model, String> again) throws IOException {
        Path absolute = file.toAbsolutePath();
        Files.createDirectories(absolute.getParent());
        OutputFile.writeString(OutputFile.requireNotSource(absolute), JSON.writeValueAsString(new SarifReport(again, rootOf(report)).log(report)) + "\n");
    }

    private static Path rootOf(CheckedModels report) {
        Path here = Path.of("").toAbsolutePath();
        // The module of a Toolbox model is generated outside the repository.
        Path start = report.models().isEmpty() ? here : report.models().get(0).model().config().source().toAbsolutePath();
        for (Path at = start; at != null; at = at.getParent()) {
            if (Files.exists(at.resolve(".git"))) {
                return at;
            }
        }
        return here;
    }

    private ObjectNode log(CheckedModels report) {
        ObjectNode log = JSON.createObjectNode().put("$schema", SCHEMA).put("version", "2.1.0");
        ObjectNode run = log.putArray("runs").addObject();
        ObjectNode driver = run.putObject("tool").putObject("driver").put("name", "synod");
        ArrayNode rules = driver.putArray("rules");
        RULES.forEach((id, description) -> rules.add(descriptor(id, description, description,
                "Run the command after \"Rerun:\" in the message to see the whole diagnostic.")));
        run.putArray("invocations").addObject().put("executionSuccessful",
                report.count(ModelVerdict.UNUSABLE) + report.count(ModelVerdict.UNDECIDED) == 0);
        run.put("columnKind", "utf16CodeUnits");
        ArrayNode results = run.putArray("results");
        report.failures().stream().filter(failure -> !ModelDiagnostic.failsOnFindings(failure))
                .forEach(failure -> results.add(result(failure)));
        Set<FindingKind> kinds = EnumSet.noneOf(FindingKind.class);
        for (CheckedModel model : report.models()) {
            model.findings().stream().filter(finding -> finding.severity() != Severity.NOTE && finding.kind() != FindingKind.NOT_ANALYZED)
                    .forEach(finding -> {
                        kinds.add(finding.kind());
                        results.add(result(model, finding));
                    });
        }
        kinds.forEach(kind -> rules.add(descriptor(kind)));
        return log;
    }

    private static ObjectNode descriptor(FindingKind kind) {
        String title = Character.toUpperCase(kind.id().charAt(0)) + kind.id().substring(1).replace('-', ' ') + ".";
        return descriptor(kind.id(), title, title + " Synod reports this " + kind.severity().label() + " about a module or its model.",
                "The message says what to do. The page Findings of Synod's manual explains " + kind.id() + " and its effect on the verdict.");
    }

    /** GitHub's code scanning requires all three texts of a rule. */
    private static ObjectNode descriptor(String id, String title, String description, String help) {
        ObjectNode rule = JSON.createObjectNode().put("id", id);
        putText(rule.putObject("shortDescription"), title);
        putText(rule.putObject("fullDescription"), description);
        putText(rule.putObject("help"), help);
        return rule;
    }

    /** SARIF reads {@code {0}} as a placeholder, so each brace is doubled (section 3.11.5). */
    private static void putText(ObjectNode message, String text) {
        message.put("text", text.replace("{", "{{").replace("}", "}}"));
    }

    private ObjectNode result(CheckedModel report, Finding finding) {
        ObjectNode result = JSON.createObjectNode().put("ruleId", finding.kind().id()).put("level", finding.severity().label());
        putText(result.putObject("message"), report.model().name() + ": " + finding.message()
                + (finding.remedy().isEmpty() ? "" : ". " + finding.remedy()));
        result.putArray("locations").add(location(new SourceFiles(report).place(finding)));
        return result;
    }

    private ObjectNode result(CheckedModel report) {
        String rule = rule(report);
        ObjectNode result = JSON.createObjectNode().put("ruleId", rule)
                .put("ruleIndex", List.copyOf(RULES.keySet()).indexOf(rule))
                .put("level", report.verdict() == ModelVerdict.UNDECIDED || report.verdict() == ModelVerdict.UNSUPPORTED
                        ? "warning" : "error");
        putText(result.putObject("message"), message(report));
        SourceFiles files = new SourceFiles(report);
        List<Named> places = places(report, rule, files);
        result.putArray("locations").add(location(places.get(0).place()));
        if (places.size() > 1) {
            ArrayNode related = result.putArray("relatedLocations");
            places.subList(1, places.size()).forEach(named -> {
                ObjectNode location = location(named.place());
                putText(location.putObject("message"), named.text());
                related.add(location);
            });
        }
        codeFlow(report, files).ifPresent(flow -> result.putArray("codeFlows").add(flow));
        result.putObject("partialFingerprints").put("synodModel/v1", report.model().name() + " " + rule);
        return result;
    }

    private static String rule(CheckedModel report) {
        if (report.outcome().isEmpty()) {
            return switch (report.verdict()) {
                case UNSUPPORTED -> "not-supported";
                case UNDECIDED -> "stopped";
                default -> UNUSABLE;
            };
        }
        Outcome outcome = report.outcome().get();
        Expectation expected = report.model().expectation();
        return switch (outcome.kind()) {
            case SUCCESS -> expected.result().label().equals(outcome.kind().label()) ? PINNED : MISSING;
            case NO_VIOLATION_FOUND -> MISSING;
            default -> expected.result().label().equals(outcome.kind().label())
                    && ExpectedViolations.includes(expected, outcome.properties())
                    ? PINNED : outcome.kind().label().replace(' ', '-');
        };
    }

    private String message(CheckedModel report) {
        List<String> parts = new ArrayList<>(List.of(report.model().name() + ": "
                + String.join("; ", report.reasons())));
        report.result().flatMap(CounterexampleText::property).map(report::withAssertionLines).ifPresent(parts::add);
        report.outcome().filter(outcome -> outcome.message() != null && !report.reasons().contains(outcome.message()))
                .ifPresent(outcome -> parts.add((outcome.place() == null ? "" : outcome.place() + ": ")
                        + outcome.message().strip()));
        report.notes().stream().filter(note -> note.kind() == FindingKind.PROPERTY_COMMENT).map(Finding::message).forEach(parts::add);
        report.findings().stream().filter(finding -> finding.kind() == FindingKind.CAUSE || finding.kind() == FindingKind.REJECTED_EVENT)
                .forEach(cause -> parts.add(cause.toString()));
        parts.add("Rerun: " + again.apply(report.model()));
        return String.join("\n", parts);
    }

    /** A place, and what to tell of it. */
    private record Named(SourceFiles.Place place, String text) {
    }

    /** Returns the place to show the result at, and then others that have to do with it. */
    private static List<Named> places(CheckedModel report, String rule, SourceFiles files) {
        List<Named> places = new ArrayList<>();
        if (report.result().isEmpty() || rule.equals(PINNED) || rule.equals(MISSING)) {
            places.add(new Named(files.entry(), "what the manifest expects"));
        }
        report.result().ifPresent(result -> add(result, files, places));
        if (places.isEmpty()) {
            places.add(new Named(files.module(), "the model's module"));
        }
        return places;
    }

    private static void add(CheckResult result, SourceFiles files, List<Named> places) {
        if (result instanceof CheckResult.SafetyViolation violation) {
            if (violation.kind() != CheckResult.PropertyKind.ASSERTION) {
                places.add(new Named(files.definition(violation.property()).orElse(files.inConfig(violation.property())),
                        "the definition of " + violation.property()));
            }
            lastStep(violation.behaviour(), files, places);
        } else if (result instanceof CheckResult.LivenessViolation violation) {
            List<String> names = violation.candidates();
            // TLC does not say which of several; that the configuration lists them is what is sure.
            if (names.size() != 1 && !names.isEmpty()) {
                places.add(new Named(files.inConfig(names.get(0)), "one of the properties listed here"));
            }
            names.forEach(name -> files.definition(name).ifPresent(
                    place -> places.add(new Named(place, "the definition of " + name))));
        } else if (result instanceof CheckResult.Deadlock deadlock) {
            lastStep(deadlock.behaviour(), files, places);
        } else if (result instanceof CheckResult.AssumptionFailed failed) {
            error(failed.location(), files, places);
        } else if (result instanceof CheckResult.SpecError error) {
            error(error.location(), files, places);
            lastStep(error.behaviour(), files, places);
        } else if (result instanceof CheckResult.ConfigError error) {
            places.add(new Named(files.config(error.line()), "the configuration"));
        }
    }

    private static void error(Optional<Location> location, SourceFiles files, List<Named> places) {
        location.flatMap(files::place).ifPresent(place -> places.add(new Named(place, "the error")));
    }

    private static void lastStep(List<State> states, SourceFiles files, List<Named> places) {
        if (!states.isEmpty()) {
            State last = states.get(states.size() - 1);
            last.location().flatMap(files::place).ifPresent(
                    place -> places.add(new Named(place, "the last step, " + last.action())));
        }
    }

    private Optional<ObjectNode> codeFlow(CheckedModel report, SourceFiles files) {
        List<State> states = report.result().map(SarifReport::behaviour).orElse(List.of());
        if (states.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode flow = JSON.createObjectNode();
        List<State> shown = states.subList(Math.max(0, states.size() - MOST_STEPS), states.size());
        String text = shown.size() == states.size() ? "The counterexample, " + Words.of(states.size(), "state")
                : "The last " + shown.size() + " of the " + Words.count(states.size()) + " states of the counterexample";
        if (report.result().orElseThrow() instanceof CheckResult.LivenessViolation violation) {
            text += "; then " + CounterexampleText.end(violation.lasso());
        }
        putText(flow.putObject("message"), text);
        ArrayNode steps = flow.putArray("threadFlows").addObject().putArray("locations");
        for (State state : shown) {
            ObjectNode step = steps.addObject();
            ObjectNode location = location(state.location().flatMap(files::place).orElse(files.module()));
            putText(location.putObject("message"), state.number() + " " + state.action());
            step.set("location", location);
            ObjectNode values = step.putObject("state");
            state.variables().forEach((name, value) ->
                    putText(values.putObject(name), CounterexampleText.shortened(value.toString())));
        }
        return Optional.of(flow);
    }

    private static List<State> behaviour(CheckResult result) {
        if (result instanceof CheckResult.SafetyViolation violation) {
            return violation.behaviour();
        }
        if (result instanceof CheckResult.LivenessViolation violation) {
            return violation.lasso().states();
        }
        if (result instanceof CheckResult.Deadlock deadlock) {
            return deadlock.behaviour();
        }
        return result instanceof CheckResult.SpecError error ? error.behaviour() : List.of();
    }

    private ObjectNode location(SourceFiles.Place place) {
        ObjectNode location = JSON.createObjectNode();
        ObjectNode physical = location.putObject("physicalLocation");
        ObjectNode artifact = physical.putObject("artifactLocation");
        Path file = place.file().toAbsolutePath().normalize();
        if (file.startsWith(root)) {
            artifact.put("uri", root.toUri().relativize(file.toUri()).toString()).put("uriBaseId", ROOT);
        } else {
            artifact.put("uri", file.toUri().toString());
        }
        place.region().ifPresent(region -> physical.putObject("region")
                .put("startLine", region.beginLine()).put("startColumn", region.beginColumn())
                .put("endLine", region.endLine()).put("endColumn", region.endColumn()));
        return location;
    }
}
