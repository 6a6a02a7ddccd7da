package dev.synod.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.synod.files.Json;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Files are written through {@code OutputFile} alone. */
@Tag("core")
class FileWritingTest {

    private static final Pattern WRITES = Pattern.compile(String.join("|",
            "java\\.nio\\.file\\.Files\\.(write|writeString|newOutputStream|newBufferedWriter|newByteChannel|copy|move)\\(.*",
            "java\\.io\\.(FileOutputStream|FileWriter|PrintWriter|PrintStream|RandomAccessFile)\\.<init>"
                    + "\\(java\\.(io\\.File|lang\\.String)[,)].*",
            "java\\.io\\.File\\.renameTo\\(.*",
            "synod\\.shaded\\.jackson\\..*\\.(writeValues?|createGenerator)\\(.*java\\.(io\\.File|nio\\.file\\.Path)[,)].*",
            "dev\\.synod\\.trace\\.TraceWriter\\.to\\(.*"));

    private static final ArchRule RULE = noClasses()
            // The tracer is a library without dependencies that appends to logs. The ledger has its own protocol for power failures.
            .that().resideOutsideOfPackages("dev.synod.files", "dev.synod.trace", "dev.synod.cluster.ledger")
            // These append to the log of a running program, or write traces for the grader into its own temporary directory.
            .and().haveNameNotMatching(".*\\.(TraceRecorder|ClientTrace|SubmittedRuns|WrittenRun)")
            .should().accessTargetWhere(DescribedPredicate.<JavaAccess<?>>describe("it writes a file directly",
                    access -> WRITES.matcher(access.getTarget().getFullName()).matches()))
            .because("OutputFile keeps the old file on failure, with its permissions and links");

    @Test
    @Tag("sweep")
    void noModuleWritesAFileDirectly() throws IOException {
        List<Path> classes;
        try (Stream<Path> all = Files.find(Path.of("../.."), 2, (path, attributes) -> Files.isDirectory(path.resolve("target/classes")))) {
            classes = all.filter(module -> !module.endsWith("shaded"))
                    .map(module -> module.resolve("target/classes").toAbsolutePath().normalize()).toList();
        }
        JavaClasses imported = new ClassFileImporter().importPaths(classes);

        assertThat(imported.contain("dev.synod.check.Pinning")).isTrue();
        RULE.check(imported);
    }

    @Tag("sweep")
    @Test
    void theRuleFindsSeededWrites() {
        assertThat(RULE.evaluate(new ClassFileImporter().importClasses(Seeded.class)).getFailureReport().getDetails()).hasSize(4);
    }

    private static final class Seeded {
        static void write(Path file) throws IOException {
            Files.writeString(file, "");
            new FileOutputStream(file.toFile()).close();
            Json.MAPPER.writeValue(new File("out.json"), 1);
            TraceWriter.to(file, (TraceHeader) null).close();
        }
    }
}
