package dev.synod.web.report;

import dev.synod.check.Checker;
import dev.synod.check.JsonReport;
import dev.synod.check.LastRun;
import dev.synod.check.counterexample.StepNames;
import dev.synod.replay.Replayer;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.stepping.Stepper;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.config.TlaValue;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Shows models with their last results and counterexamples. */
@NullMarked
final class ModelSection {
    private final Page page;
    private final Checker checker;
    private final List<Path> library;
    private final StepNames stepNames;

    ModelSection(Page page, Checker checker, List<Path> library, StepNames stepNames) {
        this.page = page;
        this.checker = checker;
        this.library = library;
        this.stepNames = stepNames;
    }

    ObjectNode of(Model model) throws IOException {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("id", model.name());
        node.put("name", model.shortName());
        node.put("deep", model.deep());
        String selection = Modules.algorithm(model.config().source()).map(algorithm -> algorithm + " --model " + model.name())
                .orElseGet(() -> ModelFinder.arguments(model));
        node.put("command", "synod check " + selection + (model.deep() ? " --deep" : ""));
        node.put("module", page.modules().add(model.module(), library));
        node.put("config", model.config().text());
        node.put("configName", model.config().place());
        node.set("replacements", replacements(model));
        model.sibling().ifPresent(sibling -> {
            node.put("siblingOf", sibling.of());
            node.put("story", sibling.story());
        });
        node.set("expected", JsonReport.of(model.expectation()));
        LastRun run = checker.lastRun(model).orElse(null);
        if (run != null) {
            ObjectNode last = node.putObject("run");
            last.put("when", run.when().toString());
            last.put("current", run.current());
            ObjectNode report = withoutPaths(run.report());
            last.set("report", report);
            counterexample(model, report);
            if (run.current() && !run.report().path("verdict").asString("").equals("AS_EXPECTED")) {
                page.status(run.report().path("verdict").asString("").equals("UNDECIDED") ? 3 : 1);
            }
        }
        return node;
    }

    private static JsonNode replacements(Model model) {
        try {
            return Replacements.of(Configuration.parse(model.config().place(), model.config().text()));
        } catch (UnusableInputException reportedByItsCheck) {
            return JsonNodeFactory.instance.arrayNode();
        }
    }

    /** Says which actions the steps of a counterexample are, and shows it as a trace too where it is one of the specification. */
    private void counterexample(Model model, ObjectNode report) {
        List<Map<String, TlaValue>> states = new ArrayList<>();
        for (JsonNode state : report.path("behaviour")) {
            Map<String, TlaValue> variables = new LinkedHashMap<>();
            state.path("variables").properties().forEach(v -> variables.put(v.getKey(), TlaValue.parse(v.getValue().asString(""))));
            states.add(variables);
        }
        if (states.size() < 2) {
            return;
        }
        List<Optional<Stepper.Taken>> steps = stepNames.of(model, states);
        for (int i = 0; i < states.size(); i++) {
            ObjectNode state = (ObjectNode) report.path("behaviour").get(i);
            steps.get(i).ifPresent(step -> state.put("action", step.action()).put("text", step.toString()));
        }
        stepNames.trace(model, states, steps).ifPresent(source -> {
            TraceRecord.Recorded recorded;
            try (Replayer replayer = stepNames.replayer(model)) {
                recorded = TraceRecord.of(source, replayer, 1, TraceRecord.MOST_EVENTS);
            } catch (SpecException e) {
                return;
            }
            // The counterexample of an invariant violates it as a trace too.
            if (recorded.result().verdict() instanceof Verdict.Ok || recorded.result().verdict() instanceof Verdict.Violated) {
                ObjectNode trace = report.putObject("trace");
                trace.setAll(recorded.summary());
                trace.put("id", page.unique("model." + model.name().replaceAll("[^A-Za-z0-9._-]", "-")));
                trace.putObject("result");
                page.keep(trace.get("id").asString(""), recorded);
            }
        });
    }

    private static ObjectNode withoutPaths(JsonNode report) {
        ObjectNode copy = (ObjectNode) report.deepCopy();
        copy.remove(List.of("module", "config"));
        if (copy.hasNonNull("log")) {
            copy.put("log", Words.path(Path.of(copy.get("log").asString(""))));
        }
        return copy;
    }
}
