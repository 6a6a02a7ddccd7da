package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Programs written against the releases work: unchanged where forwarders allow it, and otherwise after the upgrade recipe. */
@Tag("core")
class ReleasedProgramsTest {
    private static final Path RECIPE = Release.PROJECT.resolve("impl/runtime/src/main/resources/META-INF/rewrite/synod.yml");
    private static final Pattern RULE = Pattern.compile("find: '(.*)'\\R +replace: '(.*)'");
    private static final String TEMPLATES = "conformance/cli/src/main/resources/dev/synod/cli/starter";
    private static final Path PROGRAM = Release.RESOURCES.resolve("FirstReleaseProgram.java");

    @TempDir
    Path folder;

    @Test
    @Tag("sweep")
    void aProgramOfTheFirstReleaseRunsUnchanged() throws Exception {
        assertThat(compile(Map.of("FirstReleaseProgram", Files.readString(PROGRAM)), UnaryOperator.identity())).doesNotContain("error");

        Process program = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-cp", folder.resolve("classes") + File.pathSeparator + System.getProperty("java.class.path"),
                "FirstReleaseProgram", folder.toString()).redirectErrorStream(true).start();

        assertThat(new String(program.getInputStream().readAllBytes()).lines()).containsSubsequence("diverged at 3: n < 2", "true",
                "no such module", "Small fails for n = 2", "a", "3 priests", "true", "no ledger");
        assertThat(program.waitFor()).isZero();
    }

    @Tag("sweep")
    @Test
    void theRecipeUpgradesTheFirstStarter() throws Exception {
        Map<String, String> starter = starter(Release.FIRST);

        assertThat(compile(starter, UnaryOperator.identity())).contains("cannot find symbol");
        assertThat(compile(starter, ReleasedProgramsTest::upgraded)).isEmpty();
    }

    @Tag("sweep")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FIRST")
    void aLaterStarterCompilesUnchanged(Release release) throws Exception {
        Map<String, String> starter = starter(release);

        assertThat(compile(starter, UnaryOperator.identity())).isEmpty();
        assertThat(starter.values()).allSatisfy(source -> assertThat(upgraded(source)).isEqualTo(source));
    }

    @Tag("sweep")
    @Test
    void theRecipeUpgradesOtherProgramsAndWildcardImports() throws IOException {
        String wildcards = """
                import dev.synod.algorithms.ricartagrawala.*;
                import dev.synod.runtime.*;
                class Wildcards { Contender state; Mode mode; Message.Reply reply; RicartAgrawala machine; NodeId id; Options options; }
                """;

        assertThat(compile(Map.of("Wildcards", wildcards, "FirstReleaseProgram", Files.readString(PROGRAM)),
                ReleasedProgramsTest::upgraded)).doesNotContain("error");
        assertThat(upgraded(upgraded(wildcards))).isEqualTo(upgraded(wildcards));
    }

    @Test
    void everyNameThatTheRecipeWritesExists() throws IOException {
        List<String> imports = new ArrayList<>();
        for (MatchResult rule : rules()) {
            if (rule.group(2).endsWith(".$1")) {
                for (String name : rule.group(1).replaceAll(".*\\(|\\).*", "").split("\\|")) {
                    imports.add(rule.group(2).replace("$1", name) + " field" + imports.size() + ";");
                }
            }
        }

        assertThat(imports).hasSizeGreaterThan(100);
        assertThat(compile(Map.of("All", "class All {" + String.join("\n", imports) + "}"), UnaryOperator.identity())).isEmpty();
    }

    /** A forwarder in {@code dev.synod.runtime} would make these names ambiguous in code that the second release generated. */
    @Test
    void wildcardImportsOfTheSecondReleaseStayUnambiguous() throws IOException {
        String source = """
                import dev.synod.runtime.*;
                import dev.synod.runtime.system.*;
                import dev.synod.runtime.values.*;
                record Wildcards(@Stable NodeId a, Sets b, Options c, SmallModel d, Chance e, Topology f, NetworkKind g, GrowingSet<?> h,
                        RecordShape i, StructuralOrder j, InvalidMachineException k) { }
                """;

        assertThat(compile(Map.of("Wildcards", source), UnaryOperator.identity())).isEmpty();
    }

    private static List<MatchResult> rules() {
        try {
            return RULE.matcher(Files.readString(RECIPE)).results().toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Applies the recipe's rules as OpenRewrite's FindAndReplace does, which takes too long to start for a test. */
    private static String upgraded(String source) {
        String text = source;
        for (MatchResult rule : rules()) {
            text = text.replaceAll(rule.group(1), rule.group(2));
        }
        return text;
    }

    /** Returns the sources that {@code synod new lock} wrote, by the names of their types. */
    private Map<String, String> starter(Release release) throws Exception {
        Map<String, String> sources = new TreeMap<>();
        for (Path template : Release.files(release.extract(folder, TEMPLATES).resolve(TEMPLATES), ".java")) {
            String text = Files.readString(template).replace("@Module@", "Lock").replace("@name@", "lock")
                    .replace("@package@", "org.example.lock");
            Pattern.compile("(?m)^(?:\\w+ )*(?:class|record|interface) (\\w+)").matcher(text).results().findFirst()
                    .ifPresent(type -> sources.put(type.group(1), text));
        }
        assertThat(sources).containsKeys("Lock", "LockProvider", "LockTest", "LockMutants");
        return sources;
    }

    /** Compiles sources against the present classes, and returns what the compiler printed. */
    private String compile(Map<String, String> sources, UnaryOperator<String> change) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8", "-cp", System.getProperty("java.class.path"),
                "-d", folder.resolve("classes").toString()));
        for (Map.Entry<String, String> source : sources.entrySet()) {
            arguments.add(Files.writeString(folder.resolve(source.getKey() + ".java"), change.apply(source.getValue())).toString());
        }
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ToolProvider.getSystemJavaCompiler().run(null, output, output, arguments.toArray(String[]::new));
        return output.toString();
    }
}
