package dev.synod.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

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
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Adds the listing of the page on threads to the project of the sequential tutorial, and runs it. */
@Tag("sweep")
class ThreadsTutorialTest {
    private static final Pattern LISTING = Pattern.compile("^`([^`\\s]+)`\\R\\R```\\w*\\R(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);

    @TempDir
    Path project;

    @Test
    void theRaceIsFoundAsShownAndThePrintedTestReproducesIt() throws Exception {
        String page = read("threads.md");
        String added = listing(page, "java");
        String shown = listing(page, "text");
        assertThat((added + "\n" + listing(page, "xml")).lines()).hasSizeLessThanOrEqualTo(10);
        String tests = added + "\n" + shown.substring(shown.indexOf("@Test")) + "\n@ModelBasedTest";

        assertThat(failures(source -> source.replace("@ModelBasedTest", tests))).hasSize(2).contains(shown)
                .allMatch(message -> message.startsWith(shown.substring(0, shown.indexOf("found by"))));
        assertThat(failures(source -> source.replace("@ModelBasedTest", tests.replace("threads = 2", "threads = 2, scenarios = 10"))
                .replaceAll("public (boolean|int|void) ", "public synchronized $1 "))).isEmpty();
    }

    private static String read(String page) throws Exception {
        return Files.readString(Path.of("../docs", page)).replace("\r\n", "\n");
    }

    private static String listing(String page, String language) {
        return page.split("```" + language + "\n")[1].split("\n```")[0];
    }

    private List<String> failures(UnaryOperator<String> edit) throws Exception {
        String prefix = project.toString().replace('\\', '/') + "/";
        List<String> arguments = new ArrayList<>(List.of("-g", "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", prefix));
        for (MatchResult listing : LISTING.matcher(read("model-based-testing.md")).results().toList()) {
            Path file = project.resolve(listing.group(1));
            Files.createDirectories(file.getParent());
            Files.writeString(file, edit.apply(listing.group(2)).replace("head = size = 0;", "head = tail = size = 0;")
                    .replace("import java.util.Map;", "import java.util.*;")
                    .replace("\"specs/", "\"" + prefix + "specs/"));
            if (file.toString().endsWith(".java")) {
                arguments.add(file.toString());
            }
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new))).isZero();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {project.toUri().toURL()}, getClass().getClassLoader())) {
            List<TestExecutionResult> results = EngineTestKit.engine("junit-jupiter")
                    .selectors(selectClass(loader.loadClass("RingBufferTest"))).execute().testEvents().finished()
                    .map(event -> event.getRequiredPayload(TestExecutionResult.class)).toList();
            assertThat(results).hasSize(3);
            return results.stream().flatMap(result -> result.getThrowable().stream())
                    .map(failure -> String.valueOf(failure.getMessage()).replace(prefix, "").replace('\\', '/')
                            .replaceAll("-\\p{XDigit}+\\.timeline", "-1f3a9c07.timeline")).toList();
        }
    }
}
