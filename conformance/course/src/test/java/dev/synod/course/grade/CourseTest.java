package dev.synod.course.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.course.lab.Lab;
import dev.synod.course.lab.LabSkeleton;
import dev.synod.files.Json;
import dev.synod.web.report.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;

/** A course's submissions, graded in one go. */
class CourseTest {

    private static final String FILE = "src/main/java/token/Token.java";

    @Test
    @Tag("sweep")
    void aForbiddenStepIsShownWithItsCause(@TempDir Path folder) throws Exception {
        LabSkeleton.write(folder.resolve("token"));
        Lab lab = Lab.read(folder.resolve("token"));
        Files.writeString(Files.createDirectories(folder.resolve("in/carl")).resolve("Token.java"),
                lab.reference().get(FILE).replace("when(p.holds())", "when(true)"));

        new Course(lab, Path.of("..", "..", "specs"), folder.resolve("out")).grade(folder.resolve("in"), 1, grade -> { });

        JsonNode results = Json.MAPPER.readTree(folder.resolve("out/carl/results.json").toFile());
        assertThat(results.at("/tests/0/output").asString()).contains("false     holds[p]", "  cause     ");
    }

    @Test
    @Tag("sweep")
    void aTableHasAllAndARunThatWasCutShortGoesOn(@TempDir Path folder) throws Exception {
        LabSkeleton.write(folder.resolve("token"));
        Lab lab = Lab.read(folder.resolve("token"));
        String right = lab.reference().get(FILE);
        Map<String, String> handedIn = Map.of("ada", right, "bert", right.replace("new Holder(true)", "p"), "=cmd", "class Token {");
        for (Map.Entry<String, String> one : handedIn.entrySet()) {
            Files.createDirectories(folder.resolve("in").resolve(one.getKey()));
            Files.writeString(folder.resolve("in").resolve(one.getKey()).resolve("Token.java"), one.getValue());
        }
        Course course = new Course(lab, Path.of("..", "..", "specs"), folder.resolve("out"));
        List<String> graded = new ArrayList<>();

        assertThat(course.grade(folder.resolve("in"), 1, grade -> graded.add(grade.submission()))).isEqualTo(3);

        assertThat(graded).containsExactlyInAnyOrder("=cmd", "ada", "bert");
        assertThat(Files.readAllLines(course.table())).containsExactlyInAnyOrder(
                "submission,points,\"giving\",\"taking\",\"every-run\",remark",
                "\"'=cmd\",0,0,0,0,\"It does not compile.\"", "\"ada\",10,4,2,4,\"\"", "\"bert\",4,4,0,0,\"\"");

        JsonNode results = Json.MAPPER.readTree(folder.resolve("out/bert/results.json").toFile());
        assertThat(results.get("score").asInt()).isEqualTo(4);
        assertThat(results.at("/tests/1/max_score").asInt()).isEqualTo(2);
        assertThat(results.at("/tests/1/output").asString()).contains("Part 2, taking: a step is wrong.");
        assertThat(folder.resolve("out/bert/index.html")).content()
                .doesNotContain("synod-page-", Path.of(System.getProperty("java.io.tmpdir"), "synod").toString());
        try (Browser browser = Browser.start(folder)) {
            browser.open(folder.resolve("out/bert/index.html").toUri()).untilText("h1", "bert: 4 of 10 points");
            assertThat(browser.text("main > header + table")).contains("4 of 4", "0 of 2", "0 of 4");
            assertThat(browser.text("#mark-1 .verdict")).contains("ReceiveToken", "holds");
            assertThat(browser.text("#mark-1 [aria-label$='Token.java'] .here")).contains(" receiveToken(");
            browser.click("#mark-1 p > a");
            browser.untilText("h1", "run-2.ndjson");
            browser.open(folder.resolve("out/=cmd/index.html").toUri()).untilText("pre", "It does not compile.");
            assertThat(browser.complaints()).isEmpty();
        }

        // The table has all but one: that alone is graded.
        List<String> rows = Files.readAllLines(course.table());
        rows.removeIf(row -> row.startsWith("\"ada\""));
        Files.write(course.table(), rows);
        assertThat(course.grade(folder.resolve("in"), 1, grade -> { })).isEqualTo(1);
        assertThat(Files.readAllLines(course.table())).contains("\"ada\",10,4,2,4,\"\"").hasSize(4);
    }
}
