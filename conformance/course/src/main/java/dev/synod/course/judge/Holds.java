package dev.synod.course.judge;

import dev.synod.tlc.TlaSource;
import dev.synod.tlc.result.CheckResult;
import dev.synod.trace.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A module of the submission completes a specification of the lab, so that its properties hold, in each of several models. TLC decides, as
 * for a {@link Property}.
 */
final class Holds implements Judge {

    @Override
    public Set<String> settings() {
        return Set.of("file", "module", "models", "extends", "without");
    }

    @Override
    public Finding judge(Case one) throws InterruptedException {
        String text = one.handedIn();
        if (one.settings().map("models").isEmpty()) {
            throw one.settings().wrongValue("models", "no model, so nothing is graded", "one or more");
        }
        List<String> refused = Property.refused(one, TlaSource.ofModule(text));
        if (!refused.isEmpty()) {
            return Finding.wrong(refused);
        }
        List<String> question = List.of(one.criterion().id(), text);
        Finding known = one.replayers().known(question);
        return known != null ? known : one.replayers().keep(question, judged(one, text));
    }

    private static Finding judged(Case one, String text) throws InterruptedException {
        Map<String, String> models = one.settings().map("models");
        List<String> story = new ArrayList<>();
        Optional<byte[]> shown = Optional.empty();
        int holding = 0;
        for (Map.Entry<String, String> model : models.entrySet()) {
            CheckResult result = Property.check(one, one.settings().text("file", ""), text, Map.of(),
                    one.settings().text("module", ""), model.getValue());
            if (result instanceof CheckResult.Success) {
                holding++;
            } else if (result instanceof CheckResult.SafetyViolation violation) {
                story.add("It is not right " + model.getKey() + ": " + violation.property() + " is violated. This leads there:");
                violation.behaviour().forEach(state -> story.add("  " + shown(state.variables())));
            } else if (result instanceof CheckResult.LivenessViolation violation) {
                story.add("It is not right " + model.getKey() + ": this can repeat forever, and " + String.join(", ", violation.candidates())
                        + " is never fulfilled.");
                violation.lasso().states().forEach(state -> story.add("  " + shown(state.variables())));
            } else {
                return Property.finding(result);
            }
            shown = shown.or(() -> Property.counterexample(one, result, one.settings().text("module", ""), model.getValue()));
        }
        return holding == models.size() ? Finding.right("All properties hold.")
                : Finding.part(holding * Finding.ALL / models.size(), story).shownBy(shown);
    }

    private static String shown(Map<String, ?> variables) {
        return Printable.line(String.join(", ", variables.entrySet().stream()
                .map(variable -> variable.getKey() + " = " + variable.getValue()).toList()));
    }
}
