package dev.synod.course.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.course.lab.Lab;
import dev.synod.course.lab.LabSkeleton;
import java.nio.file.Files;
import java.nio.file.Path;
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

        assertThat(good.lines()).containsExactly("reference: 10 of 10 points", "keepsTheToken: 2 of 10 points", "losesTheToken: 4 of 10 points");
        assertThat(good.good()).isTrue();

        // One mistake is no longer noticed by anybody, and another deserves more than it gets.
        Path mistakes = lab.resolve(Mistake.FILE);
        Files.writeString(mistakes, Files.readString(mistakes).replace("\"return to(p)\"", "\"return to(new Holder(true))\"")
                .replace("{\"giving\": 0, \"every-run\": 0}", "{\"giving\": 3, \"every-run\": 0}"));

        LabCheck bad = LabCheck.of(Lab.read(lab), SPECS);

        assertThat(bad.good()).isFalse();
        assertThat(bad.lines()).contains("  giving: 0 points, deserved are 3", "  nothing notices it: The token arrives, and nobody holds it any more.",
                "no mistake loses points for taking: add one to hidden/mistakes.json");
    }
}
