package dev.synod.cli.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.synod.prove.reports.StepStatus;
import dev.synod.prove.reports.StepStatus.Obligation;
import dev.synod.prove.reports.StepStatus.Status;
import dev.synod.spec.editing.Sources;
import dev.synod.spec.finding.Place;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;

/** Edits modules in a folder with a blank in its name. */
class ServerTest {
    static final String COUNTER = """
            ---- MODULE M ----
            EXTENDS Base
            VARIABLE x
            Init == x = 0
            Up == x < Most /\\ x' = x + 1
            Reset == x = Most /\\ x' = 0
            Next == Up \\/ Reset
            Small == x >= 0 /\\ x < 4
            ====
            """;
    static final String BASE = "---- MODULE Base ----\nEXTENDS Naturals\n\\* The largest value.\nMost == 3\n====\n";
    static final String CONFIG = "INIT Init NEXT Next INVARIANT Small\n";
    static final String PROOF = """
            ---- MODULE P ----
            EXTENDS Base
            THEOREM T == Most > 1 /\\ 1 < 2
            <1>1. Most > 1 OBVIOUS
            <1>2. 1 < 2 OBVIOUS
            <1> QED BY <1>1, <1>2
            THEOREM Most > 1 BY T
            ====
            """;

    private Path folder;
    private Path module;
    private Path base;
    private Path config;
    private Path proof;
    private TestEditor editor;

    @BeforeEach
    void start(@TempDir Path temporary) throws Exception {
        folder = Files.createDirectory(temporary.resolve("my specs"));
        module = folder.resolve("M.tla");
        proof = folder.resolve("P.tla");
        base = Files.writeString(folder.resolve("Base.tla"), "\uFEFF" + BASE);
        config = Files.writeString(folder.resolve("M.cfg"), CONFIG);
        editor = new TestEditor(Duration.ofMinutes(5));
    }

    @AfterEach
    void nothingIsWrittenIntoTheProject() throws IOException {
        editor.close();
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("Base.tla", "M.cfg");
    }

    private static String marked(String text, JsonNode located) {
        return text.lines().toList().get(located.at("/range/start/line").asInt())
                .substring(located.at("/range/start/character").asInt(), located.at("/range/end/character").asInt());
    }

    private List<String> marks(Path file, String text, String code) throws Exception {
        editor.type(file, text);
        return editor.diagnostics(file, code).findParents("code").stream().filter(each -> each.get("code").asString().equals(code))
                .map(each -> marked(text, each)).toList();
    }

    @Test
    void errorsHaveTheColumnsOfTheEditor() throws Exception {
        String text = COUNTER.replace("Init == x = 0", "Init ≜\t(* 😀 *) x ∈ Nats ∧ yy").replace("\n", "\r\n");
        assertThat(marks(module, text, "semantic-error")).containsExactly("Nats", "yy");
        assertThat(marks(module, COUNTER.replace("x = 0", "x = 0 THEN"), "syntax-error")).containsExactly("THEN");
        assertThat(marks(module, COUNTER.replace("Base", "Base, Absent"), "semantic-error")).containsExactly("Absent");
        assertThat(marks(module, COUNTER.replace("x = 0", "x = 0 (* open"), "syntax-error")).containsExactly("(*");
        editor.type(module, COUNTER);
        assertThat(marks(config, CONFIG.replace("Small", "Smal"), "undefined-name")).containsExactly("Smal");
        assertThat(marks(config, "INITIAL Init", "syntax-error")).containsExactly("INITIAL");
    }

    @Test
    void anActionOfAnotherModelIsNotUnused() throws Exception {
        editor.type(folder.resolve("MJump.cfg"), CONFIG + "CONSTANT Up <- Jump");
        editor.type(module, COUNTER.replace("Small ==", "Jump == x = 1 /\\ x' = 7\nFall == x = 2 /\\ x' = 0\nSmall =="));
        assertThat(editor.diagnostics(module, "unused-action")).filteredOn(each -> each.get("code").asString().equals("unused-action"))
                .singleElement().asString().contains("Fall");
    }

    @Test
    void anErrorInPlusCalHasItsPlace() throws Exception {
        String text = "---- MODULE P ----\n(* --algorithm P {\nvariable n = 0;\n{ A: n := 1;\n\twhile n { skip } } } *)\n====\n";
        assertThat(marks(proof, text, "syntax-error")).containsExactly("n");
    }

