package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An accepted log says what its mapping did not check, and tampering shows what it would miss. */
class LogStrengthTest {
    private static final String TANK = """
            ---- MODULE Tank ----
            EXTENDS Integers
            CONSTANT Most
            VARIABLE level
            Init == level = 0
            Fill(n) == level + n <= Most /\\ level' = level + n
            Drain == level > 0 /\\ level' = 0
            Next == Drain \\/ \\E n \\in 1..9 : Fill(n)
            ====
            """;
    private static final String STEPS = "'action':'/e','arguments':{'Fill':{'n':'/n'}},";
    private static final String FIXED = STEPS + "'constants':{'Most':9},";
    private static final String LOG = "{'e':'Fill','n':2,'level':2,'t':1}|{'e':'Drain','level':0,'t':2}|{'e':'Fill','n':3,'level':3,'t':3}";
    private static final String LENIENT = FIXED + "'checks':[{'expr':'level','at':'/level','when':{'/e':'Fill'}}],'ignore':['/t']";
    private static final String PARTS = FIXED + "'let':{'ps':'%s'},'checks':['DOMAIN ps = {} \\\\/ ps[1] <= level'],'ignore':['%s']";

    @TempDir
    private Path folder;

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text.replace('\'', '"').replace('|', '\n') + "\n");
    }

    private CommandRun replay(String mapping, String log, String... options) throws IOException {
        List<Object> arguments = new ArrayList<>(List.of("replay", write("run.log", log), "--incomplete", "--spec",
                Files.writeString(folder.resolve("Tank.tla"), TANK)));
        if (!mapping.isEmpty()) {
            arguments.addAll(List.of("--mapping", write("m.json", "{'format':'synod-mapping/1'," + mapping + "}")));
        }
        arguments.addAll(List.of(options));
        return CommandRun.of(arguments);
    }

    /** Returns the findings, apart from the gaps that all these logs have. */
    private List<String> findings(String mapping, String log) throws IOException {
        return Json.MAPPER.readTree(replay(mapping, log, "--json").ending(0)).at("/0/findings").valueStream()
                .filter(finding -> !finding.get("id").asString().matches("incomplete-trace|unlogged-.*"))
                .map(finding -> finding.get("id").asString() + ": " + finding.get("message").asString()).toList();
    }

    private List<String> accepted(String mapping, String log) throws IOException {
        return Json.MAPPER.readTree(replay(mapping, log, "--tamper", "--json").ending(0)).at("/tampered/0/fields").valueStream()
                .filter(row -> row.get("accepted").asInt() > 0)
                .map(row -> row.get("action").asString() + " " + row.get("field").asString("null") + " " + row.get("accepted"))
                .toList();
    }

    @Test
    void uncheckedFieldsAreNamedForEachKindOfLine() throws IOException {
        assertThat(findings(LENIENT, LOG)).containsExactly("unchecked-field: not checked in any kind of line: /t",
                "unchecked-field: not checked in lines of Drain: /level");
        assertThat(findings(LENIENT + ",'time':'/t','order':'time'", LOG))
                .containsExactly("unchecked-field: not checked in lines of Drain: /level");
        assertThat(findings(FIXED + "'variables':{'level':'/level'},'time':'/t'", LOG)).isEmpty();
    }

    @Test
    void aConstantFromTheLogIsShown() throws IOException {
        assertThat(findings(STEPS + "'constants':{'Most':{'#first':'/n'}}", "{'e':'Fill','n':7}"))
                .containsExactly("value-from-log: the constant Most is taken from the log: 7");
    }

    @Test
    void aMisspeltFieldAfterAWildcardIsNotOk() throws IOException {
        String log = "{'e':'Fill','n':2,'parts':[{'amount':5}]}";
        replay(PARTS.formatted("/parts/*/amount", "/parts"), log).ending(1);
        replay(PARTS.formatted("/parts/*/amout", "/parts/*/amount"), log).ending(3);
        replay(PARTS.formatted("/parts/*/size", "/parts"), log).ending(3);
        replay(PARTS.formatted("/parts/*[kind=fee]/amount", ""), log).ending(3);
        assertThat(findings(PARTS.formatted("/parts/*/amount", "/parts"), "{'e':'Fill','n':2,'parts':[]}"))
                .containsExactly("unmatched-selector: no event has these fields, which the mapping reads: /parts/*/amount");
    }

    @Test
    void aMisspeltNameInTheConditionOfACheckIsNotOk() throws IOException {
        String mapping = "'constants':{'Most':9},'action':{'at':'/e','names':{'filled':'Fill','drained':'Drain'}},"
                + "'arguments':{'Fill':{'n':'/n'}},'checks':[{'expr':'level','at':'/level','when':{'/e':'%s'}}],'ignore':['/level']";
        String log = "{'e':'filled','n':2,'level':5}";
        replay(mapping.formatted("filled"), log).ending(1);
        assertThat(replay(mapping.formatted("fillde"), log).ending(3)).contains("\"names\" has \"filled\"");
        replay(mapping.formatted("drained"), log).ending(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
        {'/kind':'card'} ; 1 ;
        {'/knid':'card'} ; 3 ; knid
        {'/kind':'Card'} ; 3 ; Card
        {'/kind':['cash','crad']} ; 3 ; crad
        {'/n':'2'} ; 3 ; 2
        {'/e':'Fill'} ; 3 ; Fill
        {'/kind':'wire'} ; 0 ;
        {'/kind':'cards'} ; 0 ;
        {'/at':'node2'} ; 0 ;
        """)
    void aConditionThatNearlyFitsTheLogIsUnknownUntilItIsAccepted(String condition, int status, String word) throws IOException {
        String mapping = "'constants':{'Most':9},'action':{'at':'/e','names':{'put':'Fill'}},'arguments':{'Fill':{'n':'/n'}},"
                + "'checks':[{'expr':'level','at':'/level','when':" + condition + "}],'ignore':['']";
        String log = "{'e':'put','n':1,'kind':'cash','at':'node1','level':1}|{'e':'put','n':2,'kind':'card','at':'node1','level':5}";
        String output = replay(mapping, log).ending(status);
        if (status == 3) {
            assertThat(output).contains("unmatched-selector " + word + ": REASON");
            replay(mapping, log, "--accept", "unmatched-selector " + word + ": other logs have it").ending(0);
        }
    }

    @Test
    void aRuleThatAnEarlierOneHidesIsNotOk() throws IOException {
        String general = "{'when':{'/e':'Fill'},'steps':['Fill']}";
        String special = "{'when':{'/e':'Fill','/n':2},'steps':[{'action':'Fill','checks':['level = 5']}]}";
        String log = "{'e':'Fill','n':2}";
        replay(FIXED + "'rules':[" + special + "," + general + "]", log).ending(1);
        assertThat(replay(FIXED + "'rules':[" + general + "," + special + "]", log).ending(3)).contains("takes all its lines");
    }

    @Test
    void aMisspeltPointerOfAConstantIsNotOkDespiteItsDefault() throws IOException {
        String mapping = STEPS + "'constants':{'Most':{'#first':'/%s','else':9}},'ignore':['']";
        String log = "{'e':'Fill','n':2,'limit':1}";
        replay(mapping.formatted("limit"), log).ending(1);
        assertThat(replay(mapping.formatted("limt"), log).ending(3)).contains("some have the key limit");
        replay(mapping.formatted("capacity"), log).ending(0);
    }

    @Test
    void aCheckOfAStepThatLacksItsPrimeIsNotOk() throws IOException {
        assertThat(replay(FIXED + "'checks':[{'before':true,'expr':'level = level'}]", "{'e':'Fill','n':2}").ending(3))
                .contains("is a prime missing?");
    }

    @Test
    void aMisspeltStringInACheckIsNotOk() throws IOException {
        Files.writeString(folder.resolve("Door.tla"), "---- MODULE Door ----\nVARIABLE door\nInit == door = \"shut\"\n"
                + "Push == door' = \"open\"\nNext == Push\n====");
        for (List<String> row : List.of(List.of("door # ~open~", "1"), List.of("door # ~opne~", "3"), List.of("how # ~opne~", "0"))) {
            Path mapping = write("m.json", "{'format':'synod-mapping/1','action':'/e','let':{'how':'/how'},'checks':['"
                    + row.getFirst().replace("~", "\\'") + "'],'ignore':['']}");
            CommandRun.of(List.of("replay", write("run.log", "{'e':'Push','how':'hard'}"), "--incomplete", "--mapping", mapping,
                    "--spec", folder.resolve("Door.tla"))).ending(Integer.parseInt(row.getLast()));
        }
    }

    @Test
    void aFieldThatAnotherRunHasIsNotMisspelt() throws IOException {
        replay(PARTS.formatted("/parts/*/amount", "/parts") + ",'runs':{'by':'/id'}",
                "{'id':1,'e':'Fill','n':2,'parts':[{'free':true}]}|{'id':2,'e':'Fill','n':2,'parts':[{'amount':1}]}").ending(0);
    }

    @Test
    void tamperingListsWhatIsStillAccepted() throws IOException {
        assertThat(accepted(LENIENT, LOG)).containsExactlyInAnyOrder("Fill /t 2", "Fill null 1", "Drain /level 1", "Drain /t 1");
        assertThat(replay(LENIENT, LOG, "--tamper").ending(0)).contains("5 of 14 changes still accepted (--seed 1)", "may be legal");
        assertThat(replay(LENIENT, LOG, "--tamper", "--changes", "2").ending(0)).contains("7 of 9 pairs");
        assertThat(replay(LENIENT, "{'e':'Drain'}", "--tamper").ending(1)).contains("not tampered with");
    }

    /** A second opinion makes each change go through a whole validation. */
    @Test
    void theShortcutsOfTamperingChangeNoOutcome() throws IOException {
        assertThat(replay(LENIENT, LOG, "--tamper", "--second-opinion").ending(0)).contains("5 of 14 changes still accepted (--seed 1)");
    }

    @Test
    void aTraceNeedsNoMappingToBeTamperedWith() throws IOException {
        assertThat(accepted("", "{'format':'synod-trace/1','spec':'Tank','constants':{'Most':9},'observed':[],'source':{}}|"
                + "{'n':1,'node':'a','action':'Fill','args':{'n':2},'state':{}}|{'n':2,'node':'a','action':'Drain','state':{}}|"
                + "{'end':true,'events':2}")).contains("Fill /args/n 1", "Drain null 1").doesNotContain("Fill null 1");
    }
}
