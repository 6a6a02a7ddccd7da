package tlc2.tool.extension;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tlc2.output.EC;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.IdThread;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/**
 * Finds the line of a log at which a trace specification got stuck. It evaluates the steps from the deepest state once more, and sees
 * which record of the log they read most. So it does not matter whether the specification skips, filters or sorts lines.
 */
@NullMarked
public final class LogLines {
    private static final boolean WANTED = !Launch.names(Launch.POSTCONDITIONS).isEmpty();
    /** The failures that the last step of a counterexample has caused. Others occur on the way to the next state. */
    private static final Set<Integer> OF_LAST_STEP = Set.of(EC.TLC_INVARIANT_VIOLATED_BEHAVIOR, EC.TLC_INVARIANT_EVALUATION_FAILED,
            EC.TLC_ACTION_PROPERTY_VIOLATED_BEHAVIOR, EC.TLC_ACTION_PROPERTY_EVALUATION_FAILED, EC.TLC_STATE_NOT_COMPLETELY_SPECIFIED_NEXT);
    private static final int LONGEST = 400;
    /** Bounds the memory of a model that reads files in every state. */
    private static final int MOST = 1_000_000;
    private static final Map<Value, String> PLACES = Collections.synchronizedMap(new IdentityHashMap<>());
    private static final List<Value> READ = new ArrayList<>();
    private static volatile @Nullable TLCState deepest;
    private static @Nullable TLCState last;
    private static @Nullable TLCState beforeLast;
    private static boolean watching;

    private LogLines() {
    }

    static void register(Value record, String place) {
        if (WANTED || PLACES.size() < MOST) {
            PLACES.put(record, place);
        }
    }

    static void registerElements(String file, Value array) {
        if (array instanceof TupleValue tuple) {
            for (int at = 0; at < tuple.elems.length; at++) {
                register(tuple.elems[at], file + ", element " + (at + 1));
            }
        }
    }

    /** Replaces a worker's note of the state that it explores. */
    public static void explore(TLCState state) {
        IdThread.setCurrentState(state);
        if (WANTED) {
            keepIfDeeper(state);
        }
    }

    private static synchronized void keepIfDeeper(TLCState state) {
        TLCState known = deepest;
        if (known == null || state.getLevel() > known.getLevel()) {
            deepest = state;
        }
    }

    /** Is called whenever a field of a record is read. Returns null, so that TLC goes on. */
    public static @Nullable Object read(RecordValue record) {
        if (watching && PLACES.containsKey(record)) {
            READ.add(record);
        }
        return null;
    }

    /** Takes note of a state of the counterexample. */
    static synchronized void printed(TLCState state, int number) {
        if (!PLACES.isEmpty()) {
            Levels.set(state, number);
            beforeLast = number > 1 ? last : null;
            last = state;
        }
    }

    /** Returns where in the log the counterexample ends: at the line of its last step, or before the line that it would read next. */
    static synchronized Optional<String> ofCounterexample(Tool tool, int result) {
        if (!OF_LAST_STEP.contains(result)) {
            return readFrom(tool, last).map(line -> "before the log line " + line);
        }
        return readFrom(tool, beforeLast).map(line -> "with the step for the log line " + line);
    }

    /** Returns the place and content of the line that the steps from the deepest state read. */
    static Optional<String> afterDeepest(Tool tool) {
        return readFrom(tool, deepest);
    }

    private static Optional<String> readFrom(Tool tool, @Nullable TLCState state) {
        if (state == null || PLACES.isEmpty()) {
            return Optional.empty();
        }
        Effects.forbidAll();
        IdThread.setCurrentState(state);
        watching = true;
        try {
            for (Action action : tool.getActions()) {
                StateVec successors = tool.getNextStates(action, state);
                for (int at = 0; at < successors.size(); at++) {
                    tool.isInActions(state, successors.elementAt(at));
                }
            }
        } catch (RuntimeException e) {
            // The lines that were read until then still tell.
            watching = false;
        } finally {
            watching = false;
            IdThread.resetCurrentState();
        }
        return mostRead().map(record -> {
            String text = record.toString();
            return PLACES.get(record) + ": " + (text.length() > LONGEST ? text.substring(0, LONGEST) + " ..." : text);
        });
    }

    /** A step may begin with a look at an earlier line, so of two lines that are read equally often the second one counts. */
    private static Optional<Value> mostRead() {
        IdentityHashMap<Value, Integer> counts = new IdentityHashMap<>();
        Value found = null;
        int most = 0;
        for (Value record : READ) {
            int count = counts.merge(record, 1, Integer::sum);
            if (count >= most) {
                most = count;
                found = record;
            }
        }
        return Optional.ofNullable(found);
    }
}
