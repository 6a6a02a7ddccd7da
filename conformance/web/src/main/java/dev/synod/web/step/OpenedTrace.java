package dev.synod.web.step;

import dev.synod.replay.TraceWalk;
import dev.synod.replay.result.Verdict;
import dev.synod.runtime.Ensemble;
import dev.synod.spec.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A trace with its whole run, and with what is wrong with it. */
@NullMarked
record OpenedTrace(TraceWalk walk, TraceRun run, List<Failure> failures, Optional<Loop> loop) {
    /** Follows all events: with the code as far as it takes them, or else with the specification, and then as they are logged. */
    static OpenedTrace of(TraceWalk walk, Optional<Ensemble<?, ?>> machines, List<String> invariants, Consumer<String> notes) {
        Optional<TraceRun> withCode = machines.flatMap(code -> CodeRun.of(walk, new CodeStepping<>(walk.specification(), code)));
        TraceRun explained = withCode.orElseGet(() -> TraceRun.of(walk));
        int followed = explained.last().events;
        if (machines.isPresent() && withCode.isEmpty()) {
            notes.accept("The code is not run: the trace is long, or has a step that the code does not take");
        } else if (withCode.isPresent() && followed < walk.events().size()) {
            notes.accept("From event " + (followed + 1) + " on, the states are those of the trace: "
                    + (followed == CodeRun.MOST_STEPS ? "the code is run no further" : "the code as it is now does not take that step"));
        }
        if (walk.result().verdict() instanceof Verdict.Unknown unknown) {
            notes.accept("The verdict is unknown after " + Words.of(walk.result().events(), "event") + ": " + unknown.reason());
            Optional.of(walk.result().rule()).filter(suspected -> !suspected.isEmpty()).ifPresent(notes);
        }
        if (walk.unread() != null) {
            notes.accept("The rest of the trace cannot be read: " + walk.unread());
        }
        TraceRun run = new LoggedRun(walk).completed(explained, notes);
        return new OpenedTrace(walk, run, Failures.of(walk, run, invariants, notes), Loop.of(walk, run.last()));
    }

    /** Returns the node that shows what the trace was written for. */
    RunTree.Node start() {
        if (Failures.isCounterexample(walk.header())) {
            return run.last();
        } else if (walk.header().source().containsKey("outsideModel") && !failures.isEmpty()) {
            return failures.get(0).node();
        } else if (walk.result().verdict() instanceof Verdict.Diverged || walk.result().verdict() instanceof Verdict.Unknown) {
            return run.lastGood(walk);
        }
        return failures.isEmpty() ? run.after(0) : failures.get(0).node();
    }

    /** Returns the verdict in one word. It is not "ok" for a counterexample, although the specification allows its steps. */
    String word() {
        boolean validated = walk.result().exitCode() == 1 && !Failures.isCounterexample(walk.header());
        return failures.isEmpty() || validated ? walk.result().verdict().word() : failures.get(0).kind().word;
    }
}
