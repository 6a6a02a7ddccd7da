package dev.synod.trace.reader;

import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.ValueRewriter;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.TlcCounterexample;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** What Apalache writes into a behaviour beyond the Informal Trace Format. */
@NullMarked
final class ApalacheOutput {
    /** Apalache has no model values, and puts this before the name of each one in a configuration ({@code ConfigModelValue}). */
    private static final String MODEL_VALUE = "ModelValue_";
    private static final String IN_LOOP = "__InLoop";
    /** The variables with which it turns a temporal property into an invariant ({@code LoopEncoder}, {@code TableauEncoder}). */
    private static final Pattern AUXILIARY = Pattern.compile(IN_LOOP + "|__saved_.+|__temporal_.+|__.+_init");

    private ApalacheOutput() {
    }

    /** Returns the model values in the constants, by the strings that Apalache writes for them. */
    static Map<String, Value> modelValues(Collection<Value> constants) {
        Map<String, Value> found = new HashMap<>();
        ValueRewriter visitor = new ValueRewriter(value -> {
            if (value instanceof Value.Model model) {
                found.put(MODEL_VALUE + model.name(), model);
            }
            return value;
        });
        constants.forEach(visitor::in);
        return found;
    }

    /** Returns the auxiliary variables of a counterexample to a temporal property; none for any other behaviour. */
    static List<String> auxiliary(JsonNode behaviour) {
        List<String> variables = new ArrayList<>();
        behaviour.path("vars").forEach(name -> variables.add(JsonTrees.text(name)));
        return variables.contains(IN_LOOP) ? variables.stream().filter(AUXILIARY.asMatchPredicate()).toList() : List.of();
    }

    /**
     * Returns such a counterexample with only the specification's variables, and with its loop under the key {@code loop}. A step that
     * changes only auxiliary variables is left out. It stutters, which every specification allows.
     */
    static JsonNode lasso(JsonNode behaviour) {
        List<String> auxiliary = auxiliary(behaviour);
        if (auxiliary.isEmpty() || !behaviour.path("states").isArray()) {
            return behaviour;
        }
        ObjectNode lasso = (ObjectNode) behaviour.deepCopy();
        ArrayNode variables = lasso.putArray("vars");
        for (JsonNode name : behaviour.path("vars")) {
            if (!auxiliary.contains(JsonTrees.text(name))) {
                variables.add(name);
            }
        }
        ArrayNode states = lasso.putArray("states");
        int loop = -1;
        int number = 0;
        for (JsonNode state : behaviour.path("states")) {
            if (!(state.deepCopy() instanceof ObjectNode own)) {
                // The reader reports that.
                return behaviour;
            }
            // The step that sets the flag saves the state that it leaves, and the behaviour ends in that state again.
            if (loop < 0 && own.path(IN_LOOP).asBoolean(false)) {
                loop = Math.max(0, states.size() - 1);
            }
            int line = own.path("#meta").path(TlcCounterexample.LINE).asInt(++number);
            own.remove(auxiliary).putObject("#meta").put(TlcCounterexample.LINE, line);
            if (states.isEmpty() || !values(own).equals(values(states.get(states.size() - 1)))) {
                states.add(own);
            }
        }
        if (loop >= 0 && values(states.get(loop)).equals(values(states.get(states.size() - 1))) && !lasso.has("loop")) {
            lasso.put("loop", loop);
        }
        return lasso;
    }

    private static JsonNode values(JsonNode state) {
        return ((ObjectNode) state).deepCopy().without("#meta");
    }
}
