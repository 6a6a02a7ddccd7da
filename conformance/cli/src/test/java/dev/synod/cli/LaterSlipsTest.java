package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.shaded.jackson.databind.JsonNode;

/** An acceptance holds for both model checkers, and excuses no slip that is made later. */
@NullMarked
@Tag("sweep")
class LaterSlipsTest {
    private static final long SEED = Long.getLong("synod.seed", 1);
    private static final Pattern ACCEPTANCE = Pattern.compile("\\\\\\* synod: accept .*: REASON");
    private static final String MODULE = """
            ---- MODULE M ----
            EXTENDS Naturals, TLC
            VARIABLES x, r
            vars == <<x, r>>
            Init == x = 0 /\\ r = [state |-> "idle", n |-> <<0>>]
            Step == x' = 1 - x /\\ r' = r
            Put(n) == x' = n
            Give(v, n) == v' = n
            Some == \\E n \\in 0..1 : Put(n)
            %s
            Next == Step \\/ A
            Spec == Init /\\ [][Next]_vars
            Low == x < 2
            ====
            """;

    @TempDir
    Path folder;

    private CommandRun check(String checker, String... options) throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "");
        List<Object> arguments = new ArrayList<>(List.of("check", folder, "--engine", checker));
        arguments.addAll(List.of(options));
        return CommandRun.of(arguments);
    }

    private static List<String> acceptances(CommandRun run) {
        return ACCEPTANCE.matcher(run.ending(3)).results().map(found -> found.group().replace("REASON", "it is meant")).distinct().toList();
    }

    private void accept(List<String> acceptances) throws IOException {
        Files.write(folder.resolve("M.cfg"), acceptances, StandardOpenOption.APPEND);
    }

    /** The second slip is in the same definition as the first. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        except-outside-domain ; x' = x /\\ r' = [r EXCEPT !.stat = "a"] ; x' = x /\\ r' = [r EXCEPT !.sate = "a"]
        except-outside-domain ; x' = x /\\ r' = [r EXCEPT !.n = [@ EXCEPT ![2] = 1]] ; x' = x /\\ r' = [r EXCEPT !.n[1] = 0, !.m = 1]
        changed-and-unchanged ; x' = 5 /\\ UNCHANGED vars ; x' = 7 /\\ r' = r /\\ UNCHANGED x
        changed-and-unchanged ; (\\E n \\in {5} : Put(n)) /\\ UNCHANGED vars ; UNCHANGED <<r, x>> /\\ Put(7)
        changed-and-unchanged ; Put(7) /\\ UNCHANGED vars ; r' \\in {[r EXCEPT !.state = "a"]} /\\ UNCHANGED <<vars>>
        changed-and-unchanged ; UNCHANGED x /\\ Give(r, r) /\\ Give(x, 5) ; UNCHANGED <<x>> /\\ Give(r, r) /\\ Give(x, 7)
        changed-and-unchanged ; Some /\\ UNCHANGED vars ; Some /\\ UNCHANGED <<x, r>>
        """)
    void aSecondSlipInAnActionIsFound(String id, String first, String second) throws IOException {
        Files.writeString(folder.resolve("M.cfg"), "SPECIFICATION Spec INVARIANT Low\n");
        Files.writeString(folder.resolve("M.tla"), MODULE.formatted("A == " + first));
        List<String> printed = acceptances(check("synod"));
        assertThat(acceptances(check("tlc"))).isEqualTo(printed).singleElement().asString().contains(id + " A `");
        accept(printed);
        check("tlc").ending(0);

        Files.writeString(folder.resolve("M.tla"), MODULE.formatted("A == (%s) \\/ (%s)".formatted(first, second)));
        List<String> later = acceptances(check("synod"));
        assertThat(acceptances(check("tlc"))).isEqualTo(later).hasSize(1).doesNotContainAnyElementsOf(printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        SPECIFICATION Spec INVARIANTS F G ; F == 1 < 2 G == Low ; F == 1 < 2 G == 2 < 3
        SPECIFICATION Spec PROPERTIES F G ; F == Spec G == []Low ; F == Spec G == Spec
        SPECIFICATION F INVARIANT Low ; F == Init /\\ [][Next]_x ; F == Init /\\ [][Next]_r
        SPECIFICATION Spec INVARIANT F ; F == x < RandomElement({5}) ; F == x < RandomElement({5, 6})
        SPECIFICATION Spec INVARIANT F ; I == INSTANCE Inner WITH N <- 1 F == x < I!Bound ; I == INSTANCE Inner WITH N <- 7 F == x < I!Bound
        """)
    void whatAdoptionAcceptsExcusesNoOtherSlip(String config, String before, String after) throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "");
        Files.writeString(folder.resolve("Inner.tla"), "---- MODULE Inner ----\nEXTENDS Naturals\nCONSTANT N\nASSUME N > 1\nASSUME N < 5\n"
                + "Bound == N + 9\n====");
        Files.writeString(folder.resolve("M.cfg"), config + "\n");
        String module = MODULE.formatted("A == Step");
        Files.writeString(folder.resolve("M.tla"), module.replace("\n====", "\n" + before + "\n===="));
        check("synod").ending(3);
        CommandRun.of(List.of("adopt", folder)).ending(0);
        check("synod").ending(0);

        Files.writeString(folder.resolve("M.tla"), module.replace("\n====", "\n" + after + "\n===="));
        assertThat(acceptances(check("synod"))).hasSize(1);
    }

    /** The oracle is whether the generator has listed a variable that it also changes. */
    @Test
    void aContradictionIsFoundInAnyOrderOfTheConjuncts() throws IOException {
        Random random = new Random(SEED);
        Map<String, Boolean> expected = new HashMap<>();
        for (int round = 0; round < 30; round++) {
            List<String> conjuncts = new ArrayList<>();
            List<String> kept = new ArrayList<>();
            boolean contradicts = false;
            for (String variable : List.of("a", "b", "c")) {
                boolean changes = random.nextBoolean();
                boolean keeps = !changes || random.nextInt(4) == 0;
                contradicts |= changes && keeps;
                String change = variable + "' = 1 - " + variable;
                List<String> forms = List.of(change, "(\\E i \\in {1} : " + change + ")", "(LET i == 1 IN " + change + ")",
                        "(IF a = 0 THEN " + change + " ELSE " + variable + "' = " + variable + ")", "Flip(" + variable + ")");
                conjuncts.addAll(changes ? List.of(forms.get(random.nextInt(forms.size()))) : List.of());
                kept.addAll(keeps ? List.of(variable) : List.of());
            }
            conjuncts.add(random.nextBoolean() ? "UNCHANGED others" : "UNCHANGED <<" + String.join(", ", kept) + ">>");
            Collections.shuffle(conjuncts, random);
            String name = "M" + round;
            expected.put(name, contradicts);
            Files.writeString(folder.resolve(name + ".cfg"), "INIT Init NEXT Next INVARIANT Low");
            Files.writeString(folder.resolve(name + ".tla"), """
                    ---- MODULE %s ----
                    EXTENDS Naturals
                    VARIABLES a, b, c
                    others == <<%s>>
                    Init == a = 0 /\\ b = 0 /\\ c = 0
                    Flip(v) == v' = 1 - v
                    A == %s
                    Next == A \\/ UNCHANGED <<a, b, c>>
                    Low == a + b + c < 4
                    ====
                    """.formatted(name, String.join(", ", kept), String.join(" /\\ ", conjuncts)));
        }
        Map<String, Boolean> found = new HashMap<>();
        for (JsonNode model : Json.MAPPER.readTree(check("synod", "--json").out()).get("models")) {
            found.put(model.get("name").asString().replaceFirst(".*/", ""), model.findValuesAsString("id")
                    .contains("changed-and-unchanged"));
        }
        assertThat(found).as("seed %d", SEED).isEqualTo(expected);
    }
}
