package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The programs that the manual of the last release shows still compile and give the results that it shows. The tests of
 * the manual cannot guard that, because they follow the manual when it changes. So whole listings are read from the
 * history, and fragments and generated sources are frozen in the resources.
 */
@NullMarked
@Tag("sweep")
@Tag("core")
class DocumentedProgramsTest {
    private static final Release RELEASE = Release.TWELFTH;
    private static final String LIBRARIES = System.getProperty("java.class.path");

    @TempDir
    Path project;

    @TempDir
    Path history;

    @Test
    void everyTypeOfTheApiIsPublic() throws IOException {
        assertThat(Release.list("api.txt")).hasSizeGreaterThanOrEqualTo(156).allSatisfy(name -> {
            // The types for jqwik cannot be loaded without it.
            String file = name.replace('.', '/') + ".class";
            assertThat(getClass().getClassLoader().getResource(file)).as(name).isNotNull();
            if (!name.contains(".jqwik.")) {
                Class<?> type = Class.forName(name, false, getClass().getClassLoader());
                assertThat(Modifier.isPublic(type.getModifiers())).as(name).isTrue();
            }
        });
    }

    @Test
    void theLockPassesInTheReadmeAndFailsInTheSetUpOfJUnit() throws Exception {
        copy("lock");
        list("junit-setup.md");

        assertThat(test()).contains("2 at b: Acquire(c = \"b\")", "holders = {}", "passed: 4, failed: 1");
    }

    @Test
    void aRenamedTypeIsNoticed() throws Exception {
        copy("lock");
        Path listing = project.resolve("src/test/java/FragmentsTest.java");
        Files.writeString(listing, Files.readString(listing).replace("TraceEvent", "RenamedEvent"));

        assertThatThrownBy(this::compile).hasMessageContaining("RenamedEvent");
    }

    @Test
    void theProjectOfSynodNewPasses() throws Exception {
        copy("starter");

        assertThat(test()).contains("passed: 9, failed: 0");
    }

    @Test
    void theTutorialFindsItsMissingMessage() throws Exception {
        copy("tutorial");
        list("tutorial.md");

        assertThat(test()).contains("7 at b: Serve(c = \"b\")", "and the code did not", "failed: 1");
    }

    @Test
    void theModelBasedTestFindsItsBug() throws Exception {
        list("model-based-testing.md");

        assertThat(test()).contains("Driver against Queue: failed at call 3", "failed: 1");
    }

    @Test
    void theOwnPaxosPasses() throws Exception {
        list("your-own-paxos.md");
        // Another test makes all the runs, with today's page.
        Path test = project.resolve("src/test/java/ReplicaTest.java");
        Files.writeString(test, Files.readString(test).replace("check(1, 500)", "check(1, 40)"));

        assertThat(test()).contains("passed: 2, failed: 0");
    }

    @Test
    void theStoreWithManyKeysPasses() throws Exception {
        copy("many-keys");

        assertThat(test()).contains("passed: 1, failed: 0");
    }

    @Test
    void theBugBetweenTwoKeysIsFound() throws Exception {
        copy("many-keys");
        Path listing = project.resolve("src/test/java/StoreTest.java");
        Files.writeString(listing, Files.readString(listing).replace("computeIfAbsent(key,", "computeIfAbsent(key.substring(0, 1),"));

        assertThat(test()).contains("in instance \"k", "version' = [version EXCEPT ![n] = @ + 1]", "passed: 0, failed: 1");
    }

    /** A printed schedule repeats its run in every later release, so this sample outlives the manual of its release. */
    @Test
    void schedulesWithEpochsKeepTheirResults() throws Exception {
        Release.copy("114632d43/epochs", project);

        assertThat(test()).contains("passed: 3, failed: 0");
    }

    @Test
    void theFragmentsAndTheExampleServiceCompile() throws Exception {
        copy("fragments");
        RELEASE.extract(project, "conformance/docs/example/outbox-service");

        assertThat(compile()).isDirectoryRecursivelyContaining("glob:**/OutboxModelTest.class")
                .isDirectoryContaining("glob:**/Fragments.class");
    }

    private void copy(String sample) throws IOException {
        Release.copy(RELEASE + "/" + sample, project);
    }

    private void list(String page) throws IOException, InterruptedException {
        String path = "conformance/docs/" + page;
        assertThat(Listing.write(Files.readString(RELEASE.extract(history, path).resolve(path)), project)).isNotEmpty();
    }

    private Path compile() throws IOException {
        Path classes = project.resolve("target/classes");
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-parameters", "-encoding", "UTF-8", "-cp", LIBRARIES, "-d", classes.toString()));
        Release.files(project, ".java").forEach(source -> arguments.add(source.toString()));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, output, output, arguments.toArray(String[]::new));
        assertThat(status).as(output.toString(StandardCharsets.UTF_8)).isZero();
        return classes;
    }

    private String test() throws IOException, InterruptedException {
        String classes = compile().toString();
        String path = String.join(File.pathSeparator, classes, "src/main/resources", "src/test/resources", LIBRARIES);
        return Child.java(project, "-cp", path, ProgramTests.class.getName(), classes).ending(0);
    }
}
