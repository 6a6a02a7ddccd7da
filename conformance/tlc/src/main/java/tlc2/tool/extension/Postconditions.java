package tlc2.tool.extension;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import tla2sany.semantic.OpDefNode;
import tlc2.output.EC;
import tlc2.output.MP;
import tlc2.tool.AbstractChecker;
import tlc2.tool.Simulator;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.IdThread;
import util.Assert;

/** Evaluates the formulas under POSTCONDITION after a search that found no error. */
@NullMarked
public final class Postconditions {
    private static final int FALSE = 2404;
    private static final int EVALUATION_ERROR = 2405;

    private Postconditions() {
    }

    /** Replaces TLC's call of the exhaustive search. */
    public static int modelCheck(AbstractChecker checker) throws Exception {
        Tool tool = (Tool) checker.tool;
        List<OpDefNode> conditions = prepare(tool);
        return finish(tool, conditions, ProgressReports.during(checker));
    }

    /** Replaces TLC's call of the simulation. */
    public static int simulate(Simulator simulator) throws Exception {
        Tool tool = (Tool) Members.get(Simulator.class, "tool", simulator);
        List<OpDefNode> conditions = prepare(tool);
        Thread periodic = Periodic.during(tool);
        if (!Launch.names(Launch.PERIODIC).isEmpty()) {
            periodic.start();
        }
        try {
            return finish(tool, conditions, ProgressReports.during(simulator));
        } finally {
            periodic.interrupt();
        }
    }

    private static List<OpDefNode> prepare(Tool tool) {
        Launch.names(Launch.ALIAS).forEach(name -> Aliases.use(tool, definition(tool, "alias", name)));
        Launch.names(Launch.PERIODIC).forEach(name -> Periodic.use(definition(tool, "periodic formula", name)));
        Launch.names(Launch.POSSIBLE).forEach(name -> Possible.lookFor(definition(tool, "_POSSIBLE predicate", name)));
        return Launch.names(Launch.POSTCONDITIONS).stream().map(name -> definition(tool, "postcondition", name)).toList();
    }

    private static OpDefNode definition(Tool tool, String role, String name) {
        if (!(tool.getSpecProcessor().getUnprocessedDefns().get(name) instanceof OpDefNode definition)) {
            Assert.fail(EC.TLC_CONFIG_SPECIFIED_NOT_DEFINED, new String[] {role, name});
            throw new IllegalStateException(name);
        }
        Assert.check(definition.getArity() == 0, EC.TLC_CONFIG_ID_REQUIRES_NO_ARG, new String[] {role, name});
        return definition;
    }

    private static int finish(Tool tool, List<OpDefNode> conditions, int result) {
        Aliases.flush(null);
        if (result != EC.NO_ERROR) {
            LogLines.ofCounterexample(tool, result).ifPresent(line -> Launch.print(EC.GENERAL, MP.WARNING, Launch.LOG_LINE + line));
            return result;
        }
        IdThread.resetCurrentState();
        for (OpDefNode condition : conditions) {
            String named = condition.getName() + " at " + condition.getBody().getLocation();
            try {
                if (!Possible.holds(tool, condition, TLCState.Empty, TLCState.Empty)) {
                    Launch.print(FALSE, MP.ERROR, "Postcondition " + named + " is false." + logLine(tool));
                    return EC.TLC_ASSUMPTION_FALSE;
                }
            } catch (RuntimeException e) {
                Launch.print(EVALUATION_ERROR, MP.ERROR, "Evaluating postcondition " + named + " failed.\n" + e.getMessage()
                        + logLine(tool));
                return EC.TLC_ASSUMPTION_EVALUATION_ERROR;
            }
        }
        for (OpDefNode predicate : Possible.unwitnessed()) {
            Launch.print(FALSE, MP.ERROR, "The _POSSIBLE predicate " + predicate.getName() + " at " + predicate.getBody().getLocation()
                    + " is true in no state or step that was reached.");
        }
        return Possible.unwitnessed().isEmpty() ? EC.NO_ERROR : EC.TLC_ASSUMPTION_FALSE;
    }

    private static String logLine(Tool tool) {
        return LogLines.afterDeepest(tool).map(line -> "\nThe deepest state is before the log line " + line).orElse("");
    }
}
