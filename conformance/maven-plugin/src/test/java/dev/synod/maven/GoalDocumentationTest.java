package dev.synod.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.plugin.descriptor.MojoDescriptor;
import org.apache.maven.plugin.descriptor.Parameter;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugin.descriptor.PluginDescriptorBuilder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks {@code synod:help}, the goal pages and the manual against the plugin descriptor. */
class GoalDocumentationTest {

    private static final Path ROOT = Path.of("..", "..");
    private static final Path MANUAL = Path.of("..", "docs");
    private static final Pattern QUOTED = Pattern.compile("`([\\w.]+)`");
    private static final Pattern CALL = Pattern.compile("mvn synod:([a-z]+)([^`\\n]*)");
    private static final Pattern PROPERTY = Pattern.compile("-D(synod\\.[\\w.]*\\w|tla2tools\\.jar)");
    private static final Pattern NAMED = Pattern.compile("(?<![\\w.])synod:([a-z]+)");
    /** How a description says what an optional parameter without a default means. */
    private static final Pattern WITHOUT = Pattern.compile("(?i)if (?:it is )?not set");

    private static PluginDescriptor plugin;

    @BeforeAll
    static void read() throws Exception {
        try (Reader in = Files.newBufferedReader(Path.of("target", "classes", "META-INF", "maven", "plugin.xml"))) {
            plugin = new PluginDescriptorBuilder().build(in);
        }
    }

    @Test
    void everyParameterIsDescribedAndCanBeSetOnTheCommandLine() {
        TreeSet<String> faults = new TreeSet<>();
        for (MojoDescriptor goal : plugin.getMojos()) {
            check(faults, goal.getGoal(), goal.getDescription() != null && !goal.getDescription().isBlank(),
                    "no description");
            List<Parameter> parameters = goal.getParameters();
            for (Parameter parameter : parameters) {
                if (parameter.isEditable()) {
                    check(goal, parameter, faults);
                }
            }
        }
        assertThat(faults).isEmpty();
    }

    private static void check(MojoDescriptor goal, Parameter parameter, TreeSet<String> faults) {
        String name = goal.getGoal() + "." + parameter.getName();
        String description = parameter.getDescription() == null ? "" : parameter.getDescription();
        var setting = goal.getMojoConfiguration().getChild(parameter.getName(), false);
        boolean hasProperty = setting != null && setting.getValue("").startsWith("${");
        boolean hasDefault = setting != null && setting.getAttribute("default-value") != null;
        check(faults, name, !description.isBlank(), "no description");
        check(faults, name, hasProperty || parameter.getType().equals("java.util.List"), "no property");
        check(faults, name, hasDefault || parameter.isRequired() || WITHOUT.matcher(description).find()
                || goal.getGoal().equals("help"), "neither a default nor a word on what happens if it is not set");
    }

    private static void check(TreeSet<String> faults, String name, boolean good, String fault) {
        if (!good) {
            faults.add(name + ": " + fault);
        }
    }

    @Test
    void pagesNameOnlyGoalsThatExist() throws Exception {
        for (Path page : pages()) {
            assertThat(unknownGoals(Files.readString(page))).as(page.toString()).isEmpty();
        }
    }

    /** A property that no goal reads would be ignored silently. */
    @Test
    void pagesGiveGoalsOnlyPropertiesThatTheyRead() throws Exception {
        for (Path page : pages()) {
            assertThat(unknownProperties(Files.readString(page))).as(page.toString()).isEmpty();
        }
        TreeSet<String> all = new TreeSet<>();
        plugin.getMojos().forEach(goal -> all.addAll(properties(goal)));
        for (Path page : List.of(ROOT.resolve("README.md"), MANUAL.resolve("model-checking.md"), MANUAL.resolve("engine.md"),
                MANUAL.resolve("long-runs.md"), MANUAL.resolve("maven.md"))) {
            assertThat(all).as(page.toString()).containsAll(found(PROPERTY, Files.readString(page)));
        }
    }

    @Test
    void aMisspeltGoalOrPropertyIsFound() {
        assertThat(unknownGoals("`mvn synod:check`, `mvn synod:chek`, `dev.synod:synod-trace`")).containsExactly("chek");
        assertThat(unknownProperties("    mvn synod:check -Dsynod.model=A -Dsynod.modle=B\n`mvn synod:parse -Dsynod.trace=t`"))
                .containsExactly("check: synod.modle", "parse: synod.trace");
    }

    @Test
    void theManualListsEveryGoal() throws Exception {
        TreeSet<String> goals = new TreeSet<>(plugin.getMojos().stream().map(MojoDescriptor::getGoal).toList());
        goals.remove("help");
        assertThat(column("commands.md", "| Task |")).isEqualTo(goals);
    }

    @Test
    void theManualListsEveryParameterOfTheReplay() throws Exception {
        TreeSet<String> listed = column("replay.md", "| Purpose |");
        listed.removeIf(name -> !name.startsWith("synod."));
        assertThat(listed).isEqualTo(properties(plugin.getMojo("replay")));
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> manual = Files.list(MANUAL)) {
            return Stream.concat(Stream.of("README.md", "CONTRIBUTING.md", "CHANGELOG.md").map(ROOT::resolve),
                    manual.filter(file -> file.toString().endsWith(".md"))).toList();
        }
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(result -> result.group(1)).toList();
    }

    private static List<String> unknownGoals(String text) {
        return found(NAMED, text).stream().filter(goal -> plugin.getMojo(goal) == null).toList();
    }

    private static List<String> unknownProperties(String text) {
        return CALL.matcher(text).results().filter(call -> plugin.getMojo(call.group(1)) != null)
                .flatMap(call -> found(PROPERTY, call.group(2)).stream()
                        .filter(name -> !properties(plugin.getMojo(call.group(1))).contains(name)).map(name -> call.group(1) + ": " + name))
                .toList();
    }

    private static TreeSet<String> properties(MojoDescriptor goal) {
        TreeSet<String> properties = new TreeSet<>();
        goal.getParameters().stream().filter(Parameter::isEditable)
                .map(parameter -> goal.getMojoConfiguration().getChild(parameter.getName(), false))
                .filter(setting -> setting != null && setting.getValue("").startsWith("${"))
                .forEach(setting -> properties.add(setting.getValue("").replaceAll("[${}]", "")));
        return properties;
    }

    /** Returns the quoted names in the Maven column of a table of front ends. */
    private static TreeSet<String> column(String page, String heading) throws IOException {
        TreeSet<String> names = new TreeSet<>();
        Files.readAllLines(MANUAL.resolve(page)).stream().dropWhile(line -> !line.startsWith(heading))
                .takeWhile(line -> line.startsWith("|")).forEach(line -> names.addAll(found(QUOTED, line.split("\\|")[3])));
        return names;
    }
}
