package tlc2.tool.extension;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import tla2sany.semantic.SemanticNode;
import tlc2.TLCGlobals;
import tlc2.output.EC;
import tlc2.tool.EvalException;
import tlc2.tool.ModelChecker;
import tlc2.tool.SimulationWorker;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.util.FP64;
import tlc2.util.IdThread;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;
import util.Assert;

/** {@code TLCGet} and {@code TLCSet} with the keys of current TLC, and the operators of module TLCExt. */
@NullMarked
final class Registers {
    static final String CACHE = "TLCCache";

    private static final String EXT = "TLCExt";
    private static final String NAMED = "s:";
    private static final String COMPOSITION = "-Dtlc2.tool.impl.Tool.cdot";
    private static final Set<String> LACKING = Set.of("action", "spec");
    private static final int NO_WORKER = -1;
    /** The named registers of each worker. What is set before the search is every worker's first value. */
    private static final Map<Integer, Map<String, Value>> BY_WORKER = new ConcurrentHashMap<>();
    /** The values of TLCCache, by the expression and the fingerprint of the key. */
    private static final Map<List<Object>, Value> CACHED = new HashMap<>();

    private Registers() {
    }

    static List<Operator> operators() {
        Levels.keepInCopies();
        return List.of(
                Operator.changing("TLC", "TLCGet", 1, Registers::get),
                Operator.changing("TLC", "TLCSet", 2, Registers::set),
                Operator.changing(EXT, "TLCGetOrDefault", 2, call -> {
                    try {
                        return get(call);
                    } catch (EvalException e) {
                        if (e.getErrorCode() != EC.TLC_MODULE_TLCGET_UNDEFINED) {
                            throw e;
                        }
                        return call.value(1);
                    }
                }),
                Operator.constant(EXT, "AssertError", 2, Registers::fails),
                Operator.constant(EXT, "TLCModelValue", 1, Registers::modelValue),
                Operator.constant(EXT, "TLCFP", 1, call -> IntValue.gen(FP64.Hash(call.value(0).fingerPrint(FP64.New())))),
                Operator.defined(EXT, CACHE, 2, call -> call.constant().map(expression -> cached(call, expression)).orElse(null)),
                Operator.changing(EXT, "Trace", 0, Registers::trace),
                lacking("CounterExample", 0), lacking("ToTrace", 1), lacking("TLCDefer", 1), lacking("TLCEvalDefinition", 1),
                Operator.changing(EXT, "PickSuccessor", 1, call -> {
                    if (!call.truth(call.value(0))) {
                        throw Launch.unsupported("the interactive operator PickSuccessor of module TLCExt");
                    }
                    return BoolValue.ValTrue;
                }));
    }

    private static Operator lacking(String name, int arity) {
        return Operator.changing(EXT, name, arity, call -> {
            throw Launch.unsupported("the operator " + name + " of module TLCExt");
        });
    }

    private static Map<String, Value> named(int worker) {
        return BY_WORKER.computeIfAbsent(worker, id -> new ConcurrentHashMap<>());
    }

    private static Value get(Call call) {
        boolean searching = TLCGlobals.mainChecker != null || TLCGlobals.simulator != null;
        if (!(call.value(0) instanceof StringValue)) {
            if (!searching) {
                throw new EvalException(EC.TLC_MODULE_TLCGET_UNDEFINED, call.value(0).toString());
            }
            return tlc2.module.TLC.TLCGet(call.value(0));
        }
        String key = call.string(0);
        if (key.equals("level")) {
            return IntValue.gen(Levels.of(call));
        }
        if (key.startsWith("-D")) {
            return new StringValue(key.equals(COMPOSITION) ? "true" : System.getProperty(key.substring(2), key));
        }
        if (key.equals("revision")) {
            return SearchFacts.revision();
        }
        if (key.equals("all:named") && searching) {
            return allNamed();
        }
        if (LACKING.contains(key)) {
            throw Launch.unsupported("TLCGet(\"" + key + "\")");
        }
        Value value = key.startsWith(NAMED) ? named(IdThread.GetId(0)).getOrDefault(key, named(NO_WORKER).get(key))
                : searching ? SearchFacts.of(key) : null;
        return value != null ? value : tlc2.module.TLC.TLCGet(call.value(0));
    }

