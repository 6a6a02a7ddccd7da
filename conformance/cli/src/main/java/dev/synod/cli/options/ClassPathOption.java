package dev.synod.cli.options;

import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.tlc.UnusableInputException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The option that adds the user's own algorithms and mutants to the bundled ones. */
@NullMarked
public final class ClassPathOption {

    private static final String NAME = "--classpath";
    private static final Path CLASSES = Path.of("target", "classes");
    private static final Path TEST_CLASSES = Path.of("target", "test-classes");

    @Option(names = {NAME, "--class-path"}, paramLabel = "PATH",
            description = "Directories and jars with your own algorithms and mutants, separated as for java. Repeatable. Default: "
                    + "target/classes and target/test-classes, if the algorithm that you name is not a bundled one")
    private List<String> paths = new ArrayList<>();

    /**
     * Runs a command with the class path.
     *
     * @param algorithms the algorithms that the command names
     */
    public int around(List<String> algorithms, IntSupplier command) {
        List<Path> entries = entries(algorithms);
        if (entries.isEmpty()) {
            return command.getAsInt();
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(urls(entries), before)) {
            thread.setContextClassLoader(loader);
            requireLoadable();
            return command.getAsInt();
        } catch (ServiceConfigurationError | NoClassDefFoundError | ClassFormatError | IncompatibleClassChangeError e) {
            throw unloadable("a class", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private List<Path> entries(List<String> algorithms) {
        List<Path> entries = paths.stream().flatMap(Pattern.compile(Pattern.quote(File.pathSeparator))::splitAsStream)
                .filter(entry -> !entry.isEmpty()).map(Path::of).toList();
        for (Path entry : entries) {
            if (!Files.exists(entry)) {
                throw new UnusableInputException(NAME, entry + ", which does not exist", "a directory of classes, or a jar",
                        "compile the project first (mvn test-compile), or correct the path");
            }
        }
        // The project's code runs unasked only when the user names an algorithm that can come from nowhere else.
        if (entries.isEmpty() && Files.isRegularFile(CLASSES.resolve("META-INF/services/" + AlgorithmProvider.class.getName()))
                && !Algorithms.all().stream().map(AlgorithmProvider::name).toList().containsAll(algorithms)) {
            return List.of(CLASSES, TEST_CLASSES);
        }
        return entries;
    }

    private static URL[] urls(List<Path> entries) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path entry : entries) {
            urls.add(entry.toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }

    private static void requireLoadable() {
        try {
            Algorithms.all();
        } catch (ServiceConfigurationError | LinkageError e) {
            throw unloadable("an algorithm", e);
        }
    }

    private static UnusableInputException unloadable(String what, Error error) {
        String cause = error.getCause() == null ? "" : ": " + error.getCause();
        return new UnusableInputException(NAME, what + " that cannot be loaded (" + error.getMessage() + cause + ")",
                "its classes, compiled for this Java version, and all libraries that they use",
                "compile the project again, or add what is missing to " + NAME);
    }
}
