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

/** Loads the model of a model-based test. Its findings have the same effects as in a trace. */
@NullMarked
final class CheckedModel {
    private CheckedModel() {
    }

    /**
     * Loads a model, and prints its warnings.
     *
     * @throws AssertionFailedError if a finding that is not accepted shows that a pass would mean less than was asked for
     */
    static Model load(ModuleSource source, Configuration configuration, List<String> acceptances) {
        TraceRule rule = new TraceRule(acceptances, false, "the option accept");
        LoadRequest request = LoadRequest.of(Tool.MODEL_TEST, configuration);
        List<Finding> findings = new ArrayList<>();
        Model model = ModelLoader.checked(source, request, findings::add);
        findings.addAll(slips(model, request));
        String module = model.engine().spec().name();
        TraceRule.Judged judged = rule.judge(findings, module);
        if (!judged.blocking().isEmpty()) {
            throw new AssertionFailedError(module + ": unknown; " + judged.reason()
                    + judged.findings().stream().map(found -> "\n" + found.row()).collect(Collectors.joining()));
        }
        judged.findings().forEach(found -> System.out.println(found.labelled()));
        return model;
    }

    private static List<Finding> slips(Model model, LoadRequest request) {
        Set<String> ofConstants = new HashSet<>();
        Assignments.values(request.configuration()).values().forEach(value -> PlainValues.words(value, ofConstants::add));
        return new WrittenSlips(model).inModel(new Formulas(model.engine().spec(), request), ofConstants::contains, ofConstants::contains);
    }
}
