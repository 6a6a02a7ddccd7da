package dev.synod.tlc.repair;

import java.util.List;

/**
 * A fault of TLC's by which an expression has another value than TLA+ gives it, or a model gets a wrong verdict. The documentation's
 * tables of faults list each of them.
 */
public enum TlcFault {
    /** A function with EXCEPT, taken as a sequence, has lost the EXCEPT. */
    SEQUENCE_WITHOUT_EXCEPT("tlaplus/tlaplus#1145",
            Patch.before("FcnLambdaValue", "toTuple", "()Ltlc2/value/impl/Value;", "sequence")),
    /** Writing out a function with EXCEPT spoils another one that was made from it. */
    SPOILT_EXCEPT("tlaplus/tlaplus#1302",
            Patch.before("FcnLambdaValue", "toFcnRcd", "()Ltlc2/value/impl/Value;", "writtenOut")),
    /** A string equals the sequence of the strings of its characters. */
    STRING_AS_SEQUENCE("tlaplus/tlaplus#512",
            Patch.whole("StringValue", "toTuple", "()Ltlc2/value/impl/Value;", "noSequence"),
            Patch.operator("Sequences", "Head", "(Ltlc2/value/impl/Value;)Ltlc2/value/impl/Value;", "noHead"),
            Patch.operator("Sequences", "Append",
                    "(Ltlc2/value/impl/Value;Ltlc2/value/impl/Value;)Ltlc2/value/impl/Value;", "noAppend")),
    /** Sets of functions from, or into, the empty set are taken for different if the other sets are. */
    EMPTY_FUNCTION_SETS("tlaplus/tlaplus#1407",
            Patch.before("SetOfFcnsValue", "equals", "(Ljava/lang/Object;)Z", "sameFunctionSets")),
    /** A set of functions, records or tuples with an endless component is endless, however few elements it has. */
    ENDLESS_COMPONENT("tlaplus/tlaplus#1408",
            Patch.before("SetOfFcnsValue", "isFinite", "()Z", "fewFunctions"),
            Patch.before("SetOfRcdsValue", "isFinite", "()Z", "fewRecords"),
            Patch.before("SetOfTuplesValue", "isFinite", "()Z", "fewTuples")),
    /** Printing a function exchanges the values of the function that is printed. */
    PRINTED_FUNCTION("tlaplus/tlaplus#726",
            Patch.before("FcnRcdValue", "deepCopy", "()Ltlc2/value/IValue;", "inOrder")),
    /** Functions over different sets cannot be compared if their values cannot. */
    DOMAINS_AFTER_VALUES("tlaplus/tlaplus#652",
            Patch.before("FcnRcdValue", "equals", "(Ljava/lang/Object;)Z", "sameFunctions"),
            Patch.before("RecordValue", "equals", "(Ljava/lang/Object;)Z", "sameRecords")),
    /** The order of functions over integers that are far apart turns round. */
    ORDER_OF_FUNCTIONS("tlaplus/tlaplus#1432",
            Patch.before("FcnRcdValue", "compareTo", "(Ljava/lang/Object;)I", "order")),
    /** An interval up to the greatest integer has no end. */
    GREATEST_INTEGER("tlaplus/tlaplus#1433",
            Patch.before("IntervalValue", "elements", "()Ltlc2/value/impl/ValueEnumeration;", "elements"),
            Patch.before("IntervalValue", "diff", "(Ltlc2/value/impl/Value;)Ltlc2/value/impl/Value;", "difference"),
            Patch.before("IntervalValue", "cap", "(Ltlc2/value/impl/Value;)Ltlc2/value/impl/Value;", "intersection"),
            Patch.before("IntervalValue", "cup", "(Ltlc2/value/impl/Value;)Ltlc2/value/impl/Value;", "union"),
            Patch.before("IntervalValue", "fingerPrint", "(J)J", "fingerprint")),
    /** All names in the one SUBSET of the empty set go through its element together, and there is none left for the second. */
    SHARED_ENUMERATION("found by this project",
            Patch.before("SubsetValue", "elementsNormalized", "()Ltlc2/value/impl/ValueEnumeration;", "subsetsOfNothing"),
            Patch.before("SubsetValue", "kElements", "(I)Ltlc2/value/impl/ValueEnumeration;", "subsetsWithNothing")),
    /** A function cannot be written out if a tuple of names comes after several names in one set. */
    TUPLE_AFTER_NAMES("found by this project",
            Patch.before("FcnParams", "elements", "()Ltlc2/value/impl/ValueEnumeration;", "arguments")),
    /** A filter with a tuple of names keeps a longer tuple whose first components satisfy it. */
    LONGER_TUPLE_IN_FILTER("tlaplus/tlaplus commit ec64e69", SearchChanges.longerTupleInFilter()),
    /** A function binds a tuple of names, or its several parameters, to the first components of a longer tuple. */
    LONGER_TUPLE_IN_FUNCTION("found by this project", SearchChanges.longerTupleInFunction()),
    /** The copies in a bag are added without looking for an overflow. */
    COPIES_OVERFLOW("found by this project",
            Patch.operator("Bags", "BagCardinality", "(Ltlc2/value/impl/Value;)Ltlc2/value/impl/IntValue;", "countable"),
            Patch.operator("Bags", "BagCup", "(Ltlc2/value/impl/Value;Ltlc2/value/impl/Value;)Ltlc2/value/impl/Value;", "countable"),
            Patch.operator("Bags", "BagUnion", "(Ltlc2/value/impl/Value;)Ltlc2/value/impl/Value;", "countableInAll"),
            Patch.operator("Bags", "BagOfAll", "(Ltlc2/value/impl/Value;Ltlc2/value/impl/Value;)Ltlc2/value/impl/Value;",
                    "countableImage")),
    /** What a bag contains is decided by the numbers of copies alone, and not by the domain. */
    BAG_WITHOUT_DOMAIN("found by this project",
            Patch.operator("Bags", "BagIn", "(Ltlc2/value/impl/Value;Ltlc2/value/impl/Value;)Ltlc2/value/IBoolValue;", "isInBag"),
            Patch.operator("Bags", "SqSubseteq", "(Ltlc2/value/impl/Value;Ltlc2/value/impl/Value;)Ltlc2/value/IBoolValue;",
                    "isSubBag")),
    /** A string is no bag, even if it is the empty sequence. */
    STRING_AS_BAG("found by this project",
            Patch.operator("Bags", "IsABag", "(Ltlc2/value/impl/Value;)Ltlc2/value/IBoolValue;", "isBagOfCharacters")),
    /** The set of all sequences over the empty set is endless. */
    SEQUENCES_OF_NOTHING("found by this project",
            Patch.operator("Sequences", "Seq", "(Ltlc2/value/impl/Value;)Ltlc2/value/impl/Value;", "sequencesOfNothing")),
    /** Inside of ENABLED, an operator that TLC has in Java evaluates a LAMBDA outside of it. */
    LAMBDA_IN_ENABLED("tlaplus/tlaplus#725",
            Patch.before("OpLambdaValue", "apply",
                    "([Ltlc2/value/impl/Value;I)Ltlc2/value/impl/Value;", "insideOfEnabled")),
    /** EXCEPT changes a neighbour of the element of a sequence that was taken for a function. */
    SHIFTED_EXCEPT("found by this project",
            Patch.before("FcnRcdValue", "takeExcept",
                    "(Ltlc2/value/impl/ValueExcept;)Ltlc2/value/impl/Value;", "exceptOnInterval")),
    /** Without the module Integers, a quotient between -1 and 0 is rounded up. */
    NEGATIVE_QUOTIENT("tlaplus/tlaplus commit 52a6ba2",
            Patch.operator("Naturals", "Divide", "(Ltlc2/value/impl/IntValue;Ltlc2/value/impl/IntValue;)Ltlc2/value/impl/IntValue;",
                    "quotient")),
    /** A formula that applies a lazy function is replaced by the function's body, without its EXCEPT or prime. */
    GUARD_WITHOUT_EXCEPT("tlaplus/tlaplus#1515", SearchChanges.guardWithoutExcept()),
    /** A prime has no effect on the {@code @} of an EXCEPT, and an operator that is called in another EXCEPT sees that one's. */
    MISBOUND_AT("tlaplus/tlaplus#1521", SearchChanges.misboundAt()),
    /** A string in a configuration keeps the backslashes of its escapes. */
    ESCAPE_IN_CONFIGURATION("tlaplus/tlaplus#1503", SearchChanges.escapeInConfiguration()),
    /** An operator's argument keeps a cached value although a variable that it depends on has another one. */
    STALE_ARGUMENT("tlaplus/tlaplus#798", SearchChanges.staleArgument()),
    /** A variable behind a label, a LET or an instance's definition is not recognized as one, and gets no value. */
    HIDDEN_VARIABLE("tlaplus/tlaplus#725", SearchChanges.hiddenVariable()),
    /** UNCHANGED of a constant is an error. */
    UNCHANGED_CONSTANT("tlaplus/tlaplus#702", SearchChanges.unchangedConstant()),
    /** A next-state relation that quantifies over the empty set is an error. */
    EMPTY_NEXT("tlaplus/tlaplus commit 79297f0", SearchChanges.emptyNext()),
    /** Liveness checking fails on successors whose values TLC cannot compare. */
    MIXED_SUCCESSORS("tlaplus/tlaplus commit d2db743", SearchChanges.mixedSuccessors()),
    /** Part of the behavior graph is never built, so that a liveness violation is missed. */
    LOST_CYCLE("tlaplus/tlaplus#971", SearchChanges.lostCycle()),
    /** The table of a strongly connected component grows during its scan, so that a liveness violation is missed. */
    PARTLY_SCANNED_COMPONENT("tlaplus/tlaplus#1523", SearchChanges.partlyScannedComponent()),
    /** FALSE inside a temporal formula counts as TRUE. */
    CONSTANT_IN_TABLEAU("tlaplus/tlaplus#604", SearchChanges.constantInTableau()),
    /** A negated temporal formula inside another temporal formula counts as TRUE. */
    NEGATION_IN_TABLEAU("found by this project", SearchChanges.negationInTableau()),
    /** Liveness properties pass without a warning when no behavior is fair. */
    VACUOUS_LIVENESS("found by this project", SearchChanges.vacuousLiveness()),
    /** Fingerprints and states on disk keep only the lower byte of each character of a string. */
    TRUNCATED_CHARACTERS("found by this project", SearchChanges.truncatedCharacters()),
    /** A search drops an error that it finds after the model has asked for the exit, and reports success. */
    ERROR_AFTER_EXIT("found by this project", SearchChanges.errorAfterExit()),
    /** A simulation drops such an error too. */
    SIMULATED_ERROR_AFTER_EXIT("found by this project", SearchChanges.simulatedErrorAfterExit());

    private final String upstream;
    private final List<Change> patches;

    TlcFault(String upstream, Change... patches) {
        this.upstream = upstream;
        this.patches = List.of(patches);
    }

    /** Returns where it was reported. */
    public String upstream() {
        return upstream;
    }

    List<Change> patches() {
        return patches;
    }

    /** Returns the name of the method that tells whether TLC has the fault. */
    String probe() {
        StringBuilder name = new StringBuilder();
        for (String word : name().toLowerCase(java.util.Locale.ROOT).split("_")) {
            name.append(name.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        return name.toString();
    }
}
