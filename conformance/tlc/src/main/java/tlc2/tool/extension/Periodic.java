package tlc2.tool.extension;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpDefNode;
import tlc2.TLCGlobals;
import tlc2.output.EC;
import tlc2.output.MP;
import tlc2.tool.AbstractChecker;
import tlc2.tool.EvalControl;
import tlc2.tool.ModelChecker;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;

/** Evaluates the formula under {@code _PERIODIC} whenever TLC reports its progress. The value FALSE ends the search. */
@NullMarked
public final class Periodic {
    private static @Nullable OpDefNode formula;

    private Periodic() {
    }

    static void use(OpDefNode definition) {
        formula = definition;
    }

    /** Replaces the call of the periodic work of an exhaustive search. */
    public static int work(AbstractChecker checker) throws Exception {
        if (formula != null && checker instanceof ModelChecker search && search.theStateQueue.suspendAll()) {
            try {
                if (isFalse((Tool) checker.tool)) {
                    return EC.TLC_ASSUMPTION_FALSE;
                }
            } finally {
                search.theStateQueue.resumeAll();
            }
        }
        return checker.doPeriodicWork();
    }

    /** Returns a thread that evaluates the formula during a simulation, until it is interrupted. */
    static Thread during(Tool tool) {
        Thread thread = new Thread(() -> {
            try {
                do {
                    Thread.sleep(TLCGlobals.progressInterval);
                } while (!isFalse(tool));
                System.exit(EC.ExitStatus.VIOLATION_ASSUMPTION);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }, "periodic");
        thread.setDaemon(true);
        return thread;
    }

    private static boolean isFalse(Tool tool) {
        OpDefNode used = formula;
        boolean isFalse = used != null && tool.eval(used.getBody(), Context.Empty, TLCState.Empty, TLCState.Empty, EvalControl.Clear,
                CostModel.DO_NOT_RECORD) instanceof BoolValue truth && !truth.val;
        if (used != null && isFalse) {
            MP.printError(EC.TLC_ASSUMPTION_FALSE, used.getBody().toString());
        }
        return isFalse;
    }
}
