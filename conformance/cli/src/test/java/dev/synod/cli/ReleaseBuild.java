package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;
import synod.shaded.asm.ClassReader;

/** Compiles the command line of a release from the history, against today's libraries. */
@NullMarked
final class ReleaseBuild {
    private static final Path CACHE = Path.of("target").toAbsolutePath();

    private ReleaseBuild() {
    }

    /** Returns a class path with the release, the libraries and these tests, and with no other class of today. */
    static String classPath(Release release) throws IOException, InterruptedException {
        Path home = CACHE.resolve(release + "-build");
        if (!Files.exists(home)) {
            Path draft = Files.createTempDirectory(Files.createDirectories(CACHE), release + "-draft");
            compile(release.extract(draft, ":(glob)*/*/src/main/**", ":!conformance/maven-plugin",
                    ":!conformance/junit/src/main/resources", ":!conformance/threads", ":!impl/agent"));
            Files.move(draft, home);
        }
        List<Path> entries = new ArrayList<>(List.of(home.resolve("classes"), Path.of("target", "test-classes")));
        entries.addAll(sourceRoots(home, "resources"));
        entries.addAll(sourceRoots(home, "filtered"));
        entries.addAll(libraries());
        return joined(entries);
    }

    private static void compile(Path home) throws IOException {
        // The graders need the simulator of this module. Its other classes need jqwik, which these tests lack.
        String junit = home.resolve("conformance/junit/src/main/java").toString();
        List<String> arguments = new ArrayList<>(List.of("-nowarn", "-encoding", "UTF-8", "-cp", joined(libraries()), "-sourcepath", junit,
                "-processor", "io.soabase.recordbuilder.processor.RecordBuilderProcessor",
                "-AprefixEnclosingClassNames=false", "-d", Files.createDirectory(home.resolve("classes")).toString()));
        Release.files(home, ".java").stream().map(Path::toString)
                .filter(file -> !file.endsWith("package-info.java") && !file.contains(File.separator + "resources"))
                .filter(file -> !file.startsWith(junit)).forEach(arguments::add);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .as("the release compiles").isZero();
        copyRepairs(home.resolve("classes"));
    }

    /** The repairs read their classes in TLC's packages as resources, which the POM of {@code conformance/tlc} makes. */
    private static void copyRepairs(Path classes) throws IOException {
        for (String shared : List.of("tlc2/value/impl", "tlc2/tool/liveness")) {
            Path resources = Files.createDirectories(classes.resolve("META-INF/synod-tlc").resolve(shared));
            for (Path file : Release.files(classes.resolve(shared), ".class")) {
                Files.copy(file, resources.resolve(file.getFileName()));
            }
        }
    }

    private static List<Path> sourceRoots(Path home, String name) throws IOException {
        try (Stream<Path> roots = Files.find(home, 5, (path, attributes) -> path.endsWith("src/main/" + name))) {
            return roots.sorted().toList();
        }
    }

    private static List<Path> libraries() {
        Stream<Path> jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of)
                .filter(entry -> entry.toString().endsWith(".jar"))
                .filter(jar -> !jar.getFileName().toString().startsWith("synod"));
        return Stream.concat(jars, Stream.of(relocatedLibraries())).toList();
    }

    /** Returns the jar or the directory of {@code impl/shaded}, which has only libraries, so the history lacks its classes. */
    private static Path relocatedLibraries() {
        try {
            return Path.of(ClassReader.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String joined(List<Path> entries) {
        return entries.stream().map(entry -> entry.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
