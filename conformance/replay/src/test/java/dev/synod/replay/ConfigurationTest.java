package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.replay.convert.LoggedTrace;
import dev.synod.replay.convert.TlaConverter;
import dev.synod.replay.convert.TlaModule;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.trace.Value;
import dev.synod.trace.reader.Mapping;
import dev.synod.trace.reader.TraceSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a configuration says of the specification is obeyed, refused, or reported as meaningless for a trace. */
class ConfigurationTest {
    private static final String GATE = """
            ---- MODULE Gate ----
            EXTENDS Naturals
            CONSTANT N
            VARIABLE x
            Init == x = 0
            Limit == 100
            Two == 2
            Plus(n) == n + N
            Twice(n) == n + N + N
            Up == x < Limit /\\ x' = Plus(x)
            Next == Up
            Spec == Init /\\ [][Next]_x
            Careful == Up /\\ x' < 5
            Strict == Init /\\ [][Careful]_x
            Then == Careful
            Named == Init /\\ [][Then]_x
            Later == x = 3
            Fair == Strict /\\ WF_x(Careful) /\\ (x = 0 ~> x = 3)
            Bounded == Spec /\\ [](x < 5)
            Secret == Spec /\\ (\\A n \\in {1, 2} : [][x' > n]_x)
            Small == x < 5
            Slow == x' < 5
            Low == x < 4
            OnlyUp == [][x' > x]_x
            OnlyDown == [][x' < x]_x
            ====
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void writeModules() throws IOException {
        Files.writeString(folder.resolve("Gate.tla"), GATE);
        Files.writeString(folder.resolve("map.json"), """
                {"format":"synod-mapping/1","variables":{"x":{"at":"/v","type":"Int"}}}
                """);
        Files.writeString(folder.resolve("log.json"), "{\"v\":3}\n{\"v\":6}\n");
    }

    private SpecConfiguration configuration(String text) throws IOException {
        return SpecConfiguration.read(Files.writeString(folder.resolve("M.cfg"), text));
    }

    private ReplayResult result(String module, String config, String log) throws IOException {
        return result(module, configuration(config), log);
    }

    private ReplayResult result(String module, SpecConfiguration configuration, String log) throws IOException {
        Path file = Files.writeString(folder.resolve("one.json"), log);
        try (Replayer replayer = Replayer.ofModule(folder.resolve(module)).withConfiguration(configuration)) {
            return replayer.replay(file, TraceFormats.of(Mapping.of(folder.resolve("map.json")), configuration.constants()));
        }
    }

    private Verdict gate(String config) throws IOException {
        return result("Gate.tla", "CONSTANT N = 3\n" + config, "{\"v\":3}\n{\"v\":6}\n").verdict();
    }

    @Test
    void whatTheConfigurationNamesIsTheSpecification() throws IOException {
        assertThat(gate("")).isInstanceOf(Verdict.Ok.class);
        assertThat(gate("SPECIFICATION Spec")).isInstanceOf(Verdict.Ok.class);
        assertThat(gate("SPECIFICATION Strict")).isInstanceOfSatisfying(Verdict.Diverged.class,
                d -> assertThat(d.divergence().event().n()).isEqualTo(2));
        assertThat(gate("SPECIFICATION Fair")).isInstanceOf(Verdict.Diverged.class);
        assertThat(gate("INIT Init NEXT Careful")).isInstanceOf(Verdict.Diverged.class);
        assertThat(gate("INIT Later NEXT Up")).isInstanceOfSatisfying(Verdict.Diverged.class,
                d -> assertThat(d.divergence().event().n()).isEqualTo(1));
        assertThat(gate("INIT Init NEXT Up")).isInstanceOf(Verdict.Ok.class);
    }

    @Test
    void emptySectionsAndDeclaredModelValuesAreAccepted() throws IOException {
        Files.writeString(folder.resolve("Doors.tla"), "---- MODULE Doors ----\nEXTENDS Gate\nCONSTANT Door\n====\n");
        String config = "\uFEFFSPECIFICATION Spec\r\nCONSTANTS N = 3 front = front Door = {front}\r\nPROPERTIES\r\n";
        assertThat(result("Doors.tla", config, "{\"v\":3}\n").verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(result("Doors.tla", config + "CONSTANT unused = unused", "{\"v\":3}\n").verdict()).isInstanceOf(Verdict.Ok.class);
        ReplayResult unused = result("Doors.tla", config + "CONSTANT unused = 1", "{\"v\":3}\n");
        assertThat(unused.verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(unused.warnings()).anyMatch(note -> note.contains("the value for unused has no effect"));
    }

    @Test
    void anOperatorMayBeGivenArgumentByArgument() throws IOException {
        Files.writeString(folder.resolve("Hops.tla"), """
                ---- MODULE Hops ----
                EXTENDS Naturals
                CONSTANT Hop(_, _)
                VARIABLE x
                Kind(n) == "none"
                Spec == x = 0 /\\ [][x' = Hop(x, Kind(x))]_x
                ====
                """);
        String config = "CONSTANTS Hop(0, far) = 5 Hop(5, {1, 2}) = 6 Kind(0) = far Kind(5) = {1, 2}";
        assertThat(result("Hops.tla", config, "{\"v\":5}\n{\"v\":6}\n").verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(result("Hops.tla", config, "{\"v\":5}\n{\"v\":7}\n").verdict()).isInstanceOf(Verdict.Diverged.class);
        assertThat(result("Hops.tla", config, "{\"v\":5}\n{\"v\":6}\n{\"v\":6}\n").verdict()).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void aDefinitionTakesThePlaceOfAnother() throws IOException {
        assertThat(gate("CONSTANT Limit <- Two")).isInstanceOfSatisfying(Verdict.Diverged.class,
                d -> assertThat(d.divergence().event().n()).isEqualTo(2));
        assertThat(gate("CONSTANT Limit = 2")).isInstanceOf(Verdict.Diverged.class);
        assertThat(gate("CONSTANT Limit = 4")).isInstanceOf(Verdict.Ok.class);
        assertThat(gate("CONSTANT Plus <- Twice")).isInstanceOfSatisfying(Verdict.Diverged.class,
                d -> assertThat(d.divergence().event().n()).isEqualTo(1));
        assertThat(result("Gate.tla", "CONSTANT N <- Two", "{\"v\":2}\n").verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(result("Gate.tla", "CONSTANT N <- Two", "{\"v\":3}\n").verdict()).isInstanceOf(Verdict.Diverged.class);
    }

    @Test
    void aDefinitionTakesThePlaceOfAnotherInOneModule() throws IOException {
        Files.writeString(folder.resolve("Outer.tla"), """
                ---- MODULE Outer ----
                EXTENDS Gate
                Three == 3
                ====
                """);
        String log = "{\"v\":3}\n{\"v\":6}\n";
        assertThat(result("Outer.tla", "CONSTANT N = 3", log).verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(result("Outer.tla", "CONSTANT N = 3 Limit <- [Gate]Three", log).verdict())
                .isInstanceOf(Verdict.Diverged.class);
        assertThat(result("Outer.tla", "CONSTANT N = 3 Limit <- [Gates]Three", log).verdict())
                .isInstanceOf(Verdict.Malformed.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "CONSTANT N = 3 n = 4 | value for n has no effect | if N is meant",
        "CONSTANT N = 3 Limmit <- Two | Limmit | Limit, Two",
        "CONSTANT N = 3 Limit <- Tow | Tow | Limit, Two",
        "CONSTANT N = 3 Limit <- Twice | which has 1 parameters | Limit, which has 0",
        "CONSTANT N = 3 Limmit = 2 | Limmit | if Limit is meant",
        "SPECIFICATION Spec | no value for the constant N | M.cfg",
        "CONSTANT N = 3 SPECIFICATION Spek | Spek | Spec",
        "CONSTANT N = 3 INIT Init NEXT Naxt | Naxt | Next",
        "CONSTANT N = 3 INIT Init NEXT Plus | Plus | without parameters",
        "CONSTANT N = 3 CONSTRAINT Smal | Smal | Small",
        "CONSTANT N = 3 ACTION_CONSTRAINT Slou | Slou | Slow",
        "CONSTANT N = 3 CONSTRAINT Slow | Slow | state predicate",
        "CONSTANT N = 3 INVARIANT Lou | Lou | not defined",
        "CONSTANT N = 3 SPECIFICATION Bounded | or fairness | would ignore",
        "CONSTANT N = 3 SPECIFICATION Secret | or fairness | would ignore",
    })
    void whatCannotBeObeyedIsRefused(String config, String what, String known) throws IOException {
        assertThat(result("Gate.tla", config, "{\"v\":3}\n").verdict()).isInstanceOfSatisfying(Verdict.Malformed.class,
                m -> assertThat(m.error()).contains(what).contains(known));
    }

    @ParameterizedTest
    @ValueSource(strings = {"INIT Init", "NEXT Next"})
    void halfASpecificationIsRefused(String config) {
        assertThatThrownBy(() -> configuration(config)).isInstanceOf(SpecException.class).hasMessageContaining("Name both");
    }

    /** The specification allows what comes after such a state; the model does not, and TLC would never see it. */
    @Test
    void whatLiesOutsideOfAConstraintIsUndecided() throws IOException {
        assertThat(gate("CONSTRAINT Small")).as("TLC reaches the state outside").isInstanceOf(Verdict.Ok.class);
        Verdict beyond = result("Gate.tla", "CONSTANT N = 3 CONSTRAINT Small", "{\"v\":3}\n{\"v\":6}\n{\"v\":9}\n").verdict();
        assertThat(beyond).isInstanceOfSatisfying(Verdict.Unknown.class,
                u -> assertThat(u.reason()).contains("event 3").contains("CONSTRAINT Small"));
        assertThat(result("Gate.tla", "CONSTANT N = 3 CONSTRAINT Small", "{\"v\":3}\n{\"v\":7}\n").verdict())
                .isInstanceOf(Verdict.Diverged.class);
        assertThat(gate("ACTION_CONSTRAINT Slow")).isInstanceOfSatisfying(Verdict.Unknown.class,
                u -> assertThat(u.reason()).contains("event 2").contains("ACTION_CONSTRAINT Slow"));
        assertThat(result("Gate.tla", "CONSTANT N = 3 ACTION_CONSTRAINT Slow", "{\"v\":3}\n").verdict())
                .isInstanceOf(Verdict.Ok.class);
    }

    @Test
    void whatMustHoldIsJudged() throws IOException {
        assertThat(gate("INVARIANT Small")).isInstanceOfSatisfying(Verdict.Violated.class,
                v -> assertThat(v.violations().get(0).property()).isEqualTo("Small"));
        assertThat(result("Gate.tla", "CONSTANT N = 3 INVARIANT Low", "{\"v\":3}\n").verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(gate("PROPERTY OnlyUp")).isInstanceOf(Verdict.Ok.class);
        assertThat(gate("PROPERTY OnlyDown")).isInstanceOf(Verdict.Violated.class);
    }

    @Test
    void whatMeansNothingToATraceIsReported() throws IOException {
        ReplayResult result = result("Gate.tla", """
                CONSTANT N = 3
                SYMMETRY Sym
                VIEW Seen
                ALIAS Shown
                POSTCONDITION Done
                CHECK_DEADLOCK TRUE
                """, "{\"v\":3}\n");
        assertThat(result.verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(String.join("\n", result.warnings())).contains("SYMMETRY Sym", "VIEW Seen", "ALIAS Shown",
                "POSTCONDITION Done", "CHECK_DEADLOCK TRUE");
    }

    @Test
    void aModelValueMayTakeThePlaceOfADefinitionInOneModule() throws IOException {
        Files.writeString(folder.resolve("Inner.tla"), "---- MODULE Inner ----\nEXTENDS Naturals\nVARIABLE x\n"
                + "None == CHOOSE v : v \\notin Nat\nUp == x = None /\\ x' = 1\n====\n");
        Files.writeString(folder.resolve("Outer.tla"), "---- MODULE Outer ----\nCONSTANT Nil\nVARIABLE x\nI == INSTANCE Inner\n"
                + "Init == x = Nil\nNext == I!Up\n====\n");
        String config = "CONSTANTS Nil = Nil None = [Inner]Nil";
        assertThat(result("Outer.tla", config, "{\"v\":1}\n").verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(result("Outer.tla", config, "{\"v\":2}\n").verdict()).isInstanceOf(Verdict.Diverged.class);
    }

    @Test
    void anyValueOrDefinitionMayTakeThePlaceOfOneInAModule() throws IOException {
        Files.writeString(folder.resolve("Inner.tla"), "---- MODULE Inner ----\nEXTENDS Naturals\nVARIABLE x\n"
                + "None == CHOOSE v : v \\notin Nat\nStep == 1\nStart == x = None\n"
                + "Up == x = None /\\ x' \\in {Step, None}\n====\n");
        Files.writeString(folder.resolve("Outer.tla"), "---- MODULE Outer ----\nVARIABLE x\nI == INSTANCE Inner\n"
                + "Step == 2\nInit == I!Start\nNext == I!Up\n====\n");
        for (String step : List.of("Step = [Inner] 2", "Step <- [Inner] Step")) {
            String config = "CONSTANTS None = [Inner] nil " + step;
            assertThat(result("Outer.tla", config, "{\"v\":2}\n").verdict()).isInstanceOf(Verdict.Ok.class);
            assertThat(result("Outer.tla", config, "{\"v\":1}\n").verdict()).isInstanceOf(Verdict.Diverged.class);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Outer | Limit <- Two        | Limit <- [Gate]Two
            Outer | Limit = 2           | Limit = [Gate] before
            Outer | Plus(0) = 1         | Plus = [Gate] before
            Outer | Limit <- [Mid]Two   | Limit <- [Gate]Two
            Named | Limit = Limit       | Limit = [Gate] before
            Outer | Limit <- [Gate]Two  |
            Outer | Next <- Careful     |
            """)
    void overrideInsideAnInstanceIsAppliedOrRefused(String module, String override, String remedy) throws IOException {
        Map<String, String> bodies = Map.of("Mid", "INSTANCE Gate", "Outer", "INSTANCE Mid",
                "Named", "G == INSTANCE Gate\nInit == G!Init\nNext == G!Next");
        for (String name : bodies.keySet()) {
            Files.writeString(folder.resolve(name + ".tla"),
                    "---- MODULE " + name + " ----\nCONSTANT N\nVARIABLE x\n" + bodies.get(name) + "\n====\n");
        }
        Verdict verdict = result(module + ".tla", "INIT Init NEXT Next CONSTANT N = 3 " + override, "{\"v\":3}\n{\"v\":6}\n").verdict();

        assertThat(verdict).isInstanceOf(remedy == null ? Verdict.Diverged.class : Verdict.Malformed.class);
        assertThat(verdict.toString()).contains(remedy == null ? "" : remedy);
    }

