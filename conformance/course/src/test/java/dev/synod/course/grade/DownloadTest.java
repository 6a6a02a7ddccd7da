package dev.synod.course.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.course.lab.Lab;
import dev.synod.course.submission.Submission;
import dev.synod.files.OutputFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;

/** Every entry of a download gets its points, or a row that says why not. */
class DownloadTest {
    private static final byte[] ANSWER = "grün\n".getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path folder;
    private Course course;

    @BeforeEach
    void makeLab() throws IOException {
        OutputFile.writeString(folder.resolve("lab/lab.json"), """
                {"title": "Colour", "handIn": ["answers/Colour.txt"], "criteria": [
                  {"id": "colour", "title": "Colour", "points": 10, "kind": "answer", "file": "answers/Colour.txt", "answer": ["grün"]}]}
                """);
        course = new Course(Lab.read(folder.resolve("lab")), Path.of("../../specs"), folder.resolve("out"));
    }

    private static byte[] zip(String name, byte[] content) throws IOException {
        return zip(Map.of(name, content));
    }

    private static byte[] zip(Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private void add(String path, byte[] content) throws IOException {
        OutputFile.write(folder.resolve("in").resolve(path), content);
    }

    private Map<String, String> results() throws IOException, InterruptedException {
        Map<String, String> results = new TreeMap<>();
        course.grade(folder.resolve("in"), 1, grade -> results.put(grade.submission(), grade.total() + String.join("", grade.refused())));
        return results;
    }

    @Test
    void anAnswerInAnotherEncodingIsRefusedInsteadOfWrong() throws Exception {
        add("a/Colour.txt", "grün\n".getBytes(StandardCharsets.ISO_8859_1));

        assertThat(results().get("a")).contains("Colour.txt:1", "save the file as UTF-8");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void controlCharactersOfANameAreEscaped() throws IOException {
        add("ada\n::error::\u001b/Colour.txt", ANSWER);
        add("bob\n_17_assignsubmission_file_Colour.txt", ANSWER);
        try (Download download = new Download(folder.resolve("in"), folder.resolve("out"))) {
            assertThat(download.names()).containsExactly("ada\\n::error::\\u001b", "bob\\n_17");
        }
        add("eve/answers/Colour.txt", ANSWER);
        add("eve/src/main/java/x\n::error::.java", ANSWER);
        assertThatThrownBy(() -> Submission.read(folder.resolve("in/eve"), Lab.read(folder.resolve("lab"))))
                .hasMessageContaining("x\\n::error::.java has a line break");
    }

    @Test
    void eachLayoutIsRead() throws Exception {
        add("a_1_assignsubmission_file/lab.ZIP", zip("lab\\answers\\Colour.txt", ANSWER));
        add("b b_2_assignsubmission_file_Colour.txt", "grün\n".getBytes(StandardCharsets.UTF_16));
        add("c_LATE_3_901_Colour-1.txt", ANSWER);
        add("c_LATE_3_902_notes_1_2_final.pdf", ANSWER);
        add("anon_x7Yz_903_Colour.txt", ANSWER);
        add("d.zip", zip("inner.zip", zip("./Colour.txt", ANSWER)));
        add("submission_5/Colour (2).txt", ANSWER);
        add("submission_metadata.yml", ANSWER);

        Map<String, String> results = results();

        assertThat(results).containsOnlyKeys("a_1_assignsubmission_file", "b b_2", "c_LATE_3", "anon_x7Yz", "d.zip", "submission_5");
        assertThat(results.values()).containsOnly("10 of 10 points");
    }

    @Test
    void whatCannotBeReadIsNotGraded() throws Exception {
        add("damaged.zip", Arrays.copyOf(zip("Colour.txt", ANSWER), 40));
        add("outside.zip", zip(folder.resolve("Colour.txt").toString(), ANSWER));
        add("above.zip", zip("../Colour.txt", ANSWER));
        add("deep.zip", zip("a.zip", zip("b.zip", zip("c.zip", zip("Colour.txt", ANSWER)))));
        add("two/Colour-1.txt", ANSWER);
        add("two/Colour-2.txt", ANSWER);
        add("twice_1_901_Colour.txt", ANSWER);
        add("twice_1_902_Colour.txt", ANSWER);
        add("points.csv", ANSWER);
        Map<String, String> causes = Map.of("damaged.zip", "damaged", "outside.zip", "lies outside", "above.zip", "lies outside",
                "deep.zip", "3 other archives", "two", "2 copies", "twice_1", "two files", "points.csv (files)", "is missing");

        assertThat(results()).containsOnlyKeys(causes.keySet())
                .allSatisfy((name, result) -> assertThat(result).startsWith("not graded").contains(causes.get(name)));
        assertThat(course.notGraded()).hasSameElementsAs(causes.keySet());
        assertThat(folder.resolve("Colour.txt")).doesNotExist();
    }

    @Test
    void whatIsAmbiguousOrNoTextIsNotGraded() throws Exception {
        byte[] wrong = "rot".getBytes(StandardCharsets.UTF_8);
        add("again_1_901_Colour.txt", wrong);
        add("again_1_902_Colour-1.txt", ANSWER);
        add("beside/answers/Colour.txt", wrong);
        add("beside/Colour.txt", ANSWER);
        add("lab_2026_10_a.zip", zip("Colour.txt", ANSWER));
        add("lab_2026_11_b.zip", zip("colour.txt", ANSWER));
        add("scan/Colour.txt", "%PDF-1.7".getBytes(StandardCharsets.UTF_8));
        Map<String, String> causes = Map.of("again_1", "Colour-1.txt, which differ", "beside", "which differ",
                "lab_2026", "lab_2026_11_b.zip", "scan", "not a text file");

        assertThat(results()).containsOnlyKeys(causes.keySet())
                .allSatisfy((name, result) -> assertThat(result).startsWith("not graded").contains(causes.get(name)));
    }

    @Test
    void noFormatPresentsNotGradedAsAGrade() throws Exception {
        add("Default group_assignsubmission_file_Color.txt", ANSWER);
        results();
        List<Grade> grades = new ArrayList<>();
        course.grade(folder.resolve("in"), 1, grades::add);

        assertThat(new GradeFiles(grades.get(0)).json().findValues("points")).hasSize(2).allMatch(JsonNode::isNull);
        assertThat(course.table().resolveSibling("Default group/results.json")).content()
                .contains("\"score\" : 0", "placeholder", "\"graded\" : false", "is missing")
                .doesNotContain("max_score", "after_published");
    }

    @Test
    @Tag("sweep")
    void anArchiveIsLimitedByItsUnpackedSize() throws Exception {
        add("large.zip", zip("Colour.txt", new byte[65 << 20]));

        assertThat(results().get("large.zip")).contains("not graded", "256 kB");
    }

    @Test
    @Tag("sweep")
    void whatIsNotNeededMayBeLargeOrDamaged() throws Exception {
        add("dump.zip", zip(Map.of("Colour.txt", ANSWER, "Dump.tla", new byte[70 << 20])));
        add("recording.zip", zip(Map.of("Colour.txt", ANSWER, "recording.zip", new byte[70 << 20])));

        assertThat(results()).hasSize(2).allSatisfy((name, result) -> assertThat(result).isEqualTo("10 of 10 points"));
    }

    @Test
    void noNameStopsTheClass() throws Exception {
        add("points.csv/Colour.txt", ANSWER);
        add("a".repeat(250) + ".zip", zip("Colour.txt", ANSWER));
        add("nul.zip", zip(Map.of("Colour.txt", ANSWER, "a\0b.tla", ANSWER)));

        assertThat(results()).hasSize(3).allSatisfy((name, result) -> assertThat(result).isEqualTo("10 of 10 points"));
    }

    @Test
    void thePartsThatAreThereAreGraded() throws Exception {
        OutputFile.writeString(folder.resolve("lab/lab.json"), """
                {"title": "Colours", "handIn": ["Colour.txt", "Other.txt"], "criteria": [
                  {"id": "colour", "title": "Colour", "points": 6, "kind": "answer", "file": "Colour.txt", "answer": ["grün"]},
                  {"id": "b", "name": "other colour", "title": "Other", "points": 4, "kind": "answer", "file": "Other.txt",
                   "answer": ["rot"]}]}
                """);
        course = new Course(Lab.read(folder.resolve("lab")), Path.of("../../specs"), folder.resolve("out"));
        add("ada/Colour.txt", ANSWER);
        add("bert/Colour.txt", ANSWER);
        add("bert/Other.txt", "%PDF-1.7".getBytes(StandardCharsets.UTF_8));
        byte[] other = "rot".getBytes(StandardCharsets.UTF_8);
        add("cleo_1_901_Colour.txt", ANSWER);
        add("cleo_1_902_rest.zip", zip("Other.txt", other));
        add("dora.zip", zip(Map.of("Colour.txt", ANSWER, "rest.zip", zip("Other.txt", other))));
        add("emil/Colour.txt", ANSWER);
        add("emil/rest/Other.txt", other);
        add("finn/Colour.txt", ANSWER);
        add("finn/damaged.zip", ANSWER);
        results();

        assertThat(course.table()).hasContent("""
                submission,points,"colour","other colour",remark
                "ada",6,6,0,"review: missing Other.txt"
                "bert",6,6,0,"review: missing Other.txt"
                "cleo_1",10,6,4,"review: %1$s./, 1-rest.zip in an archive"
                "dora.zip",10,6,4,"review: %1$s1-dora.zip in an archive, 2-rest.zip in an archive"
                "emil",10,6,4,"review: %1$s./, ./rest"
                "finn",6,6,0,"review: missing Other.txt, %1$s./, ./damaged.zip (not graded)"
                """.formatted("files from several places, perhaps of several students: "));
        assertThat(results()).as("graded again").isEmpty();
    }

    @Test
    void aRowWithoutPointsIsTriedAgainUntilTheTeacherEntersSome() throws Exception {
        add("a/Color.txt", ANSWER);
        add("b/Color.txt", ANSWER);
        results();
        add("a/Colour.txt", ANSWER);
        Files.writeString(course.table(), Files.readString(course.table()).replace("\"b\",\"\"", "\"b\",7"));

        assertThat(results()).isEqualTo(Map.of("a", "10 of 10 points"));
        assertThat(course.notGraded()).isEmpty();
    }
}
