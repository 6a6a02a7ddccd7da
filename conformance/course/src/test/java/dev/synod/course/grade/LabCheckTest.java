package dev.synod.course.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.course.lab.Lab;
import dev.synod.course.lab.LabSkeleton;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A teacher who writes a lab learns what is wrong with it. */
class LabCheckTest {

    private static final Path SPECS = Path.of("..", "..", "specs");

    @Test
    @Tag("sweep")
    void theSkeletonIsALabAndWhatIsMissingIsNamed(@TempDir Path folder) throws Exception {
        Path lab = folder.resolve("token");
        LabSkeleton.write(lab);

        LabCheck good = LabCheck.of(Lab.read(lab), SPECS);

        assertThat(good.lines()).startsWith("reference: 10 of 10 points", "keepsTheToken: 2 of 10 points", "losesTheToken: 4 of 10 points");
        assertThat(good.lines().stream().skip(3).map(line -> line.replaceFirst(": [0-4] of 10 .*", ""))).containsExactly(
                "lazy, Give does nothing", "lazy, Give sends no Token", "lazy, ReceiveToken does nothing", "lazy, holds is never updated");
        assertThat(good.good()).isTrue();

        // One mistake is no longer noticed by anybody, and another deserves more than it gets.
        Path mistakes = lab.resolve(Mistake.FILE);
        Files.writeString(mistakes, Files.readString(mistakes).replace("\"return to(p)\"", "\"return to(new Holder(true))\"")
                .replace("{\"giving\": 0, \"every-run\": 0}", "{\"giving\": 3, \"every-run\": 0}"));

        LabCheck bad = LabCheck.of(Lab.read(lab), SPECS);

        assertThat(bad.good()).isFalse();
        assertThat(bad.lines()).contains("  giving: 0 points, expected 3",
                "  nothing notices it: The token arrives, and nobody holds it any more.",
                "no mistake loses points for taking: add one to hidden/mistakes.json");
    }

    @Test
    void aLazySolutionWithHalfOfThePointsNeedsAReason(@TempDir Path folder) throws Exception {
        LabSkeleton.write(folder);
        List<LazyCheck.Result> half = List.of(new LazyCheck.Result("Give does nothing", 5, true, List.of("giving"), Optional.empty()));
        assertThat(LazyCheck.lines(Lab.read(folder), half)).last().asString().startsWith("Warning: this is half");

        Files.writeString(folder.resolve(LazyCheck.HARMLESS), "{\"Give does nothing\": \"Nobody has to.\", \"Giv\": \"\"}");
        assertThat(LazyCheck.lines(Lab.read(folder), half)).endsWith("  harmless: Nobody has to.",
                "Warning: hidden/harmless.json has \"Giv\", which is not a lazy solution.");
    }

    @Test
    void aLowGradeThatRestsOnAnErrorGetsAWarning(@TempDir Path folder) throws Exception {
        LabSkeleton.write(folder);
        Lab lab = Lab.read(folder);
        List<String> error = List.of("It cannot be evaluated: Nat.");
        assertThat(withoutPoints(lab, error)).last().asString().startsWith("Warning: this grade does not test").endsWith("Nat.");
        assertThat(withoutPoints(lab, List.of("It is wrong: Nat."))).as("another failure").hasSize(1);
    }

    private static List<String> withoutPoints(Lab lab, List<String> story) throws IOException {
        List<Mark> marks = lab.criteria().stream().map(one -> new Mark(one, 0, true, story, Optional.empty(), Optional.empty())).toList();
        return LazyCheck.lines(lab, List.of(LazyCheck.Result.of(new Grade(lab, "anything", marks, List.of(), ""))));
    }
}
