package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.Replayer;
import dev.synod.replay.TraceFormats;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.PropertyChoice;
import dev.synod.replay.source.SpecFolders;
import dev.synod.trace.reader.TraceSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A check with a gap does not pass, and passes once the acceptance that it prints is pasted. */
@NullMarked
@Tag("sweep")
class AcceptancesTest {
    private static final long SEED = Long.getLong("synod.seed", 1);
    private static final String HEADER = "{'format':'synod-trace/1','spec':'M','constants':{},'observed':[],'shared':[]}";
    private static final String LOCK = """
            VARIABLES held, a, b
            Init == held = FALSE /\\ a = 0 /\\ b = 0
            Take == ~held /\\ held' = TRUE /\\ UNCHANGED <<a, b>>
            Give == held /\\ held' = FALSE /\\ UNCHANGED <<a, b>>
            Next == Take \\/ Give
            Free == ~held
            Stays == [](held => []held)
            Taken == <>held
            Unrelated == [][held' = held]_a
            Partly == [](a = 0) /\\ ~<>held
            Both == Free /\\ [](a = 0)
            Framed == Free /\\ [][a' = a]_a
            Frozen == [][held' = held]_<<1>>
            Unprimed == [][held = held]_held
            Fixed == 1 < 2
            """;

    @TempDir
    Path folder;