    @Test
    void aModuleMayCallItsPartsAsItLikes() throws IOException {
        Files.writeString(folder.resolve("Two.tla"), """
                ---- MODULE Two ----
                EXTENDS Integers
                VARIABLE x
                NoVal == CHOOSE v : v \\notin Int
                TwoInit == x = 0
                Flip == x' = 1 - x
                Forget == x' = NoVal
                TwoNext == Flip \\/ Forget
                TwoSpec == TwoInit /\\ [][TwoNext]_x
                Flipping == TwoInit /\\ [][Flip]_x
                ====
                """);
        String good = "{\"v\":1}\n";
        String bad = "{\"v\":2}\n";
        for (String config : List.of("INIT TwoInit NEXT TwoNext CONSTANT NoVal = NoVal",
                "SPECIFICATION TwoSpec CONSTANT NoVal = NoVal")) {
            assertThat(result("Two.tla", config, good).verdict()).isInstanceOf(Verdict.Ok.class);
            assertThat(result("Two.tla", config, bad).verdict()).isInstanceOf(Verdict.Diverged.class);
        }
        assertThat(result("Two.tla", "CONSTANT NoVal = NoVal", good).verdict()).isInstanceOfSatisfying(Verdict.Malformed.class,
                m -> assertThat(m.error()).contains("--init and --next").contains("TwoNext"));
        SpecConfiguration named = configuration("CONSTANT NoVal = NoVal").withInit("TwoInit").withNext("TwoNext");
        assertThat(result("Two.tla", named, good).verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(result("Two.tla", named, bad).verdict()).isInstanceOf(Verdict.Diverged.class);
        // The value that is no other, as the log has it.
        Files.writeString(folder.resolve("map.json"), """
                {"format":"synod-mapping/1","null":"NoVal","variables":{"x":{"at":"/v"}}}
                """);
        assertThat(result("Two.tla", named, "{\"v\":null}\n").verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(result("Two.tla", named, "{\"v\":null}\n{\"v\":3}\n").verdict()).isNotInstanceOf(Verdict.Ok.class);
        assertThatThrownBy(() -> configuration("SPECIFICATION TwoSpec").withNext("TwoNext"))
                .isInstanceOf(SpecException.class).hasMessageContaining("TwoSpec");
    }

    @Test
    void aTraceOfOursIsHeldToItToo() throws IOException {
        Path trace = Files.writeString(folder.resolve("t.ndjson"), """
                {"format":"synod-trace/1","spec":"Gate","constants":{"N":3},"observed":[],"shared":["x"],"source":{}}
                {"n":1,"node":"a","state":{"x":3}}
                {"n":2,"node":"a","state":{"x":6}}
                {"end":true,"events":2}
                """);
        for (String config : List.of("SPECIFICATION Strict", "SPECIFICATION Strict CONSTANT N = 3")) {
            SpecConfiguration configuration = configuration(config);
            try (Replayer replayer = Replayer.ofModule(folder.resolve("Gate.tla")).withConfiguration(configuration)) {
                assertThat(replayer.replay(trace, TraceFormats.of(null, configuration.constants())).verdict())
                        .isInstanceOf(Verdict.Diverged.class);
                assertThat(replayer.replay(trace).verdict()).isInstanceOf(Verdict.Diverged.class);
            }
        }
        SpecConfiguration other = configuration("CONSTANT N = 4");
        try (Replayer replayer = Replayer.ofModule(folder.resolve("Gate.tla")).withConfiguration(other)) {
            assertThat(replayer.replay(trace).verdict()).isInstanceOf(Verdict.Malformed.class);
            assertThat(replayer.replay(trace, TraceFormats.of(null, other.constants())).verdict())
                    .isInstanceOf(Verdict.Malformed.class);
        }
    }

    @Test
    void aModuleForStockTlcObeysItToo() throws IOException {
        SpecConfiguration strict = configuration("SPECIFICATION Named CONSTANT N = 3 Limit <- Two INVARIANT Small");
        TraceFormats formats = TraceFormats.of(Mapping.of(folder.resolve("map.json")), strict.constants());
        LoggedTrace trace;
        try (TraceSource source = formats.open(folder.resolve("log.json"))) {
            trace = LoggedTrace.read(source);
        }
        TlaModule written = TlaConverter.of(folder.resolve("Gate.tla"), List.of(), strict).convert("T", List.of(trace));
        assertThat(written.text()).contains("/\\ Then\n").doesNotContain("/\\ Next\n");
        assertThat(written.config()).contains("Limit <- Two");
        assertThat(written.warnings()).anyMatch(w -> w.contains("INVARIANT Small"));
        assertThatThrownBy(() -> TlaConverter.of(folder.resolve("Gate.tla"), List.of(),
                configuration("CONSTANT N = 3 Up <- Careful"))).hasMessageContaining("overrides Up");
        assertThatThrownBy(() -> TlaConverter.of(folder.resolve("Gate.tla"), List.of(), configuration("SPECIFICATION OnlyUp")))
                .hasMessageContaining("OnlyUp is not written as");
    }

    @Test
    void aMixOfTraceAndConfigurationSaysWhatEachConstantIs() throws IOException {
        SpecConfiguration configuration = configuration("CONSTANT N <- Two");
        Path trace = Files.writeString(folder.resolve("t.ndjson"), """
                {"format":"synod-trace/1","spec":"Gate","constants":{"N":3},"observed":[],"shared":["x"],"source":{}}
                {"end":true,"events":0}
                """);
        try (Replayer replayer = Replayer.ofModule(folder.resolve("Gate.tla")).withConfiguration(configuration)) {
            assertThat(replayer.replay(trace).verdict()).isInstanceOfSatisfying(Verdict.Malformed.class,
                    m -> assertThat(m.error()).contains("Two"));
        }
        assertThat(configuration.constants()).isEmpty();
        assertThat(configuration("CONSTANT N = {1, 2}").constants()).containsEntry("N",
                Value.set(List.of(Value.of(1), Value.of(2))));
    }
}
