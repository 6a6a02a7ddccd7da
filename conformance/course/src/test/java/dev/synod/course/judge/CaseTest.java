package dev.synod.course.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.course.lab.Lab;
import dev.synod.files.OutputFile;
import dev.synod.replay.source.SpecFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which submitted files are graded, and within which limits. */
class CaseTest {
    @Test
    void criteriaThatShareARunOfTheProverGetTheGreatestLimit(@TempDir Path folder) throws IOException {
        OutputFile.writeString(folder.resolve(Lab.FILE), """
                {"title": "T", "handIn": ["specs/Solution.tla"], "criteria": [
                  {"id": "a", "title": "A", "points": 1, "kind": "proves", "seconds": 2},
                  {"id": "b", "title": "B", "points": 1, "kind": "proves", "seconds": 5},
                  {"id": "c", "title": "C", "points": 1, "kind": "proves"}]}
                """);

        assertThat(Proves.limit(Lab.read(folder).criteria(), "seconds", 10)).isEqualTo(5);
        assertThat(Proves.limit(Lab.read(folder).criteria(), "totalSeconds", 110)).isEqualTo(110);
    }

    @Test
    void aSubmissionCannotReplaceAGivenModule(@TempDir Path folder) throws IOException {
        OutputFile.writeString(folder.resolve("specs/Given.tla"), "given");
        OutputFile.writeString(folder.resolve("specs/Solution.tla"), "starter");
        OutputFile.writeString(folder.resolve(Lab.FILE), """
                {"title": "T", "handIn": ["specs/Solution.tla"], "criteria": [{"id": "c", "title": "C", "points": 1, "kind": "refines"}]}
                """);
        Lab lab = Lab.read(folder);
        Map<String, String> submitted = Map.of("specs/Given.tla", "changed", "specs/Solution.tla", "solved", "specs/Helper.tla", "added");

        try (Replayers replayers = new Replayers(new SpecFolders(List.of(folder.resolve("specs"))))) {
            assertThat(new Case(lab, lab.criteria().get(0), actions -> null, submitted, replayers).ownFiles())
                    .containsOnlyKeys("specs/Solution.tla", "specs/Helper.tla");
        }
    }
}