    private Path write(String name, String text) throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "");
        return Files.writeString(folder.resolve(name), text);
    }

    private Path module(String body) throws IOException {
        return write("M.tla", "---- MODULE M ----\nEXTENDS Naturals, TLC\n" + body + "\n====\n");
    }

    private void model(String step, String formula, String config) throws IOException {
        module("""
                VARIABLES x, r
                Next == x < 3 /\\ x' = x + 1 /\\ %s
                Init == x = 0 /\\ r = [state |-> "idle"]
                Spec == Init /\\ [][Next]_<<x, r>> /\\ WF_x(Next)
                Unfair == Init /\\ [][Next]_<<x, r>>
                Small == x < 4
                Low == x < 2
                F == %s
                """.formatted(step, formula));
        write("M.cfg", "CHECK_DEADLOCK FALSE " + config + "\n");
    }

    private CommandRun check(String... options) {
        List<Object> arguments = new ArrayList<>(List.of("check", folder, "--engine", "synod"));
        arguments.addAll(List.of(options));
        return CommandRun.of(arguments);
    }

    private static String printed(String form, String output) {
        Matcher acceptance = Pattern.compile(form).matcher(output);
        assertThat(acceptance.find()).as(output).isTrue();
        return acceptance.group(1).replace("REASON", "it is meant");
    }

    private static String comment(String id, String output) {
        return printed("(\\\\\\* synod: accept " + id + " .*: REASON)", output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        initial-property ; false ; r' = r ; x < 2 ; SPECIFICATION Spec PROPERTY F
        except-outside-domain ; false ; r' = [r EXCEPT !.stat = "busy"] ; x < 4 ; SPECIFICATION Spec INVARIANT F
        changed-and-unchanged ; false ; r' = r /\\ (x = 0 \\/ UNCHANGED x) ; x < 2 ; SPECIFICATION Spec INVARIANT F
        vacuous-condition ; false ; r' = r ; r.state = "Idle" => x = 0 ; SPECIFICATION Spec INVARIANT F
        initial-property ; false ; r' = r ; x < 2 /\\ []Small ; SPECIFICATION Spec PROPERTY F
        vacuous-condition ; false ; r' = r ; x = 3 ~> r.state # "idel" ; SPECIFICATION Spec PROPERTY F
        vacuous-condition ; false ; r' = r ; []<>(r.state # "Idle") ; SPECIFICATION Spec PROPERTY F
        vacuous-condition ; false ; r' = r ; [][x' < x]_<<1, 2>> ; SPECIFICATION Spec PROPERTY F
        absent-value ; false ; r' = r ; ~({r.state} \\subseteq {"idel"}) ; SPECIFICATION Spec INVARIANT F
        absent-value ; false ; r' = r ; {r.state} \\cap {"idel"} = {} ; SPECIFICATION Spec INVARIANT F
        absent-value ; false ; r' = r ; r # [key \\in {"state"} |-> "idel"] ; SPECIFICATION Spec INVARIANT F
        absent-value ; false ; r' = r ; x < 2 \\/ r.state = "idel" ; SPECIFICATION Spec INVARIANT Small CONSTRAINT F
        absent-value ; false ; r' = r ; r.state # "idel" \\/ r.state = "idel" ; SPECIFICATION Spec INVARIANT Small CONSTRAINT F
        absent-value ; false ; r' = r ; r # ("state" :> "idel") ; SPECIFICATION Spec INVARIANT F
        dead-branch ; false ; (r' = r \\/ (r.state = "idel" /\\ r' = [state |-> "busy"])) ; x < 4 ; SPECIFICATION Spec INVARIANT F
        initial-property ; false ; r' = r ; Low /\\ [][x' > x]_x ; SPECIFICATION Spec PROPERTY F
        constant-property ; false ; r' = r ; \\A p \\in 1..2 : p < 3 ; SPECIFICATION Spec INVARIANT F
        tautology ; false ; r' = r ; Small ; SPECIFICATION Spec PROPERTY Spec
        changed-and-unchanged ; false ; r' = r ; Init /\\ [][Next \\/ (UNCHANGED x /\\ Next)]_<<x, r>> ; SPECIFICATION F INVARIANT Small
        vacuous-condition ; false ; r' = r ; x = 2 => <>(x = 9) ; SPECIFICATION Spec PROPERTY F
        vacuous-condition ; false ; r' = r ; [][x <= x]_x ; SPECIFICATION Spec PROPERTY F
        vacuous-condition ; false ; r' = r ; \\A a, b \\in 0..3 : x \\in {a, b} => a = a ; SPECIFICATION Spec INVARIANT F
        vacuous-condition ; false ; r' = r ; r.state = "waiting" => x = 0 ; SPECIFICATION Spec INVARIANT F
        vacuous-condition ; false ; r' = r ; r = [stat |-> "idle"] => x = 0 ; SPECIFICATION Spec INVARIANT F
        empty-domain ; false ; r' = r ; \\A s \\in {t \\in {r.state} : t = "Idle"} : x = 0 ; SPECIFICATION Spec INVARIANT F
        incomplete-subscript ; false ; r' = r ; [][r' = r => x' = x]_r ; SPECIFICATION Spec PROPERTY F
        incomplete-subscript ; false ; r' = r ; Init /\\ [][Next]_x ; SPECIFICATION F INVARIANT Small
        liveness-under-constraint ; true ; r' = r ; <>(x = 0) ; SPECIFICATION Unfair PROPERTY F CONSTRAINT Low
        """)
    void aModelIsUnknownUntilItsGapIsAccepted(String id, boolean limited, String step, String formula, String config)
            throws IOException {
        model(step, formula, config);
        CommandRun withoutWarnings = check("--no-vacuity");
        assertThat(withoutWarnings.ending(3)).contains(id);
        assertThat(withoutWarnings.all()).doesNotContain("M: ok");
        String acceptance = comment(id, check().ending(3));
        assertThat(check().status()).as("from the cache").isEqualTo(3);

        write("M.cfg", "CHECK_DEADLOCK FALSE " + config + "\n" + acceptance);
        assertThat(check().ending(0).contains("ok, limited")).isEqualTo(limited);
        assertThat(check("--no-vacuity").ending(0).contains("ok, limited")).isEqualTo(limited);
    }

    /** A string that only widens what the property allows can make it fail, but never pass. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        r \\in [state : {"idle", "idled"}] ; INVARIANT F
        {r} \\subseteq [state : {"idle", "idled"}] ; INVARIANT F
        Assert(x < 4, "Idle") ; INVARIANT F
        x = 0 /\\ [][x' > x]_x ; PROPERTY F
        Init /\\ [][x' > x]_x ; PROPERTY F
        x = 0 => <>(x = 3) ; PROPERTY F
        x = 7 => <>(x = 3) ; PROPERTY F
        r.state = "off" => x = 0 Off == r.state' = "off" ; INVARIANT F
        [][x' > x => r' = r]_x ; PROPERTY F
        r.state # "corrupt" ; INVARIANT F
        TRUE ; INVARIANT F
        x = x ; INVARIANT F
        """)
    void aFormulaThatOnlyLooksLikeASlipPasses(String formula, String config) throws IOException {
        model("r' = r", formula, "SPECIFICATION Spec " + config);
        check().ending(0);
    }

    @Test
    void unchangedMaySelectTheCaseInWhichAnActionKeepsAValue() throws IOException {
        model("UNCHANGED r /\\ r' = IF x < 2 THEN r ELSE [state |-> \"busy\"]", "x < 4", "SPECIFICATION Spec INVARIANT F");
        check().ending(0);
    }

    @Test
    void aStringThatIsWrittenOnceInASharedDefinitionIsNoSlip() throws IOException {
        module("""
                VARIABLE sent
                Vote(n) == [type |-> "Votes", votes |-> n]
                Init == sent = {}
                Next == sent' = sent \\cup {Vote(1)} \\/ (Vote(2) \\in sent /\\ sent' = {})
                Typed == sent \\ {Vote(1)} = {}
                """);
        write("M.cfg", "INIT Init NEXT Next INVARIANT Typed");
        assertThat(check().ending(0)).contains("dead-branch");
    }

    @Test
    void aStringThatAnotherConfigurationMayGiveAConstantIsNoSlip() throws IOException {
        module("""
                CONSTANT Mode
                VARIABLE x
                Init == x = 0
                Next == x' = 1 - x /\\ Mode = "mode1"
                Safe == x < 2 /\\ (Mode = "mode2" => x = 0)
                """);
        write("M.cfg", "CONSTANT Mode = \"mode1\" INIT Init NEXT Next INVARIANT Safe");
        assertThat(check().ending(0)).doesNotContain("meant?");
    }

    @Test
    void terminationThatThePlusCalOptionsAskForIsCheckedOrAccepted() throws IOException {
        write("M.tla", """
                ---- MODULE M ----
                (* PlusCal options (-termination) *)
                (* --algorithm M { variable on = FALSE; { flip: while (TRUE) { on := ~on } } } *)
                ====""");
        write("M.cfg", "SPECIFICATION Spec");
        String acceptance = comment("unchecked-termination", check().ending(3));
        assertThat(check().status()).as("from the cache").isEqualTo(3);

        write("M.cfg", "SPECIFICATION Spec\n" + acceptance);
        assertThat(check().ending(0)).contains("ok, limited");
    }

    @Test
    void anAlgorithmThatCannotBeTranslatedIsNotPassedOver() throws IOException {
        module("(* --algorithm M { variable x = 0; { only: x := 1; x := 2; assert x = 0 } } *)\nASSUME TRUE");
        write("M.cfg", "");
        write("M.cfg", comment("untranslated-algorithm", check().ending(3)));
        assertThat(check().ending(0)).contains("ok, limited");
    }

    @Test
    void aTruthValueInLowerCaseIsASlipUnlessAConstantHasItsName() throws IOException {
        String body = "VARIABLE x\nInit == x = 0\nNext == x' = IF Faulty = TRUE THEN 9 ELSE 1\nLow == x < 2";
        module("CONSTANT Faulty\n" + body);
        write("M.cfg", "CONSTANT Faulty = true INIT Init NEXT Next INVARIANT Low");
        assertThat(check().ending(3)).contains("Write TRUE", "accept misspelt-value Faulty: REASON");
        write("M.cfg", "CONSTANT Faulty = {true} INIT Init NEXT Next INVARIANT Low");
        module("CONSTANT Faulty\n" + body.replace("Faulty = TRUE", "TRUE \\in Faulty"));
        assertThat(check().ending(3)).contains("[misspelt-value]");

        module("CONSTANTS Faulty, true\n" + body);
        write("M.cfg", "CONSTANTS Faulty = true true = true INIT Init NEXT Next INVARIANT Low");
        check().ending(0);
    }

    @Test
    void aViolationFailsAlthoughTheManifestKnowsNoResult() throws IOException {
        write("manifest.json", ("{'sources':[],'authors':[],'tags':[],'modules':[{'path':'M.tla','features':[],'models':["
                + "{'path':'M.cfg','runtime':'00:00:01','mode':'exhaustive search','result':'unknown'}]}]}").replace('\'', '"'));
        model("r' = r", "x < 4", "SPECIFICATION Spec INVARIANT F");
        check().ending(0);
        model("r' = r", "x < 2", "SPECIFICATION Spec INVARIANT F");
        assertThat(check().ending(1)).contains("the manifest's result is \"unknown\"");
    }

    @Test
    void aMisspeltStringIsFoundInAModelThatTheAnalysisCannotSearch() throws IOException {
        write("start.json", "{\"n\": 0}");
        write("M.cfg", "INIT Init NEXT Next INVARIANT Safe");
        write("M.tla", """
                ---- MODULE M ----
                EXTENDS Naturals, Json
                VARIABLES n, state
                Init == n = JsonDeserialize("start.json").n /\\ state = "idle"
                Next == n' = 1 /\\ state' = "critical"
                Safe == state = "critcal" => n = 0
                ====
                """);
        assertThat(check().ending(3)).contains("[vacuity-undecided]", "(is \"critical\" meant?)");
    }

    @Test
    void theGapsThatNeedNoSearchStayWithoutTheVacuityWarnings() throws IOException {
        write("Inner.tla", "---- MODULE Inner ----\nCONSTANT N\nASSUME N = 1\nBound == N\n====");
        model("r' = RandomElement({r})", "x < 4\nI == INSTANCE Inner WITH N <- 9\nG == x < I!Bound",
                "SPECIFICATION Spec INVARIANT G");
        assertThat(check("--no-vacuity").ending(3)).contains("[random-value]", "[false-instance-assumption]");
    }

    @Test
    void aFairStepOutsideNextStaysWithoutTheVacuityWarnings() throws IOException {
        model("r' = r", "Spec /\\ WF_x(x = 1 /\\ x' = 0 /\\ r' = r)\nG == <>(x = 3)", "SPECIFICATION F PROPERTY G");
        assertThat(check("--no-vacuity").ending(3)).contains("[fairness-outside-next]");
    }

    @Test
    void aPassWithoutTheSecondOpinionThatWasAskedForIsUnknown() throws IOException {
        String config = "SPECIFICATION Spec INVARIANT F\n";
        model("r' = r", "x < 4", config);
        model("r' = r", "x < 4", config + comment("no-second-opinion", check("--second-opinion").ending(3)));
        assertThat(check("--second-opinion").ending(0)).contains("ok, limited");
        assertThat(check().ending(0)).doesNotContain("limited", "obsolete");
    }

    private CommandRun checkLog(String guard, String log) throws IOException {
        write("log.ndjson", log);
        write("M.cfg", "INIT Init NEXT Next INVARIANT Stocked CHECK_DEADLOCK FALSE");
        write("M.tla", """
                ---- MODULE M ----
                EXTENDS Naturals, Sequences, Json, TLC
                VARIABLES stock, l
                Log == ndJsonDeserialize("log.ndjson")
                Init == stock = 2 /\\ l = 1
                Next == l <= Len(Log) /\\ %s /\\ stock >= Log[l].n /\\ stock' = stock - Log[l].n /\\ l' = l + 1
                Stocked == stock >= 0
                ====
                """.formatted(guard));
        return CommandRun.of(List.of("check", folder));
    }

    @Test
    void aLogThatTlcDoesNotConsumeIsUnknown() throws IOException {
        String good = "{\"n\":1}\n{\"n\":1}\n";
        assertThat(checkLog("TRUE", good).status()).isZero();
        assertThat(checkLog("TRUE", good + "{\"n\":3}\n").ending(3)).contains("log.ndjson:3", "[unconsumed-log]");
        assertThat(checkLog("TLCSet(1, l)", good + "{\"n\":3}\n").ending(3)).contains("nothing demands");
    }

    @Test
    void aConvertedTraceIsUnknownUnlessItsLastEventIsReached() throws IOException {
        Path converted = folder.resolve("T.tla");
        for (String second : List.of("Give", "Take")) {
            boolean valid = replay(List.of(step("p", "Take"), step("p", second)), List.of()).status() == 0;
            CommandRun.of(List.of("convert", folder.resolve("run.ndjson"), "--spec", folder.resolve("M.tla"),
                    "--to", "tla", "--out", converted)).ending(0);
            String output = CommandRun.of(List.of("check", converted, "--engine", valid ? "synod" : "tlc"))
                    .ending(valid ? 0 : 3);
            assertThat(output.contains("past event 2")).isEqualTo(second.equals("Take"));
        }
    }

    @Test
    void aConstraintIsAGapIfTheAnalysisCannotBeMade() throws IOException {
        // The analysis refuses an invariant that has so many parts when it is unfolded.
        StringBuilder doubled = new StringBuilder("D0 == x < 9\n");
        for (int level = 1; level <= 18; level++) {
            doubled.append("D" + level + " == D" + (level - 1) + " \\/ D" + (level - 1) + "\n");
        }
        module("VARIABLE x\nSpec == x = 0 /\\ [][x' = x + 1]_x\nLow == x < 2\nF == <>(x = 0)\n" + doubled);
        String config = "SPECIFICATION Spec PROPERTY F INVARIANT D18 CONSTRAINTS Low\n";
        write("M.cfg", config);
        String output = check().ending(3);
        assertThat(output).contains("[vacuity-undecided]", "accept liveness-under-constraint Low: REASON");

        write("M.cfg", config + comment("liveness-under-constraint", output));
        assertThat(check().ending(0)).contains("ok, limited");
    }

    @Test
    void anAcceptedInitialPropertyExcusesNoOther() throws IOException {
        model("r' = r", "x < 2", "SPECIFICATION Spec PROPERTY F Small\n\\* synod: accept initial-property F: it is meant");
        assertThat(check().ending(3)).contains("accept initial-property Small: REASON").doesNotContain("initial-property F: REASON");
    }

    @Test
    void hintsAndAConstraintThatCutsNothingLeaveAPass() throws IOException {
        model("r' = r", "x = 7 => r.state = \"idle\"", "SPECIFICATION Spec INVARIANT F");
        assertThat(check().ending(0)).contains("[vacuous-condition]");

        module("VARIABLE x\nSpec == x = 0 /\\ [][x' = 1]_x /\\ WF_x(x' = 1)\nLow == x < 2\nF == <>(x = 1)");
        write("M.cfg", "SPECIFICATION Spec PROPERTY F CONSTRAINT Low");
        assertThat(check().ending(0)).doesNotContain("limited");
    }

    @Test
    void adoptionWritesTheAcceptancesOfNewAndOfListedModels() throws IOException {
        model("r' = r", "x < 2", "SPECIFICATION Spec PROPERTY F");
        Path config = folder.resolve("M.cfg");
        byte[] withoutAcceptance = ("\uFEFF" + Files.readString(config)).getBytes(StandardCharsets.UTF_16LE);
        for (String status : List.of("1 recorded", "1 kept")) {
            Files.write(config, withoutAcceptance);
            assertThat(CommandRun.of(List.of("adopt", folder, "--dry-run")).ending(0)).contains("initial-property");
            assertThat(check().status()).isEqualTo(3);
            assertThat(CommandRun.of(List.of("adopt", folder)).ending(0)).contains(status, "initial-property");
            assertThat(check().status()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Manifest.json", "MLarge.CFG", "M___Model_1.LAUNCH", "M___Model_1.launch"})
    void aFileThatWouldBePassedOverIsInvalid(String name) throws IOException {
        model("r' = r", "x < 4", "SPECIFICATION Spec INVARIANT F");
        write(name, name.endsWith("json") ? "{\"modules\": [{\"path\": \"M.tla\"}]}" : "SPECIFICATION Spec");
        assertThat(check().ending(2)).contains(name);
    }

    @Test
    void aViolationIsFoundWithOneReductionIfTheModelIsInfiniteWithNone() throws IOException {
        module("""
                CONSTANT Node
                VARIABLES leader, term
                Next == leader' \\in Node \\ {leader} /\\ term' = term + 1
                Spec == leader \\in Node /\\ term = 0 /\\ [][Next]_<<leader, term>> /\\ WF_leader(Next)
                Settles == \\E n \\in Node : <>[](leader = n)
                Alike == Permutations(Node)
                Shown == leader
                """);
        write("M.cfg", "CONSTANT Node = {a, b} SPECIFICATION Spec PROPERTY Settles SYMMETRY Alike VIEW Shown");
        assertThat(CommandRun.of(List.of("check", folder, "--time-limit", "20s")).ending(3))
                .contains("a search without SYMMETRY finds a liveness violation");
    }

    private CommandRun replay(List<String> events, List<String> options) throws IOException {
        List<String> lines = new ArrayList<>(List.of(HEADER));
        events.forEach(event -> lines.add("{'n':" + lines.size() + "," + event + "}"));
        lines.add("{'end':true,'events':" + events.size() + "}\n");
        Path trace = write("run.ndjson", String.join("\n", lines).replace('\'', '"'));
        List<Object> arguments = new ArrayList<>(List.of("replay", trace, "--spec", module(LOCK)));
        arguments.addAll(options);
        return CommandRun.of(arguments);
    }

    private static String step(String node, String action) {
        return "'node':'" + node + "','action':'" + action + "'";
    }

    private void isUnknownUntilAccepted(String id, List<String> events, String... options) throws IOException {
        List<String> all = new ArrayList<>(List.of(options));
        String acceptance = printed("\"(" + id + " \\w+: REASON)\"", replay(events, all).ending(3));
        all.addAll(List.of("--accept", acceptance));
        assertThat(replay(events, all).ending(0)).contains("accepted as " + acceptance);
    }

    @Test
    void aNamedPropertyMustBeChecked() throws IOException {
        List<String> events = List.of(step("p", "Take"), step("p", "Give"));
        isUnknownUntilAccepted("not-honoured", events, "--property", "Taken");
        isUnknownUntilAccepted("unchecked-safety", events, "--property", "Stays");
        isUnknownUntilAccepted("unchecked-safety", events, "--cfg", write("Stays.cfg", "PROPERTY Stays").toString());
        isUnknownUntilAccepted("unchecked-safety", events, "--property", "Partly");
        assertThat(replay(events, List.of("--cfg", write("Taken.cfg", "PROPERTY Taken").toString())).ending(0)).contains("not-honoured");
        isUnknownUntilAccepted("initial-property", events, "--property", "Free");
        isUnknownUntilAccepted("vacuous-condition", events, "--property", "Unrelated");
        assertThat(replay(events, List.of("--accept", "not-honoured Stays: REASON")).status()).isEqualTo(2);
        assertThat(replay(events, List.of("--accept", "dead-action Take: spare")).status()).isEqualTo(2);
    }

    @Test
    void aStatePredicateThatIsNamedAsAPropertyInAnyWayMakesATraceUnknown() throws IOException {
        List<String> events = List.of(step("p", "Take"));
        isUnknownUntilAccepted("initial-property", events, "--property", "Both");
        isUnknownUntilAccepted("initial-property", events, "--cfg", write("Free.cfg", "INIT Init NEXT Next PROPERTY Free").toString());
    }

    @ParameterizedTest
    @CsvSource({"initial-property, --property, Framed", "vacuous-condition, --property, Frozen", "vacuous-condition, --property, Unprimed",
        "constant-property, --property, Fixed", "constant-property, --invariant, Fixed"})
    void aPropertyThatCannotFailMakesATraceUnknown(String id, String option, String name) throws IOException {
        isUnknownUntilAccepted(id, List.of(step("p", "Take")), option, name);
    }

    private CommandRun replayTake(String body, String... options) throws IOException {
        Path trace = write("run.ndjson", (HEADER + "\n{'n':1," + step("p", "Take") + "}\n{'end':true,'events':1}\n").replace('\'', '"'));
        List<Object> arguments = new ArrayList<>(List.of("replay", trace, "--spec", module(body)));
        arguments.addAll(List.of(options));
        return CommandRun.of(arguments);
    }

    @Test
    void aMisspeltFieldOfAVariableThatIsNotLoggedMakesATraceUnknown() throws IOException {
        String body = "VARIABLE r\nInit == r = [count |-> 0]\nTake == r' = [r EXCEPT !.%s = 1]\nNext == Take\nSafe == r.count = 0";
        replayTake(body.formatted("count"), "--invariant", "Safe").ending(1);
        assertThat(replayTake(body.formatted("cuont"), "--invariant", "Safe").ending(3)).contains("except-outside-domain cuont: REASON");
    }

    @Test
    void anAcceptedStringOfATraceExcusesNoOther() throws IOException {
        String body = "VARIABLE pc\nInit == pc = \"idle\"\nTake == pc' = \"critical\"\nNext == Take\nSafe == pc # \"Idle\"";
        String[] options = {"--invariant", "Safe", "--accept", "absent-value Idle: an earlier version had it"};
        replayTake(body, options).ending(0);
        assertThat(replayTake(body + " /\\ pc # \"critcal\"", options).ending(3)).contains("absent-value critcal: REASON");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        pc # "critical" ; 1
        pc # "critcal" ; 3
        ~(pc = "critcal" /\\ pc \\in {"critcal"}) ; 3
        (IF pc = "idle" THEN "Critical" ELSE "left") = "Critical" => pc = "idle" ; 0
        {pc} \\cap {"critcal"} = {} ; 3
        pc \\in {"idle", "critical", "critically"} ; 0
        """)
    void aMisspeltStringInAnInvariantMakesATraceUnknown(String invariant, int status) throws IOException {
        String body = "VARIABLE pc\nInit == pc = \"idle\"\nTake == pc' = \"critical\"\nNext == Take\nSafe == " + invariant;

        String output = replayTake(body, "--invariant", "Safe").ending(status);

        assertThat(output.contains("(is \"critical\" meant?)")).isEqualTo(status == 3);
    }

    @Test
    void aHistoryWithoutASuccessIsUnknown() throws IOException {
        Path history = write("h.json", ("[{'process':0,'type':'invoke','f':'write','value':1},"
                + "{'process':0,'type':'info','f':'write','value':1}]").replace('\'', '"'));
        String acceptance = printed("\"(no-successful-call \\w+: REASON)\"",
                CommandRun.of(List.of("replay", history)).ending(3));
        assertThat(CommandRun.of(List.of("replay", history, "--accept", acceptance)).status()).isZero();
        assertThat(CommandRun.of(List.of("replay", history, "--coverage")).ending(3)).contains("no-successful-call");
        try (Replayer plain = Replayer.of(SpecFolders.near(history)); Replayer lenient = plain.accepting(acceptance)) {
            assertThat(plain.replay(history).exitCode()).isEqualTo(3);
            assertThat(lenient.replay(history).exitCode()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1"})
    void aHistoryGetsASecondOpinion(int read, int status) throws IOException {
        Path history = write("h.json", """
                {'process':0,'type':'invoke','f':'write','value':['a',1]}
                {'process':1,'type':'invoke','f':'write','value':['b',2]}
                {'process':0,'type':'ok','f':'write','value':['a',1]}
                {'process':1,'type':'ok','f':'write','value':['b',2]}
                {'process':1,'type':'invoke','f':'read','value':['a',null]}
                {'process':1,'type':'ok','f':'read','value':['a',%d]}
                """.formatted(read).replace('\'', '"'));
        assertThat(CommandRun.of(List.of("replay", history, "--second-opinion")).ending(status))
                .containsPattern("two evaluators, which agree on [1-9]");
    }

    @Test
    void aReplayerAppliesTheRuleOfTheCommand() throws IOException {
        replay(twoHolders(10, 40, 20, 30), List.of()).ending(3);
        Path trace = folder.resolve("run.ndjson");
        try (Replayer plain = Replayer.ofModule(folder.resolve("M.tla"));
                Replayer lenient = plain.accepting("line-order M: the clocks differ");
                Replayer strict = lenient.strict();
                Replayer named = lenient.withProperties(PropertyChoice.NONE.and(List.of(), List.of("Stays")));
                TraceSource stream = TraceFormats.OWN.open(trace)) {
            assertThat(List.of(plain.replay(trace), plain.replay(stream), strict.replay(trace), named.replay(trace)))
                    .allMatch(result -> result.verdict() instanceof Verdict.Unknown);
            assertThat(lenient.replay(trace).exitCode()).isZero();
        }
    }

    @Test
    void aKnownDivergenceMustNotHideEvents() throws IOException {
        String known = write("known.json", ("{'format':'synod-known/1','known':[{'spec':'M','action':'Give',"
                + "'false':'held','reason':'repeated'}]}").replace('\'', '"')).toString();
        isUnknownUntilAccepted("unchecked-events", List.of(step("p", "Give"), step("p", "Take")),
                "--known-divergences", known);
        assertThat(replay(List.of(step("p", "Give")), List.of("--known-divergences", known)).status()).isZero();
    }

    private static List<String> twoHolders(long... times) {
        return List.of(step("p", "Take") + ",'time':" + times[0], step("p", "Give") + ",'time':" + times[1],
                step("q", "Take") + ",'time':" + times[2], step("q", "Give") + ",'time':" + times[3]);
    }

    @Test
    void theOrderOfTheTimesIsValidatedToo() throws IOException {
        isUnknownUntilAccepted("line-order", twoHolders(10, 40, 20, 30));
        assertThat(replay(twoHolders(30, 40, 10, 20), List.of()).ending(0)).contains("allows both");
    }

    @Test
    void timesOfDayMayPassMidnight() throws IOException {
        long day = Duration.ofDays(1).toNanos();
        assertThat(replay(twoHolders(day - 20, day - 10, 10, 20), List.of()).ending(0)).doesNotContain("line-order");
        assertThat(replay(twoHolders(10, 20, day - 20, day - 10), List.of()).ending(0)).contains("line-order");
    }

    private CommandRun report(Object... arguments) {
        List<Object> all = new ArrayList<>(List.of("report", "--out", folder.resolve("page")));
        all.addAll(List.of(arguments));
        return CommandRun.of(all);
    }

    @Test
    void aReportGivesATraceTheVerdictOfItsReplay() throws IOException {
        for (List<String> events : List.of(twoHolders(10, 40, 20, 30), twoHolders(30, 40, 10, 20))) {
            int status = replay(events, List.of()).status();
            report(folder.resolve("run.ndjson"), "--spec", folder.resolve("M.tla")).ending(status);
            report(folder.resolve("run.ndjson"), "--spec", folder.resolve("M.tla"), "--accept", "line-order M: skew")
                    .ending(0);
        }
    }

    @Test
    void aReportGivesAModelTheVerdictOfItsCheck() throws IOException {
        model("r' = r", "x < 2", "SPECIFICATION Spec PROPERTY F");
        check().ending(3);
        report("--specs", folder).ending(3);
    }

    @Test
    void aReportFollowsACheckThatWasUpToDate() throws IOException {
        model("r' = r", "x = 7 => r.state = \"idle\"", "SPECIFICATION Spec INVARIANT F");
        check("--strict").ending(1);
        report("--specs", folder).ending(1);
        assertThat(check().ending(0)).contains("up to date");
        report("--specs", folder).ending(0);
    }

    @Test
    void aSkippedLineOfAnyNodeIsNoMissingStep() throws IOException {
        Path mapping = write("m.json", ("{'format':'synod-mapping/1','node':'/at','clock':'/vc','order':'clock',"
                + "'action':{'at':'/did','names':{'Take':'Take','Give':'Give','look':null}},'end':{'/did':'bye'}}")
                .replace('\'', '"'));
        for (String skipped : List.of("'at':'b','vc':{'a':1,'b':2}", "'at':'a','vc':{'a':2}")) {
            Path log = write("run.log", """
                    {'at':'a','vc':{'a':1},'did':'Take'}
                    {'at':'b','vc':{'a':1,'b':1},'did':'Give'}
                    {%s,'did':'look'}
                    {'at':'b','vc':{'a':1,'b':3},'did':'Take'}
                    {'did':'bye'}
                    """.formatted(skipped).replace('\'', '"'));
            String output = CommandRun.of(List.of("replay", log, "--spec", module(LOCK), "--mapping", mapping))
                    .ending(0);
            assertThat(output.contains("[missing-steps]")).as(output).isEqualTo(skipped.startsWith("'at':'a'"));
        }
    }

    @Test
    void aStrictReplayPassesOnlyIfEachUnloggedVariableIsAccepted() throws IOException {
        Random random = new Random(SEED);
        for (int round = 0; round < 12; round++) {
            boolean strict = random.nextInt(4) > 0;
            List<String> options = new ArrayList<>(strict ? List.of("--strict") : List.of());
            List<String> open = new ArrayList<>();
            for (String variable : List.of("held", "a", "b")) {
                if (random.nextInt(3) == 0) {
                    open.add(variable);
                } else {
                    options.addAll(List.of("--accept", "unlogged-variable " + variable + ": hidden"));
                }
            }
            CommandRun run = replay(List.of(step("p", "Take")), options);
            assertThat(run.status()).as("seed %d, %s:%n%s", SEED, options, run.all())
                    .isEqualTo(strict && !open.isEmpty() ? 3 : 0);
            assertThat(run.all().contains("[unlogged-variable]")).as("seed %d", SEED).isEqualTo(!open.isEmpty());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        initial-property ; Spec => Finished
        initial-property ; Spec => pc = "idle"
        absent-value ; Spec => [](pc # "critcal")
        absent-value ; ASSUME Spec PROVE [](pc # "critcal")
        """)
    void aTheoremThatASlipMakesTrueIsUnknownUntilItIsAccepted(String id, String theorem) throws IOException {
        String body = """
                VARIABLE pc
                Spec == pc = "idle" /\\ [][pc' = "critical"]_pc
                Finished == pc # "critical"
                Invariant == pc \\in {"idle", "critical"}
                THEOREM %s
                """.formatted(theorem);
        List<Object> prove = List.of("prove", module(body));
        String output = CommandRun.of(prove).ending(3);
        assertThat(output).contains("leaves the result unknown").doesNotContain("Proved:");

        module(body + comment(id, output));
        assertThat(CommandRun.of(prove).ending(0)).contains("accepted as " + id);
    }

    @Test
    void anInvariantOfAnotherSpecificationExcusesNoMissingBox() throws IOException {
        Path module = module("""
                VARIABLE pc
                Spec == pc = "idle" /\\ [][pc' = "critical"]_pc
                Still == pc = "idle" /\\ [][pc' = pc]_pc
                Out == pc # "critical"
                Invariant == pc = "idle"
                THEOREM Still => []Out
                THEOREM Spec => Out BY DEF Spec, Out
                """);
        assertThat(CommandRun.of(List.of("prove", module)).ending(3)).contains("accept initial-property Out: REASON");
    }

    @Test
    void aStrictProofIsUnknownUntilItsWarningIsAccepted() throws IOException {
        String body = "THEOREM RandomElement({1, 2}) = RandomElement({1, 2}) OBVIOUS\n";
        List<Object> strict = List.of("prove", module(body), "--strict");
        assertThat(CommandRun.of(strict.subList(0, 2)).ending(0)).contains("[impure-operator]");

        module(body + comment("impure-operator", CommandRun.of(strict).ending(3)));
        assertThat(CommandRun.of(strict).ending(0)).doesNotContain("[impure-operator]");
    }
}
