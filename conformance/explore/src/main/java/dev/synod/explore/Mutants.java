package dev.synod.explore;

import dev.synod.replay.Replayer;
import dev.synod.replay.explanation.Explainer;
import dev.synod.replay.result.Attempt;
import dev.synod.replay.result.Divergence;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.MachineAction;
import dev.synod.runtime.Mutant;
import dev.synod.runtime.MutantProvider;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.system.SmallModel;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.ForwardingTrace;
import dev.synod.trace.reader.TraceReader;
import dev.synod.trace.reader.TraceSource;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Checks that machines with a planted bug are rejected, each for the right reason. */
public final class Mutants {
    private static final int SCHEDULES = 12;
    private static final int STEPS = 2_000;
    private static final int FIRST_STEPS = 150;
    /** The number of rejections for the right reason after which a mutant counts as killed. */
    private static final int ENOUGH = 3;

    private Mutants() {}

    /** Returns the mutants of an algorithm on the class path, in the order of their provider; empty if there are none. */
    public static List<Mutant> of(String algorithm) {
        return ServiceLoader.load(MutantProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(p -> p.algorithm().equals(algorithm))
                .flatMap(p -> p.mutants().stream())
                .toList();
    }

    /**
     * Returns the mutant with a given name.
     *
     * @throws IllegalArgumentException if there is none; the message lists those there are
     */
    public static Mutant named(String algorithm, String name) {
        List<Mutant> all = of(algorithm);
        return all.stream().filter(m -> m.name().equals(name)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Unknown mutant \"" + name + "\" of " + algorithm
                        + ". Known: " + all.stream().map(Mutant::name).collect(Collectors.joining(", ")) + "."));
    }

    /**
     * The result of checking a mutant.
     *
     * @param mutant   the mutant
     * @param rejected the schedules whose traces were not ok, the first few of them
     * @param reason   why it is not rejected for the right reason, in a sentence; null if it is
     */
    public record Outcome(Mutant mutant, List<Conformance.Failure> rejected, String reason) {
        /** Returns whether the mutant was rejected, and each time for the right reason. */
        public boolean killed() {
            return reason == null;
        }
    }

    /**
     * Runs a mutant through a few schedules, with the faults that it needs to show itself, until some were rejected, and judges
     * these rejections.
     */
    public static Outcome check(Mutant mutant, SpecFolders specs) {
        try (Replayer replayer = Replayer.of(specs)) {
            return check(mutant, replayer);
        }
    }

    /**
     * Checks a mutant as the other method does, with a replayer that others use as well.
     *
     * @param replayer replays every trace and stays open
     */
    public static Outcome check(Mutant mutant, Replayer replayer) {
        List<Schedule> schedules = schedules(mutant);
        Conformance conformance = new Conformance(mutant.algorithm(), replayer);
        List<Conformance.Failure> rejected = new ArrayList<>();
        for (int i = 0; i < schedules.size() && rejected.size() < ENOUGH; i++) {
            rejected.addAll(failures(conformance, schedules.get(i)));
        }
        if (rejected.isEmpty()) {
            return new Outcome(mutant, rejected, "it passes all of " + SCHEDULES + " schedules, seeds 1 to " + SCHEDULES
                    + ", under " + mutant.faults());
        }
        return new Outcome(mutant, rejected, rejected.stream()
                .map(failure -> wrongReason(mutant, failure, replayer))
                .filter(reason -> reason != null)
                .findFirst()
                .orElse(null));
    }

    /** Tries a prefix of the schedule first: most mutants diverge early, and the simulation costs more than the validation. */
    private static List<Conformance.Failure> failures(Conformance conformance, Schedule whole) {
        Schedule prefix = new Schedule(whole.nodes(), whole.faults(), whole.policy(), whole.seed(), FIRST_STEPS, whole.options());
        for (Conformance.Failure early : conformance.check(List.of(prefix), done -> {}).failures()) {
            if (early.result().verdict() instanceof Verdict.Diverged) {
                return List.of(new Conformance.Failure(whole, early.result(), early.trace()));
            }
        }
        return conformance.check(List.of(whole), done -> {}).failures();
    }

