package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.help.HelpEntry;
import dev.synod.cli.help.HelpPage;
import dev.synod.cli.terminal.Spellings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Reads the help of every command. {@link HelpExamplesTest} runs the examples. */
@Tag("core")
class HelpTest {
    /** The commands that only group others. */
    static final Set<String> GROUPS = Set.of("synod", "synod course", "synod bench");
    private static final CommandLine SYNOD = Main.commandLine();
    private static final Map<String, HelpEntry> ENTRIES = HelpEntry.all();

    static List<CommandSpec> commands() {
        return below(SYNOD).toList();
    }

    private static Stream<CommandSpec> below(CommandLine line) {
        return Stream.concat(Stream.of(line.getCommandSpec()), line.getSubcommands().values().stream().flatMap(HelpTest::below));
    }

    static CommandSpec commandOf(String example) {
        List<CommandLine> parsed = SYNOD.parseArgs(ExampleRunner.words(example).toArray(String[]::new)).asCommandLineList();
        return parsed.get(parsed.size() - 1).getCommandSpec();
    }

    @Tag("sweep")
    @Test
    void everyHelpOpensWithExamplesAndShowsEachOptionOnce() {
        assertThat(commands()).hasSizeGreaterThan(45).allSatisfy(command -> {
            CommandRun run = CommandRun.of(ExampleRunner.words(command.qualifiedName() + " --help"));
            List<String> lines = run.ending(0).lines().toList();

            assertThat(run.err()).isEmpty();
            assertThat(run.out()).startsWith("Usage: " + command.qualifiedName()).doesNotContain("${", "%%", "%n", "conformance/docs");
            assertThat(lines).filteredOn(line -> line.matches("[A-Z][\\w' ]{1,35}:")).first().isEqualTo("Examples:");
            for (OptionSpec option : command.options()) {
                assertThat(lines).filteredOn(line -> line.matches("  (-., )?" + Spellings.name(option) + "( .*)?")).hasSize(1);
                Stream.of(option.names()).filter(name -> !Spellings.shown(option).contains(name))
                        .forEach(alias -> assertThat(run.out()).doesNotContainPattern(alias + "(?![\\w-])"));
            }
        });
    }

    @Test
    void examplesBelongToTheirCommand() {
        assertThat(commands()).extracting(CommandSpec::qualifiedName).containsExactlyInAnyOrderElementsOf(ENTRIES.keySet());
        ENTRIES.forEach((name, entry) -> assertThat(entry.examples()).as(name).isNotEmpty().allSatisfy(example -> {
            String command = commandOf(example.command()).qualifiedName();
            assertThat(command).startsWith(name);
            assertThat(ENTRIES.get(command).examples()).extracting(HelpEntry.Example::command).contains(example.command());
        }));
    }

    @Test
    void longListsAreGrouped() {
        for (CommandSpec command : commands()) {
            List<String> grouped = ENTRIES.get(command.qualifiedName()).groups().values().stream().flatMap(List::stream).toList();
            List<String> options = command.options().stream().map(Spellings::name).toList();
            List<String> subcommands = List.copyOf(command.subcommands().keySet());

            assertThat(grouped).doesNotHaveDuplicates().allMatch(name -> options.contains(name) || subcommands.contains(name));
            for (List<String> names : List.of(options, subcommands)) {
                assertThat(names.stream().filter(name -> !grouped.contains(name))).as("ungrouped in " + command.qualifiedName())
                        .hasSizeLessThanOrEqualTo(10);
            }
        }
        assertThat(CommandRun.of("--help").out()).containsPattern("Main commands:\\R  check .*\\R  replay .*\\R  prove ");
    }

    @Tag("sweep")
    @Test
    void linesBreakOnlyBetweenWords() {
        for (CommandSpec command : commands()) {
            assertThat(words(command, 30)).isEqualTo(words(command, 110));
            assertThat(HelpPage.lines(command, 80)).allMatch(line -> line.length() <= 80 || line.startsWith("  synod "));
        }
        assertThat(words(commandOf("synod kv get k"), 30)).contains("http://127.0.0.1:8080");
    }

    private static List<String> words(CommandSpec command, int width) {
        return List.of(String.join(" ", HelpPage.lines(command, width)).split(" +", -1));
    }

    @Test
    @Tag("sweep")
    void aCommandThatRunsLoadsNoHelp(@TempDir Path directory) throws Exception {
        assertThat(Child.java(directory, "-verbose:class", "-cp", System.getProperty("java.class.path"), Main.class.getName(), "check",
                "Absent.tla").ending(2)).contains("CheckCommand").doesNotContain("HelpPage", "HelpEntry");
    }
}
