package dev.synod.tlc.repair;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The edits that give the bundled TLC features of current TLC. They apply where TLC runs a model, not where Synod uses its classes. */
@NullMarked
final class Extensions {
    private static final String OURS = "tlc2/tool/extension/";
    private static final List<String> CLASSES = List.of("Aliases", "Call", "ChiSquare", "CollectionOperators", "Contexts", "Effects",
            "Environment", "GraphOperators", "HeadStart", "JsonNumber", "JsonOperators", "Lassos", "Launch", "Levels", "LogLines",
            "Members", "NoRemoteCalls", "Notifications", "NumericOperators", "Operator", "Overrides", "Periodic", "Possible",
            "Postconditions", "ProgressReports", "Purity", "Registers", "SearchFacts", "Startup", "Steps", "Substitutions",
            "SystemOperators", "TemporalFormulas", "ValueOrder", "WorkerSteps");

    private static final String TOOL = "tlc2/tool/impl/Tool";
    private static final String PROCESSOR = "tlc2/tool/impl/SpecProcessor";
    private static final String LIVENESS = "tlc2/tool/liveness/Liveness";
    private static final String PRINTER = "tlc2/output/StatePrinter";
    private static final String RECORD = "tlc2/value/impl/RecordValue";
    private static final String STATE = "Ltlc2/tool/TLCState;";
    private static final String VALUE = "Ltlc2/value/impl/Value;";
    private static final String CONTEXT = "Ltlc2/util/Context;";
    private static final String COSTS = "Ltlc2/tool/coverage/CostModel;";
    private static final String FORMULA = "Ltla2sany/semantic/ExprNode;" + CONTEXT;
    private static final String CONJUNCT = "Ltla2sany/semantic/OpApplNode;Ltlc2/tool/impl/ActionItemList;" + CONTEXT + STATE;

    private Extensions() {
    }

    /** Returns the top-level classes of ours that the edited classes call, as named in a class file. */
    static List<String> classes() {
        return Stream.concat(CLASSES.stream().map(OURS::concat),
                Stream.of("dev/synod/files/EncodedText", "dev/synod/spec/source/UnicodeStrings")).toList();
    }

    static List<Change> changes() {
        return Stream.of(operators(), steps(), levels(), temporalFormulas(), results(), lassos(), notifications(), startup())
                .flatMap(List::stream).toList();
    }

    private static List<Change> startup() {
        String ours = OURS + "Startup";
        String recorder = "util/TLAFlightRecorder";
        return List.of(
                new Prologue("tla2sany/drivers/SANY", "frontEndInitialize", "(Ltla2sany/modanalyzer/SpecObj;Ljava/io/PrintStream;)V", 0,
                        ours, "parser"),
                new Prologue("tlc2/TLC", "main", "([Ljava/lang/String;)V", 0, OURS + "NoRemoteCalls", "install"),
                new Prologue("tlc2/tool/Worker", "run", "()V", 1, OURS + "HeadStart", "await"),
                new Prologue(recorder, "message", "(Ljava/lang/String;)Ljava/lang/String;", 1, ours, "message"),
                new Prologue(recorder, "progress", "(ZIJJJJJ)V", 0, ours, "progress"),
                new Redirect("tlc2/tool/liveness/LiveWorker", "printTrace", "newFixedThreadPool",
                        "(I)Ljava/util/concurrent/ExecutorService;", "", ours, "pool"));
    }

    private static List<Change> lassos() {
        String ours = OURS + "Lassos";
        String worker = "tlc2/tool/liveness/LiveWorker";
        return List.of(
                new Redirect(worker, "printTrace", "printState", "(Ltlc2/tool/TLCStateInfo;)V", "", ours, "state"),
                new Redirect(worker, "printTrace", "printBackToState", "(Ltlc2/tool/TLCStateInfo;J)V", "", ours, "loop"),
                new Redirect(worker, "printTrace", "printStutteringState", "(I)V", "", ours, "stuttering"));
    }

    private static List<Change> notifications() {
        String ours = OURS + "Notifications";
        return List.of(
                new Redirect("tlc2/tool/queue/StateQueue", "suspendAll", "wait", "()V", "java/lang/Object", ours, "await"),
                new Redirect("tlc2/tool/Simulator", "simulate", "start", "()V", "java/lang/Thread", ours, "start"));
    }

    private static List<Change> operators() {
        String ours = OURS + "Overrides";
        return List.of(
                new Redirect(PROCESSOR, "processSpec", "loadClass", "(Ljava/lang/String;)Ljava/lang/Class;", "tlc2/tool/impl/TLAClass",
                        ours, "load", true),
                new Redirect(PROCESSOR, "processConstantDefns", "initialize", "()Ltlc2/value/IValue;", "tlc2/value/IValue",
                        OURS + "Substitutions", "initialize"),
                new Prologue(PROCESSOR, "processConstantDefns", "()V", 1, OURS + "Substitutions", "evaluate"),
                new Prologue(RECORD, "apply", "(" + VALUE + "I)" + VALUE, 2, OURS + "Environment", "read"),
                new Prologue(RECORD, "select", "(" + VALUE + ")" + VALUE, 2, OURS + "Environment", "read"),
                new Prologue("tlc2/module/TLC", "ToString", "(" + VALUE + ")" + VALUE, 1, OURS + "JsonNumber", "text"),
                new Prologue(TOOL, "evalImplOpArgKind", "(Ltla2sany/semantic/OpArgNode;" + CONTEXT + STATE + STATE + COSTS + ")" + VALUE, 3,
                        ours, "argument"),
                new Prologue("tlc2/value/impl/EvaluatingValue", "apply", "([" + VALUE + "I)" + VALUE, 3, ours, "apply"));
    }

