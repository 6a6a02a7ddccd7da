package dev.synod.junit.support;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The tool that runs the tests. */
@NullMarked
public enum BuildTool {
    MAVEN, GRADLE;

    /** Returns the tool that started this process. Under an IDE, it is the one whose build file is in the working directory. */
    public static BuildTool current() {
        boolean gradle = System.getProperty("org.gradle.test.worker") != null || !Files.exists(Path.of("pom.xml"))
                && (Files.exists(Path.of("build.gradle")) || Files.exists(Path.of("build.gradle.kts")));
        return gradle ? GRADLE : MAVEN;
    }

    /** Returns the directory for Synod's output. */
    public Path output() {
        return Path.of(this == GRADLE ? "build" : "target", "synod");
    }

    /** Returns the command that runs a test method, or without one its class. */
    public String command(Class<?> type, @Nullable String method) {
        String name = type.getName();
        if (this == MAVEN) {
            return "mvn test -Dtest=" + name.substring(name.lastIndexOf('.') + 1) + (method == null ? "" : "#" + method);
        }
        String test = name + (method == null ? "" : "." + method);
        String quote = System.getProperty("os.name").startsWith("Windows") ? "\"" : "'";
        return gradle() + " test --tests " + (test.matches("[\\w.]+") ? test : quote + test + quote);
    }

    private static String gradle() {
        Path here = Path.of("").toAbsolutePath();
        return Stream.iterate(here, directory -> directory != null, Path::getParent).map(directory -> directory.resolve("gradlew"))
                .filter(Files::isRegularFile).findFirst().map(here::relativize)
                .map(wrapper -> wrapper.getNameCount() == 1 ? Path.of(".").resolve(wrapper) : wrapper).map(Path::toString).orElse("gradle");
    }
}
