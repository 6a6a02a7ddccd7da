package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import dev.synod.junit.Conforms;
import dev.synod.junit.TraceRecorder;
import dev.synod.junit.model.ModelBasedTest;
import dev.synod.junit.model.ModelDriver;
import dev.synod.replay.Replayer;
import dev.synod.replay.report.TraceJson;
import dev.synod.replay.report.TraceText;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.source.SpecFolders;
import dev.synod.web.step.Session;
import dev.synod.web.step.StepTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;

/** One wrong field among 40 records is explained in the same words by every entry point. */
@Tag("sweep")
@Tag("core")
class OneExplanationTest {
    /** A constant, because annotations name it. */
    private static final String DIR = "target/one-explanation";
    private static final String MODULE = DIR + "/Votes.tla";
    private static final String WRONG = DIR + "/wrong.ndjson";
    private static final String RIGHT = DIR + "/right.ndjson";
    private static final String[] PAIR = {"missing: [slot |-> 33, bal |-> 1]", "too many: [slot |-> 33, bal |-> 2]"};

    @BeforeAll
    static void write() throws IOException {
        Files.createDirectories(Path.of(DIR));
        Files.writeString(Path.of(MODULE), """
                ---- MODULE Votes ----
                EXTENDS Naturals
                VARIABLE votes
                Init == votes = {}
                Vote == votes' = {[slot |-> s, bal |-> 1] : s \\in 1..40}
                Next == Vote
                Other == {[slot |-> s, bal |-> IF s = 33 THEN 2 ELSE 1] : s \\in 1..40}
                \\* Slot 33 has the second ballot.
                Equal == votes # {} => votes = Other
                Member == votes # {} => [slot |-> 33, bal |-> 2] \\in votes
                Subset == votes \\subseteq Other
                ====
                """);
        Files.writeString(Path.of(DIR, "Votes.cfg"), "INIT Init NEXT Next");
        Files.writeString(Path.of(WRONG), trace(2));
        Files.writeString(Path.of(RIGHT), trace(1));
    }

    record Vote(int slot, int bal) {}

    private static Set<Vote> votes(int ballot) {
        return IntStream.rangeClosed(1, 40).mapToObj(slot -> new Vote(slot, slot == 33 ? ballot : 1)).collect(Collectors.toSet());
    }

    private static String trace(int ballot) throws IOException {
        return """
                {"format":"synod-trace/1","spec":"Votes","constants":{},"observed":[],"shared":["votes"],"initial":{"votes":{"#set":[]}}}
                {"n":1,"node":"a","action":"Vote","state":{"votes":{"#set":%s}}}
                {"end":true,"events":1}
                """.formatted(Json.MAPPER.writeValueAsString(votes(ballot)));
    }

    @Test
    void everyEntryPointShowsTheDifference() throws IOException {
        Map<String, String> said = new LinkedHashMap<>();
        said.put("replay", CommandRun.of("replay", WRONG, "--spec", MODULE).out());
        said.put("replay --json", CommandRun.of("replay", WRONG, "--spec", MODULE, "--json").out());
        CommandRun.of("report", WRONG, "--spec", MODULE, "--specs", DIR, "--out", DIR + "/page");
        said.put("report", Files.readString(Path.of(DIR, "page/index.html")));
        Session session = new Session(StepTarget.of(WRONG, new StepTarget.Options(null, null, null,
                new SpecFolders(List.of(Path.of(DIR))), List.of(), List.of(), null, Map.of(), null)));
        said.put("step", session.execute(JsonNodeFactory.instance.objectNode().put("command", "view")).toString());
        said.put("@Conforms", junit("conforms", TraceRecorder.class.getName()));
        said.put("@ModelBasedTest", junit("walks", ""));
        try (Replayer replayer = Replayer.ofModule(Path.of(MODULE))) {
            ReplayResult result = replayer.replay(Path.of(WRONG));
            said.put("TraceText", TraceText.of(result, "").toString());
            said.put("TraceJson", TraceJson.of(result, false).toString());
        }

        assertThat(said).allSatisfy((entryPoint, text) -> assertThat(text).as(entryPoint)
                .contains("in an element of votes", "bal is 1 by the specification and 2 in the ").contains(PAIR));
    }

    @Test
    void onlyJsonHasTheWholeValues() throws IOException {
        assertThat(CommandRun.of("replay", WRONG, "--spec", MODULE).out().lines()).allMatch(line -> line.length() <= 160);
        JsonNode difference = Json.MAPPER.readTree(CommandRun.of("replay", WRONG, "--spec", MODULE, "--json").out())
                .at("/0/divergence/attempts/0/differences/0");
        assertThat(difference.get("expected").asString()).contains("slot |-> 1,", "slot |-> 40,");
        assertThat(difference.get("logged").asString()).contains("slot |-> 1,", "slot |-> 40,");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            Equal  ~ bal is 1 on the left and 2 on the right
            Equal  ~ Slot 33 has the second ballot.
            Member ~ bal is 1 in that element and 2 in this value
            Subset ~ missing from the set on the right: [slot |-> 33, bal |-> 1]
            """)
    void aViolationShowsItsCommentAndTheDifferenceOfItsOperands(String invariant, String expected) {
        assertThat(CommandRun.of("replay", RIGHT, "--spec", MODULE, "--invariant", invariant).out()).contains(expected);
        assertThat(CommandRun.of("replay", RIGHT, "--spec", MODULE, "--invariant", invariant, "--json").out()).contains(expected);
    }

    private static String junit(String method, String parameters) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectMethod(Annotated.class, method, parameters)).build(), listener);
        return listener.getSummary().getFailures().get(0).getException().getMessage();
    }

    static class Annotated {
        @Test
        @Conforms(module = MODULE)
        void conforms(TraceRecorder recorder) throws IOException {
            Files.write(recorder.file(), Files.readAllBytes(Path.of(WRONG)));
        }

        @ModelBasedTest(spec = MODULE, driver = Voter.class, walks = 1)
        void walks() {
        }
    }

    static class Voter implements ModelDriver {
        private Set<Vote> votes = Set.of();

        void vote() {
            votes = votes(2);
        }

        @Override
        public Map<String, ?> state() {
            return Map.of("votes", votes);
        }
    }
}
