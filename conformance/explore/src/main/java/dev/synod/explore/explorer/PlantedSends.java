package dev.synod.explore.explorer;

import dev.synod.explore.explorer.MachineSystem.Sending;
import dev.synod.runtime.PlantedSend;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The results for the mistakes that were planted into everything that an algorithm's machines send.
 *
 * @param algorithm the algorithm's name
 * @param everyStep whether the machines, as they are, do every step of the specification wherever it is possible, so that a
 *                  step that is missing shows a mistake
 * @param never     actions that were possible in no state that was visited, so that nothing was planted in them
 * @param leftOut   actions that the model leaves out, so that nothing was planted in them
 * @param results   each mistake and what became of it
 */
public record PlantedSends(String algorithm, boolean everyStep, List<String> never, List<String> leftOut,
        List<Result> results) {

    /** The default number of walks for each mistake. */
    public static final int WALKS = 40;
    /** The default length of a walk, in steps. */
    public static final int STEPS = 150;

    /** Copies the results. */
    public PlantedSends {
        never = List.copyOf(never);
        leftOut = List.copyOf(leftOut);
        results = List.copyOf(results);
    }

    /**
     * A planted mistake, and how the search found it.
     *
     * @param planted    the mistake
     * @param equivalent why it is none; empty if it is one
     * @param steps      the steps that show it; none if it was not found
     * @param found      what is wrong after them; empty if it was not found
     */
    public record Result(PlantedSend planted, Optional<String> equivalent, List<String> steps, Optional<String> found) {

        /** Returns whether the mistake was found, or changes nothing. */
        public boolean good() {
            return equivalent.isPresent() || found.isPresent();
        }
    }

    /** Returns these results together with those of a model that has the actions which this model leaves out. */
    PlantedSends and(PlantedSends others) {
        List<String> stillNever = new ArrayList<>(never);
        stillNever.addAll(others.never);
        List<Result> all = new ArrayList<>(results);
        all.addAll(others.results);
        return new PlantedSends(algorithm, everyStep && others.everyStep, stillNever, others.leftOut, all);
    }

    /** Returns whether mistakes were planted in all actions, and each was found that is one. */
    public boolean good() {
        return never.isEmpty() && results.stream().allMatch(Result::good);
    }

    /** Returns the exit status that the command line gives. */
    public int exitCode() {
        return good() ? 0 : results.stream().allMatch(Result::good) ? 3 : 1;
    }

    /** Returns the lines of the story for a person. */
    public List<String> story() {
        List<String> lines = new ArrayList<>();
        long found = results.stream().filter(result -> result.found().isPresent()).count();
        long same = results.stream().filter(result -> result.equivalent().isPresent()).count();
        lines.add(algorithm + ": of " + results.size() + " bugs seeded into the messages sent, " + found + " found, " + same
                + " that make no difference" + (found + same == results.size() ? "" : ", "
                + (results.size() - found - same) + " NOT FOUND"));
        for (Result result : results) {
            lines.add("  " + result.planted() + ": " + result.equivalent().map(why -> "no difference: " + why)
                    .orElse(result.found().isPresent() ? "found" : "NOT FOUND"));
            result.found().ifPresent(what -> {
                if (!result.steps().isEmpty()) {
                    lines.add("      after " + result.steps().size() + " steps, the last one "
                            + result.steps().get(result.steps().size() - 1));
                }
                lines.add("      " + what);
            });
        }
        if (!never.isEmpty()) {
            lines.add("  never enabled on the walks, so no bug was seeded there: " + String.join(", ", never));
        }
        if (!leftOut.isEmpty()) {
            lines.add("  excluded by the model, so no bug was seeded there: " + String.join(", ", leftOut));
        }
        return lines;
    }

    /** Returns the mistakes in what was sent, in alphabetical order. */
    static List<PlantedSend> mistakes(Sending sending, int receivers) {
        PlantedSend none = new PlantedSend(sending.action(), sending.message(), PlantedSend.Mistake.NOT_SENT);
        PlantedSend few = new PlantedSend(sending.action(), sending.message(), PlantedSend.Mistake.ONE_TOO_FEW);
        PlantedSend twice = new PlantedSend(sending.action(), sending.message(), PlantedSend.Mistake.TWICE);
        // To leave out the only one is not to send.
        return receivers > 1 ? List.of(none, few, twice) : List.of(none, twice);
    }
}
