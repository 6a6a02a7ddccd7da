package dev.synod.junit.model;

import dev.synod.engine.checks.Assignments;
import dev.synod.engine.checks.Formulas;
import dev.synod.engine.checks.LoadRequest;
import dev.synod.engine.checks.Tool;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelLoader;
import dev.synod.engine.model.ModuleSource;
import dev.synod.engine.model.PlainValues;
import dev.synod.engine.vacuity.WrittenSlips;
import dev.synod.replay.result.TraceRule;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.finding.Finding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.opentest4j.AssertionFailedError;

/** The model of a model-based test, with the findings of loading it. They have the same effects as in a trace. */
@NullMarked
record CheckedModel(Model model, TraceRule.Judged judged) {
    /** Loads a model, and prints its findings. */
    static CheckedModel load(ModuleSource source, Configuration configuration, List<String> acceptances) {
        TraceRule rule = new TraceRule(acceptances, false, "the option accept");
        LoadRequest request = LoadRequest.of(Tool.MODEL_TEST, configuration);
        List<Finding> findings = new ArrayList<>();
        Model model = ModelLoader.checked(source, request, findings::add);
        findings.addAll(slips(model, request));
        TraceRule.Judged judged = rule.judge(findings, model.engine().spec().name());
        judged.findings().forEach(found -> System.out.println(found.labelled()));
        return new CheckedModel(model, judged);
    }

    /** Fails a test that would pass, if a finding shows that the pass would mean less than was asked for. */
    void requireNoGap() {
        if (!judged.blocking().isEmpty()) {
            throw new AssertionFailedError(model.engine().spec().name() + ": unknown; the object conforms, but " + judged.reason()
                    + judged.findings().stream().filter(Finding::refuses).map(found -> "\n" + found.row()).collect(Collectors.joining()));
        }
    }

    private static List<Finding> slips(Model model, LoadRequest request) {
        Set<String> ofConstants = new HashSet<>();
        Assignments.values(request.configuration()).values().forEach(value -> PlainValues.words(value, ofConstants::add));
        return new WrittenSlips(model).inModel(new Formulas(model.engine().spec(), request), ofConstants::contains, ofConstants::contains);
    }
}
