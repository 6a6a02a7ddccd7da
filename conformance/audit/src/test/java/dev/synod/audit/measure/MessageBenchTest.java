package dev.synod.audit.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.synod.algorithms.cost.AlgorithmSample;
import dev.synod.algorithms.mutex.ricartagrawala.RicartAgrawalaProvider;
import dev.synod.algorithms.mutex.tokenregeneration.TokenRegenerationProvider;
import dev.synod.algorithms.paxos.paxos.PaxosProvider;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.CostCase;
import dev.synod.runtime.system.Bound;
import dev.synod.runtime.system.Bound.Cost;
import dev.synod.runtime.system.Bound.Extreme;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.shaded.jackson.databind.JsonNode;

/** The counts are those that Chang and Roberts prove, and whatever is beyond a bound is reported with its run. */
class MessageBenchTest {
    private static final AlgorithmProvider<?, ?> ELECTION = Algorithms.named("chang-roberts");

    /** The same algorithm, of which the literature says something else. */
    private static AlgorithmProvider<?, ?> with(Cost cost, Extreme extreme, IntToDoubleFunction value) {
        List<Bound> bounds = List.of(new Bound(cost, extreme, "f(N)", value, "nobody"));
        return (AlgorithmProvider<?, ?>) Proxy.newProxyInstance(MessageBenchTest.class.getClassLoader(),
                new Class<?>[] {AlgorithmProvider.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("bounds")) {
                        return bounds;
                    }
                    if (method.getName().startsWith("costCase")) {
                        return InvocationHandler.invokeDefault(proxy, method, arguments);
                    }
                    try {
                        return method.invoke(ELECTION, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static MessageFigures measured(AlgorithmProvider<?, ?> algorithm, Integer... nodes) {
        return new MessageBench(List.of(nodes), 24, 1).measure(algorithm, "election", line -> { });
    }

    /** Of five nodes there are 24 arrangements up to a turn: 5 H(5) + 5 messages on the average. */
    @Test
    void allArrangementsOfASmallRingGiveTheExactMean() {
        MessageFigures figures = measured(ELECTION, 5, 30);

        assertThat(figures.beyond()).isEmpty();
        JsonNode five = figures.json().get("rows").get(0);
        assertThat(five.get("all").asBoolean()).isTrue();
        assertThat(five.get("runs").asInt()).isEqualTo(24);
        assertThat(five.at("/messages/least").asInt()).isEqualTo(3 * 5 - 1);
        assertThat(five.at("/messages/mean").asDouble()).isCloseTo(137 / 12.0 + 5, within(1e-9));
        assertThat(five.at("/messages/most").asInt()).isEqualTo(15 + 5);
        // The identity that wins goes around the ring, and then the news of it.
        assertThat(five.at("/time/least").asInt()).isGreaterThanOrEqualTo(10);
        assertThat(figures.json().get("rows").get(1).get("all").asBoolean()).isFalse();
        assertThat(measured(ELECTION, 5, 30).json()).isEqualTo(figures.json());
    }

    /** A traversal sends two messages for each edge, and the graphs have not all as many. */
    @Test
    void eachRunIsComparedWithTheBoundForItsOwnGraph() {
        MessageFigures figures = measured(Algorithms.named("tarry"), 6);

        assertThat(figures.beyond()).isEmpty();
        JsonNode messages = figures.json().at("/rows/0/messages");
        assertThat(messages.get("least").asInt()).isLessThan(messages.get("most").asInt());
        assertThat(figures.json().at("/bounds/0/formula").asString()).isEqualTo("2|E|");
        assertThat(figures.json().at("/bounds/0/values/0").asDouble()).isCloseTo(messages.get("mean").asDouble(), within(1e-9));
    }

    @Test
    void whatIsBeyondABoundIsReportedWithTheRunThatShowsIt() {
        assertThat(measured(with(Cost.MESSAGES, Extreme.MOST, n -> 19), 5).beyond()).singleElement().asString()
                .contains("at most f(N) (nobody), which is 19.00; found 20: synod run chang-roberts --nodes 5")
                .contains("--option 'identities=1,5,4,3,2'").contains("--faults delay=30..90 --seed ");
        assertThat(measured(with(Cost.MESSAGES, Extreme.LEAST, n -> 15), 5).beyond()).singleElement().asString()
                .contains("found 14");
        assertThat(measured(with(Cost.MESSAGES, Extreme.MEAN, n -> 16.4), 5).beyond()).singleElement().asString()
                .contains("16.42 as the average of 24 runs");
        assertThat(measured(with(Cost.TIME, Extreme.MOST, n -> 9), 5).beyond()).singleElement().asString()
                .startsWith("5 nodes: time");
        assertThat(measured(with(Cost.MESSAGES, Extreme.MOST, n -> 20), 5).beyond()).isEmpty();
    }

    @Tag("sweep")
    @Test
    void everyAlgorithmThatSendsMessagesHasABoundAndKeepsIt() {
        AlgorithmSample.algorithms().stream().filter(algorithm -> !algorithm.network().isShared()).forEach(algorithm -> {
            MessageFigures figures = new MessageBench(List.of(2, 8), 12, 1).measure(algorithm, "", line -> { });
            assertThat(figures.bounds()).as(algorithm.name()).isNotEmpty();
            assertThat(figures.cases()).as(algorithm.name())
                    .allMatch(series -> !series.bounds().isEmpty() && series.rows().stream().anyMatch(row -> row.messages().most() > 0));
            assertThat(figures.beyond()).as(algorithm.name()).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource({"paxos, 20, 4", "multi-paxos, 14, 3", "pbft, 32, 5", "token-regeneration, 10, 5", "chandy-misra-haas-and, 10, 3"})
    void aWorkloadOfFiveNodesHasTheseCosts(String algorithm, int messages, int time) {
        JsonNode row = measured(Algorithms.named(algorithm), 5).json().at("/rows/0");
        assertThat(List.of(row.at("/messages/most").asInt(), row.at("/time/most").asInt())).containsExactly(messages, time);
    }

    @Test
    void aWorkloadBeyondItsBoundIsReported() {
        AlgorithmProvider<?, ?> boasting = new PaxosProvider() {
            @Override
            public List<Bound> bounds() {
                return List.of(new Bound(Cost.TIME, Extreme.MOST, "3", n -> 3, "nobody"));
            }
        };
        assertThat(measured(boasting, 3).beyond()).singleElement().asString().endsWith("found 4: synod bench messages paxos --nodes 3");
    }

    @Test
    void aNumberOfNodesThatCannotBeMeasuredIsNamed() {
        assertThat(measured(Algorithms.named("paxos"), 3, 101).cases().get(0).leftOut()).contains("not measured with 101 nodes");
    }

    private static JsonNode caseOf(String algorithm, String name, int nodes, int runs) {
        MessageFigures figures = new MessageBench(List.of(nodes), runs, 1).measure(Algorithms.named(algorithm), "", line -> { });
        assertThat(figures.beyond()).isEmpty();
        return figures.json().get("otherCases").findParents("case").stream().filter(each -> each.get("case").asString().equals(name))
                .findFirst().orElseThrow();
    }

    /** OM(2) with seven generals sends 6 + 6 * 5 + 6 * 5 * 4 orders. */
    @ParameterizedTest
    @CsvSource({"oral-messages, f = 2, messages, 156", "oral-messages, f = 3, messages, 516", "signed-messages, f = 3, messages, 36",
        "flood-set, f = 3, time, 4", "time-slice, least identity 6, time, 42", "time-slice, least identity 6, messages, 7",
        "variable-speeds, least identity 3, time, 63", "chang-roberts, descending identities, messages, 35",
        "suzuki-kasami, light load, messages, 49", "ricart-agrawala, light load, messages, 84", "beta-synchronizer, line, time, 12",
        "beta-synchronizer, complete graph, messages, 12", "alpha-synchronizer, line, messages, 12", "cheung, complete graph, time, 42"})
    void aFurtherCaseOfSevenNodesReachesItsBound(String algorithm, String name, String cost, int expected) {
        JsonNode figures = caseOf(algorithm, name, 7, 1);
        assertThat(figures.at("/rows/0/" + cost + "/most").asInt()).isEqualTo(expected);
        assertThat(figures.get("bounds")).anyMatch(bound -> bound.get("cost").asString().equals(cost)
                && bound.at("/values/0").asInt() == expected);
    }

    @Test
    void underLightLoadSinghalAsksHalfOfTheProcesses() {
        assertThat(caseOf("singhal", "light load", 8, 24).at("/rows/0/messages/mean").asDouble()).isCloseTo(8 * (4 + 1), within(4.0));
    }

    @Test
    void aWorkloadOfTheFamilyThatAnAlgorithmCannotRunIsLeftOut() {
        // Its token moves by an action that light load does not take.
        AlgorithmProvider<?, ?> ring = new TokenRegenerationProvider();
        List<CostCase> cases = List.of(ring.costCase(""), new RicartAgrawalaProvider().costCases().get(1));
        AlgorithmProvider<?, ?> inheriting = (AlgorithmProvider<?, ?>) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {AlgorithmProvider.class},
                (proxy, method, arguments) -> method.getName().equals("costCases") ? cases : method.invoke(ring, arguments));
        MessageFigures figures = measured(inheriting, 4);
        assertThat(figures.cases().get(0).rows()).hasSize(1);
        assertThat(figures.cases().get(1).rows()).isEmpty();
        assertThat(figures.cases().get(1).leftOut()).contains("not measured", "cannot take Request");
    }

    @Test
    void aFurtherCaseBeyondItsBoundIsReportedByName() {
        AlgorithmProvider<?, ?> boasting = new RicartAgrawalaProvider() {
            @Override
            protected List<Bound> lightLoadBounds() {
                return atMost("N", n -> n, "nobody");
            }
        };
        assertThat(measured(boasting, 3).beyond()).singleElement().asString().startsWith("light load, 3 nodes").contains("found 12");
    }
}