    @Test
    void navigationSurvivesABrokenLine() throws Exception {
        editor.type(module, COUNTER.replace("x = 0", "LET y == (x = "));
        editor.diagnostics(module, "syntax-error");
        assertThat(marked(BASE, editor.ask("definition", module, 4, 11).get(0))).isEqualTo("Most");
        assertThat(editor.ask("hover", module, 4, 11).toString()).contains("Most == 3", "The largest value.");
        assertThat(editor.ask("references", base, 3, 0)).map(found -> found.at("/range/start/line").asInt()).containsExactly(4, 5);
        assertThat(editor.ask("completion", module, 3, 22).findValuesAsString("label")).contains("x", "Most", "Nat", "CHOOSE");
        assertThat(editor.ask("documentSymbol", module, 0, 0).findValuesAsString("name")).contains("x", "Init", "Up", "Small");
    }

    @Test
    void aViolationMarksItsConjunctAndOpensInThePage() throws Exception {
        assertThat(marks(module, COUNTER.replace("x < 4", "x < 2"), "counterexample")).containsExactly("x < 2");
        assertThat(editor.all().get(0).get("relatedInformation").findValuesAsString("message"))
                .containsExactly("1 Initial predicate", "2 Up", "3 Up");
        JsonNode command = editor.ask("codeAction", module, 7, 20).at("/0/command");
        JsonNode opened = editor.command(command.get("command").asString(), command.at("/arguments/0"));
        try (InputStream page = URI.create(opened.required("result").asString()).toURL().openStream()) {
            assertThat(page).asString(StandardCharsets.UTF_8).contains("<html");
        }
        editor.type(module, COUNTER);
        assertThat(editor.command("synod.step", TestEditor.id(module)).toString()).contains("no counterexample");
    }

    @Test
    void aViolationThatTheSpecificationExcludesIsUnknown() throws Exception {
        editor.type(config, "SPECIFICATION Spec INVARIANT Small");
        editor.type(module, COUNTER.replace("x < 4", "x < 2\nSpec == Init /\\ [][Next]_x /\\ [](x < 2)"));
        assertThat(editor.diagnostics(module, "result unknown").findValuesAsString("code")).doesNotContain("counterexample");
    }

    @Test
    void aDeadActionIsMarkedAtItsGuardUnlessAccepted() throws Exception {
        String text = COUNTER.replace("Next ==", "Jump == x > 0 /\\ x > 7 /\\ x' = 1\nNext == Jump \\/");
        assertThat(marks(module, text, "dead-action")).containsExactly("x > 7");
        editor.type(module, text.replace("====", "\\* synod: accept dead-action Jump: for larger models\n===="));
        assertThat(editor.diagnostics(module, ": ok")).hasSize(1);
    }

    /** Splitting this text into lines for each diagnostic would allocate tens of MiB in each second. */
    @Test
    @Tag("sweep")
    void anIdleServerDoesNotBuildItsDiagnosticsAgain() throws Exception {
        String actions = IntStream.range(0, 100).mapToObj(i -> "A" + i + " == x > 7 /\\ x' = 1\n" + "\n".repeat(200))
                .collect(Collectors.joining());
        String next = IntStream.range(0, 100).mapToObj(i -> " A" + i + " \\/").collect(Collectors.joining());
        assertThat(marks(module, COUNTER.replace("Next ==", actions + "Next ==" + next), "dead-action")).hasSize(100);

        long before = allocatedByPublishers();
        Thread.sleep(2_200);

        assertThat(before).isPositive();
        assertThat(allocatedByPublishers() - before).isLessThan(8 << 20);
    }

