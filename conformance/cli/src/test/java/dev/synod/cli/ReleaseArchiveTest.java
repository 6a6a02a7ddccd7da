package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.help.HelpEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Checks the inputs of the release archive, without building it. */
class ReleaseArchiveTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    @Test
    void everyFileThatTheManualLinksToIsIncluded() throws IOException {
        Stream<String> globs = found("(?:<include>|<source>\\.\\./\\.\\./)([^<$]+)<", Path.of("src/main/assembly/archive.xml")).stream();
        List<PathMatcher> included = Stream.concat(globs, Stream.of("conformance/docs/**"))
                .map(glob -> ROOT.getFileSystem().getPathMatcher("glob:" + glob)).toList();

        try (Stream<Path> files = Stream.concat(Files.list(ROOT), Files.list(ROOT.resolve("conformance/docs")))) {
            List<Path> pages = files.filter(file -> file.toString().endsWith(".md") && matches(included, file)).toList();
            assertThat(pages).contains(ROOT.resolve("README.md"));
            for (Path page : pages) {
                for (String link : found("]\\(([^)#: ]+)[#)]", page)) {
                    try (Stream<Path> target = Files.walk(page.resolveSibling(link).normalize())) {
                        assertThat(target.anyMatch(file -> matches(included, file))).as("archive.xml has %s of %s", link, page).isTrue();
                    }
                }
            }
        }
    }

    @Test
    void manPagesAndCompletionShowNoAliases() throws IOException {
        CommandLine documented = new CommandLine(new DocumentedCommand());

        assertThat(found("<argument>(dev\\.synod\\.cli\\.\\w+Command)<", Path.of("pom.xml")))
                .containsOnly(DocumentedCommand.class.getName());
        assertThat(documented.getCommandName()).isEqualTo("synod");
        assertThat(documented.getSubcommands().get("check").getUsageMessage()).contains("--time-limit").doesNotContain("--timeout");
    }

    @Test
    void manPagesHaveTheVersionAndTheExamples() {
        assertDocumented(new CommandLine(new DocumentedCommand()).getCommandSpec());
    }

    private static void assertDocumented(CommandSpec command) {
        String name = command.qualifiedName();
        assertThat(String.join(" ", command.version())).as(name).containsPattern("^synod \\d+\\.\\d+");
        assertThat(String.join("\n", command.usageMessage().description()).formatted()).as(name).containsOnlyOnce("== Examples")
                .contains(HelpEntry.all().get(name).examples().stream().map(HelpEntry.Example::command).toList());
        command.subcommands().values().forEach(subcommand -> assertDocumented(subcommand.getCommandSpec()));
    }

    private static boolean matches(List<PathMatcher> included, Path file) {
        return included.stream().anyMatch(glob -> glob.matches(ROOT.relativize(file)));
    }

    private static List<String> found(String pattern, Path file) throws IOException {
        return Pattern.compile(pattern).matcher(Files.readString(file)).results().map(match -> match.group(1)).toList();
    }
}
