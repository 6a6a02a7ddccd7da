package dev.synod.audit.mutation;

import dev.synod.explore.Mutants;
import dev.synod.explore.RecordedTraces;
import dev.synod.explore.Schedule;
import dev.synod.replay.Replayer;
import dev.synod.replay.TraceTree;
import dev.synod.replay.result.Verdict;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.Mutant;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.values.NodeId;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A trace and what the unchanged specification says of it.
 *
 * @param name    what to call it
 * @param trace   its bytes
 * @param outcome what the unchanged specification says
 */
public record Evidence(String name, byte[] trace, TraceTree.Outcome outcome) {
    private static final int SCHEDULES_OF_A_MUTANT = 12;
    private static final long STEPS_OF_A_MUTANT = 2_000;

    /** Replays the trace against the specification that the replayer finds. */
    Verdict replay(Replayer replayer) {
        return replay(name, trace, replayer);
    }

    private static Verdict replay(String name, byte[] trace, Replayer replayer) {
        try (TraceReader reader = TraceReader.of(new ByteArrayInputStream(trace), name)) {
            return replayer.replay(reader).verdict();
        }
    }

    /** Adds the trace to others, with which it may have much in common. */
    TraceTree.End in(TraceTree tree) {
        Trace read = Trace.of(trace);
        return tree.add(read.header(), read.events(), read.ending());
    }

    /** Returns the constants with which the specification is loaded for the trace. */
    Map<String, Value> constants() {
        try (TraceReader reader = TraceReader.of(new ByteArrayInputStream(trace), name)) {
            return reader.header().constants();
        }
    }

    /**
     * Returns the recorded traces of a folder, good ones and bad ones.
     *
     * @throws UnusableInputException if one does not get the verdict that it must get
     */
    static List<Evidence> recorded(Path folder, Replayer replayer) {
        List<Evidence> evidence = new ArrayList<>();
        for (RecordedTraces.Outcome outcome : RecordedTraces.check(folder, replayer)) {
            if (!outcome.asExpected()) {
                throw new UnusableInputException(outcome.trace().toString(), outcome.difference(),
                        "the verdict that it must get", "see synod audit before mutating anything");
            }
            try {
                byte[] trace = Files.readAllBytes(outcome.trace());
                if (isReadable(trace)) {
                    evidence.add(new Evidence(outcome.trace().getFileName().toString(), trace,
                            TraceTree.Outcome.of(outcome.result().verdict())));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return evidence;
    }

    /** A file that is malformed anywhere, in its header or later, says nothing about the specification. */
    private static boolean isReadable(byte[] trace) {
        try {
            Trace.of(trace);
            return true;
        } catch (TraceFormatException e) {
            return false;
        }
    }

    /**
     * Returns the traces of simulated schedules.
     *
     * @throws UnusableInputException if one leaves the specification
     */
    static List<Evidence> simulated(AlgorithmProvider<?, ?> algorithm, int count, long seed, long steps,
            Replayer replayer) {
        List<Evidence> evidence = new ArrayList<>();
        for (Schedule schedule : Schedule.sweep(algorithm, count, seed, steps)) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            schedule.of(algorithm).record(out);
            String name = "schedule of seed " + schedule.seed();
            Verdict verdict = replay(name, out.toByteArray(), replayer);
            if (verdict instanceof Verdict.Failed failed) {
                throw new FailedMachineException(NodeId.of(failed.failure().node()), failed.failure().action(),
                        failed.failure().reason() + " (synod run " + algorithm.name() + " " + schedule.arguments() + ")", null);
            }
            if (!(verdict instanceof Verdict.Ok)) {
                throw new UnusableInputException("synod run " + algorithm.name() + " " + schedule.arguments(),
                        "a trace with the verdict " + verdict.word(), "a trace that the specification allows",
                        "see synod audit before mutating anything");
            }
            evidence.add(new Evidence(name, out.toByteArray(), TraceTree.Outcome.of(verdict)));
        }
        return evidence;
    }

    /** Returns for each mutant of the code the first trace that the specification rejects, up to the event that it rejects. */
    static List<Evidence> ofCodeMutants(AlgorithmProvider<?, ?> algorithm, int nodes, Replayer replayer) {
        List<Evidence> evidence = new ArrayList<>();
        for (Mutant mutant : Mutants.of(algorithm.name())) {
            for (long seed = 1; seed <= SCHEDULES_OF_A_MUTANT; seed++) {
                Schedule schedule = new Schedule(nodes, FaultPlan.parse(mutant.faults()),
                        mutant.algorithm().policies().get(0), seed, STEPS_OF_A_MUTANT);
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                schedule.of(mutant.algorithm()).record(out);
                String name = "trace of " + mutant.name() + " with " + nodes + " nodes";
                Evidence trace = judged(name, out.toByteArray(), replayer);
                if (trace.outcome().event() != null) {
                    int last = trace.outcome().event().intValue();
                    evidence.add(new Evidence(name, Trace.of(out.toByteArray()).first(last).bytes(), trace.outcome()));
                    break;
                }
            }
        }
        return evidence;
    }

    /** Returns a trace with what the replayer's specification says of it. */
    static Evidence judged(String name, byte[] trace, Replayer replayer) {
        return new Evidence(name, trace, TraceTree.Outcome.of(replay(name, trace, replayer)));
    }

    /**
     * A trace in memory.
     *
     * @param header its header
     * @param events its events
     * @param ending how the run ended, or null if the trace does not say
     */
    record Trace(TraceHeader header, List<TraceEvent> events, TraceEnding ending) {

        /** Numbers the events anew, and says nothing of how the run ended. */
        Trace(TraceHeader header, List<TraceEvent> events) {
            this(header, IntStream.range(0, events.size()).mapToObj(i -> events.get(i).withN(i + 1)).toList(), null);
        }

        static Trace of(byte[] bytes) {
            try (TraceReader reader = TraceReader.of(new ByteArrayInputStream(bytes), "a trace")) {
                List<TraceEvent> events = new ArrayList<>();
                for (TraceEvent event = reader.next(); event != null; event = reader.next()) {
                    events.add(event);
                }
                return new Trace(reader.header(), events, reader.ending());
            }
        }

        Trace first(int count) {
            return new Trace(header, events.subList(0, Math.min(count, events.size())));
        }

        byte[] bytes() {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            try (TraceWriter writer = new TraceWriter(out, header)) {
                events.forEach(writer::write);
                writer.finish();
            }
            return out.toByteArray();
        }
    }
}
