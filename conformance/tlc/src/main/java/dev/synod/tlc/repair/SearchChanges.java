package dev.synod.tlc.repair;

import org.jspecify.annotations.NullMarked;

/** The edits of TLC's state generation and liveness checking, by the fault that they repair. */
@NullMarked
final class SearchChanges {
    static final String STEPS = "tlc2/tool/repair/RepairedSteps";
    static final String EXIT = "tlc2/tool/repair/RepairedExit";
    static final String LIVENESS = "tlc2/tool/liveness/RepairedLiveness";
    static final String EXCEPT_AT = "tlc2/tool/repair/ExceptAt";
    static final String TUPLES = "tlc2/tool/repair/TuplePatterns";
    static final String CONFIG_STRINGS = "tlc2/tool/repair/ConfigStrings";

    private static final String TOOL = "tlc2/tool/impl/Tool";
    private static final String ITOOL = "tlc2/tool/ITool";
    private static final String LOOKUP = "tlc2/tool/impl/SymbolNodeValueLookupProvider";
    private static final String LIVE = "tlc2/tool/liveness/";
    private static final String BIND = "(Ltla2sany/semantic/OpDefNode;[Ltla2sany/semantic/ExprOrOpArgNode;Ltlc2/util/Context;Z"
            + "Ltlc2/tool/coverage/CostModel;I)Ltlc2/util/Context;";
    private static final String EVALUATE = "(Ltla2sany/semantic/SemanticNode;Ltlc2/util/Context;Ltlc2/tool/TLCState;"
            + "Ltlc2/tool/coverage/CostModel;)Ltlc2/value/IValue;";

    private SearchChanges() {
    }

    static Change[] staleArgument() {
        return new Change[] {
            new Redirect(TOOL, "getInitStatesAppl", "getOpContext", BIND, LOOKUP, STEPS, "bindInInit"),
            new Redirect(TOOL, "getNextStatesApplImpl", "getOpContext", BIND, LOOKUP, STEPS, "bindInNext"),
            new Redirect(TOOL, "getNextStates0", "eval", EVALUATE, TOOL, STEPS, "subscript"),
            new Redirect(TOOL, "getNextStatesAllAssigned", "eval", EVALUATE, TOOL, STEPS, "subscript")};
    }

    static Change[] hiddenVariable() {
        String primed = "(Ltla2sany/semantic/SemanticNode;Ltlc2/util/Context;Z)Ltla2sany/semantic/SymbolNode;";
        return new Change[] {
            new Patch(LOOKUP, "getVar", primed.replace("Z)", "ZI)"), false, false, STEPS, "variable"),
            new Redirect(TOOL, "getNextStatesApplSwitch", "getPrimedVar", primed, TOOL, STEPS, "primedVariable"),
            new Redirect(TOOL, "enabledApplImpl", "getPrimedVar", primed, TOOL, STEPS, "primedVariable")};
    }

    static Change unchangedConstant() {
        return new Redirect(TOOL, "processUnchangedImpl0Arity", "fail", "(Ljava/lang/String;)V", "", STEPS, "constantIsUnchanged");
    }

    static Change emptyNext() {
        return new Redirect("tlc2/tool/ModelChecker", "modelCheckImpl", "getActions", "()[Ltlc2/tool/Action;", ITOOL, STEPS, "actions");
    }

    static Change mixedSuccessors() {
        return new Redirect("tlc2/util/SetOfStates", "put", "equals", "(Ljava/lang/Object;)Z", "java/lang/Object", STEPS, "sameState");
    }

    static Change[] truncatedCharacters() {
        String ours = "tlc2/value/impl/RepairedValues";
        String string = "util/UniqueString";
        return new Change[] {
            new Patch("tlc2/util/FP64", "Extend", "(JLjava/lang/String;)J", true, false, ours, "fingerprint"),
            new Redirect(string, "write", "writeString", "(Ljava/lang/String;)V", "util/IDataOutputStream", ours, "write"),
            new Redirect(string, "read", "readString", "(I)Ljava/lang/String;", "util/IDataInputStream", ours, "read")};
    }

