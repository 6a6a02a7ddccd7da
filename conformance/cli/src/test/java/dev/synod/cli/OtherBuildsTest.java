package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.synod.tlc.TlaTools;
import dev.synod.trace.Tracer;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a user's tests with other versions of Jackson, JUnit and Commons, on the module path, and under Gradle. */
@Tag("sweep")
@Tag("core")
class OtherBuildsTest {
    /** Maven copies the other versions here. */
    private static final Path VERSIONS = Path.of("target/other-versions");
    private static final List<String> LIBRARY_MODULES = List.of("../../impl/recordings", "../../impl/runtime", "../trace-reader",
            "../spec", "../tlc", "../engine", "../evaluate", "../replay", "../check", "../explore", "../junit");

    @TempDir
    private Path project;

    @BeforeEach
    void copyProject() throws IOException {
        Path source = Path.of("src/test/projects/counter");
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = project.resolve(source.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    private static List<Path> versions(String name) throws IOException {
        try (Stream<Path> jars = Files.list(VERSIONS.resolve(name).toAbsolutePath())) {
            return jars.toList();
        }
    }

    private static List<Path> own(String pattern) {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of)
                .filter(entry -> entry.getFileName().toString().matches(pattern)).map(Path::toAbsolutePath).toList();
    }

    private static String joined(List<Path> first, List<Path> second) {
        return Stream.concat(first.stream(), second.stream()).map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private void compile(String option, String path) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", option, path, "-d", project.resolve("classes").toString()));
        try (Stream<Path> files = Files.walk(project.resolve("src"))) {
            files.map(Path::toString).filter(name -> name.endsWith(".java")).forEach(arguments::add);
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new))).isZero();
    }

    private void assertResults(String output) {
        assertThat(output).contains("SUCCESSFUL counts", "SUCCESSFUL readsAMapping", "SUCCESSFUL limitsNesting",
                        "SUCCESSFUL followsTheModel", "SUCCESSFUL inheritsTheAnnotation", "SUCCESSFUL specs/Count", "FAILED skips",
                        "SUCCESSFUL readsCompressedTraces", "SUCCESSFUL namesTheMissingDecoder",
                        "FAILED neverCounts", "Count.specification(Count.tla:5)", "example.CountTest.skips(CountTest.java:31)",
                        "mvn test -Dtest=CountTest#skips")
                .doesNotContain("NoClassDefFoundError", "NoSuchMethodError");
    }

    private void runOnClassPath(List<Path> libraries, String replaced) throws Exception {
        String path = joined(libraries, own("(?!" + replaced + "|jqwik|archunit|zstd-|jgraphx).*"));
        compile("-cp", path);
        assertResults(Child.java(project, "-cp", "classes" + File.pathSeparator + path, "example.Main").ending(0));
    }

    @Test
    void theManualNamesThisVersion() throws IOException {
        String version = Files.readString(Path.of("../bom/pom.xml")).split("</?version>")[1];
        assertThat(Pattern.compile("(?:synod-[\\w-]+</artifactId>\\s*<version>|synod-bom:)([\\w.-]+)")
                .matcher(Files.readString(Path.of("../docs/junit-setup.md")))
                .results().map(found -> found.group(1))).containsOnly(version);
    }

    /** Each library here meets the version that a user's project has, so a new one needs a reason, or belongs in synod-shaded. */
    @Test
    void aUsersTestsGetOnlyTheseLibraries() throws IOException {
        Stream<String> libraries = NoticesTest.Bundle.JUNIT.dependencies().stream().map(BundledJar::artifact);
        assertThat(libraries).containsOnly("pcollections", "tlatools");
    }

    @Test
    void theOldestJacksonAndJUnitWork() throws Exception {
        runOnClassPath(versions("oldest"), "jackson-|junit-|opentest4j");
    }

    @Test
    void jUnit6AndJackson3Work() throws Exception {
        runOnClassPath(versions("newest"), "junit-|opentest4j");
    }

    @Test
    void theLibraryCallsNothingThatTheseVersionsLack() throws Exception {
        List<JavaAccess<?>> calls = new ClassFileImporter()
                .importPaths(LIBRARY_MODULES.stream().map(module -> Path.of(module, "target/classes")).toList()).stream()
                .flatMap(type -> type.getAccessesFromSelf().stream()).toList();
        assertThat(missing(calls, "oldest", "(org\\.junit|org\\.opentest4j)\\..*")).isEmpty();
        assertThat(missing(calls, "newest", "(org\\.junit|org\\.opentest4j)\\..*")).isEmpty();
    }

    private static List<String> missing(List<JavaAccess<?>> calls, String version, String owners) throws IOException {
        List<URL> jars = new ArrayList<>();
        for (Path jar : versions(version)) {
            jars.add(jar.toUri().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            return calls.stream().filter(call -> call.getTargetOwner().getName().matches(owners) && !exists(call, loader))
                    .map(JavaAccess::getDescription).toList();
        }
    }

    private static boolean exists(JavaAccess<?> call, ClassLoader loader) {
        String owner = call.getTargetOwner().getName();
        String member = call.getTarget().getFullName().substring(owner.length() + 1);
        List<String> members = new ArrayList<>();
        try {
            Class<?> type = loader.loadClass(owner);
            Arrays.stream(type.getFields()).forEach(field -> members.add(field.getName()));
            for (Constructor<?> constructor : type.getDeclaredConstructors()) {
                members.add("<init>" + parameters(constructor.getParameterTypes()));
            }
            for (Method method : Stream.of(type.getMethods(), type.getDeclaredMethods()).flatMap(Arrays::stream).toList()) {
                members.add(method.getName() + parameters(method.getParameterTypes()));
            }
        } catch (ClassNotFoundException e) {
            return false;
        }
        return members.contains(member);
    }

    private static String parameters(Class<?>[] types) {
        return Arrays.stream(types).map(Class::getName).collect(Collectors.joining(", ", "(", ")"));
    }

    @Test
    void aTestModuleUsesTheSingleJar() throws Exception {
        Path trace = TlaTools.codeSource(Tracer.class);
        Optional<Path> all = own("synod-junit-.*\\.jar").stream()
                .map(jar -> jar.resolveSibling(jar.getFileName().toString().replace(".jar", "-all.jar"))).findFirst();
        assumeTrue(all.isPresent(), "the jars are not packaged; run mvn verify");
        runAsModule(List.of(trace, all.orElseThrow()));
    }

    /** Java refuses a module path on which two jars have the same package. */
    @Test
    void aTestModuleUsesThePlainJars() throws Exception {
        assumeTrue(!own("synod-junit-.*\\.jar").isEmpty(), "the jars are not packaged; run mvn verify");
        List<Path> jars = own("(synod-(?!agent|.*-tests\\.jar)|tlatools|pcollections).*");
        assertThat(jars).hasSizeGreaterThan(20);
        // The repairs of TLC are kept in the temporary directory, and must be made on the module path here.
        String temporary = "-Djava.io.tmpdir=" + Files.createDirectory(project.resolve("tmp"));
        runAsModule(jars, temporary, "-Duser.home=" + project, "--add-modules", "ALL-MODULE-PATH");
    }

    private void runAsModule(List<Path> jars, String... options) throws Exception {
        Files.writeString(project.resolve("src/test/java/module-info.java"), """
                open module example {
                    requires dev.synod.junit;
                    requires dev.synod.trace;
                    requires org.junit.jupiter.api;
                    requires org.junit.platform.launcher;
                }
                """);
        String path = joined(jars, own("(junit-|opentest4j|apiguardian|jspecify).*"));
        compile("-p", path);
        Stream<String> module = Stream.of("-p", "classes" + File.pathSeparator + path, "-m", "example/example.Main");
        assertResults(Child.java(project, Stream.concat(Stream.of(options), module).toArray(String[]::new)).ending(0));
    }

    @Test
    void gradleNoticesAChangedSpecificationAndGetsItsOwnAdvice() throws Exception {
        Optional<Path> gradle = Arrays.stream(Objects.requireNonNullElse(System.getenv("PATH"), "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, "gradle")).filter(Files::isExecutable).findFirst();
        assumeTrue(gradle.isPresent(), "gradle is not on the PATH");
        String page = Files.readString(Path.of("../docs/junit-setup.md"));
        String documented = page.substring(page.indexOf("test {\n")).split("```")[0];
        Files.writeString(project.resolve("settings.gradle"), "rootProject.name = 'example'\n");
        Files.writeString(project.resolve("build.gradle"), "plugins { id 'java' }\ndependencies { testImplementation files("
                + own("(?!jqwik|archunit|auto-|test-classes).*").stream().map(entry -> "'" + entry.toUri() + "'")
                        .collect(Collectors.joining(", ")) + ") }\n" + documented);
        List<String> command = List.of(gradle.orElseThrow().toString(), "--offline", "--no-daemon", "--console=plain",
                "-Dorg.gradle.jvmargs=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC", "--gradle-user-home", project.resolve("home").toString(),
                "test", "--tests", "example.CountTest.counts");
        assertThat(Child.of(project, command).ending(0)).contains("BUILD SUCCESSFUL");

        Path spec = project.resolve("specs/Count.tla");
        Files.writeString(spec, Files.readString(spec).replace("n + 1", "n + 5"));
        assertThat(Child.of(project, command).ending(1)).contains("gradle test --tests example.CountTest.counts", "build/synod/traces",
                "Count.specification(Count.tla:5)", "example.CountTest.counts(CountTest.java:25)").doesNotContain("mvn");
        assertThat(project.resolve("target")).doesNotExist();
    }
}
