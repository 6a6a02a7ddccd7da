package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** Parses every {@code synod} command that the README and the manual quote. Nothing is executed. */
@Tag("core")
class QuotedCommandsTest {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern INLINE = Pattern.compile("`synod\\s+([^`]+)`");
    private static final Pattern LISTED = Pattern.compile("^(?: {4})?(?:\\$ )?synod ((?:.*\\\\\\R)*.*)$", Pattern.MULTILINE);
    private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|\\S+");
    private static final Pattern SHELL_OPERATOR = Pattern.compile("[#|>;]|&&");
    private static final Pattern PLACEHOLDER = Pattern.compile(".*'[A-Z]+'.*", Pattern.DOTALL);

    @Tag("sweep")
    @Test
    void everyQuotedCommandParses() throws IOException {
        List<Path> pages = new ArrayList<>(PagesTest.pages(ROOT.resolve("conformance/docs")));
        Stream.of("README.md", "CONTRIBUTING.md", "CHANGELOG.md", "specs/README.md", "traces/README.md").map(ROOT::resolve)
                .forEach(pages::add);
        List<String> commands = new ArrayList<>();
        for (Path page : pages) {
            commands.addAll(commands(Files.readString(page)));
        }

        assertThat(commands).hasSizeGreaterThan(100);
        assertThat(commands.stream().distinct()).allSatisfy(command -> assertThat(errors(command)).as("synod " + command).isEmpty());
    }

    @Test
    void mistakesAreFound() {
        String page = """
                Right: `synod run`, `synod replay --listen PORT`, `synod kv get`. Wrong: `synod replai x`, `synod replay
                --minimize x`, `synod bench replai`.

                    synod convert x --to tla --out y   # right
                    synod convert x \\
                        --to pdf

                ```console
                $ synod kv trial --nodez 5
                synod: output
                ```
                """;

        assertThat(commands(page)).hasSize(9).filteredOn(command -> !errors(command).isEmpty()).containsExactly(
                "replai x", "replay --minimize x", "bench replai", "convert x --to pdf", "kv trial --nodez 5");
    }

    private static List<String> commands(String page) {
        return Stream.concat(INLINE.matcher(page).results(), LISTED.matcher(page).results())
                .map(command -> command.group(1).replaceAll("\\s*\\\\?\\s+", " ").strip())
                .filter(command -> !command.startsWith("COMMAND")).toList();
    }

    /** Returns the parser's errors, except those from leaving out an argument or writing a placeholder such as PORT. */
    private static List<String> errors(String command) {
        String[] words = WORD.matcher(command).results().map(MatchResult::group)
                .takeWhile(word -> !SHELL_OPERATOR.matcher(word).matches()).toArray(String[]::new);
        CommandLine line = Main.commandLine(words[0]);
        collectErrors(line);
        List<String> errors = new ArrayList<>();
        for (ParseResult parsed = line.parseArgs(words); parsed != null; parsed = parsed.subcommand()) {
            parsed.errors().stream().filter(error -> !(error instanceof MissingParameterException) && !isPlaceholder(error))
                    .forEach(error -> errors.add(error.getMessage()));
            if (!parsed.commandSpec().subcommands().isEmpty() && !parsed.matchedPositionals().isEmpty()) {
                errors.add("unknown subcommand of " + parsed.commandSpec().name());
            }
        }
        return errors;
    }

    private static boolean isPlaceholder(Exception error) {
        return error.getCause() instanceof TypeConversionException && PLACEHOLDER.matcher(error.getMessage()).matches();
    }

    private static void collectErrors(CommandLine line) {
        line.getCommandSpec().parser().collectErrors(true);
        line.getSubcommands().values().forEach(QuotedCommandsTest::collectErrors);
    }
}
