package dev.synod.course.judge;

import dev.synod.course.submission.SpecificationProcess;
import dev.synod.course.submission.StateGraph;
import dev.synod.trace.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A specification of the submission refuses runs whose last step is wrong, and nothing before that step. They are written down in
 * the lab, or are the shortest wrong ones of broken implementations: the reference, in which texts stand in the places of others.
 */
final class Rejects implements Judge {

    @Override
    public Set<String> settings() {
        Set<String> settings = new HashSet<>(SubmittedRuns.SETTINGS);
        settings.add("broken");
        return settings;
    }

    @Override
    public Finding judge(Case one) {
        List<SubmittedRuns.Run> runs = new ArrayList<>(SubmittedRuns.written(one));
        one.settings().maps("broken").forEach((story, replace) -> runs.add(firstWrong(one, story, replace)));
        SubmittedRuns.check(one, runs, "runs or broken");
        try {
            List<SpecificationProcess.Replayed> replayed = SubmittedRuns.replay(one, runs);
            List<String> story = new ArrayList<>();
            Optional<byte[]> shown = Optional.empty();
            int rejected = 0;
            for (int i = 0; i < runs.size(); i++) {
                SubmittedRuns.Run run = runs.get(i);
                SpecificationProcess.Replayed found = replayed.get(i);
                if (found.verdict().equals("diverged") && found.event() == run.steps()) {
                    rejected++;
                } else if (found.verdict().equals("ok")) {
                    story.add("It allows an incorrect step: " + run.name());
                    shown = shown.or(() -> Optional.of(SubmittedRuns.trace(one, run,
                            Optional.of("Your specification allows the last step, which is incorrect: " + run.name()))));
                } else {
                    story.add("It refuses the run \"" + run.name() + "\" before the step that is wrong:");
                    story.addAll(found.story());
                    shown = shown.or(() -> Optional.of(SubmittedRuns.trace(one, run, Optional.empty())));
                }
            }
            return rejected == runs.size() ? Finding.right("It refuses each of " + rejected + " wrong steps, and nothing before them.")
                    : Finding.part(rejected * Finding.ALL / runs.size(), story).shownBy(shown);
        } catch (SpecificationProcess.NoAnswerException e) {
            return SubmittedRuns.unusable(e);
        }
    }

    /** Returns the shortest run of a broken implementation whose last step the reference does not allow. */
    private static SubmittedRuns.Run firstWrong(Case one, String story, Map<String, String> replace) {
        StateGraph right = SubmittedRuns.reference(one, Map.of());
        StateGraph broken = SubmittedRuns.reference(one, replace);
        Set<List<Map<String, Value>>> allowed = new HashSet<>();
        right.steps().forEach(step -> allowed.add(List.of(right.states().get(step.from()), right.states().get(step.to()))));
        Map<Integer, List<StateGraph.Step>> ways = new HashMap<>();
        Deque<Integer> waiting = new ArrayDeque<>();
        for (int i = 0; i < broken.initial(); i++) {
            ways.put(i, List.of());
            waiting.add(i);
        }
        while (!waiting.isEmpty()) {
            int from = waiting.remove();
            for (StateGraph.Step step : broken.steps()) {
                if (step.from() == from) {
                    List<StateGraph.Step> way = new LinkedList<>(ways.get(from));
                    way.add(step);
                    if (!allowed.contains(List.of(broken.states().get(from), broken.states().get(step.to())))) {
                        return SubmittedRuns.of(story, broken, way);
                    } else if (ways.putIfAbsent(step.to(), way) == null) {
                        waiting.add(step.to());
                    }
                }
            }
        }
        throw one.settings().wrongValue("broken", "\"" + story + "\", which never takes a wrong step",
                "a mistake that causes a wrong step");
    }
}
