package dev.synod.replay;

import dev.synod.engine.Evaluator;
import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.resolved.NextRelation.Exists;
import dev.synod.spec.resolved.Position;
import dev.synod.tlc.Words;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Names the quantifier or filter that makes the validation of one trace slow. */
@NullMarked
final class SlowGuards {
    private static final long LEAST_ELEMENTS = 5_000_000;
    private static final long LEAST_PER_EVENT = 500;
    private static final int LONGEST_TEXT = 100;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final LoadedSpecification specification;
    private final Evaluator evaluator;
    private final String trace;
    private final long start = System.nanoTime();
    private boolean announced;

    SlowGuards(LoadedSpecification specification, String trace) {
        this.specification = specification;
        this.evaluator = specification.evaluator();
        this.trace = trace;
        evaluator.watch().scans().clear();
    }

    /** Returns the warning after so many events. It depends on counts, and not on the speed of the machine. */
    Optional<Finding> after(long events) {
        return evaluator.watch().scans().longest()
                .filter(loop -> loop.getValue() >= Math.max(LEAST_ELEMENTS, LEAST_PER_EVENT * events)).map(loop -> {
                    String text = evaluator.engine().spec().text(loop.getKey()).strip().replaceAll("\\s+", " ");
                    String shown = text.length() > LONGEST_TEXT ? text.substring(0, LONGEST_TEXT) + "..." : text;
                    return Finding.of(FindingKind.SLOW_GUARD, shown + " (" + loop.getKey() + ") has visited "
                            + Words.of(loop.getValue(), "element") + " in " + Words.of(events, "event")
                            + ". " + remedy(loop.getKey()));
                });
    }

    /** A quantifier on the way to an action is not searched if the event gives its value. */
    private String remedy(Position loop) {
        return specification.plans().stream().flatMap(plan -> plan.disjunct().path().stream())
                .filter(Exists.class::isInstance).map(Exists.class::cast)
                .filter(exists -> exists.bound().position().equals(loop)).findFirst()
                .map(exists -> "Log the argument " + exists.names() + ", or fields that identify it")
                .orElse("Select elements by an equation such as m.slot = s, or keep them in a function");
    }

    /** Prints the warning once if the validation takes long, since its result may never come. */
    void announce(long events) {
        if (!announced && events % 256 == 0 && System.nanoTime() - start > PATIENCE.toNanos()) {
            after(events).ifPresent(warning -> {
                announced = true;
                System.err.println(trace + ": still validating\n" + warning.row());
            });
        }
    }
}
