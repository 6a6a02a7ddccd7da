package dev.synod.explore.explorer;

import dev.synod.replay.stepping.Stepper;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the states from which the machines can no longer make a predicate true. */
@NullMarked
final class Possibility<S extends Record, M> {
    private final SearchSettings settings;
    private final Stepper stepper;
    private final MachineSystem<S, M> system;
    private final StateTable specTable;
    private final StateTable systemTable;

    Possibility(InstanceStates<S, M> states) {
        settings = states.settings;
        stepper = states.stepper;
        system = states.system;
        specTable = states.specTable;
        systemTable = states.systemTable;
    }

    /**
     * Returns the states from which the machines cannot reach one in which the predicate is true, level by level.
     *
     * <p>No transition is remembered, so that a state takes one mark: whoever has a marked successor is marked, until
     * nobody is any more. The levels are gone through from the last to the first and back again; so a way that leads on from
     * level to level, however long, is found in one go, and so is one that leads back.
     */
    List<int[]> withoutWay(int predicate, List<int[]> levels) throws InterruptedException {
        systemTable.unmark();
        List<int[]> open = new ArrayList<>(levels);
        try (Levels threads = new Levels(settings.workers())) {
            for (int i = 0; i < open.size(); i++) {
                open.set(i, threads.expand(open.get(i), (id, next) -> {
                    if (stepper.holds(predicate, specTable.get(systemTable.get(id)[system.width()]))) {
                        systemTable.mark(id, 0);
                    } else {
                        next.add(id);
                    }
                }));
            }
            boolean forwards = false;
            for (boolean more = true; more; forwards = !forwards) {
                more = false;
                for (int i = 0; i < open.size(); i++) {
                    int at = forwards ? i : open.size() - 1 - i;
                    int[] before = open.get(at);
                    open.set(at, threads.expand(before, (id, next) -> {
                        if (leadsToAMark(id)) {
                            systemTable.mark(id, 0);
                        } else {
                            next.add(id);
                        }
                    }));
                    more |= open.get(at).length < before.length;
                }
            }
        }
        return open;
    }

    private boolean leadsToAMark(int id) {
        int[] state = systemTable.get(id);
        int[] numbers = specTable.get(state[system.width()]);
        boolean[] found = {false};
        system.moves(state, move -> {
            if (found[0] || move.event().spent(numbers)) {
                return;
            }
            int[] both = system.after(state, move, 1);
            move.event().from(numbers, after -> {
                int specAfter = found[0] || !stepper.inModel(after) ? -1 : specTable.find(after);
                if (specAfter >= 0) {
                    both[system.width()] = specAfter;
                    int next = systemTable.find(both);
                    found[0] = next >= 0 && systemTable.marked(next);
                }
            });
        });
        return found[0];
    }
}
