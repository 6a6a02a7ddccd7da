package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.convert.LoggedTrace;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.stepping.Stepper;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.process.SharedMachines;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.ProgressListener;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The replay, the explorer's stepper and TLC explain as many events of generated actions whose arguments have a
 * value only behind a guard. {@code -Dsynod.seed} selects the actions and the traces.
 */
@NullMarked
@Tag("sweep")
class GuardsOracleTest {
    private static final long SEED = Long.getLong("synod.seed", 1);
    private static final TraceHeader HEADER = TraceHeader.of("Guards").withShared(List.of("last"));
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final int TRACES_OF_AN_ACTION = 6;

    private static final List<String> GUARDS = List.of("chan[p] # <<>>", "Ready(p)", "(chan[p] = <<>> => FALSE)",
            "(IF chan[p] = <<>> THEN FALSE ELSE First(p).v > 0)", "(CASE chan[p] = <<>> -> FALSE [] OTHER -> TRUE)",
            "(LET size == Len(chan[p]) IN size > 0)", "(\\E i \\in DOMAIN chan[p] : i = 1)");
    private static final List<String> ARGUMENTS = List.of("Head(chan[p])", "chan[p][1]", "First(p)",
            "chan[p][CHOOSE i \\in DOMAIN chan[p] : i < 2]", "[from |-> p, v |-> First(p).v]");
    /** The disjuncts of Next. The operators that end in $N are those of {@link #DEFINITIONS}. */
    private static final List<String> FORMS = List.of(
            "$GUARD /\\ Take$N($ARG) /\\ UNCHANGED tick",
            "tick' = 1 - tick /\\ $GUARD /\\ Take$N($ARG)",
            "($GUARD /\\ tick' = 0) /\\ (tick < 2 /\\ Take$N($ARG))",
            "TickIf$N(p) /\\ Take$N($ARG)",
            "$GUARD /\\ Take$N($ARG) /\\ (Tick \\/ Tock)",
            "(TickIf$N(p) \\/ ($GUARD /\\ Tock)) /\\ Take$N($ARG)",
            "tick' = 0 /\\ IF $GUARD THEN Take$N($ARG) ELSE FALSE",
            "tick' = 0 /\\ $GUARD /\\ IF $ARG.v > 0 THEN Take$N($ARG) ELSE FALSE",
            "IF tick < 2 THEN $GUARD /\\ Take$N($ARG) /\\ tick' = 0 ELSE FALSE",
            "CASE $GUARD -> Take$N($ARG) /\\ tick' = 0 [] OTHER -> FALSE",
            "LET head == $ARG IN $GUARD /\\ Take$N(head) /\\ tick' = 0",
            "$GUARD /\\ tick' = 0 /\\ LET head == $ARG IN Take$N(head)",
            "tick' = 0 /\\ $GUARD /\\ \\E x \\in {$ARG} : Take$N(x)",
            "TickIf$N(p) /\\ \\E x \\in {$ARG} : Take$N(x)",
            "$GUARD /\\ \\E k \\in 1..$ARG.v : k = 1 /\\ Take$N($ARG) /\\ tick' = 0",
            "($GUARD => Take$N($ARG)) /\\ (~($GUARD) => UNCHANGED <<chan, last>>) /\\ tick' = 0",
            "Outer$N(p, $ARG)",
            "Inside$N(p, $ARG)");
    /** The forms in which the logged action is only a part of a disjunct, which the stepper refuses. */
    private static final Pattern NESTED = Pattern.compile("^CASE|^Outer| LET head|=> Take");
    private static final String DEFINITIONS = """
            Take$N(m) == last' = m.v /\\ chan' = [chan EXCEPT ![m.from] = Tail(@)]
            TickIf$N(p) == $GUARD /\\ tick' = 1
            Outer$N(p, x) == $GUARD /\\ Take$N(x) /\\ tick' = 0
            Inside$N(p, m) == tick' = 0 /\\ $GUARD /\\ last' = m.v /\\ chan' = [chan EXCEPT ![p] = Tail(@)]
            """;
    private static final String MODULE = """
            ---- MODULE Guards ----
            EXTENDS Naturals, Sequences
            VARIABLES chan, last, tick
            Node == {"a", "b", "c"}
            Init == chan = [p \\in Node |-> <<>>] /\\ last = 0 /\\ tick = 0
            Ready(p) == Len(chan[p]) > 0
            First(p) == Head(chan[p])
            Tick == tick' = 1
            Tock == tick' = 0
            Send(p, v) == chan' = [chan EXCEPT ![p] = Append(@, [from |-> p, v |-> v])] /\\ UNCHANGED <<last, tick>>
            Look(v) == last = v /\\ UNCHANGED <<chan, last, tick>>
            %s
            Next ==
              \\/ \\E v \\in 1..2 : Look(v) \\/ \\E p \\in Node : Send(p, v)
            %s
            ====
            """;

