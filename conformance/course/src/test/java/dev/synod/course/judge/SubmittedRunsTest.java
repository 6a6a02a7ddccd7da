package dev.synod.course.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.course.submission.SpecificationProcess.NoAnswerException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SubmittedRunsTest {
    @Test
    void feedbackNamesTheStudentsFileAndNotItsTemporaryCopy() {
        try (TextFolder folder = TextFolder.of(Map.of())) {
            Path copy = folder.resolve("Lock.tla");
            Path relative = copy.getParent().getFileName().resolve("Lock.tla");
            assertThat(SubmittedRuns.unusable(new NoAnswerException(copy + ":6: stale. Run: synod translate " + relative)).story())
                    .containsExactly("It cannot be evaluated: Lock.tla:6: stale. Run: synod translate Lock.tla.");
        }
    }
}
