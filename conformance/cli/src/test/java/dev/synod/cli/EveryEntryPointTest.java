package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.synod.cli.lsp.TestEditor;
import dev.synod.course.refinement.Comparison;
import dev.synod.course.refinement.Example;
import dev.synod.engine.model.ModuleSource;
import dev.synod.files.Json;
import dev.synod.junit.Conforms;
import dev.synod.junit.ModelCheck;
import dev.synod.junit.MutantCheck;
import dev.synod.junit.TraceRecorder;
import dev.synod.junit.model.ModelBasedTest;
import dev.synod.junit.model.ModelDriver;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecFolders;
import dev.synod.spec.checks.RefusedException;
import dev.synod.spec.finding.Checked;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.manifest.ModuleScan;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.source.Folders;
import dev.synod.trace.Value;
import dev.synod.web.step.Session;
import dev.synod.web.step.StepTarget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;

/**
 * Runs every kind of faulty module and configuration through every command and annotation. A cell must name just that finding, and fail
 * if and only if it is an error or a gap, unless its column says why not. {@code EveryGoalTest} has the columns of the goals.
 */
@Tag("core")
class EveryEntryPointTest {
    /** A constant, because annotations name it. */
    private static final String SPECS = "target/entry-points";
    private static final String LIBRARY = "target/entry-points-library";
    private static final String DIR = SPECS + "/gate";
    private static final String MODULE = DIR + "/Gate.tla";
    private static final String CFG = DIR + "/Gate.cfg";
    private static final String TRACE = DIR + "/run.ndjson";
    private static final String NO_PROPERTY = "it reports PROPERTY as not honoured";

    private record Said(boolean passed, String text) {
    }

    /**
     * An entry point.
     *
     * @param exempt  why a row, or all rows of one place, do not apply
     * @param lenient why an error is only a warning
     */
    private record Column(String name, Callable<Said> run, Map<String, String> exempt, Map<String, String> lenient) {
        Column(String name, Callable<Said> run) {
            this(name, run, new HashMap<>(), new HashMap<>());
        }

        Column without(String reason, String... rows) {
            Stream.of(rows).forEach(row -> exempt.put(row, reason));
            return this;
        }

        Column warning(String reason, String... rows) {
            Stream.of(rows).forEach(row -> lenient.put(row, reason));
            return this;
        }

        Column checking() {
            return without("a checker honours everything", "not-honoured")
                    .without("it is a result of the check, which a manifest may expect", "false-assumption")
                    .without("TLC would run the class, so the model is refused", "ignored-file")
                    .warning("a success holds of more behaviours; a violation is undecided", "ignored-conjunct");
        }

        Column proving() {
            return without("a proof has no configuration, and holds for all constants that satisfy the assumptions", "cfg",
                    "missing-constant")
                    .without("contradictory assumptions leave the proof unknown", "false-assumption")
                    .without("what is proved without a conjunct also holds with it", "ignored-conjunct")
                    .without("automatic induction refuses it, and a written proof takes it as it is", "incomplete-subscript")
                    .without("a proof is about the TLA+ definitions", "ignored-file");
        }

        Column ofAlgorithm() {
            return without("an algorithm has no configuration", "cfg");
        }
    }

