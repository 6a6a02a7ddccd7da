package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import dev.synod.spec.finding.FindingKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;

/** The commands, options, JSON keys and finding ids of the releases stay. */
@Tag("core")
class ReleasedInterfaceTest {
    private static final ObjectMapper JSON = Json.MAPPER;
    private static final Pattern WRITTEN_KEY = Pattern.compile("\\.(?:put|putArray|putObject|putNull|putPOJO|set)\\(\\s*(\"\\w+\")");
    /** The sources of the releases that write JSON which is too slow to produce in a test. */
    private static final Set<String> WRITERS = Set.of("ValenceJson.java", "ExplorationJson.java", "MutationJson.java",
            "ExploreFigures.java", "ReplayFigures.java", "MessageFigures.java", "GradeFiles.java", "SarifReport.java", "JsonReport.java");
    /** The modules of the eleventh release whose writers are now in other modules. */
    private static final Map<String, List<String>> SUCCESSORS = Map.of("tlc", List.of("check"),
            "bench", List.of("cli"));

    @TempDir
    Path folder;

    @Test
    void everyReleasedCommandAndOptionIsAccepted() throws IOException {
        assertThat(missingOptions(Main.commandLine())).isEmpty();
    }

    @Test
    void aRemovedOptionOrOneThatNowNeedsAValueIsNoticed() throws IOException {
        CommandLine line = Main.commandLine();
        CommandSpec check = line.getSubcommands().get("check").getCommandSpec();
        check.remove(check.findOption("--pin"));
        check.remove(check.findOption("--deep"));
        check.addOption(OptionSpec.builder("--deep").type(int.class).build());

        assertThat(missingOptions(line)).containsExactly("synod check --deep", "synod check --pin");
    }

    private static List<String> missingOptions(CommandLine line) throws IOException {
        Set<String> accepted = new TreeSet<>();
        addOptions("synod", line, accepted);
        return Release.list("options.txt").stream().filter(released -> !accepted.contains(released)).toList();
    }

    private static void addOptions(String command, CommandLine line, Set<String> accepted) {
        accepted.add(command);
        for (OptionSpec option : line.getCommandSpec().options()) {
            for (String name : option.names()) {
                if (option.arity().min() == 0) {
                    accepted.add(command + " " + name);
                }
                if (option.arity().max() > 0) {
                    accepted.add(command + " " + name + " VALUE");
                }
                for (Object value : option.type().isEnum() ? option.type().getEnumConstants() : new Object[0]) {
                    accepted.add(command + " " + name + " =" + value.toString().toLowerCase(Locale.ROOT));
                }
            }
        }
        line.getCommandSpec().positionalParameters().forEach(parameter -> accepted.add(command + " <" + parameter.index() + ">"));
        line.getSubcommands().forEach((name, subcommand) -> addOptions(command + " " + name, subcommand, accepted));
    }

