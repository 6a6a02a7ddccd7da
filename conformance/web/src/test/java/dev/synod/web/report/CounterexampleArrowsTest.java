package dev.synod.web.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.cost.AlgorithmSample;
import dev.synod.check.counterexample.StepNames;
import dev.synod.engine.State;
import dev.synod.engine.model.ModelLoader;
import dev.synod.engine.search.ModelSearch;
import dev.synod.engine.search.SearchOptions;
import dev.synod.engine.value.ValueText;
import dev.synod.files.Json;
import dev.synod.replay.Replayer;
import dev.synod.replay.source.PrintedValues;
import dev.synod.replay.stepping.Stepper.Taken;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.config.TlaValue;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.trace.Value;
import dev.synod.web.report.Messages.Arrival;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import synod.shaded.jackson.databind.JsonNode;

/** Compares the arrows of each bundled quick counterexample with the network variable in its states. */
@Tag("sweep")
class CounterexampleArrowsTest {
    @TestFactory
    Stream<DynamicTest> eachReceiptHasOneArrowFromItsSender() {
        return ModelFinder.models(Path.of("../../specs")).stream()
                .filter(model -> !model.deep() && model.expectation().result() != ExpectedResult.SUCCESS)
                .filter(model -> AlgorithmSample.contains(model.module().getParent().getFileName().toString()))
                .map(model -> DynamicTest.dynamicTest(model.name(), () -> check(model)));
    }

    private static void check(Model model) throws IOException, InterruptedException {
        List<Map<String, TlaValue>> states = counterexample(model);
        if (states.size() < 2) {
            return;
        }
        try (StepNames names = new StepNames(List.of()); Replayer replayer = names.replayer(model)) {
            List<Optional<Taken>> steps = names.of(model, states);
            String packed = TraceRecord.of(names.trace(model, states, steps).orElseThrow(), replayer, 1, 1_000).index();
            JsonNode index = Json.MAPPER
                    .readTree(new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(packed))));
            Diagram diagram = new Diagram(states, index);
            for (int row = 0; row + 1 < states.size(); row++) {
                Optional<Taken> step = steps.get(row + 1);
                diagram.check(row, step.map(Taken::arguments).orElse(Map.of()), model.name() + ", " + row + " " + step);
            }
        }
    }

    private static List<Map<String, TlaValue>> counterexample(Model model) throws InterruptedException {
        Configuration configuration = Configuration.parse(model.config().place(), model.config().text());
        var loaded = ModelLoader.load(model.module(), configuration, List.of());
        boolean live = model.expectation().result() == ExpectedResult.LIVENESS_FAILURE;
        SearchOptions options = SearchOptions.of(1, Duration.ofMinutes(5), live, seen -> { });
        List<Map<String, TlaValue>> states = new ArrayList<>();
        for (State state : ModelSearch.run(loaded, options).behaviour()) {
            Map<String, TlaValue> values = new LinkedHashMap<>();
            loaded.engine().variables()
                    .forEach(v -> values.put(v.name(), TlaValue.parse(ValueText.whole(state.get(v)))));
            states.add(values);
        }
        return states;
    }

    /** The bundled networks are a set of messages, or channels {@code chan} on which p receives m from q. */
    private record Diagram(List<Map<String, TlaValue>> states, JsonNode index) {
        void check(int row, Map<String, Value> arguments, String where) {
            int from = index.get("from").get(row).asInt();
            String message = arguments.containsKey("m") ? Canonical.of(arguments.get("m"), null) : null;
            if (message == null || !waiting(row, arguments).contains(message)) {
                assertThat(from).as(where + " receives nothing").isEqualTo(Messages.NONE);
                return;
            } else if (from == Messages.NONE) {
                assertThat(waiting(0, arguments)).as(where + " has no arrow").contains(message);
                return;
            }
            assertThat(Collections.frequency(waiting(from + 1, arguments), message)).as(where + " was sent in " + from)
                    .isGreaterThan(Collections.frequency(waiting(from, arguments), message));
            assertThat(index.get("unheard")).as(where).noneMatch(unheard -> unheard.asInt() == from);
            Arrival arrival = Arrival.values()[index.get("arrival").get(row).asInt()];
            if (states.get(0).containsKey("chan")) {
                assertThat(arrival).as(where).isNotEqualTo(Arrival.REPEATED);
            }
            if (arrival == Arrival.OVERTAKEN && channel(row, arguments) instanceof Value.Tup) {
                // In a queue, a message is overtaken only if one behind the head was taken.
                boolean skipped = false;
                for (int at = from + 1; at < row; at++) {
                    List<String> before = waiting(at, arguments);
                    List<String> after = waiting(at + 1, arguments);
                    skipped |= after.size() < before.size() && !after.equals(before.subList(1, before.size()));
                }
                assertThat(skipped).as(where + " was overtaken").isTrue();
            }
        }

        private Value channel(int state, Map<String, Value> arguments) {
            Map<String, TlaValue> values = states.get(state);
            String name = Stream.of("chan", "transit", "msgs").filter(values::containsKey).findFirst().orElseThrow();
            Value network = PrintedValues.read(values.get(name)).orElseThrow();
            Value edges = network instanceof Value.Rec causal ? causal.fields().get("sent") : network;
            for (Value.Entry entry : edges instanceof Value.Fun all ? all.entries() : List.<Value.Entry>of()) {
                List<Value> ends = ((Value.Tup) entry.key()).elements();
                // On a ring, the sender need not be an argument.
                if (ends.equals(List.of(arguments.getOrDefault("q", ends.get(0)), arguments.get("p")))) {
                    return entry.value();
                }
            }
            return network;
        }

        private List<String> waiting(int state, Map<String, Value> arguments) {
            return elements(channel(state, arguments)).stream()
                    .map(each -> each instanceof Value.Rec cover ? cover.fields().getOrDefault("msg", each) : each)
                    .map(message -> Canonical.of(message, null)).toList();
        }

        private static List<Value> elements(Value channel) {
            if (channel instanceof Value.Fun bag) {
                return bag.entries().stream().flatMap(entry ->
                        Collections.nCopies(Integer.parseInt(entry.value().toString()), entry.key()).stream()).toList();
            }
            return channel instanceof Value.Tup queue ? queue.elements()
                    : List.copyOf(((Value.SetOf) channel).elements());
        }
    }
}
