package dev.synod.spec.pluscal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spec.checks.PlusCalTranslation;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Severity;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the translator renames or passes over is reported, and is an error where it can change a verdict. */
class HiddenTranslationTest {
    private static final String CLASHING = """
            (* --algorithm M {
              variable sent = [n |-> "commit"];
              %s
              process (a = "a") variable n = 0; { cs: n := sent.n; commit: skip; a: skip }
              process (b = "b") variable n = 0; { cs: sent.n := n; commit: skip }
            } *)
            """;

    private static String module(String body) {
        return "---- MODULE M ----\n" + body + "\n====\n";
    }

    private static List<Finding> findings(String text, String model, String... properties) {
        return PlusCalTranslation.check(Map.of(Path.of("M.tla"), text, Path.of("MC.tla"),
                "---- MODULE MC ----\n" + model + "\n====\n"), List.of(), List.of(properties), Translator.BUNDLED);
    }

    @ParameterizedTest
    @CsvSource({"BEGIN TRANSLATION", "END TRANSLATION"})
    void aTranslationThatLostItsAlgorithmAndOneMarkIsOutOfDate(String mark) {
        String algorithm = module("(* --algorithm M { variable x = 0; { a: x := 1 } } *)");
        String written = Renewal.of(PlusCalModule.of(algorithm).orElseThrow()).orElseThrow().text();
        String damaged = written.replace("--algorithm", "-- algorithm").replace(mark, "");

        assertThat(findings(damaged, "")).extracting(Finding::kind).containsExactly(FindingKind.STALE_TRANSLATION);
        assertThat(findings(damaged.replace("chksum(pcal)", ""), "")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            cs     ¦ Mutex == ~(pc["a"] = "cs" /\\ pc["b"] = "cs")
            cs     ¦ Inside == {"cs"}  Mutex == pc["a"] ∉ Inside
            cs     ¦ Typed == pc["a"] \\in {"cs", "cs_"}  Mutex == ~(pc["a"] = "cs" /\\ pc["b"] = "cs")
            n      ¦ Typed == n_ < 9  Small == n < 2
                   ¦ Typed == \\A p \\in ProcSet : pc[p] \\in {"cs", "cs_"}
            cs     ¦ Fair == WF_vars(cs)
            commit ¦ Early == pc["a"] \\in {"Done", "commit"}
            commit ¦ At(p, l) == pc[p] = l  Early(p) == At(p, "commit")
            a      ¦ Ends == <>(pc["a"] = "a")
            n      ¦ Small == n < 2
            n      ¦ Small == \\A i \\in 1..n : i < 2
                   ¦ Mutex == ~(pc["a"] = "cs_" /\\ pc["b"] = "cs")
                   ¦ Small == n_ + n < 2
                   ¦ Sent == pc["a"] = "Done" => sent.n = "commit" /\\ sent \\in [n : {"n"}] /\\ sent # [n |-> 0]
                   ¦ Fair == WF_vars(a) \\* n and "cs" with pc
                   ¦ Kinds == {"cs"}
            """)
    void aRenamedNameIsAnErrorOnlyWhereItIsAmbiguous(String name, String definitions) {
        String inMemory = module(CLASHING.formatted("") + definitions);
        String written = Renewal.of(PlusCalModule.of(inMemory).orElseThrow()).orElseThrow().text();
        for (List<Finding> found : List.of(findings(inMemory, ""), findings(inMemory.replace("\n", "\r\n"), ""),
                findings(written, ""), findings(module(CLASHING.formatted("")), "EXTENDS TLC, M\n" + definitions))) {
            assertThat(found).hasSize(4);
            assertThat(found.stream().filter(Finding::refuses).map(error -> error.message().split(" ")[0]))
                    .containsExactlyElementsOf(name == null ? List.of() : List.of(name));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            true  ¦ procedure p() { p1: n := 1; return }
            true  ¦ macro up() { sent := n } procedure p() { p1: up(); return }
            true  ¦ define { Inside == pc["a"] = "cs" }
            false ¦ procedure p(n) { p1: sent := n; return }
            false ¦ procedure p() { p1: sent := [n |-> sent.n]; return }
            """)
    void soIsOneInTheAlgorithm(boolean ambiguous, String part) {
        List<Finding> found = findings(module(CLASHING.formatted(part)), "");
        assertThat(found.stream().filter(Finding::refuses).map(error -> error.place().line()))
                .containsExactlyElementsOf(ambiguous ? List.of(4) : List.of());
    }

    @Test
    void soIsOneInAModuleThatInstantiatesTheAlgorithm() {
        String model = "VARIABLES sent, pc\nI == INSTANCE M\nMutex == ~(pc[\"a\"] = \"cs\" /\\ pc[\"b\"] = \"cs\")";
        assertThat(findings(module(CLASHING.formatted("")), model)).filteredOn(Finding::refuses).singleElement()
                .asString().contains("MC.tla:4", "cs is ambiguous");
    }

    @Test
    void bothDeclarationsAreNamed() {
        assertThat(findings(module(CLASHING.formatted("") + "Small == n < 2"), "")).filteredOn(Finding::refuses)
                .singleElement().asString().contains("M.tla:8", "variable of process a (line 5) is n_,",
                        "variable of process b (line 6) is n ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '$', textBlock = """
            error   ¦ ends in line 3 ¦ { process (p = 1) { a: skip }~}~fair process (q = 2) { b: skip } }
            error   ¦ ends in line 2 ¦ { { a: skip } }~b: assert FALSE } }
            error   ¦ ends in line 2 ¦ { { a: skip; } };~x := 1 } }
            error   ¦ ends in line 3 ¦ process p = 1 begin a: skip end process~end algorithm~process q \\in S begin
            error   ¦ ends in line 2 ¦ { { a: skip } }~b: x := 2; } }~That is all.
            error   ¦ ends in line 2 ¦ begin a: skip end algorithm;~b: x := 2;
                    ¦                ¦ { { a: skip } }~Note: x stays in {0, 1}
                    ¦                ¦ { { a: skip } }~In this version process 1 = the writer.
            warning ¦ only the first ¦ { { a: skip } } *)~(* --fair algorithm N { process (q = 2) { b: skip } }
            warning ¦ only the first ¦ { { a: skip } }~--algorithm N { process (q = 2) { b: skip } }
            warning ¦ Termination    ¦ { { a: skip } } *)~(* PlusCal options (-termination)
            warning ¦ -myspec        ¦ { { a: skip } } *)~(* PlusCal options (-myspec Mine)
            warning ¦ have no effect ¦ { { a: skip } } *)~(* PlusCal options (-label) PlusCal options (-sf)
            warning ¦ have no effect ¦ { { a: skip } } *)~(* Pluscal options (-sf)
                    ¦                ¦ { { a: skip } } }
                    ¦                ¦ { { a: skip } }~Note: n := n + 1 is one step; a real counter needs a lock.
                    ¦                ¦ { { a: skip } }~while one waits, the others stay in {0, 1}
                    ¦                ¦ { { a: skip } }~process 1 = writer~process p \\in {2, 3}: readers
            warning ¦ M.tla:4        ¦ { { a: skip } }~An earlier version had~process (q = 2) { b: skip }
            warning ¦ ends in line 2 ¦ { { a: skip } }~Example: x := {0, 1}
            warning ¦ ends in line 2 ¦ { { a: skip } }~Steps:~ - a: x := 1;~ - then it stops.
            warning ¦ ends in line 2 ¦ { { a: skip } }~Terminates when x = 1;~nothing else happens.
            warning ¦ ends in line 2 ¦ { { a: skip } }~Example:~  x := 2;~would be wrong
                    ¦                ¦ { { a: skip } }~or, equivalently, x := 1;
            error   ¦ ends in line 2 ¦ begin a: skip end algorithm;~b: x := 2;~end algorithm~That is all.
            error   ¦ M.tla:3        ¦ { { a: skip } }~b: print "all is well" } }
                    ¦                ¦ { { a: skip } }~Note: each process in {1, 2} sets x := 1, as the algorithm says.
                    ¦                ¦ { { a: skip } }~(* process (q = 2) { b: skip } *)
            """)
    void textWithoutEffectIsReported(String severity, String said, String algorithm) {
        List<Finding> found = findings(module("(* --algorithm M " + algorithm.replace('~', '\n') + " *)"), "");
        assertThat(found).hasSize(severity == null ? 0 : 1).allSatisfy(finding -> {
            assertThat(finding.refuses()).isEqualTo("error".equals(severity));
            assertThat(finding.toString()).contains(said);
        });
    }

    @Test
    void theTranslatorsOwnWarningsArePassedOn() {
        String text = module("(* PlusCal options (-sf, -termination) *)\n(* --fair algorithm M { { a: skip } } *)");
        assertThat(findings(text, "", "Termination")).singleElement().asString().contains("Option `sf'", "--fair");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            NOTE    ¦ = "p"      ¦ = "c"       ¦ I == pc["c"] = "Use" /\\ "Use" # pc["c"]
            ERROR   ¦ = "p"      ¦ = "c"       ¦ I == pc["c"] = "Use" /\\ "Use" # pc["p"]
            NOTE    ¦ \\in 1..N  ¦ = N + 1     ¦ I == pc[N+1] \\in {"Done", "Use"}
            NOTE    ¦ \\in Ps    ¦ \\in Cs     ¦ I == \\A c, d \\in Cs, p \\in Ps : pc[c] = "Use" /\\ WF_vars(Use(d))
            ERROR   ¦ \\in Ps    ¦ \\in Cs     ¦ I == \\A c \\in Cs, p \\in Ps : pc[p] = "Use"
            ERROR   ¦ \\in Ps    ¦ \\in Cs     ¦ All == Cs \\cup Ps  I == {c \\in All : pc[c] = "Use"}
            ERROR   ¦ \\in Ps    ¦ \\in Cs     ¦ J == \\A c \\in Cs : TRUE  At(c) == pc[c] = "Use"  I == At(Any(Ps))
            ERROR   ¦ = 2        ¦ = 3         ¦ I == \\A i \\in 1..3 : pc[i] = "Use"
            ERROR   ¦ = 2        ¦ = 3         ¦ I == \\A i \\in ProcSet : pc[i] = "Use"
            ERROR   ¦ = 2        ¦ = 3         ¦ I == pc[owner] # "Use"
            ERROR   ¦ \\in 1..N  ¦ = 0         ¦ I == ~(pc[2] = "Use" /\\ pc[0] = "Use")
            ERROR   ¦ \\in 1..N  ¦ = 0         ¦ At(p) == pc[p] = "Use"  I == ~(At(2) /\\ At(0))
            ERROR   ¦ \\in Ps    ¦ \\in Cs     ¦ I == \\A i \\in Everyone : pc[i] = "Use"
            ERROR   ¦ = L        ¦ \\in S \\ {L} ¦ I == \\A i \\in S : pc[i] = "Use"
            ERROR   ¦ = 1        ¦ = 2         ¦ At(j, i) == pc[i] = "Use"  I == At(2, 1)
            ERROR   ¦ = 1        ¦ = 2         ¦ I == (\\A c \\in {2} : TRUE) /\\ LET c == 1 IN pc[c] # "Use"
            NOTE    ¦ = 1        ¦ = 2         ¦ I == LET c == 2 IN pc[c] # "Use"
            ERROR   ¦ = 1        ¦ = 2         ¦ I == (\\A c \\in {2} : TRUE) /\\ {pc[c] = "Use" : c \\in {1}} = S
            NOTE    ¦ = 1        ¦ = 2         ¦ I == \\A c \\in {2} : pc[c] = "Use" => \\E d \\in S : c \\in d
            ERROR   ¦ = 1        ¦ = 2         ¦ I == (\\A c \\in {2} : TRUE) /\\ \\A <<c, d>> \\in S : pc[c] # "Use"
            ERROR   ¦ = 1        ¦ = 2         ¦ I == (\\A c \\in {2} : TRUE) /\\ All(LAMBDA c : pc[c] # "Use")
            NOTE    ¦ = 1        ¦ = 2         ¦ At(j, i) == pc[i] = "Use"  I == At(1, 2)
            ERROR   ¦ = 1        ¦ = 2         ¦ At(i) == pc[i] = "Use" \\/ At(i)  I == At(2) /\\ All(At)
            NOTE    ¦ \\in 1..2  ¦ \\in 3..4   ¦ Cs == 3..4  I == \\A c \\in Cs \\ {3} : pc[c] = "Use"
            NOTE    ¦ \\in 1..N  ¦ \\in N+1..M ¦ I == pc[N + 1] = "Use"
            NOTE    ¦ = 0        ¦ \\in 1..N   ¦ I == pc[2] = "Use"
            NOTE    ¦ \\in Ps    ¦ \\in Cs     ¦ At(c) == pc[c] = "Use"  I == \\A c \\in Cs : At(c) => owner \\in Ps
            NOTE    ¦ = 1        ¦ \\in {2, 3} ¦ I == pc[2] = "Use"
            NOTE    ¦ = "p"      ¦ = "c"       ¦ At(i, l) == pc[i] = l  I == At("c", "Use")
            """)
    void aUseIsJudgedByItsProcess(Severity severity, String renamed, String keeping, String formulas) {
        String algorithm = """
                (* --algorithm M { variable owner;
                     process (P %s) { Use: owner := self } process (C %s) { Use: owner := self } } *)
                """.formatted(renamed, keeping);

        assertThat(findings(module(algorithm + formulas), "")).map(Finding::severity).containsExactly(severity);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            true  ¦ variable stack; process (p \\in S) { a: stack[1] := 1 }
            true  ¦ variable stack; macro set(s) { s := 1 } process (p = 1) { a: set(stack) }
            true  ¦ process (p = 1) variable stack; { a: stack := 1 }
            false ¦ process (p \\in S) variable stack; { a: stack := 1 }
            false ¦ variable stack; { a: stack := 1 }
            false ¦ variable stack; process (p = 1) { a: print stack }
            """)
    void aVariableNamedStackIsRefusedOnlyIfItIsMistranslated(boolean refused, String algorithm) {
        assertThat(findings(module("(* --algorithm M { " + algorithm + " } *)"), "")).hasSize(refused ? 1 : 0)
                .allMatch(found -> found.refuses() && found.message().contains("stack[self]"));
    }
}
