package dev.synod.tlc.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.tlc.ModelRun;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.process.Tlc;
import dev.synod.tlc.process.TlcCommandLine;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.ProgressListener;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses a stand-in for the collector of current TLC, which prints a line in place of its look-up. */
class TelemetryTest {
    private static final String COLLECTOR = "util/ExecutionStatisticsCollector.class";
    private static final String STAND_IN = """
            package util;
            public class ExecutionStatisticsCollector {
                public void collect(java.util.Map<String, String> report) {
                    report.put("host", java.net.InetAddress.getLoopbackAddress().toString());
                    System.out.println("statistics collected");
                }
            }
            """;

    @TempDir
    static Path classes;

    @TempDir
    Path home;

    private final String realHome = System.getProperty("user.home");

    @BeforeAll
    static void compileTheStandIn() throws IOException {
        Path source = Files.writeString(classes.resolve("ExecutionStatisticsCollector.java"), STAND_IN);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp", classes.toString(),
                "-d", classes.toString(), source.toString())).isZero();
    }

    @BeforeEach
    void useAnEmptyHome() {
        System.setProperty("user.home", home.toString());
    }

    @AfterEach
    void restoreTheHome() {
        System.setProperty("user.home", realHome);
    }

    @ParameterizedTest
    @CsvSource({", false", "'', false", "' ', false", "NO_STATISTICS, false", "RANDOM_IDENTIFIER, true", "0123abcd, true"})
    void theCollectorRunsOnlyAfterAnOptIn(String choice, boolean collects) throws Exception {
        if (choice != null) {
            choose(choice);
        }
        List<URL> urls = new ArrayList<>();
        for (String entry : Telemetry.stockClassPath(classes).split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        Map<String, String> report = new HashMap<>();

        try (URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), null)) {
            Class<?> collector = loader.loadClass("util.ExecutionStatisticsCollector");
            collector.getMethod("collect", Map.class).invoke(collector.getConstructor().newInstance(), report);
        }

        assertThat(report.containsKey("host")).isEqualTo(collects);
    }

    @Test
    @Tag("sweep")
    void aCheckAndTlcsCommandLineCollectOnlyAfterAnOptIn() throws Exception {
        Path jar = Files.copy(TlaTools.bundled().classPath(), home.resolve("current.jar"));
        try (FileSystem inside = FileSystems.newFileSystem(jar)) {
            Files.write(inside.getPath(COLLECTOR), Files.readAllBytes(classes.resolve(COLLECTOR)));
        }
        Path module = Files.writeString(home.resolve("M.tla"), "---- MODULE M ----\nVARIABLE x\nInit == x = 0\nNext == x' = x\n====\n");
        Path config = Files.writeString(home.resolve("M.cfg"), "INIT Init\nNEXT Next\n");
        Tlc tlc = new Tlc(TlaTools.of(jar));
        ModelRun run = ModelRun.of(module, config).brief(true).build();
        List<String> printed = new ArrayList<>();

        assertThat(tlc.run(run, home.resolve("quiet.log"), ProgressListener.NONE)).isInstanceOf(CheckResult.Success.class);
        assertThat(new TlcCommandLine(tlc.tools(), List.of(), List.of(module.toString())).run(printed::add)).isZero();
        choose("RANDOM_IDENTIFIER");
        tlc.run(run, home.resolve("chosen.log"), ProgressListener.NONE);

        assertThat(home.resolve("quiet.log")).content().doesNotContain("statistics collected");
        assertThat(printed).isNotEmpty().noneMatch(line -> line.contains("statistics collected"));
        assertThat(home.resolve("chosen.log")).content().contains("statistics collected");
    }

    @Test
    void everyCommandLineOfTlcTakesAClassPathWithTheSilencer() throws IOException {
        List<String> starters = new ArrayList<>();
        try (Stream<Path> modules = Files.list(Path.of(".."))) {
            for (Path sources : modules.map(module -> module.resolve("src/main/java")).filter(Files::isDirectory).toList()) {
                try (Stream<Path> files = Files.walk(sources)) {
                    for (Path file : files.filter(name -> name.toString().endsWith(".java")).toList()) {
                        String text = Files.readString(file);
                        if (text.contains(".mainClass()")) {
                            starters.add(file.getFileName().toString());
                            assertThat(text).as(file.toString())
                                    .containsAnyOf("repairedClassPath()", "TlcCommand.modules(", "Telemetry.stockClassPath(");
                        }
                    }
                }
            }
        }

        assertThat(starters).contains("TlcCommand.java", "StockTlc.java");
    }

    private void choose(String choice) throws IOException {
        Files.writeString(Files.createDirectories(home.resolve(".tlaplus")).resolve("esc.txt"), choice + "\n");
    }
}
