package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.TraceTree.Outcome;
import dev.synod.replay.source.SpecFolders;
import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEnding.How;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a tree says of each of its traces is what a replay of that trace alone says. */
class TraceTreeTest {
    private static final Path REPOSITORY = Path.of("..", "..");

    private record Trace(TraceHeader header, List<TraceEvent> events, TraceEnding ending) {
        static Trace read(String file) {
            try (TraceReader reader = TraceReader.of(REPOSITORY.resolve("traces").resolve(file))) {
                List<TraceEvent> events = new ArrayList<>();
                for (TraceEvent event = reader.next(); event != null; event = reader.next()) {
                    // Without clocks, which would contradict each other.
                    events.add(new TraceEvent(event.n(), event.node(), null, event.action(), event.args(), event.state()));
                }
                return new Trace(reader.header(), events, reader.ending());
            }
        }

        /** The same beginning, and the event again. */
        Trace twice(int event) {
            List<TraceEvent> all = new ArrayList<>(events.subList(0, event + 1));
            all.add(events.get(event).withN(event + 2));
            return new Trace(header, all, null);
        }

        /** One event is missing. */
        Trace without(int event) {
            List<TraceEvent> all = new ArrayList<>(events.subList(0, event));
            events.subList(event + 1, events.size()).forEach(later -> all.add(later.withN(later.n() - 1)));
            return new Trace(header, all, ending);
        }

        Outcome alone(Replayer replayer) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            try (TraceWriter writer = new TraceWriter(out, header)) {
                events.forEach(writer::write);
                if (ending == null) {
                    writer.finish();
                } else {
                    writer.finish(ending);
                }
            }
            try (TraceReader reader = TraceReader.of(new ByteArrayInputStream(out.toByteArray()), "alone")) {
                return Outcome.of(replayer.replay(reader).verdict());
            }
        }
    }

    @Test
    void eachTraceGetsTheVerdictThatItGetsAlone() {
        List<Trace> traces = new ArrayList<>();
        // These have other constants, so that the specification is loaded anew in between.
        for (String file : List.of("mutex/ricart-agrawala/alone.ndjson", "mutex/ricart-agrawala/calm.ndjson")) {
            Trace good = Trace.read(file);
            traces.add(good);
            for (int event = 0; event < Math.min(40, good.events().size()); event += 3) {
                traces.add(good.twice(event));
                traces.add(good.without(event));
            }
            List<TraceEvent> half = good.events().subList(0, good.events().size() / 2);
            traces.add(new Trace(good.header(), half, null));
            traces.add(new Trace(good.header(), half, new TraceEnding(How.QUIET)));
            traces.add(new Trace(good.header().withInitial(Map.of("no such variable", good.events().get(0).state().values()
                    .iterator().next())), good.events(), null));
        }
        TraceTree tree = new TraceTree();
        List<TraceTree.End> ends = traces.stream()
                .map(t -> tree.add(t.header(), t.events(), t.ending())).toList();
        Set<String> words = new HashSet<>();

        try (Replayer one = Replayer.of(new SpecFolders(List.of(REPOSITORY.resolve("specs"))));
                Replayer other = Replayer.of(new SpecFolders(List.of(REPOSITORY.resolve("specs"))))) {
            TraceTree.Verdicts verdicts = new TraceTree.Verdicts(one);
            for (int i = 0; i < traces.size(); i++) {
                Outcome alone = traces.get(i).alone(other);
                assertThat(verdicts.of(ends.get(i))).as("trace %s", i).isEqualTo(alone);
                words.add(alone.word());
            }
            // Asked once more, in another order, when sessions have been let go.
            assertThat(verdicts.of(ends.get(3))).isEqualTo(traces.get(3).alone(other));
            assertThat(verdicts.of(ends.get(0))).isEqualTo(new Outcome("ok", null));
        }
        assertThat(words).contains("ok", "diverged", "malformed");
    }
}
