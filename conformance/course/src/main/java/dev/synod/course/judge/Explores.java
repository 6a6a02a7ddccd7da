package dev.synod.course.judge;

import dev.synod.explore.explorer.Exploration;
import dev.synod.explore.explorer.ExplorationStory;
import dev.synod.replay.result.ReplayResult;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.system.SmallModel;
import dev.synod.trace.Printable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** In a small model the machines reach exactly the states that the specification reaches. */
final class Explores implements Judge {

    @Override
    public Set<String> settings() {
        return new HashSet<>(Set.of("actions", "nodes", "bounds", "options"));
    }

    @Override
    public Finding judge(Case one) throws InterruptedException {
        AlgorithmProvider<?, ?> algorithm = one.algorithm();
        SmallModel own = algorithm.smallModel();
        Exploration found = Runs.explored(one, algorithm, new SmallModel(one.settings().numbers("nodes", List.of(own.nodes())).get(0),
                one.settings().has("options") ? one.settings().map("options") : own.options(),
                one.settings().has("bounds") ? one.settings().map("bounds") : own.bounds(), own.without(), own.atMost(), own.constraint(),
                own.symmetry(), own.over(), own.possible()));
        if (found.outcome() == Exploration.Outcome.EQUAL) {
            return Finding.right(String.format(Locale.ROOT, "It reaches all %,d states that the specification has, and no others.",
                    found.specStates()));
        }
        if (found.outcome().exitCode() > 1 && found.departure().isEmpty()) {
            return Finding.undecided(List.of("It is not decided: " + Printable.line(found.reason()) + "."));
        }
        List<String> story = new ArrayList<>();
        story.add("It does not reach exactly the states that the specification has: " + Printable.line(found.reason()) + ".");
        if (found.departure().isPresent()) {
            ReplayResult result = found.departure().get().result();
            story.addAll(Runs.story(one, result));
            story.addAll(Runs.before(result, found.departure().get().trace()));
            return Finding.wrong(story, found.departure().get().trace()).in(Runs.part(one, result));
        }
        if (found.difference().isPresent()) {
            Exploration.Difference difference = found.difference().get();
            story.addAll(Runs.story(one, difference));
            return Finding.wrong(story).in(difference.steps().isEmpty() ? Optional.empty()
                    : Runs.part(one, Runs.last(difference.steps())));
        }
        Optional<String> refused = found.refusal().filter(refusal -> !refusal.steps().isEmpty())
                .flatMap(refusal -> Runs.part(one, Runs.last(refusal.steps())));
        refused.ifPresent(part -> story.add(part + ": the last of the steps below is possible, and the code does not take it."));
        ExplorationStory.of(found, null).stream().skip(1).filter(line -> !line.startsWith("  took")).map(Printable::line)
                .forEach(story::add);
        found.refusal().filter(refusal -> !refusal.steps().isEmpty())
                .ifPresent(refusal -> story.addAll(Methods.of(one, Runs.last(refusal.steps()))));
        return Finding.wrong(story).in(refused);
    }
}
