package dev.synod.web.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;

/** What the page claims about a trace, and what it does not. */
class OpenedTraceTest {
    @TempDir
    private Path folder;

    private User open(String name, String text) throws IOException {
        Path module = Targets.counter(folder, """
                Init == x = 0
                \\* The number changes.
                IsNew(n) == n # x
                To(n) == IsNew(n) /\\ x' = n
                Next == \\E n \\in 0..2 : To(n)
                \\* It stays below two.
                Low == x < 2""");
        return new User(Targets.trace(Files.writeString(folder.resolve(name), text.replace('\'', '"')), module, null));
    }

    private User events(String source, String rest, int... values) throws IOException {
        return open("run.ndjson", "{'format':'synod-trace/1','spec':'Count','constants':{},'observed':[],'source':{" + source + "}}\n"
                + IntStream.range(0, values.length).mapToObj(i -> "{'n':" + (i + 1) + ",'node':'a','action':'To','args':{'n':" + values[i]
                        + "}}\n").collect(Collectors.joining()) + rest);
    }

    @Test
    void eventsAfterAnUnknownStateAreShownAndNotJudged() throws IOException {
        User user = events("", "no JSON\nnor this\n", 1, 7, 1, 2).send("go", "step", 4);
        assertThat(user.view.at("/run/rows").findValuesAsString("forbidden")).containsExactly("false", "false", "true", "false", "false");
        assertThat(user.view.at("/move/kind").asString()).isEqualTo("LOGGED");
        assertThat(user.value("x")).contains("does not give x");
        assertThat(user.labels()).isEmpty();
        assertThat(user.view.get("notes").toString()).contains("The rest of the trace cannot be read");
        assertThat(user.save(folder)).content().contains("\"events\":4");
    }

    @Test
    void aClaimThatIsNoLongerTrueIsNotRepeated() throws IOException {
        assertThat(events("'violates':'Low'", "", 1, 2).view.at("/trace/verdict").asString()).isEqualTo("violated");
        for (String claim : List.of("'violates':'Low'", "'result':'deadlock failure'")) {
            User user = events(claim, "", 1);
            assertThat(user.view.at("/trace/failures")).isEmpty();
            assertThat(user.view.get("notes").toString()).contains("was recorded as");
        }
        assertThat(events("'loop':0", "", 1).view.at("/trace/failures/0/text").asString()).contains("is not the loop's first");
    }

    @Test
    void aFailureHasTheSentenceOfItsRule() throws IOException {
        String rule = "/trace/failures/0/rule";
        assertThat(events("", "", 1, 1).view.at(rule).asString()).isEqualTo("IsNew: The number changes.");
        assertThat(events("'violates':'Low'", "", 1, 2).view.at(rule).asString()).isEqualTo("It stays below two.");
        JsonNode loop = events("'violates':'Low','loop':0", "", 1, 0).view.at("/trace/failures/0");
        assertThat(loop.get("kind").asString()).isEqualTo("liveness");
        assertThat(loop.get("rule").asString()).isEqualTo("It stays below two.");
    }

    @Test
    void aRejectedEventHasTheCauseThatValidationFound() throws IOException {
        JsonNode failure = events("", "", 2, 1, 1).view.at("/run/failure");
        assertThat(failure.get("step").asInt()).isEqualTo(3);
        assertThat(failure.get("causes").findValuesAsString("n")).containsExactly("2");
    }

    @Test
    void aViolatedActionPropertyHasItsCause() throws IOException {
        Path module = Targets.counter(folder, "Init == x = 0\nNext == x' = (x + 1) % 3\nRises == [][x' > x]_x");
        Path config = Files.writeString(folder.resolve("Count.cfg"), "INIT Init NEXT Next PROPERTY Rises");
        Path trace = Files.writeString(folder.resolve("run.ndjson"), """
                {"format":"synod-trace/1","spec":"Count","constants":{},"observed":[]}
                {"n":1,"node":"a","action":"Next"}
                {"n":2,"node":"a","action":"Next"}
                {"n":3,"node":"a","action":"Next"}
                {"end":true,"events":3}
                """);
        User user = new User(Targets.trace(trace, module, config));
        assertThat(user.view.at("/run/failure/step").asInt()).isEqualTo(3);
        assertThat(user.view.at("/run/failure/causes").findValuesAsString("n")).containsExactly("2");
    }

    @Test
    void aLassoThatTlcPrintedHasItsLoop() throws IOException {
        User user = open("tlc.txt", "State 1: <Init>\nx = 0\n\nState 2: <To>\nx = 1\n\nState 3: <To>\nx = 2\n\nBack to state 2: <To>\n");
        assertThat(user.view.at("/trace/failures/0/text").asString()).contains("steps 2 to 3 repeat forever");
        assertThat(user.send("forward").step()).isEqualTo(2);
        assertThat(user.send("export").answer.get("file").asString()).contains("\"again\":2");
        assertThat(open("stays.txt", "State 1: <Init>\nx = 0\n\nState 2: Stuttering\n").view.at("/trace/failures/0/text").asString())
                .contains("stays forever");
    }

    @Tag("sweep")
    @Test
    void valuesOverNatAreMarkedAsBoundedAndDoNotDependOnTheBound() {
        StepTarget run = Targets.of("paxos/adopt");
        User user = new User(run).send("go", "step", 14);
        assertThat(user.view.get("checks")).allMatch(check -> check.path("value").asString().equals("TRUE"))
                .filteredOn(check -> check.hasNonNull("bounded")).extracting(check -> check.get("name").asString())
                .contains("TypeOK", "OneChosen").doesNotContain("Agreement");
        assertThat(user.value("Chosen")).isEqualTo("{}");
        assertThat(user.send("forward").value("Chosen")).isEqualTo("{\"A\"}");
        assertThat(user.value("Numbers")).contains("cannot be enumerated");
        assertThat(user.value("\\A n \\in Nat : n < 100")).isEqualTo("FALSE");
        assertThat(ExpressionValue.of("OneChosen", run, 18, Duration.ofMinutes(1)).bound()).contains("cut off");
        assertThatThrownBy(() -> ExpressionValue.of("\\A n \\in Nat : n < 9 * 9", run, 18, Duration.ofMinutes(1)))
                .hasMessageContaining("cannot be enumerated");
    }
}
