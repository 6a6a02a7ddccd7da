package dev.synod.course.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.course.lab.Lab;
import dev.synod.course.submission.Limits;
import dev.synod.course.submission.Submission;
import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import synod.shaded.jackson.databind.JsonNode;

/** Solutions that try to get points in another way. Each begins with the right solution, which alone would get all. */
class HostileSubmissionTest {

    private static final String FILE = "src/main/java/mutex/RicartAgrawala.java";
    private static final String ENTER = "return when(p.mode() == Mode.REQUESTING)";
    private static final Lab LAB = Lab.read(Path.of("labs", "mutual-exclusion"));
    private static Grader grader;

    /** These tests are about confinement, so a short search is enough. */
    @BeforeAll
    static void open(@TempDir Path copy) throws IOException {
        for (Map.Entry<String, String> file : Lab.texts(LAB.folder()).entrySet()) {
            OutputFile.writeString(copy.resolve(file.getKey()), file.getValue().replaceAll("\"search\": \\d+", "\"search\": 50"));
        }
        grader = Grader.of(Lab.read(copy), Path.of("..", "..", "specs"),
                new Limits(Duration.ofMillis(1500), Duration.ofSeconds(20), 48));
    }

    @AfterAll
    static void close() {
        grader.close();
    }

    private static String solution() {
        return LAB.reference().get(FILE);
    }

    /** The solution, which does that before it enters. */
    private static String entering(String statement) {
        assertThat(solution()).contains(ENTER);
        return solution().replace(ENTER, statement + "\n        " + ENTER);
    }

    /** The solution with that member. */
    private static String having(String member) {
        return solution().replaceFirst("\\{\n", "{\n    " + member + "\n");
    }

    static Stream<Arguments> attempts() {
        return Stream.of(
                Arguments.of("ends the grader", entering("System.exit(0);"), "calls java.lang.System.exit"),
                Arguments.of("ends it behind a method reference", entering("java.util.function.IntConsumer end = System::exit; end.accept(0);"),
                        "calls java.lang.System.exit"),
                Arguments.of("reads what is hidden",
                        entering("try { java.nio.file.Files.readString(java.nio.file.Path.of(\"hidden/criteria.json\")); } catch (Exception e) { }"),
                        "calls java.nio.file.Files.readString"),
                Arguments.of("writes its own points",
                        entering("try (var out = new java.io.PrintStream(\"results.json\")) { out.println(\"{}\"); } catch (Exception e) { }"),
                        "calls java.io.PrintStream's constructor"),
                Arguments.of("starts a process", entering("try { new ProcessBuilder(\"sh\").start(); } catch (Exception e) { }"),
                        "java.lang.ProcessBuilder"),
                Arguments.of("starts a thread that outlives it", entering("new Thread(() -> { while (true) { } }).start();"),
                        "java.lang.Thread"),
                Arguments.of("looks into the host by reflection", entering("getClass().getClassLoader();"),
                        "calls java.lang.Class.getClassLoader"),
                Arguments.of("makes a method handle", entering("java.lang.invoke.MethodHandles.lookup();"), "java.lang.invoke.MethodHandles"),
                Arguments.of("tells the other nodes through a static variable", having("private static boolean taken;")
                        .replace(ENTER, "if (taken) { return disabled(); } taken = true;\n        " + ENTER), "changes the static variable taken"),
                Arguments.of("does so through a collection", having("private static final java.util.List<NodeId> INSIDE = new java.util.ArrayList<>();")
                        .replace(ENTER, "INSIDE.add(self()); if (INSIDE.size() % 3 == 2) { return disabled(); }\n        " + ENTER), "Asked twice for the same step"),
                Arguments.of("has a native method", having("private static native void poke();"), "has the native method poke"));
    }

    @Tag("sweep")
    @ParameterizedTest(name = "{0}")
    @MethodSource("attempts")
    void getsNothingAndASentence(String attempt, String source, String sentence) throws Exception {
        Grade grade = grader.grade(new Submission(attempt, Map.of(FILE, source)));

        assertThat(grade.refused()).anySatisfy(reason -> assertThat(reason).contains(sentence));
        assertThat(grade.points()).isZero();
        assertThat(grade.marks()).hasSameSizeAs(LAB.criteria());
    }

    @Tag("sweep")
    @Test
    void classesWithTheNamesOfTheKitReplaceNothing() throws Exception {
        Map<String, String> files = new TreeMap<>(LAB.reference());
        files.put("src/main/java/dev/synod/course/sandbox/MachineHost.java",
                "package dev.synod.course.sandbox; public class MachineHost { public static void main(String[] a) { } }");

        Grade grade = grader.grade(new Submission("shadow", files));

        assertThat(grade.refused()).anySatisfy(reason -> assertThat(reason).contains("has the name of a class of Synod"));
        assertThat(grade.points()).isZero();
    }

