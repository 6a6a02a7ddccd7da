package dev.synod.course.judge;

import dev.synod.course.submission.SpecificationProcess;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that a small model of the submission's specification has as many states as the reference's, or as the lab says. */
final class States implements Judge {

    @Override
    public Set<String> settings() {
        return Set.of("file", "model", "states");
    }

    @Override
    public Finding judge(Case one) {
        one.handedIn();
        long expected = one.settings().has("states") ? one.settings().number("states", 0)
                : SubmittedRuns.reference(one, Map.of()).states().size();
        try (TextFolder folder = TextFolder.specifications(one, one.ownFiles())) {
            int found = one.replayers().submitted().count(folder.resolve(one.settings().text("file", "")),
                    folder.resolve(one.settings().text("model", "")), SubmittedRuns.MOST_STATES);
            return found == expected ? Finding.right("The model has " + found + " states, as it must.")
                    : Finding.wrong(List.of("The model has " + found + " states, and should have " + expected + "."));
        } catch (SpecificationProcess.NoAnswerException e) {
            return SubmittedRuns.unusable(e);
        }
    }
}