    private static long allocatedByPublishers() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().contains("lsp-publisher"))
                .mapToLong(thread -> threads.getThreadAllocatedBytes(thread.threadId())).sum();
    }

    @Test
    void aChangeToAnExtendedModuleWithdrawsTheResultAndCancelsTheSearch() throws Exception {
        editor.type(module, COUNTER.replace("x < 4", "x # Most + 1"));
        editor.diagnostics(module, "success, 4 distinct");
        editor.type(base, BASE.replace("3", "2000000000"));
        assertThat(editor.all()).isEmpty();
        editor.type(base, BASE.replace("3", "5"));
        editor.diagnostics(module, "success, 6 distinct");
        editor.tell("textDocument/didClose", Map.of("textDocument", TestEditor.id(base)));
        editor.diagnostics(module, "success, 4 distinct");
        Files.writeString(base, BASE.replace("3", "three"));
        assertThat(editor.diagnostics(module, "in Base.tla")).hasSize(1);
    }

    @Test
    void anEndlessModelOrOneWithSideEffectsIsUndecided() throws Exception {
        try (TestEditor hasty = new TestEditor(Duration.ofMillis(100))) {
            hasty.type(module, COUNTER.replace("x < Most", "TRUE").replace("x < 4", "TRUE"));
            assertThat(hasty.diagnostics(module, "unknown.*time limit").findValuesAsString("severity")).containsExactly("2");
        }
        String written = '"' + folder.resolve("written").toString().replace('\\', '/') + '"';
        for (String effect : List.of("IOExec(<<\"touch\", " + written + ">>).exitValue = 0", "JsonSerialize(" + written + ", <<1>>)",
                "JsonDeserialize(" + written + ") = <<1>>")) {
            editor.type(module, COUNTER.replace("Base", "Base, IOUtils, Json\nASSUME " + effect));
            editor.diagnostics(module, "unknown, the model uses");
        }
    }

    @Test
    void anOverrideInTheLibraryWithdrawsAPass(@TempDir Path library) throws Exception {
        editor.command("tlaplus.tlaps.moduleSearchPaths.updated.lsp", library.toString());
        editor.type(module, COUNTER);
        editor.diagnostics(module, ": ok");
        Files.createFile(Files.createDirectories(library.resolve("tlc2/module")).resolve("Base.class"));
        assertThat(editor.diagnostics(module, "unknown, the library has Java overrides")).hasSize(1);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void anEditThroughALinkWithdrawsAPass(@TempDir Path other) throws Exception {
        editor.type(module, COUNTER);
        editor.diagnostics(module, ": ok");
        editor.type(Files.createSymbolicLink(other.resolve("Base.tla"), base), BASE.replace("3", "5"));
        editor.diagnostics(module, "Small is false");
    }

    @Test
    void aUriMayHaveBrackets() {
        assertThat(Workspace.file(folder.toUri() + "[1]/M.tla")).contains(folder.resolve("[1]/M.tla"));
    }

    @Test
    void referencesIncludeTheAlgorithm() throws Exception {
        editor.type(proof, "---- MODULE P ----\nEXTENDS Base\n(* --algorithm P { variable n = Most; { skip } } *)\nA == Most\n====");
        assertThat(editor.ask("references", proof, 2, 33)).map(found -> found.at("/range/start/line").asInt()).containsExactly(2, 3);
    }

    @Test
    void anUnreadableLibraryIsReported(@TempDir Path other) throws Exception {
        editor.command("tlaplus.tlaps.moduleSearchPaths.updated.lsp", Files.writeString(other.resolve("bad.jar"), "no jar").toString());
        assertThat(marks(module, COUNTER.replace("Base", "Base, Packed"), "limited-check")).containsExactly("M");
    }

    @Test
    void malformedMessagesDoNotEndTheServer() throws Exception {
        for (String body : List.of("{", "[]", "null", "", "[".repeat(100_000), "{\"method\":\"textDocument/didOpen\"}")) {
            editor.send(body);
        }
        for (String header : List.of("Content-Length: many", "Content-Length: -5", "Content-Length: 2147483647", "nonsense")) {
            editor.write(header + "\r\n\r\n{}");
        }
        assertThat(List.of(editor.request("unknown", Map.of()), editor.request("textDocument/hover", Map.of("position", "here")),
                editor.request("textDocument/hover", Map.of()), editor.command("synod.step", 1), editor.command("unknown")))
                .allSatisfy(response -> assertThat(response.required("error").toString()).doesNotContain("\\tat "));
        assertThat(editor.ask("definition", base, 999, -4)).isEmpty();
        editor.type(module, COUNTER);
        editor.diagnostics(module, ": ok");
    }

    @Test
    void requestsOutOfTurnGetTheErrorsOfTheProtocol() throws Exception {
        assertThat(List.of(errorOf("unknown"), errorOf("$/unknown"), errorOf("exit"))).containsOnly(-32601);
        assertThat(errorOf("initialize")).isEqualTo(-32600);
        assertThat(editor.request("shutdown", null).has("error")).isFalse();
        assertThat(List.of(errorOf("unknown"), errorOf("textDocument/hover"), errorOf("shutdown"))).containsOnly(-32600);
        assertThat(new Lifecycle(new Object()).refusal("shutdown").orElseThrow().getCode()).isEqualTo(-32002);
    }

    private int errorOf(String method) throws Exception {
        return editor.request(method, Map.of()).at("/error/code").asInt();
    }

    @Test
    @Tag("sweep")
    void aFailingProofNeverLooksClean() throws Exception {
        statuses(PROOF, "is not proved");
        statuses(PROOF.replace("THEOREM T", "\\* A comment.\nTHEOREM T"), "is not proved");
        assertThat(editor.history(proof)).isNotEmpty().noneMatch(JsonNode::isEmpty);
    }

    @Test
    void waitingAndUnconfirmedStepsAreMarkedForEveryClient() {
        Job job = new Job(Inputs.of(new Sources(folder.resolveSibling("unpacked")), base));
        for (Status status : List.of(Status.PENDING, Status.SEARCHING, Status.UNCONFIRMED)) {
            Obligation leaf = new Obligation(Place.NONE, status, List.of("why"), Optional.empty());
            job.proofs = () -> List.of(StepStatus.of(Place.NONE, List.of(leaf), List.of()));
            assertThat(Diagnostics.of(leaf, job.lines(base))).isPresent();
            assertThat(ProofMessages.markers(job).get(0)).doesNotContainValue("proved");
        }
    }

    private List<String> statuses(String text, String summary) throws Exception {
        editor.type(proof, text);
        editor.diagnostics(proof, summary);
        return editor.proofs("proofStepMarkers", any -> true).get(1).findValuesAsString("status");
    }

    @Test
    @Tag("sweep")
    void stepsHaveMarkersObligationsAndFixes() throws Exception {
        String text = PROOF.replace("<1>1. Most > 1 ", "<1>1.\tMost > 1 ∧ 1 ∈ ℕ\t");
        assertThat(statuses(text, "is not proved")).containsExactly("failed", "failed", "proved", "proved", "omitted");
        JsonNode edit = editor.ask("codeAction", proof, 3, 0).findParent("newText");
        assertThat(marked(text, edit)).isEqualTo("OBVIOUS");
        String fixed = text.replaceFirst("OBVIOUS", edit.get("newText").asString());
        assertThat(statuses(fixed, "is proved")).hasSize(5).containsOnly("proved");
        editor.command("tlaplus.tlaps.currentProofStep.set.lsp", TestEditor.id(proof), Map.of("start", Map.of("line", 4)));
        assertThat(editor.proofs("currentProofStep", any -> true).at("/0/obligations/0/normalized").asString()).contains("1 < 2");
        assertThat(statuses(PROOF.replaceFirst("OBVIOUS", "OMITTED").replace("OBVIOUS", ""), "is not proved"))
                .containsExactly("missing", "omitted", "missing", "proved", "omitted");
        editor.type(base, BASE.replace("3", "0"));
        assertThat(statuses(fixed, "counterexample")).startsWith("failed", "failed");
    }

    @Test
    @Tag("sweep")
    void aFixKeepsTheWrittenTextAndClosingRemovesTheMarkers() throws Exception {
        statuses(PROOF.replaceFirst("OBVIOUS", "BY 1 ∈ ℕ,\n\t1 ≤ 2").replace("\n", "\r\n"), "is not proved");
        assertThat(editor.ask("codeAction", proof, 3, 0).findValuesAsString("newText")).containsExactly("BY 1 ∈ ℕ,\r\n\t1 ≤ 2 DEF Most");
        editor.tell("textDocument/didClose", Map.of("textDocument", TestEditor.id(proof)));
        editor.proofs("proofStepMarkers", markers -> markers.get(1).isEmpty());
    }

    @Test
    @Tag("sweep")
    void contradictoryAssumptionsProveNothing() throws Exception {
        assertThat(statuses("---- MODULE P ----\nCONSTANT c\nASSUME A == c # c\nTHEOREM FALSE BY A\n====", "is not proved"))
                .containsExactly("omitted");
    }

    @Test
    @Tag("sweep")
    void theClauseThatExcludesACounterexampleIsAQuickFix() throws Exception {
        String text = """
                ---- MODULE P ----
                VARIABLES on, was
                Lit == on = TRUE
                Invariant == /\\ was \\in BOOLEAN
                             /\\ Lit
                Spec == on = TRUE /\\ was = TRUE /\\ [][on' = was /\\ was' = on]_<<on, was>>
                THEOREM Spec => []Lit
                ====""";
        assertThat(statuses(text, "is not proved")).containsExactly("failed");
        JsonNode actions = editor.ask("codeAction", proof, 6, 0);
        assertThat(actions.findValuesAsString("title")).containsExactly("Add to the invariant (not proved): was");
        String fixed = text.replace("/\\ was \\in BOOLEAN\n             /\\ Lit", actions.findValue("newText").asString());
        assertThat(statuses(fixed, "is proved")).containsExactly("proved");
    }

    @Test
    @Tag("sweep")
    void anAutomaticProofMarksItsTheorem() throws Exception {
        editor.type(module, COUNTER);
        String text = "---- MODULE P ----\nEXTENDS M\nInvariant == x \\in 0..3\nSpec == Init /\\ [][Next]_x\nTHEOREM Spec => []Small\n====";
        assertThat(statuses(text, "is proved")).containsExactly("proved");
        assertThat(statuses(text.replace("0..3", "0..2"), "is not proved")).containsExactly("failed");
    }
}
