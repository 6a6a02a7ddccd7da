package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The small algorithm that the page on new algorithms lists, taken from the page as it stands there. */
class RecipeTest {

    private static final Path ROOT = Path.of("../..");
    private static final Path ALGORITHMS = Path.of("impl/algorithms/src");

    @TempDir
    Path folder;

    private final List<String> files = new ArrayList<>();

    @BeforeEach
    void takeTheListing() throws IOException {
        files.addAll(Listing.write(Files.readString(ROOT.resolve("conformance/docs/new-algorithm.md")), folder));
        ForeignAlgorithm.copy(ROOT.resolve("specs/lib"), folder.resolve("specs/lib"));
    }

    @Test
    void everyKindOfFileIsListed() {
        assertThat(files).hasSize(7).doesNotHaveDuplicates();
        for (String kind : List.of("/Flooding\\.tla", "/MC\\w+\\.tla", "/MC\\w+\\.cfg", "/siblings\\.json", "/manifest\\.json",
                "main/.*/Flooding\\.java", "test/.*Test\\.java")) {
            assertThat(files).as(kind).anyMatch(file -> Pattern.compile(kind + "$").matcher(file).find());
        }
    }

    @Test
    void newInsideWritesJustTheseFiles() throws IOException {
        Map<String, String> listed = new TreeMap<>();
        for (String file : files) {
            listed.put(file, Files.readString(folder.resolve(file)));
        }

        assertThat(Starter.inside("traversal", "flooding").files()).containsExactlyInAnyOrderEntriesOf(listed);
    }

    @Test
    @Tag("sweep")
    void itsModelsComeOutAsItsManifestSays() throws Exception {
        ForeignAlgorithm.assertModels(folder.resolve("specs"), folder.resolve("work"), 4);
    }

    @Test
    @Tag("sweep")
    void itsMachineObeysItAndItsMutantDoesNotAndItsTestPasses() throws Exception {
        Path algorithms = folder.resolve(ALGORITHMS);
        try (ForeignAlgorithm flooding = new ForeignAlgorithm("flooding", folder.resolve("specs"),
                List.of(algorithms.resolve("main/java"), algorithms.resolve("test/java")),
                List.of(),
                folder.resolve("classes"))) {
            flooding.assertItObeysItsSpecification(2);
            flooding.assertMutantsAreRejected(1);
            assertThat(run(flooding.type("dev.synod.algorithms.traversal.flooding.FloodingTest"))).isEqualTo(1);
        }
    }

    /** Runs the tests of a class, and says how many there are. */
    private static int run(Class<?> type) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        int count = 0;
        for (Method method : type.getDeclaredMethods()) {
            if (method.isAnnotationPresent(Test.class)) {
                method.setAccessible(true);
                method.invoke(constructor.newInstance());
                count++;
            }
        }
        return count;
    }
}