    @TempDir
    Path folder;

    private final SplittableRandom random = new SplittableRandom(SEED);

    /**
     * A trace of two events, of which the first sends a message.
     *
     * @param second what the second event says of a step of the disjunct, in TLA+
     */
    private record Case(String disjunct, LoggedTrace trace, String sender, String second) {}

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static void add(List<TraceEvent> events, String action, Map<String, Value> args, Map<String, Value> state) {
        events.add(new TraceEvent(events.size() + 1, "a", null, action, args, state));
    }

    /** Returns a trace that sends one message and takes one, which is another if the trace is to be wrong. */
    private Case taking(String disjunct, String action, boolean isWrong) {
        String sender = pick(NODES);
        List<TraceEvent> events = new ArrayList<>();
        add(events, "Send", Map.of("p", Value.of(sender), "v", Value.of(1)), Map.of());
        boolean hasWrongSender = isWrong && random.nextBoolean();
        Value from = Value.of(hasWrongSender ? NODES.get((NODES.indexOf(sender) + 1) % NODES.size()) : sender);
        Value content = Value.of(isWrong && !hasWrongSender ? 2 : 1);
        add(events, action, Map.of("m", Value.rec(Map.of("from", from, "v", content))), Map.of("last", Value.of(1)));
        return new Case(disjunct, new LoggedTrace(action, HEADER, events), sender,
                "last' = 1 /\\ last' = %s /\\ chan'[%s] # chan[%2$s]".formatted(content, from));
    }

    /** Returns a trace in which only a hidden step can have taken the message that is seen. */
    private Case hiding(String disjunct, String action, boolean isWrong) {
        List<TraceEvent> events = new ArrayList<>();
        String sender = pick(NODES);
        int seen = isWrong ? 2 : 1;
        add(events, "Send", Map.of("p", Value.of(sender), "v", Value.of(1)), Map.of());
        add(events, "Look", Map.of("v", Value.of(seen)), Map.of());
        TraceHeader header = TraceHeader.of("Guards").withHidden(List.of(action));
        return new Case(disjunct, new LoggedTrace(action, header, events), sender, "last' = " + seen);
    }