    private static List<Change> steps() {
        String ours = OURS + "Steps";
        String argument = "Ltla2sany/semantic/ExprOrOpArgNode;";
        return List.of(
                new Prologue(TOOL, "getInitStatesAppl", "(" + CONJUNCT + "Ltlc2/tool/IStateFunctor;" + COSTS + ")V", 7, ours, "initial"),
                new Prologue(TOOL, "getNextStatesApplSwitch", "(Ltlc2/tool/Action;" + CONJUNCT + STATE + "Ltlc2/tool/INextStateFunctor;"
                        + COSTS + "[" + argument + "II)" + STATE, 12, ours, "next"),
                new Prologue(TOOL, "enabledApplImpl", "(" + CONJUNCT + STATE + COSTS + ")" + STATE, 7, ours, "enabled"),
                new Prologue("tlc2/tool/impl/SymbolNodeValueLookupProvider", "getVal",
                        "(" + argument + CONTEXT + "Z" + COSTS + "I)Ljava/lang/Object;", 5, ours, "argument"),
                new Prologue("tlc2/tool/impl/SymbolNodeValueLookupProvider", "getOpContext",
                        "(Ltla2sany/semantic/OpDefNode;[" + argument + CONTEXT + "Z" + COSTS + "I)" + CONTEXT, 7, OURS + "Contexts",
                        "ofCall"),
                new Prologue("tlc2/tool/ModelChecker", "printSummary", "(ZJ)V", 1, ours, "summary"),
                new Redirect("tlc2/tool/distributed/TLCWorker", "getNextStates", "getNextStates", "(" + STATE + ")[" + STATE,
                        "tlc2/tool/distributed/DistApp", OURS + "WorkerSteps", "successors"));
    }

    private static List<Change> levels() {
        String ours = OURS + "Levels";
        List<Change> changes = new ArrayList<>();
        for (String method : List.of("getNextStates0", "getNextStatesAllAssigned")) {
            changes.add(new Redirect(TOOL, method, "addElement", "(" + STATE + "Ltlc2/tool/Action;" + STATE + ")Ljava/lang/Object;",
                    "tlc2/tool/INextStateFunctor", ours, "successor"));
        }
        for (String lazy : List.of("FcnLambdaValue", "SetPredValue")) {
            changes.add(new Redirect("tlc2/value/impl/" + lazy, "<init>", "copy", "()" + STATE, "tlc2/tool/TLCState", ours, "copy"));
        }
        return changes;
    }

    private static List<Change> temporalFormulas() {
        String ours = OURS + "TemporalFormulas";
        String live = ")Ltlc2/tool/liveness/LiveExprNode;";
        return List.of(
                new Prologue(PROCESSOR, "processConfigProps", "(Ljava/lang/String;" + FORMULA + "Ltlc2/util/List;)V", 5, ours, "property"),
                new Prologue(PROCESSOR, "processConfigSpec", "(" + FORMULA + "Ltlc2/util/List;)V", 4, ours, "specification"),
                new Prologue(TOOL, "getActionsAppl", "(Ltla2sany/semantic/OpApplNode;" + CONTEXT + "Ltla2sany/semantic/OpDefNode;" + COSTS
                        + ")V", 5, ours, "actions"),
                new Prologue(LIVENESS, "astToLive", "(Ltlc2/tool/ITool;" + FORMULA + live, 3, ours, "liveness"),
                new Prologue(LIVENESS, "astToLive", "(Ltlc2/tool/ITool;" + FORMULA + "I" + live, 4, ours, "atom"));
    }

    private static List<Change> results() {
        String info = "(Ltlc2/tool/TLCStateInfo;";
        return List.of(
                new Redirect("tlc2/TLC", "process", "modelCheck", "()I", "tlc2/tool/AbstractChecker", OURS + "Postconditions",
                        "modelCheck"),
                new Redirect("tlc2/TLC", "process", "simulate", "()I", "tlc2/tool/Simulator", OURS + "Postconditions", "simulate"),
                new Redirect("tlc2/tool/AbstractChecker", "runTLC", "doPeriodicWork", "()I", "tlc2/tool/AbstractChecker",
                        OURS + "Periodic", "work"),
                new Patch(TOOL, "isInModel", "(" + STATE + ")Z", false, false, OURS + "Possible", "state"),
                new Patch(TOOL, "isInActions", "(" + STATE + STATE + ")Z", false, false, OURS + "Possible", "step"),
                new Redirect("tlc2/tool/Worker", "run", "setCurrentState", "(" + STATE + ")V", "", OURS + "LogLines", "explore"),
                new Prologue(RECORD, "apply", "(" + VALUE + "I)" + VALUE, 1, OURS + "LogLines", "read"),
                new Prologue(RECORD, "select", "(" + VALUE + ")" + VALUE, 1, OURS + "LogLines", "read"),
                new Prologue(PRINTER, "printState", info + STATE + "I)V", 3, OURS + "Aliases", "state"),
                new Prologue(PRINTER, "printState", "(" + STATE + "I)V", 2, OURS + "Aliases", "stateWithoutAction"),
                new Prologue(PRINTER, "printBackToState", info + "J)V", 2, OURS + "Aliases", "loop"),
                new Patch("tlc2/output/MP", "printError", "(I[Ljava/lang/String;)I", true, false, OURS + "Aliases", "error"),
                new Prologue(PRINTER, "printStutteringState", "(I)V", 0, OURS + "Aliases", "end"));
    }
}
