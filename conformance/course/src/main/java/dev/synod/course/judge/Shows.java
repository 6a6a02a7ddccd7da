package dev.synod.course.judge;

import dev.synod.course.submission.SpecificationProcess;
import dev.synod.trace.TraceFormatException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A run of the submission shows what is wrong with a specification of the lab: it allows every step, and a property is violated. */
final class Shows implements Judge {

    @Override
    public Set<String> settings() {
        return Set.of("file", "model", "spec");
    }

    @Override
    public Finding judge(Case one) {
        List<String> question = List.of(one.criterion().id(), one.handedIn());
        Finding known = one.replayers().known(question);
        return known != null ? known : one.replayers().keep(question, judged(one));
    }

    private static Finding judged(Case one) {
        String file = one.settings().text("file", "");
        WrittenRun run;
        try {
            run = WrittenRun.read(one.handedIn(), file);
        } catch (TraceFormatException e) {
            return Finding.wrong(List.of(e.getMessage()));
        }
        if (run.steps().isEmpty()) {
            return Finding.wrong(List.of(file + " has no steps."));
        }
        try (TextFolder folder = TextFolder.specifications(one, Map.of())) {
            String spec = one.settings().text("spec", "");
            SubmittedRuns.Run written = new SubmittedRuns.Run(file, run.steps().size(), run::write);
            SpecificationProcess.Replayed found = SubmittedRuns.replay(one, folder, spec, List.of(written)).get(0);
            if (found.verdict().equals("violated")) {
                return Finding.right("Every step is allowed, and the last one shows what is wrong.");
            }
            List<String> story = new ArrayList<>();
            story.add(found.verdict().equals("ok") ? "Every step is allowed, and nothing is wrong after the last one."
                    : file + ", line " + run.lines().get((int) found.event() - 1) + ": this step is not allowed.");
            if (!found.verdict().equals("ok")) {
                story.addAll(found.story());
            }
            Optional<String> failure = found.verdict().equals("ok") ? Optional.of("The run should violate a property, and does not")
                    : Optional.empty();
            return Finding.wrong(story, SubmittedRuns.trace(one, Map.of(), spec, written, failure));
        } catch (SpecificationProcess.NoAnswerException e) {
            return SubmittedRuns.unusable(e);
        }
    }
}