    private static ReplayResult replayed(Replayer replayer, LoggedTrace trace) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TraceWriter writer = new TraceWriter(out, trace.header());
        trace.events().forEach(writer::write);
        writer.finish();
        return replayer.replay(TraceReader.of(new ByteArrayInputStream(out.toByteArray()), "trace"));
    }

    private static long stepped(Stepper stepper, LoggedTrace trace) {
        List<int[]> states = stepper.initial();
        long explained = 0;
        for (TraceEvent event : trace.events()) {
            List<int[]> next = new ArrayList<>();
            states.forEach(state -> stepper.event(event).from(state, next::add));
            states = next;
            explained += next.isEmpty() ? 0 : 1;
        }
        return explained;
    }

    /** Returns what TLC prints, which is the number of each case whose second event is a step. */
    private String printedByTlc(List<Case> cases) throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder("---- MODULE Oracle ----\nEXTENDS Guards, TLC\nVARIABLE which\n"
                + "Start == Init /\\ which = 0\nStep ==\n");
        for (int i = 1; i <= cases.size(); i++) {
            Case each = cases.get(i - 1);
            text.append("""
                      \\/ which = 0 /\\ Send("%2$s", 1) /\\ which' = %1$d
                      \\/ which = %1$d /\\ (\\E p \\in Node : (%3$s)) /\\ %4$s /\\ PrintT("step %1$d.") /\\ which' = 9999
                    """.formatted(i, each.sender(), each.disjunct(), each.second()));
        }
        Path module = Files.writeString(folder.resolve("Oracle.tla"), text + "====\n");
        Path config = Files.writeString(folder.resolve("Oracle.cfg"), "INIT Start NEXT Step");
        Path log = folder.resolve("tlc.log");
        try (SharedMachines machines = new SharedMachines(TlaTools.bundled())) {
            ModelRun run = ModelRun.of(module, config).deadlock(false).brief(true).build();
            assertThat(machines.run(run, log, ProgressListener.NONE)).isInstanceOf(CheckResult.Success.class);
        }
        return Files.readString(log);
    }

    @Test
    void allExplainTheSameEvents() throws IOException, InterruptedException {
        System.out.println("-Dsynod.seed=" + SEED);
        StringBuilder definitions = new StringBuilder();
        StringBuilder disjuncts = new StringBuilder();
        List<Case> logged = new ArrayList<>();
        List<Case> hidden = new ArrayList<>();
        for (int i = 0; i < 2 * FORMS.size(); i++) {
            String form = FORMS.get(i % FORMS.size());
            String guard = pick(GUARDS);
            String disjunct = form.replace("$N", "" + i).replace("$GUARD", guard).replace("$ARG", pick(ARGUMENTS));
            definitions.append(DEFINITIONS.replace("$N", "" + i).replace("$GUARD", guard));
            disjuncts.append("  \\/ \\E p \\in Node : (").append(disjunct).append(")\n");
            String action = (form.startsWith("Inside") ? "Inside" : "Take") + i;
            for (int k = 0; k < TRACES_OF_AN_ACTION; k++) {
                logged.add(taking(disjunct, action, k % 2 == 1));
            }
            hidden.add(hiding(disjunct, action, i < FORMS.size()));
        }
        Path module = Files.writeString(folder.resolve("Guards.tla"), MODULE.formatted(definitions, disjuncts));
        List<Case> all = new ArrayList<>(logged);
        all.addAll(hidden);

        String printed = printedByTlc(all);
        List<Long> explained = IntStream.rangeClosed(1, all.size())
                .mapToObj(number -> printed.contains("step " + number + ".") ? 2L : 1L).toList();
        assertThat(Collections.frequency(explained, 2L)).as("the correct traces").isEqualTo(all.size() / 2);

        try (Replayer replayer = Replayer.ofModule(module);
                BoundedSpec spec = new BoundedSpec(module, List.of(), HEADER, new SpecBounds(Map.of(), List.of()))) {
            for (int i = 0; i < all.size(); i++) {
                LoggedTrace trace = all.get(i).trace();
                String which = "seed " + SEED + ": " + all.get(i);
                ReplayResult result = replayed(replayer, trace);
                assertThat(result.verdict()).as(which)
                        .isInstanceOf(explained.get(i) == 2 ? Verdict.Ok.class : Verdict.Diverged.class);
                assertThat(result.events()).as(which).isEqualTo(explained.get(i));
                boolean hasNoHiddenStep = i < logged.size();
                if (hasNoHiddenStep && !NESTED.matcher(all.get(i).disjunct()).find()) {
                    assertThat(stepped(spec.stepper(), trace)).as(which).isEqualTo(explained.get(i));
                }
            }
        }
    }
}
