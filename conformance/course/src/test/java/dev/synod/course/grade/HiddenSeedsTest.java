package dev.synod.course.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.course.judge.FirstServiceRun;
import dev.synod.course.lab.Criterion;
import dev.synod.course.lab.Lab;
import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Nothing that a student gets back has a hidden seed, or a number near one. */
@Tag("sweep")
class HiddenSeedsTest {
    private static final ObjectMapper JSON = Json.MAPPER;
    private static final long SEED = 731_904_628_550_417_293L;
    /** A seed plus the index of a run, or of a criterion, has the same leading digits. */
    private static final int LEADING_DIGITS = 12;

    @TempDir
    private Path folder;

    @Test
    void wrongStepsViolatedInvariantsAndExceptionsAreShownWithoutTheSeeds() throws Exception {
        Lab lab = copy("time", criterion -> criterion.settings().has("seed"));
        String file = lab.handIn().stream().filter(name -> name.endsWith(".java")).findFirst().orElseThrow();
        String throwing = lab.reference().get(file)
                .replaceAll("(Step<\\w+> \\w+\\([^)]*\\) \\{)", "$1 if (true) throw new IllegalStateException();");
        handIn("wrong", Mistake.of(Lab.read(lab.folder())).get(0).files().files());
        handIn("throwing", Map.of(file, throwing));

        Map<String, String> returned = gradeAndSearch(lab, List.of(SEED));

        assertThat(returned).containsKeys("wrong/counting.ndjson", "wrong/safety.ndjson");
        assertThat(returned.get("wrong/results.json")).contains("a step is wrong", "this invariant is violated");
        assertThat(returned.get("throwing/results.json")).contains("the run: the code failed");
    }

    @Test
    void aServiceIsShownWithoutTheSeedsOfItsRuns() throws Exception {
        Lab lab = copy("replicated-log", criterion -> criterion.id().equals("loss"));
        handIn("twice", Map.of(lab.handIn().get(0),
                ReplicatedLog.replaced(ReplicatedLog.raft(), "if (executed.add(operation.text())) {", "if (true) {")));

        assertThat(gradeAndSearch(lab, List.of(SEED, FirstServiceRun.seed(lab.criteria().get(0))))).containsKey("twice/loss.ndjson");
    }

    @Test
    void aSpecificationsBehavioursAreShownWithoutTheSeeds() throws Exception {
        Lab lab = copy("specify", criterion -> true);
        handIn("wrong", Mistake.of(lab).get(0).files().files());

        assertThat(gradeAndSearch(lab, List.of(SEED)).keySet()).anyMatch(name -> name.endsWith(".ndjson"));
    }

    /** Returns some criteria of a bundled lab, with a large hidden seed. */
    private Lab copy(String name, Predicate<Criterion> graded) throws IOException {
        Path copy = folder.resolve(name);
        write(copy, Lab.texts(Path.of("labs", name)));
        ObjectNode hidden = (ObjectNode) JSON.readTree(copy.resolve(Lab.HIDDEN).toFile());
        List<String> ids = Lab.read(copy).criteria().stream().filter(graded).map(Criterion::id).toList();
        ids.forEach(id -> hidden.withObject("/" + id).put("seed", SEED));
        JSON.writeValue(copy.resolve(Lab.HIDDEN).toFile(), hidden);
        Lab lab = Lab.read(copy);
        return lab.with(lab.handIn(), lab.criteria().stream().filter(criterion -> ids.contains(criterion.id())).toList());
    }

    private void handIn(String student, Map<String, String> files) throws IOException {
        write(folder.resolve("download").resolve(student), files);
    }

    private static void write(Path root, Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.writeString(root.resolve(file.getKey()), file.getValue());
        }
    }

    /** Grades in every format, searches all files and their names for some seeds, and returns the files. */
    private Map<String, String> gradeAndSearch(Lab lab, List<Long> secrets) throws Exception {
        Path out = folder.resolve("grades");
        List<Grade> grades = new ArrayList<>();
        new Course(lab, ReplicatedLog.SPECS, out).grade(folder.resolve("download"), 1, grades::add);
        for (Grade grade : grades) {
            Path own = out.resolve(grade.submission());
            GradeFiles files = new GradeFiles(grade);
            files.junit(own.resolve("junit.xml"));
            Files.writeString(own.resolve("printed.txt"), "" + files.json() + files.lines() + files.guidance() + files.schedules(own, "."));
        }

        Map<String, String> returned = Lab.texts(out);
        String forTheTeacher = returned.remove(SeedsFile.FILE);
        for (long secret : secrets) {
            String digits = Long.toString(secret).substring(0, LEADING_DIGITS);
            assertThat(returned.keySet()).as("files with %s", digits).noneMatch(name -> (name + returned.get(name)).contains(digits));
        }
        for (Grade grade : grades) {
            assertThat(returned).containsKey(grade.submission() + "/index.html");
            assertThat(forTheTeacher).contains(grade.submission() + ": " + lab.criteria().get(0).id() + "=" + SEED);
        }
        return returned;
    }
}