    /** Returns for each named register the values that the workers have. */
    private static Value allNamed() {
        Map<String, Value> all = new HashMap<>();
        BY_WORKER.values().stream().flatMap(registers -> registers.keySet().stream()).distinct().toList().forEach(key ->
                all.put(key, Call.tuple(IntStream.range(0, TLCGlobals.getNumWorkers())
                        .mapToObj(worker -> named(worker).getOrDefault(key, named(NO_WORKER).get(key)))
                        .filter(Objects::nonNull).toList())));
        return Call.record(all);
    }

    private static Value set(Call call) {
        String key = call.value(0) instanceof StringValue ? call.string(0) : "";
        if (key.startsWith(NAMED)) {
            named(IdThread.GetId(NO_WORKER)).put(key, call.value(1));
        } else if (key.startsWith("-D")) {
            throw Launch.unsupported("TLCSet of a Java property");
        } else if (key.equals("exit") && TLCGlobals.simulator != null) {
            if (call.truth(call.value(1))) {
                TLCGlobals.simulator.stop();
            }
        } else {
            return tlc2.module.TLC.TLCSet(call.value(0), call.value(1));
        }
        return BoolValue.ValTrue;
    }

    /** Evaluates a constant expression once for each key, so that even a random value stays the same. */
    private static Value cached(Call call, SemanticNode expression) {
        List<Object> key = List.of(expression.getUid(), call.value(1).fingerPrint(FP64.New()));
        synchronized (CACHED) {
            Value value = CACHED.get(key);
            if (value == null) {
                value = tlc2.module.TLC.TLCEval(call.value(0));
                value.deepNormalize();
                CACHED.put(key, value);
            }
            return value;
        }
    }

    private static synchronized Value modelValue(Call call) {
        Value value = ModelValue.make(call.string(0));
        ModelValue.setValues();
        return value;
    }

    private static Value fails(Call call) {
        String expected = call.string(0);
        try {
            call.value(1);
            return BoolValue.ValFalse;
        } catch (EvalException | Assert.TLCRuntimeException e) {
            if (!comparable(String.valueOf(e.getMessage())).equals(comparable(expected))) {
                throw Launch.unsupported("the wording of errors that AssertError expects");
            }
            return BoolValue.ValTrue;
        }
    }

    /** Returns a message without TLC's marks, and without positions in library modules, whose lines differ from the originals'. */
    private static String comparable(String message) {
        return message.replaceAll("@!@!@.*", "").replaceAll("line \\d+, col \\d+ to line \\d+, col \\d+ (?=of module ("
                + String.join("|", Launch.names(Launch.LIBRARY)) + ")\\b)", "").strip();
    }

    private static Value trace(Call call) throws IOException {
        if (!call.state.allAssigned()) {
            throw Launch.error("Trace needs a state in which all variables have values");
        }
        List<TLCState> states = new ArrayList<>();
        TLCState explored = IdThread.getCurrentState();
        if (explored != null && !call.state.isInitial()) {
            if (Thread.currentThread() instanceof SimulationWorker worker) {
                StateVec behavior = (StateVec) Members.get(SimulationWorker.class, "stateTrace", worker);
                IntStream.range(0, behavior.size()).mapToObj(behavior::elementAt).forEach(states::add);
            } else if (TLCGlobals.mainChecker instanceof ModelChecker checker) {
                if (!explored.isInitial()) {
                    Arrays.stream(checker.trace.getTrace(explored)).forEach(step -> states.add(step.state));
                    IdThread.setCurrentState(explored);
                }
                states.add(explored);
            }
        }
        if (states.size() < call.state.getLevel()) {
            states.add(call.state);
        }
        return Call.tuple(states.stream().<Value>map(RecordValue::new).toList());
    }
}
