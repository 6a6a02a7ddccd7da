package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.report.TraceJson;
import dev.synod.replay.report.TraceText;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.PropertyChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;

/** The text and the JSON of a failure name the same rule and events, also for large bags and merged logs. */
class SharedExplanationTest {
    private static final String MODULE = """
            ---- MODULE Desk ----
            EXTENDS Integers, Bags, TLC
            VARIABLES x, seen, net
            Node == {"a", "b", "c", "d"}
            Init == x = [n \\in Node |-> 0] /\\ seen = {} /\\ net = EmptyBag
            \\* A number never falls.
            Rises(n, v) == v >= x[n]
            Set(n, v) == Rises(n, v) /\\ x' = [x EXCEPT ![n] = v] /\\ UNCHANGED <<seen, net>>
            See(n, v) == v \\notin seen /\\ seen' = seen \\cup {v} /\\ UNCHANGED <<x, net>>
            Await(n, v) == v \\in seen /\\ x # <<>> /\\ UNCHANGED <<x, seen, net>>
            Send(n, v) == net' = SetToBag({v, v + 1}) (+) net /\\ UNCHANGED <<x, seen>>
            Zero(n, v) == net' = [net EXCEPT ![v] = 0] /\\ UNCHANGED <<x, seen>>
            Take(n, v) == net' = net (-) SetToBag({v, -1}) /\\ UNCHANGED <<x, seen>>
            Next == \\E n \\in Node :
                      \\/ \\E v \\in Any : Set(n, v) \\/ See(n, v) \\/ Await(n, v) \\/ Send(n, v) \\/ Zero(n, v)
                      \\/ \\E v \\in BagToSet(net) : Take(n, v)
            \\* The sum is small.
            Small == x["a"] + x["b"] < 5
            ====
            """;

    @TempDir
    Path folder;

