package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.ReplayResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Steps without a key, whose nodes and arguments are all written like shards. Each raises the epoch, so a vote shows how many of them an
 * instance has taken. The oracle knows which arguments are shards. The property {@code synod.seed} selects the specifications.
 */
@NullMarked
class GeneratedKeylessStepsTest {
    private static final int SHARDS = 4;
    private static final int ACTIONS = 3;

    /**
     * A way to write the range of an argument.
     *
     * @param logged how a number is logged as an element of that range
     */
    private record Form(String range, String logged, boolean isShard) {}

    private static final List<Form> FORMS = List.of(new Form("Shard", "%d", true), new Form("Servers", "%d", true),
            new Form("Shard \\ {0}", "%d", true), new Form("{s \\in Shard : s > 0}", "%d", true), new Form("Shard \\cup {0}", "%d", true),
            new Form("SUBSET Shard", "{'#set':[%d]}", true), new Form("[s : Shard, e : Number]", "{'s':%d,'e':1}", true),
            new Form("Number \\X Shard", "[4,%d]", true), new Form("Number", "%d", false), new Form("1..4", "%d", false),
            new Form("Ballot", "%d", false), new Form("SUBSET Number", "{'#set':[%d]}", false),
            new Form("[s : Number]", "{'s':%d}", false), new Form("Number \\ {0}", "%d", false));

    @TempDir
    private Path folder;

    private static String module(List<List<Form>> actions) {
        StringBuilder definitions = new StringBuilder();
        StringBuilder next = new StringBuilder();
        for (int i = 0; i < actions.size(); i++) {
            definitions.append("A%d(x, y) == x = x /\\ y = y /\\ epoch' = epoch + 1\n".formatted(i));
            next.append(" \\/ (\\E x \\in %s, y \\in %s : A%d(x, y))".formatted(actions.get(i).get(0).range(),
                    actions.get(i).get(1).range(), i));
        }
        return """
                ---- MODULE Epochs ----
                EXTENDS Naturals
                CONSTANTS Shard, Ballot
                VARIABLE epoch
                Servers == Shard
                Number == 1..5
                Init == epoch = 0
                Vote(e) == e = epoch /\\ UNCHANGED epoch
                %sNext == (\\E e \\in 0..9 : Vote(e))%s
                ====
                """.formatted(definitions, next);
    }

    @Test
    @Tag("sweep")
    void anInstanceSkipsExactlyTheStepsOfItsOutsiders() throws IOException {
        long first = Long.getLong("synod.seed", 1);
        Set<Integer> outcomes = new HashSet<>();
        for (long seed = first; seed < first + 12; seed++) {
            Random random = new Random(seed);
            List<List<Form>> actions = IntStream.range(0, ACTIONS)
                    .mapToObj(_ -> random.ints(2, 0, FORMS.size()).mapToObj(FORMS::get).toList()).toList();
            try (Replayer replayer = Replayer.ofModule(Files.writeString(folder.resolve("Epochs.tla"), module(actions)))) {
                for (int run = 0; run < 20; run++) {
                    outcomes.add(compare(random, replayer, actions, "seed " + seed + "\n" + module(actions)));
                }
            }
        }
        assertThat(outcomes).containsExactlyInAnyOrder(0, 1);
    }

    /** Validates one run, as one trace and as merged logs, and returns its exit status. */
    private int compare(Random random, Replayer replayer, List<List<Form>> actions, String context) throws IOException {
        Set<Integer> own = random.ints(2, 1, SHARDS + 1).boxed().collect(Collectors.toSet());
        List<String> events = new ArrayList<>();
        int epoch = 0;
        boolean isRejected = false;
        for (int steps = 1 + random.nextInt(3); steps > 0; steps--) {
            int action = random.nextInt(ACTIONS);
            List<String> arguments = new ArrayList<>();
            Set<Boolean> takePart = new HashSet<>();
            for (Form form : actions.get(action)) {
                int number = 1 + random.nextInt(SHARDS);
                arguments.add(form.logged().formatted(number));
                if (form.isShard()) {
                    takePart.add(own.contains(number));
                }
            }
            isRejected |= takePart.size() == 2;
            epoch += takePart.contains(false) ? 0 : 1;
            events.add("'node':'%d','action':'A%d','args':{'x':%s,'y':%s}".formatted(1 + random.nextInt(SHARDS), action, arguments.get(0),
                    arguments.get(1)));
        }
        String begin = "'node':'c','stutter':true,'instance':'t','constants':{'Shard':{'#set':" + own + "}}";
        events.add(random.nextInt(events.size() + 1), begin);
        int voted = random.nextBoolean() ? epoch : random.nextInt(4);
        events.add("'node':'c','instance':'t','action':'Vote','args':{'e':" + voted + "}");
        List<String> timed = IntStream.range(0, events.size()).mapToObj(i -> events.get(i) + ",'time':" + i).toList();

        int expected = isRejected || voted != epoch ? 1 : 0;
        assertThat(replayer.replay(log("run", events)).exitCode()).as("%s%s", context, events).isEqualTo(expected);
        List<Path> logs = new ArrayList<>();
        for (String node : List.of("c", "1", "2", "3", "4")) {
            List<String> ofNode = timed.stream().filter(event -> event.startsWith("'node':'" + node)).toList();
            if (!ofNode.isEmpty()) {
                logs.add(log(node, ofNode));
            }
        }
        ReplayResult merged = replayer.replayMerged(logs, TraceFormats.OWN);
        assertThat(merged.exitCode()).as("merged: %s, %s%s", merged.verdict(), context, events).isEqualTo(expected);
        return expected;
    }

    private Path log(String name, List<String> events) throws IOException {
        List<String> lines = new ArrayList<>(List.of("{'format':'synod-trace/1','spec':'Epochs','observed':[],"
                + "'constants':{'Shard':{'#set':[1,2,3,4]},'Ballot':{'#set':[1,2,3,4]}},"
                + "'instances':{'field':'tx','constants':['Shard']}}"));
        for (String event : events) {
            lines.add("{'n':" + lines.size() + "," + event + "}");
        }
        lines.add("{'end':true,'events':" + events.size() + "}");
        return Files.write(folder.resolve(name + ".ndjson"), lines.stream().map(line -> line.replace('\'', '"')).toList());
    }
}