    /** Returns the schedules in which a mutant is tried. If its small model is a sweep, half of them run in instances of that. */
    static List<Schedule> schedules(Mutant mutant) {
        SmallModel model = mutant.algorithm().smallModel();
        FaultPlan faults = FaultPlan.parse(mutant.faults(), Simulation.of(mutant.algorithm()).ensemble());
        return LongStream.rangeClosed(1, SCHEDULES)
                .mapToObj(seed -> model.isSweep() && seed > SCHEDULES / 2
                        ? Schedule.drawn(model, faults, mutant.algorithm().policies().get(0), seed, STEPS)
                        : new Schedule(3, faults, mutant.algorithm().policies().get(0), seed, STEPS))
                .toList();
    }

    /** Returns whether a mutant may be rejected at an action: at its own, or for a wrong message at one that receives it. */
    static boolean isExpectedAt(Mutant mutant, String action) {
        if (mutant.kind() != Mutant.Kind.MESSAGE) {
            return mutant.action().equals(action);
        }
        List<? extends MachineAction<?>> actions = Simulation.of(mutant.algorithm()).ensemble().actions();
        return actions.stream().anyMatch(a -> a.name().equals(mutant.action()))
                && actions.stream().anyMatch(a -> a.name().equals(action) && a.receives());
    }

    /**
     * A wrong message is rejected at its sender, before the guard or effect that a mutant names. That reason is then looked for in the
     * same trace without the check of its messages. If only the messages show the mutant, they must be those of its own action.
     */
    private static String wrongReason(Mutant mutant, Conformance.Failure failure, Replayer replayer) {
        if (!(failure.result().verdict() instanceof Verdict.Diverged diverged)
                || !diverged.divergence().closest().conjunct().equals(Explainer.MESSAGES)) {
            return wrongReason(mutant, failure);
        }
        ReplayResult unchecked;
        TraceReader reader = TraceReader.of(new ByteArrayInputStream(failure.trace()), failure.result().trace());
        try (TraceSource trace = new ForwardingTrace(reader) {
            @Override
            public TraceHeader header() {
                return source.header().withoutMessages();
            }

            @Override
            public TraceEvent next() {
                TraceEvent event = source.next();
                return event == null ? null : event.withoutMessages();
            }
        }) {
            unchecked = replayer.replay(trace);
        }
        if (unchecked.verdict() instanceof Verdict.Diverged) {
            return wrongReason(mutant, new Conformance.Failure(failure.schedule(), unchecked, failure.trace()));
        }
        TraceEvent sender = diverged.divergence().event();
        return mutant.action().equals(sender.action()) ? null : "with seed " + failure.schedule().seed()
                + " it is rejected for the messages of " + sender.describe() + ", expected at " + mutant.action();
    }

    private static String wrongReason(Mutant mutant, Conformance.Failure failure) {
        String seed = "with seed " + failure.schedule().seed() + " ";
        if (!(failure.result().verdict() instanceof Verdict.Diverged diverged)) {
            return seed + "the verdict is " + failure.result().verdict().word()
                    + (failure.result().verdict() instanceof Verdict.Malformed malformed ? ": " + malformed.error() : "");
        }
        Divergence divergence = diverged.divergence();
        Attempt attempt = divergence.closest();
        if (!isExpectedAt(mutant, divergence.event().action())) {
            return seed + "it is rejected at " + divergence.event().describe() + ", expected "
                    + (mutant.kind() == Mutant.Kind.MESSAGE ? "where a message of " + mutant.action() + " is received"
                            : "at " + mutant.action());
        }
        if (mutant.kind() != Mutant.Kind.EFFECT && !attempt.conjunct().equals(mutant.expected())) {
            return seed + "the false conjunct is " + attempt.conjunct() + ", expected " + mutant.expected();
        }
        if (mutant.kind() == Mutant.Kind.EFFECT
                && attempt.differences().stream().noneMatch(d -> d.variable().startsWith(mutant.expected() + "["))) {
            return seed + "the effects that differ are " + attempt.differences() + ", expected on " + mutant.expected();
        }
        return null;
    }
}