    private static final List<Column> COLUMNS = List.of(
            command("check " + MODULE + " --rerun").checking(),
            command("check " + MODULE + " --rerun --engine synod").checking(),
            command("mutate " + MODULE + " --threshold 0 --limit 4").without("it honours SYMMETRY, VIEW and ALIAS", "not-honoured"),
            command("replay " + DIR + "/run.txt --spec " + MODULE + " --cfg " + CFG),
            command("linearize " + DIR + "/history.json --spec " + MODULE).without(NO_PROPERTY, "initial-property", "tautology"),
            command("prove " + DIR + "/Gate_proof.tla").proving(),
            command("prove " + DIR + "/Written_proof.tla").proving(),
            command("eval inside " + MODULE)
                    .without("it checks no property", "constant-property", "initial-property", "tautology", "not-honoured"),
            new Column("step", EveryEntryPointTest::step).without(NO_PROPERTY, "initial-property", "tautology"),
            new Column("lsp", EveryEntryPointTest::lsp).without("a checker honours everything", "not-honoured")
                    .warning("a success holds of more behaviours; a violation is undecided", "ignored-conjunct")
                    .without("TLC would run the class, so the model is refused", "ignored-file")
                    .without("opening a file runs no Java override", "override"),
            new Column("explore", () -> withAlgorithm(
                    command("explore chang-roberts --nodes 2 --option identities=1,2 --no-tlc --specs " + SPECS).run())).ofAlgorithm(),
            new Column("audit", EveryEntryPointTest::audit).checking(),
            new Column("grade", EveryEntryPointTest::grade).without("a student hands in no configuration", "cfg")
                    .without("a submission may use only the modules that its lab allows", "library", "override"),
            new Column("@Conforms", () -> junit("conforms", TraceRecorder.class.getName())),
            new Column("@ModelBasedTest", () -> junit("walks", "")),
            new Column("@ModelCheck", () -> junit("checks", "")).checking(),
            new Column("@MutantCheck", () -> withAlgorithm(() -> junit("mutants", ""))).ofAlgorithm()
                    .without("it passes on rejected traces, so no warning qualifies an ok", "parser-warning", "ignored-file",
                            "incomplete-subscript"));

    /** The entry points without a column, by the reason. */
    private static final Map<String, String> OTHERS = Map.of(
            "it loads no specification", "list run worker generate-completion",
            "it gives the answer of a stock tool", "tlc parse translate typeset",
            "it writes files for another entry point, and gives no verdict", "draft convert new",
            "it loads by the code of replay, check or explore", "cluster kv record report bench adopt",
            "it loads by the code of grade", "course watch",
            "it only configures another annotation", "@Runs @Topologies @Blocking @Caller @From @FromSpec @ToSpec @Refuses @Weight");

