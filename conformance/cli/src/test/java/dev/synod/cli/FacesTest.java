package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.terminal.Spellings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Holds the page on the options of all faces to the command line. */
@Tag("core")
class FacesTest {

    private static final Path PAGE = Path.of("..", "docs", "replay.md");
    private static final Path COMMANDS = Path.of("..", "docs", "commands.md");
    private static final Set<String> EVERYWHERE = Set.of("--help", "--version");

    private static Set<String> column(Path page, String heading, String quoted) throws IOException {
        Pattern name = Pattern.compile("`(" + quoted + ")`");
        return Files.readAllLines(page).stream().dropWhile(line -> !line.startsWith(heading)).takeWhile(line -> line.startsWith("|"))
                .flatMap(line -> name.matcher(line.split("\\|")[2]).results())
                .map(result -> result.group(1)).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> options(CommandLine command) {
        return command.getCommandSpec().options().stream().map(Spellings::name)
                .filter(name -> name.startsWith("--") && !EVERYWHERE.contains(name)).collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void everyOptionOfTheReplayIsOnThePage() throws IOException {
        assertThat(column(PAGE, "| Purpose |", "--[a-z-]+")).isEqualTo(options(Main.commandLine().getSubcommands().get("replay")));
    }

    @Test
    void everyCommandIsOnThePage() throws IOException {
        String page = Files.readString(COMMANDS);
        assertThat(Main.commandLine().getSubcommands().keySet()).allSatisfy(name -> assertThat(page).contains("`synod " + name));
    }

    @Tag("sweep")
    @Test
    void commandsOnThePageAreThere() throws IOException {
        Set<String> commands = column(COMMANDS, "| Task |", "[a-z]+(?: --[a-z]+)?");
        String sameNames = Files.readAllLines(COMMANDS).stream().filter(line -> line.startsWith("| Other tasks |"))
                .findFirst().orElseThrow();
        Pattern.compile("`([a-z]+)`").matcher(sameNames).results().forEach(goal -> commands.add(goal.group(1)));
        assertThat(commands).contains("check", "parse", "translate", "typeset", "prove");
        for (String command : commands) {
            String[] words = command.split(" ");
            assertThat(Main.commandLine().getSubcommands()).containsKey(words[0]);
            if (words.length > 1) {
                assertThat(options(Main.commandLine().getSubcommands().get(words[0]))).contains(words[1]);
            }
        }
    }
}
