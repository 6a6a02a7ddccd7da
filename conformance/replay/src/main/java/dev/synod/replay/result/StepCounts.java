package dev.synod.replay.result;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How often an action was evaluated from a state. One engine evaluates all, so the other components are always zero or empty.
 *
 * @param compiled the number of evaluations
 * @param tlc      zero
 * @param compared zero
 * @param left     empty
 */
public record StepCounts(long compiled, long tlc, long compared, Map<String, List<String>> left) {
    /** Copies the map. */
    public StepCounts {
        left = new TreeMap<>(left);
    }

    /** Returns the share of the questions that the compiled forms answered; 1 if there were none. */
    public double share() {
        return compiled + tlc == 0 ? 1 : (double) compiled / (compiled + tlc);
    }
}
