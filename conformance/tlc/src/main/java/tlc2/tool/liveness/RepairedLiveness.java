package tlc2.tool.liveness;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tlc2.output.EC;
import tlc2.output.MP;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;

/** The methods that TLC's liveness checking calls in place of its own faulty ones. */
@NullMarked
public final class RepairedLiveness {
    /** The warning that the temporal properties hold only because nothing satisfies the specification. */
    public static final String VACUOUS = "No behaviour of this model satisfies the fairness and other temporal conditions of the"
            + " specification, so its liveness properties hold vacuously";
    /** The warning that the search for a fair behavior failed. */
    public static final String PERHAPS_VACUOUS = "The liveness properties may hold vacuously: the search for a fair behaviour failed";

    private RepairedLiveness() {
    }

    /** Returns whether TLC lets a state satisfy a tableau node that contains FALSE. */
    @SuppressWarnings("NullAway")
    public static boolean ignoresConstants() {
        TBPar particle = new TBPar(1);
        particle.addElement(LNBool.FALSE);
        return new TBGraphNode(particle).isConsistent(null, null);
    }

    /** Adds a node to the behavior graph. TLC forgot here that the state was explored, and then never added the node's successors. */
    public static void record(TableauNodePtrTable table, long state, int tableauIndex, long pointer) {
        boolean explored = table.isDone(state);
        table.put(state, tableauIndex, pointer);
        if (explored) {
            table.setDone(state);
        }
    }

    /** Returns the number of buckets that the scan of a component visits. A lookup grows a full table, so one comes first. */
    public static int finalCapacity(TableauNodePtrTable component) {
        component.getLoc(0, 0);
        return component.getSize();
    }

    /**
     * Returns false, so that the application of a function in a temporal formula is evaluated like any other predicate. TLC would take the
     * body of a lazy function, without its EXCEPT and without binding its argument.
     */
    public static boolean isUnfolded(Object function) {
        return false;
    }

    /** Returns false for a tableau node that contains a false constant; null leaves the state predicates to TLC. */
    public static @Nullable Object consistent(TBGraphNode node, @Nullable TLCState state, @Nullable ITool tool) {
        TBPar particle = node.getPar();
        for (int at = 0; at < particle.size(); at++) {
            LiveExprNode formula = particle.exprAt(at);
            if (formula instanceof LNBool constant && !constant.b
                    || formula instanceof LNNeg not && not.getBody() instanceof LNBool negated && negated.b) {
                return Boolean.FALSE;
            }
        }
        return null;
    }

    /** Moves all negations down to the predicates first. TLC's tableau treats a negated temporal formula as TRUE. */
    public static LiveExprNode simplified(LiveExprNode formula) {
        return formula.pushNeg(false).simplify();
    }

    /** Runs TLC's last liveness check and, if that finds no violation, warns unless the model has a fair behavior. */
    public static int finalCheck(LiveCheck check, ITool tool, boolean last) throws InterruptedException, IOException {
        int result = check.check0(tool, last);
        if (result == EC.NO_ERROR) {
            try {
                if (!FairBehaviors.exist(tool)) {
                    MP.printWarning(EC.GENERAL, VACUOUS);
                }
            } catch (RuntimeException | IOException | LinkageError | StackOverflowError | OutOfMemoryError e) {
                MP.printWarning(EC.GENERAL, PERHAPS_VACUOUS + " (" + e + ")");
            }
        }
        return result;
    }
}