    static Change[] guardWithoutExcept() {
        String ours = "tlc2/value/impl/RepairedValues";
        String lazy = "tlc2/value/impl/FcnLambdaValue";
        return new Change[] {
            new TypeTest(TOOL, "getInitStatesAppl", lazy, ours, "isGivenByItsBody"),
            new TypeTest(TOOL, "getNextStatesApplSwitch", lazy, ours, "isGivenByItsBody"),
            new TypeTest(TOOL, "enabledApplImpl", lazy, ours, "isGivenByItsBody"),
            new TypeTest(LIVE + "Liveness", "astToLiveAppl", "tlc2/value/IFcnLambdaValue", LIVENESS, "isUnfolded")};
    }

    static Change[] misboundAt() {
        return new Change[] {
            new Prologue("tlc2/tool/impl/SpecProcessor", "processConstants", "(Ltla2sany/semantic/SemanticNode;)V", 2, EXCEPT_AT,
                    "prepare"),
            beforeEvaluation(EXCEPT_AT)};
    }

    static Change longerTupleInFilter() {
        return beforeEvaluation(TUPLES);
    }

    static Change[] longerTupleInFunction() {
        return new Change[] {
            new Patch("tlc2/value/impl/FcnParams", "size", "()I", false, false, TUPLES, "requireMatches"),
            new Prologue("tlc2/value/impl/FcnLambdaValue", "apply", "(Ltlc2/value/impl/Value;I)Ltlc2/value/impl/Value;", 2, TUPLES,
                    "requireArity"),
            new Prologue(TOOL, "getFcnContext", "(Ltlc2/value/IFcnLambdaValue;[Ltla2sany/semantic/ExprOrOpArgNode;Ltlc2/util/Context;"
                    + "Ltlc2/tool/TLCState;Ltlc2/tool/TLCState;ILtlc2/tool/coverage/CostModel;)Ltlc2/util/Context;", 7, TUPLES,
                    "requireArityInGuard")};
    }

    private static Change beforeEvaluation(String ours) {
        return new Prologue(TOOL, "evalImpl", "(Ltla2sany/semantic/SemanticNode;Ltlc2/util/Context;Ltlc2/tool/TLCState;Ltlc2/tool/TLCState;"
                + "ILtlc2/tool/coverage/CostModel;)Ltlc2/value/impl/Value;", 7, ours, "evaluate");
    }

    static Change escapeInConfiguration() {
        return new Redirect("tlc2/tool/impl/ModelConfig", "parseValue", "substring", "(II)Ljava/lang/String;", "java/lang/String",
                CONFIG_STRINGS, "characters");
    }

    static Change lostCycle() {
        return new Redirect(LIVE + "TableauDiskGraph", "recordNode", "put", "(JIJ)V", LIVE + "TableauNodePtrTable", LIVENESS, "record");
    }

    static Change partlyScannedComponent() {
        return new Redirect(LIVE + "LiveWorker", "checkComponent", "getSize", "()I", LIVE + "TableauNodePtrTable", LIVENESS,
                "finalCapacity");
    }

    static Change constantInTableau() {
        return new Patch(LIVE + "TBGraphNode", "isConsistent", "(Ltlc2/tool/TLCState;Ltlc2/tool/ITool;)Z", false, false, LIVENESS,
                "consistent");
    }

    static Change negationInTableau() {
        return new Redirect(LIVE + "Liveness", "processLiveness", "simplify", "()L" + LIVE + "LiveExprNode;", LIVE + "LiveExprNode",
                LIVENESS, "simplified");
    }

    static Change vacuousLiveness() {
        return new Redirect(LIVE + "LiveCheck", "finalCheck", "check0", "(Ltlc2/tool/ITool;Z)I", LIVE + "LiveCheck", LIVENESS,
                "finalCheck");
    }

    static Change errorAfterExit() {
        return new Patch("tlc2/tool/AbstractChecker", "setErrState", "(Ltlc2/tool/TLCState;Ltlc2/tool/TLCState;ZI)Z", false, false, EXIT,
                "admitFirstError");
    }

    /** The method with these calls differs between the versions of TLC. */
    static Change simulatedErrorAfterExit() {
        return new Redirect("tlc2/tool/SimulationWorker", Redirect.ANY_METHOD, "put", "(Ljava/lang/Object;)V",
                "java/util/concurrent/BlockingQueue", EXIT, "deliver");
    }
}
