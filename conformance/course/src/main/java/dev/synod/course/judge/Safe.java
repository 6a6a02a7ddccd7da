package dev.synod.course.judge;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Invariants hold in every state of simulated runs, whichever steps lead there. */
@NullMarked
final class Safe implements Judge {

    private static final String INVARIANTS = "invariants";

    @Override
    public Set<String> settings() {
        Set<String> settings = new HashSet<>(ObservedRun.SETTINGS);
        settings.add(INVARIANTS);
        return settings;
    }

    @Override
    public Finding judge(Case one) {
        if (one.settings().texts(INVARIANTS, List.of()).isEmpty()) {
            throw one.settings().wrong("no invariant, so nothing is graded", "\"" + INVARIANTS + "\"", "add some");
        }
        Map<String, Long> taken = new TreeMap<>();
        Optional<Finding> wrong = ObservedRun.all(one).map(run -> {
            run.ownActions().forEach((action, times) -> taken.merge(action, times, Long::sum));
            return run.firstViolation(INVARIANTS).map(found -> Finding.wrong(
                    run.story("this invariant is violated: " + found.predicate(), found.steps(), found.states()))).or(run::failure);
        }).flatMap(Optional::stream).findFirst();
        return wrong.or(() -> Runs.neverTaken(one, taken)).orElseGet(() -> Finding.right("No run violates an invariant."));
    }
}