    /** In {@code json-keys.txt} a line with "$" is a command, and the lines after it are the paths and types of what it printed. */
    @Tag("sweep")
    @Test
    void commandsPrintEveryReleasedKeyInItsPlaceAndWithItsType() throws IOException {
        for (Path input : Release.files(Release.RESOURCES.resolve("inputs"), ".in")) {
            Files.copy(input, folder.resolve(input.getFileName().toString().replace(".in", "")));
        }
        Release.store("35c0c396", folder);
        List<String> missing = new ArrayList<>();
        String command = "";
        Set<String> printed = Set.of();
        for (String line : Release.list("json-keys.txt")) {
            if (line.startsWith("$ ")) {
                command = line;
                printed = printedKeys(line.substring(2));
            } else if (!printed.contains(line)) {
                missing.add(command + ": " + line);
            }
        }

        assertThat(command).isNotEmpty();
        assertThat(missing).isEmpty();
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rejected/lost-vote.json  | replay INPUTS/rejected/lost-vote.ndjson
            rejected/stale-read.json | replay INPUTS/rejected/stale-read.ndjson
            merged.json              | replay --merge INPUTS/merged --merge-steps 50
            proofs/Steps_proof.json  | prove INPUTS/proofs/Steps_proof.tla --kernel-only
            proofs/Citing_proof.json | prove INPUTS/proofs/Citing_proof.tla
            """)
    void theKeysOfAStoredResultAreStillPrinted(String result, String command) throws IOException {
        Release.copy("832b2b9f", folder);

        assertThat(printedKeys(command + " --json")).containsAll(keys(Files.readString(folder.resolve(result))));
    }

    /** A command without {@code --json} only prepares the input of a later one. */
    private Set<String> printedKeys(String command) throws IOException {
        List<String> arguments = Stream.of(command.split(" "))
                .map(word -> word.replace("INPUTS", folder.toString()).replace("PROJECT", Release.PROJECT.toString())).toList();
        CommandRun run = CommandRun.of(arguments);
        assertThat(run.status()).as("%s: %s", command, run.all()).isNotEqualTo(2);
        return arguments.contains("--json") ? keys(run.out()) : Set.of();
    }

    @Test
    void everyReleasedCommandWithJsonHasItsKeysListed() throws IOException {
        List<String> listed = Release.list("json-keys.txt").stream().filter(line -> line.contains(" --json")).toList();
        List<String> commands = Release.list("options.txt").stream().filter(line -> line.endsWith(" --json"))
                .map(line -> line.replace("synod", "$").replace("--json", "")).toList();

        assertThat(commands).hasSizeGreaterThanOrEqualTo(27)
                .allSatisfy(command -> assertThat(listed).as(command).anyMatch(line -> line.startsWith(command)));
    }

    @Test
    void everyReleasedFindingKeepsItsId() throws IOException {
        List<String> present = Stream.of(FindingKind.values()).map(FindingKind::id).toList();

        assertThat(Release.list("finding-ids.txt")).hasSizeGreaterThan(90).isSubsetOf(present);
    }

    @Test
    void aKeyThatMovesOrChangesItsTypeIsNoticed() throws IOException {
        assertThat(keys("{\"a\": [{\"b\": 1}], \"c\": null}")).containsExactly("/a", "/a array", "/a/* object", "/a/*/b", "/a/*/b number",
                "/c");
        assertThat(keys("{\"a\": [{\"b\": \"1\"}], \"b\": 1}")).doesNotContain("/a/*/b number");
    }

    private static Set<String> keys(String json) throws IOException {
        Set<String> keys = new TreeSet<>();
        addKeys("", JSON.readTree(json), keys);
        return keys;
    }

    private static void addKeys(String path, JsonNode node, Set<String> keys) {
        if (!path.isEmpty() && !node.isNull()) {
            keys.add(path + " " + node.getNodeType().toString().toLowerCase(Locale.ROOT));
        }
        if (node.isArray()) {
            node.forEach(element -> addKeys(path + "/*", element, keys));
        }
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            keys.add(path + "/" + field.getKey());
            addKeys(path + "/" + field.getKey(), field.getValue(), keys);
        }
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"ELEVENTH, ReplayJson.java", "TWELFTH, TraceJson.java ProofJson.java ResultJson.java StrengthJson.java"})
    void everyKeyThatAReleasedWriterHasIsStillWrittenByItsModule(Release release, String ownWriters) throws Exception {
        List<String> names = Stream.concat(WRITERS.stream(), Stream.of(ownWriters.split(" "))).toList();
        List<Path> writers = Release.files(release.extract(folder, ":(glob)conformance/*/src/main/java/**"), ".java").stream()
                .filter(file -> names.contains(file.getFileName().toString())).toList();
        assertThat(writers).extracting(file -> file.getFileName().toString()).containsAll(names);
        assertThat(writtenKeys(writers)).hasSizeGreaterThan(100);
        for (Path writer : writers) {
            String module = folder.relativize(writer).getName(1).toString();
            List<Path> sources = new ArrayList<>();
            for (String successor : SUCCESSORS.getOrDefault(module, List.of(module))) {
                sources.addAll(Release.files(Release.PROJECT.resolve("conformance/" + successor + "/src/main/java"), ".java"));
            }
            assertThat(writtenKeys(List.of(writer))).as(writer.getFileName().toString()).isSubsetOf(writtenKeys(sources));
        }
    }

    private static Set<String> writtenKeys(List<Path> sources) throws IOException {
        Set<String> keys = new TreeSet<>();
        for (Path source : sources) {
            WRITTEN_KEY.matcher(Files.readString(source)).results().forEach(key -> keys.add(key.group(1)));
        }
        return keys;
    }
}