    /** Each log has steps such as "Set a 1"; several are merged, and know nothing of each other. */
    private ReplayResult validate(UnaryOperator<Replayer> options, String... logs) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String log : logs) {
            List<String> lines = new ArrayList<>();
            lines.add("{'format':'synod-trace/1','spec':'Desk','constants':{},'self':'n','observed':[]}");
            for (String step : log.split("; ")) {
                List<String> words = List.of(step.split(" "));
                String clock = logs.length == 1 ? "" : "'clock':{'%s':%s},".formatted(words.get(1), lines.size());
                lines.add("{'n':%s,'node':'%s',%s'action':'%s','args':{'v':%s},'state':{}}"
                        .formatted(lines.size(), words.get(1), clock, words.get(0), words.get(2)));
            }
            lines.add("{'end':true,'events':" + (lines.size() - 1) + "}\n");
            String text = String.join("\n", lines).replace('\'', '"');
            files.add(Files.writeString(folder.resolve(files.size() + ".ndjson"), text));
        }
        Path module = Files.writeString(folder.resolve("Desk.tla"), MODULE);
        try (Replayer replayer = options.apply(Replayer.ofModule(module))) {
            return replayer.worstRun(files, logs.length > 1, TraceFormats.OWN);
        }
    }

    private ReplayResult validate(String... logs) throws IOException {
        return validate(UnaryOperator.identity(), logs);
    }

    private static String text(ReplayResult trace) {
        return String.join("\n", TraceText.of(trace, "", false));
    }

    private static String repeated(String step, int times) {
        return IntStream.rangeClosed(1, times).mapToObj(i -> step + " " + i).collect(Collectors.joining("; "));
    }

    @Test
    void aRejectionHasItsRuleAndItsEvent() throws IOException {
        ReplayResult trace = validate("Set a 2; Set b 3; Set a 1");
        JsonNode json = TraceJson.of(trace, false).get("divergence");
        assertThat(json.get("rule").asString()).isEqualTo("Rises: A number never falls.").isEqualTo(trace.rule());
        assertThat(json.get("causes").findValuesAsString("line")).containsExactly("2");
        assertThat(text(trace)).contains(trace.rule(), "x[\"a\"] = 2 since event 1 at a");
    }

    @Test
    void aViolationNamesTheEventsUpToIt() throws IOException {
        PropertyChoice small = PropertyChoice.NONE.and(List.of("Small"), List.of());
        ReplayResult trace = validate(plain -> plain.withProperties(small), "Set a 2; Set c 1; Set b 3; Set a 9");
        assertThat(TraceJson.of(trace, false).at("/violations/0/causes").findValuesAsString("n"))
                .containsExactly("1", "3");
        assertThat(trace.rule()).isEqualTo("Small: The sum is small.");
        assertThat(text(trace)).contains("x[\"a\"] = 2 since event 1");
    }

    @Test
    void aLongValueKeepsItsRow() throws IOException {
        String step = "See a '" + "v".repeat(300) + "'";
        assertThat(text(validate(step + "; " + step)))
                .containsPattern("cause .* \\.\\.\\. .*in seen since event 1 at a");
    }

    @Test
    void aLargeBagCountsItsCopies() throws IOException {
        String sends = repeated("Send a", 600);
        assertThat(text(validate(sends + "; Take b 7; Take b 7; Take b 8; Take b 7")))
                .contains("604 at b", "net[7] does not exist since event 602");
        assertThat(text(validate(sends + "; Zero a 7; Take b 8; Take b 7"))).contains("603 at b");
        assertThat(text(validate(sends + "; " + repeated("Take b", 601) + "; Take b 2; Take b 1")))
                .contains("1203 at b");
    }

    @Test
    void onlyAnExhaustedSearchDivergesAndALimitKeepsTheSuspect() throws IOException {
        String[] logs = {"Await a 1", "Set b 2; Set b 1; See b 1", repeated("Set c", 9), repeated("Set d", 9)};
        assertThat(validate(logs).verdict()).isInstanceOf(Verdict.Diverged.class);

        ReplayLimits few = ReplayLimits.DEFAULT.with(null, null, null, null, 100L);
        ReplayResult cut = validate(plain -> plain.withLimits(few), logs);
        assertThat(cut.verdict()).isInstanceOf(Verdict.Unknown.class);
        assertThat(text(cut)).contains("1.ndjson:3 is explained by no order", "Rises: A number", "1.ndjson:2)");
        assertThat(TraceJson.of(cut, false).at("/suspect/causes/0/since/log").asString()).endsWith("1.ndjson");
        assertThat(cut.rule()).startsWith("Suspected at ").endsWith("1.ndjson:3: Rises: A number never falls.");
    }

    /** Returns logs that only a search of all their orders refutes, since steps on one bag do not commute. */
    private static String[] secondReceipt(int sends) {
        return new String[] {repeated("Send a", sends), "Send b 99; Take b 99; Take b 99", repeated("Send c", sends),
            repeated("Send d", sends)};
    }

    @Test
    @Tag("sweep")
    void aSuspectDoesNotEndTheSearch() throws IOException {
        assertThat(validate(secondReceipt(14)).verdict()).isInstanceOf(Verdict.Diverged.class);
    }

    @Test
    @Tag("sweep")
    void aSearchEndsOnlyAtItsLimitAndAHigherLimitDecides() throws IOException {
        String[] logs = secondReceipt(12);
        ReplayLimits few = ReplayLimits.DEFAULT.with(null, null, null, null, 10_000L);
        ReplayResult cut = validate(plain -> plain.withLimits(few), logs);
        assertThat(cut.verdict()).isInstanceOf(Verdict.Unknown.class);
        assertThat(((Verdict.Unknown) cut.verdict()).reason()).contains("that takes more than 10000 steps");
        assertThat(text(cut)).contains("1.ndjson:4 is explained by no order");
        assertThat(validate(logs).verdict()).isInstanceOf(Verdict.Diverged.class);
    }
}
