package dev.synod.junit.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.Kit;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** Compiles and runs the listings of the tutorial on model-based testing. */
@Tag("sweep")
class TutorialTest {
    private static final Pattern LISTING = Pattern.compile("^`([^`\\s]+)`\\R\\R```\\w*\\R(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);

    @TempDir
    Path project;

    @Test
    void theBugIsFoundAsShownAndThePrintedTestReproducesIt() throws Exception {
        String page = Files.readString(Path.of("../docs/model-based-testing.md")).replace("\r\n", "\n");
        String shown = page.split("```text\n")[1].split("\n```")[0];
        UnaryOperator<String> pasted = source -> source.replace("@ModelBasedTest",
                shown.substring(shown.indexOf("@Test")) + "\n@ModelBasedTest");

        assertThat(Kit.failures(run(page, pasted))).map(failure -> failure.getMessage().replace(prefix(), "")).hasSize(2).contains(shown)
                .allMatch(message -> message.startsWith(shown.substring(0, shown.indexOf("found by"))));
        run(page, source -> pasted.apply(source).replace("head = size = 0;", "head = tail = size = 0;")).testEvents()
                .assertStatistics(statistics -> statistics.succeeded(2).failed(0));
    }

    private String prefix() {
        return project.toString().replace('\\', '/') + "/";
    }

    private EngineExecutionResults run(String page, UnaryOperator<String> edit) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", prefix()));
        for (MatchResult listing : LISTING.matcher(page).results().toList()) {
            Path file = project.resolve(listing.group(1));
            Files.createDirectories(file.getParent());
            Files.writeString(file, edit.apply(listing.group(2)).replace("\"specs/", "\"" + prefix() + "specs/"));
            if (file.toString().endsWith(".java")) {
                arguments.add(file.toString());
            }
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new))).isZero();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {project.toUri().toURL()}, getClass().getClassLoader())) {
            return Kit.run("junit-jupiter", loader.loadClass("RingBufferTest"));
        }
    }
}