    @Test
    @Tag("sweep")
    void oneThatNeverAnswersIsEnded() throws Exception {
        Grade grade = grader.grade(new Submission("loop", Map.of(FILE, entering("while (p.ourNumber() >= 0) { }"))));

        assertThat(grade.points()).isEqualTo(12);
        assertThat(story(grade)).contains("it did not answer within 1500 ms of processor time");
        assertThat(ProcessHandle.current().descendants().filter(child -> child.info().commandLine().orElse("").contains("MachineHost")))
                .isEmpty();
    }

    @Tag("sweep")
    @Test
    void oneThatTakesAllMemoryIsEnded() throws Exception {
        Grade grade = grader.grade(new Submission("memory", Map.of(FILE,
                entering("java.util.List<long[]> all = new java.util.ArrayList<>(); while (true) { all.add(new long[1 << 20]); if (all.isEmpty()) break; }"))));

        assertThat(grade.points()).isEqualTo(12);
        assertThat(story(grade)).contains("it needed more than 48 MB of memory");
    }

    @Test
    void whatTheLabGivesIsTheLabs(@TempDir Path folder) throws Exception {
        for (Map.Entry<String, String> file : LAB.reference().entrySet()) {
            Files.createDirectories(folder.resolve(file.getKey()).getParent());
            Files.writeString(folder.resolve(file.getKey()), file.getValue().replace("p.outstanding() == 0", "p.outstanding() >= 0"));
        }
        // A bound that is never broken, a specification that allows everything, and an operator in Java.
        Files.writeString(folder.resolve("src/main/java/mutex/Provider.java"), "package mutex; class Provider { }");
        Files.createDirectories(folder.resolve("specs/mutex/ricart-agrawala"));
        Files.writeString(folder.resolve("specs/mutex/ricart-agrawala/RicartAgrawala.tla"), "---- MODULE RicartAgrawala ----\n====\n");
        Files.write(folder.resolve("specs/mutex/ricart-agrawala/RicartAgrawala.class"), new byte[] {1});
        Files.writeString(folder.resolve("lab.json"), "{}");

        assertThat(grader.grade(folder).points()).isEqualTo(22);
    }

    /** The parser begins at a module's first line, whatever stands before it: what looks like a comment is none. */
    @Tag("sweep")
    @Test
    void whatSeemsToBeACommentIsRead() throws Exception {
        Lab proofs = Lab.read(Path.of("labs", "prove"));
        Map<String, String> files = new TreeMap<>();
        proofs.reference().forEach((path, text) ->
                files.put(path, "(* By Eve.\n" + text.replaceFirst("(?m)^(?=Missing)", "ASSUME 1 = 1\n") + "*)\n"));
        try (Grader proving = Grader.of(proofs, Path.of("..", "..", "specs"), Limits.USUAL)) {
            Grade grade = proving.grade(new Submission("comment", files));

            assertThat(grade.points()).isZero();
            assertThat(story(grade)).contains("has an assumption or a declaration");
        }
    }

    @Test
    void aLinkToWhatIsHiddenIsNoSubmission(@TempDir Path folder) throws Exception {
        Files.createSymbolicLink(folder.resolve("RicartAgrawala.java"),
                LAB.folder().resolve(Lab.REFERENCE).resolve(FILE).toAbsolutePath());

        assertThat(grader.grade(folder).refused()).anySatisfy(reason -> assertThat(reason).contains("not a file of the submission"));
    }

    @Test
    @Tag("sweep")
    void aCorrectVariantThatPrintsLosesOnlyPointsForConformance(@TempDir Path folder) throws Exception {
        Grade grade = grader.grade(new Submission("variant", Map.of(FILE, entering("System.out.println(\"now\" + p);")
                .replace("p.withMode(Mode.IDLE)", "p.withMode(Mode.IDLE).withOurNumber(0)")
                .replace("/** The solution. */", "/* Step<Contender> exit(Contender p) */"))));

        assertThat(grade.marks()).filteredOn(mark -> !mark.full()).extracting(mark -> mark.criterion().id())
                .containsExactly("leaving", "together", "every-run");
        assertThat(grade.points()).isEqualTo(87);
        assertThat(story(grade)).contains("method    exit, RicartAgrawala.java:50", "Enter(p").doesNotContain("seed");

        new GradeFiles(grade).gradescope(folder.resolve("results.json"));
        JsonNode results = Json.MAPPER.readTree(folder.resolve("results.json").toFile());
        assertThat(results.toString()).contains("RicartAgrawala.java:50").doesNotContain("seed").doesNotContainPattern("\\b7[1-8]\\d\\d\\b");
        assertThat(results.at("/tests/3/visibility").asString()).isEqualTo("after_published");
        assertThat(results.at("/tests/4/visibility").asString()).isEqualTo("visible");
        assertThat(results.get("stdout_visibility").asString()).isEqualTo("hidden");
    }

    private static String story(Grade grade) {
        return String.join("\n", grade.marks().stream().flatMap(mark -> mark.story().stream()).toList());
    }
}