    @Test
    void everyCommandAndAnnotationHasAColumnOrAReason() throws IOException {
        Set<String> entryPoints = new TreeSet<>(Main.commandLine().getSubcommands().keySet());
        for (String module : List.of("junit", "threads")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Pattern.compile("public @interface (\\w+)").matcher(Files.readString(file)).results()
                            .forEach(found -> entryPoints.add("@" + found.group(1)));
                }
            }
        }
        assertThat(Stream.concat(COLUMNS.stream().map(column -> column.name().split(" ")[0]).distinct(),
                OTHERS.values().stream().flatMap(names -> Stream.of(names.split(" "))))).containsExactlyInAnyOrderElementsOf(entryPoints);
    }

    @Test
    void everyFindingOfLoadingHasARow() throws IOException {
        Set<FindingKind> kinds = EnumSet.range(FindingKind.STALE_TRANSLATION, FindingKind.NOT_HONOURED);
        // It matters only for liveness; StaleSourcesTest has it.
        kinds.remove(FindingKind.LOST_FAIRNESS);
        // It concerns only the configuration of a model check; AcceptancesTest has it.
        kinds.remove(FindingKind.UNCHECKED_TERMINATION);
        // They take the way of ambiguous-name; HiddenTranslationTest has them.
        kinds.removeAll(List.of(FindingKind.IGNORED_TEXT, FindingKind.TRANSLATOR_WARNING));
        // Only the checkers refuse it; BeginnersMistakesTest has it.
        kinds.remove(FindingKind.WRONG_LEVEL);
        // The provers give it in the row "override".
        kinds.remove(FindingKind.UNUSED_JAVA_OVERRIDE);
        kinds.addAll(List.of(FindingKind.UNFALSIFIABLE_INVARIANT, FindingKind.NO_STATE_CHANGE));
        assertThat(Fault.all()).extracting(Fault::id).containsAll(kinds.stream().map(FindingKind::id).toList());
    }

    @TestFactory
    @Tag("sweep")
    Stream<DynamicTest> cells() throws IOException {
        return Fault.all().stream().flatMap(fault -> COLUMNS.stream()
                // Only a model check has the vacuity analysis.
                .filter(column -> !fault.where().equals("vacuity") || column.name().matches("check .*|@ModelCheck|lsp"))
                .filter(column -> !column.exempt().containsKey(fault.id()) && !column.exempt().containsKey(fault.where()))
                .map(column -> dynamicTest(fault.id() + " (" + fault.where() + ") in " + column.name(), () -> check(fault, column))));
    }

    @Tag("sweep")
    @Test
    void theJsonOfReplayAndEvalListsTheErrorsOfLoading() throws IOException {
        for (Fault fault : Fault.all().stream().filter(Fault::error).toList()) {
            fault.write(Path.of(DIR), Path.of(LIBRARY));
            for (String line : List.of("replay " + DIR + "/run.txt --spec " + MODULE + " --cfg " + CFG, "eval inside " + MODULE)) {
                CommandRun run = CommandRun.of((line + " --json").split(" "));
                assertThat(run.status()).as(run.all()).isEqualTo(2);
                assertThat(Json.MAPPER.readTree(run.out()).findPath("findings").findValuesAsString("id")).as(run.all())
                        .containsOnlyOnce(fault.id());
            }
        }
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {"parse " + MODULE, "check " + MODULE + " --rerun", "check " + MODULE + " --rerun --engine synod",
        "replay " + DIR + "/run.txt --spec " + MODULE, "eval inside " + MODULE})
    void allSemanticErrorsAreFindingsWithTheirRanges(String line) throws IOException {
        Fault.all().get(0).write(Path.of(DIR), Path.of(LIBRARY));
        Files.writeString(Path.of(MODULE), """
                ---- MODULE Gate ----
                EXTENDS Steps
                Spec ≜ Init ∧ □[Next]_insde
                Low ==\tinside < Limt
                ====
                """);
        CommandRun run = CommandRun.of((line + " --json").split(" "));
        assertThat(Json.MAPPER.readTree(run.out()).findPath("findings").findParents("id")).as(run.all())
                .filteredOn(found -> found.get("id").asString().equals("semantic-error"))
                .map(found -> found.get("line") + ":" + found.get("column") + "-" + found.get("endColumn"))
                .containsExactly("3:23-27", "4:17-20");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            unlogged-variable      | 'observed':[]                                                   | 'args':{'n':1}
            unlogged-argument      | 'observed':[],'shared':['inside'],'initial':{'inside':0}        | 'state':{'inside':1}
            unlogged-initial-value | 'observed':[],'shared':['inside']                               | 'args':{'n':1},'state':{'inside':1}
            mid-run-start | 'observed':[],'shared':['inside'],'initial':{'inside':5},'start':'mid-run' | 'args':{'n':1},'state':{'inside':6}
            """)
    void eachGapOfATraceHasItsIdInTextAndJson(String id, String header, String event) throws Exception {
        writeCounter();
        Files.writeString(Path.of(TRACE), """
                {'format':'synod-trace/1','spec':'Gate','constants':{},%s}
                {'n':1,'node':'a','action':'Enter',%s}
                {'end':true,'events':1}
                """.formatted(header, event).replace('\'', '"'));
        String line = "replay " + TRACE + " --spec " + MODULE;
        for (Said said : List.of(command(line).run().call(), junit("recorded", TraceRecorder.class.getName()))) {
            assertThat(said.passed()).as(said.text()).isTrue();
            assertThat(idsIn(said.text())).as(said.text()).containsExactly(id);
        }
        JsonNode result = Json.MAPPER.readTree(CommandRun.of((line + " --json").split(" ")).out()).get(0);
        assertThat(result.get("findings").findValuesAsString("id")).containsExactly(id);
        assertThat(result.at("/findings/0/file").asString()).isEqualTo(Path.of(TRACE).toString());
        assertThat(result.at("/findings/0/message")).isEqualTo(result.at("/weaknesses/0"));
    }

    @Test
    void aFindingAboutAnEventHasItsLine() throws Exception {
        writeCounter();
        Files.writeString(Path.of(TRACE), """
                {"format":"synod-trace/1","spec":"Gate","constants":{},"observed":[]}
                {"n":1,"node":"a","action":"Enter","args":{"n":1}}
                {"n":2,"node":"a","act""");
        JsonNode findings = Json.MAPPER.readTree(CommandRun.of("replay", TRACE, "--spec", MODULE, "--json").out()).at("/0/findings");
        assertThat(findings).map(found -> found.get("id").asString() + ":" + found.get("line")).contains("truncated-line:3");
    }

    @Test
    void linearizeHasTheSameFindingsInTextAndJson() throws Exception {
        writeCounter();
        Files.writeString(Path.of(CFG), "INIT Init NEXT Next INVARIANT Sure");
        Files.writeString(Path.of(DIR, "history.json"), """
                {"process":0,"type":"invoke","f":"enter","value":1}
                {"process":0,"type":"ok","f":"enter","value":1}
                {"process":0,"type":"invoke","f":"enter","value":2}
                {"process":0,"type":"fail","f":"enter","value":2}
                {"process":1,"type":"invoke","f":"enter","value":1}
                """);
        String line = "linearize " + DIR + "/history.json --spec " + MODULE;
        List<String> ids = List.of("pending-calls", "skipped-calls", "constant-property");
        assertThat(idsIn(command(line).run().call().text())).containsExactlyInAnyOrderElementsOf(ids);
        JsonNode findings = Json.MAPPER.readTree(CommandRun.of((line + " --json").split(" ")).out()).get("findings");
        assertThat(findings.findValuesAsString("id")).isEqualTo(ids);
        assertThat(findings.findValuesAsString("severity")).containsExactly("note", "note", "error");
    }

    @Tag("sweep")
    @Test
    void aFailedModelHasTheSameExplanationEverywhere() throws Exception {
        Path example = Path.of("src/test/resources/failing-model");
        new Fault("none", false, "module", Map.of()).write(Path.of(DIR), Path.of(LIBRARY));
        Files.copy(example.resolve("Gate.tla"), Path.of(MODULE));
        Files.copy(example.resolve("Gate.cfg"), Path.of(CFG));
        List<String> explanation = Files.readAllLines(example.resolve("explanation.txt"));

        CommandRun run = CommandRun.of("check", MODULE, "--engine", "synod", "--json", "--junit-dir", DIR);
        JsonNode json = Json.MAPPER.readTree(run.out()).at("/models/0");
        assertThat(json.get("findings").findValuesAsString("id")).containsSubsequence("property-comment", "cause");
        assertThat(json.at("/behaviour/1/location").asString()).isEqualTo("Gate.tla:5:17");
        assertThat(Files.readString(Path.of(DIR, "TEST-synod.gate.xml")).replace("&lt;", "<")).containsSubsequence(explanation);
        String wholeValue = json.at("/behaviour/1/variables/inside").asString();
        assertThat(CommandRun.of("check", MODULE, "--engine", "synod", "--verbose").out()).contains("inside = " + wholeValue);

        List<Column> checking = COLUMNS.stream().filter(column -> column.name().matches("check .*|audit|@ModelCheck")).toList();
        assertThat(checking).hasSize(4);
        for (Column column : checking) {
            assertThat(column.run().call().text()).as(column.name()).containsSubsequence(explanation).doesNotContain(wholeValue);
        }
    }

    private static void writeCounter() throws IOException {
        new Fault("none", false, "module", Map.of("Gate.tla", """
                EXTENDS Naturals
                VARIABLE inside
                Init == inside = 0
                Enter(n) == inside' = inside + n
                Next == \\E n \\in 1..2 : Enter(n)
                Sure == 1 < 2
                """)).write(Path.of(DIR), Path.of(LIBRARY));
    }

    private static Stream<String> idsIn(String text) {
        return Stream.of(FindingKind.values()).map(FindingKind::id).filter(id -> text.contains("[" + id + "]"));
    }

    private static void check(Fault fault, Column column) throws Exception {
        fault.write(Path.of(DIR), Path.of(LIBRARY));
        Said said;
        try {
            said = column.run().call();
        } catch (SpecException | RefusedException | ResolutionException e) {
            said = new Said(false, e.getMessage());
        }
        String expected = fault.where().equals("override") && column.name().startsWith("prove") ? "unused-java-override" : fault.id();
        String cell = fault.id() + " (" + fault.where() + ") in " + column.name() + ":\n" + said.text();
        // A written run has no initial state, and without a translation its names are unknown.
        String implied = fault.id().equals("untranslated-algorithm") ? "semantic-error" : "unlogged-initial-value";
        // The editor also marks the translator's error in the algorithm.
        boolean marked = fault.id().equals("untranslated-algorithm") && column.name().equals("lsp");
        boolean isGap = column.name().matches("check .*|@ModelCheck|lsp|audit") && isGap(fault, Checked.MODELS)
                || column.name().matches("replay .*|linearize .*|@Conforms|@ModelBasedTest") && isGap(fault, Checked.TRACES);
        // The editor's mark for an unknown verdict has an id of its own.
        List<String> ids = isGap && column.name().equals("lsp") ? List.of(expected, "limited-check") : List.of(expected);
        assertThat(idsIn(cell).filter(id -> !id.equals(implied) && !(marked && id.equals("syntax-error")))).as(cell)
                .containsExactlyElementsOf(expected.equals("none") ? List.of() : ids);
        // The audit also runs the proof, and automatic induction refuses what a model check only warns of.
        boolean refusedByProof = column.name().equals("audit") && fault.id().equals("incomplete-subscript");
        assertThat(said.passed()).as(cell)
                .isEqualTo(!refusedByProof && !isGap && (!fault.error() || column.lenient().containsKey(fault.id())));
    }

    private static boolean isGap(Fault fault, Checked checked) {
        boolean evident = fault.id().equals("constant-property");
        return !fault.error()
                && Stream.of(FindingKind.values()).anyMatch(kind -> kind.id().equals(fault.id()) && kind.effect(checked, evident).isGap());
    }

    private static Column command(String line) {
        return new Column(line, () -> {
            CommandRun run = CommandRun.of((line + " --library " + LIBRARY).split(" "));
            return new Said(run.status() == 0, run.all());
        });
    }

    /** The command serves this session until it is stopped. */
    private static Said step() {
        Session session = new Session(StepTarget.of(MODULE, new StepTarget.Options(null, null, null,
                new SpecFolders(List.of(Path.of(SPECS))), List.of(), List.of(Path.of(LIBRARY)), null, Map.of(), null)));
        return new Said(true, session.execute(JsonNodeFactory.instance.objectNode().put("command", "view")).at("/view/notes").toString());
    }

    private static Said lsp() throws Exception {
        Path module = Path.of(MODULE).toAbsolutePath();
        try (TestEditor editor = new TestEditor(Duration.ofSeconds(30), Path.of(LIBRARY))) {
            editor.type(module, Files.readString(module));
            editor.diagnostics(module, ": ok|algorithm passes|result unknown|\"severity\":1");
            Map<Boolean, List<JsonNode>> byPass = editor.all().stream()
                    .filter(found -> !found.get("message").asString().contains("but the build fails until"))
                    .collect(Collectors.partitioningBy(found -> found.get("message").asString().startsWith("gate/Gate: ok")));
            return new Said(!byPass.get(true).isEmpty(), byPass.get(false).stream()
                    .map(found -> found.get("message") + " [" + found.get("code").asString() + "]").collect(Collectors.joining("\n")));
        }
    }

    @Tag("sweep")
    @Test
    void theLanguageServerRunsNoOverride() throws Exception {
        Fault.all().stream().filter(fault -> fault.where().equals("override")).findFirst().orElseThrow()
                .write(Path.of(DIR), Path.of(LIBRARY));
        Said said = lsp();
        assertThat(said.passed()).as(said.text()).isFalse();
        assertThat(said.text()).contains("Lent.class is ignored");
    }

    /** The command runs this comparison in a process of its own. */
    private static Said grade() {
        Comparison.Outcome outcome = new Comparison(ModuleSource.of(Path.of(MODULE), List.of()),
                new Example("example", Map.of(), List.of(Map.of("inside", Value.of(0))))).example();
        return new Said(outcome.right(), outcome.story().toString());
    }

    private static Said audit() throws Exception {
        Files.writeString(Path.of(DIR, "manifest.json"), """
                {"sources": [], "authors": [], "tags": [], "modules": [{"path": "gate/Gate.tla", "features": [], "models": [
                  {"path": "gate/Gate.cfg", "runtime": "00:00:01", "mode": "exhaustive search", "result": "success"}]}]}""");
        Files.writeString(Path.of(DIR, "siblings.json"), Pattern.compile("(?:INVARIANT|PROPERTY) (\\w+)")
                .matcher(Files.readString(Path.of(CFG))).results().map(named -> "\"" + named.group(1) + "\": \"It is the row's fault\"")
                .collect(Collectors.joining(", ", "{\"siblings\": [], \"unviolated\": {", "}}")));
        return command("audit gate --specs " + SPECS).run().call();
    }

    /** Gives a bundled specification the row's module Extra, and the end of its formula Spec. */
    private static Said withAlgorithm(Callable<Said> run) throws Exception {
        Path bundled = Path.of("../../specs/election/chang-roberts/ChangRoberts.tla");
        String subscript = Files.readString(Path.of(MODULE)).replaceAll("(?s).*]_|\\s*====.*", "").replace("(inside < 2)", "(vars # <<>>)")
                .replace("inside", "vars").replace("One", "<<>>");
        for (Path file : ModuleScan.files(bundled, List.of())) {
            String text = Files.readString(file);
            Files.writeString(Path.of(DIR).resolve(file.getFileName()), !file.endsWith(bundled.getFileName()) ? text
                    : text.replaceFirst("(?m)^EXTENDS ", "EXTENDS Extra, ").replace("[][Next]_vars", "[][Next]_" + subscript));
        }
        Path folder = Files.move(Path.of(DIR), Path.of(SPECS, "chang-roberts"));
        try {
            return run.call();
        } finally {
            Folders.delete(folder);
        }
    }

    private static Said junit(String method, String parameters) {
        PrintStream before = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                    .selectors(DiscoverySelectors.selectMethod(Annotated.class, method, parameters)).build(), listener);
        } finally {
            System.setOut(before);
        }
        List<String> failures = listener.getSummary().getFailures().stream().map(failure -> failure.getException().toString()).toList();
        return new Said(failures.isEmpty() && listener.getSummary().getTestsSucceededCount() > 0,
                printed.toString(StandardCharsets.UTF_8) + failures);
    }

    static class Annotated {
        @Test
        @Conforms(module = MODULE, cfg = CFG, unseen = "*", library = LIBRARY)
        void conforms(TraceRecorder recorder) throws IOException {
            Files.write(recorder.file(), new Example("run", Map.of(),
                    List.of(Map.of("inside", Value.of(0)), Map.of("inside", Value.of(1)))).written("Gate"));
        }

        @Test
        @Conforms(module = MODULE)
        void recorded(TraceRecorder recorder) throws IOException {
            Files.write(recorder.file(), Files.readAllBytes(Path.of(TRACE)));
        }

        @ModelBasedTest(spec = MODULE, driver = Gate.class, walks = 3, library = LIBRARY)
        void walks() {
        }

        @ModelCheck(value = MODULE, engine = "synod", library = LIBRARY)
        void checks() {
        }

        @MutantCheck(value = "chang-roberts", specs = SPECS, library = LIBRARY)
        void mutants() {
        }
    }

    static class Gate implements ModelDriver {
        private int inside;

        synchronized void enter() {
            inside++;
        }

        void leave() {
            inside--;
        }

        @Override
        public Map<String, ?> state() {
            return Map.of("inside", inside);
        }
    }
}
