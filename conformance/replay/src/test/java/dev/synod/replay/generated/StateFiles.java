package dev.synod.replay.generated;

import dev.synod.files.Json;
import dev.synod.trace.Value;
import dev.synod.trace.ValueJson;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Writes the states of a run as Quint, Apalache and TLC do. */
@NullMarked
final class StateFiles {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final ObjectMapper MAPPER = Json.MAPPER;

    private StateFiles() {}

    /** Returns a value in the Informal Trace Format. */
    static JsonNode itf(Value value) {
        return MAPPER.readTree(ValueJson.text(value));
    }

    /** Returns the behaviour with Quint's record of the actions; the names of its variables begin with a prefix. */
    static String itf(Run run, String prefix) {
        ObjectNode root = JSON.objectNode();
        ArrayNode names = root.putArray("vars").add("mbt::actionTaken").add("mbt::nondetPicks");
        run.spec.variables.forEach(variable -> names.add(prefix + variable.id));
        ArrayNode states = root.putArray("states").add(state(run.initial, prefix, "init", BigDecimal.ZERO));
        run.lines.forEach(line -> line.steps()
                .forEach(step -> states.add(state(step.after(), prefix, step.action().name(), line.argument()))));
        return root.toString();
    }

    private static ObjectNode state(Map<Var, Value> values, String prefix, String action, BigDecimal argument) {
        ObjectNode state = JSON.objectNode().put("mbt::actionTaken", action);
        state.putObject("mbt::nondetPicks").putObject("u").put("tag", "Some").put("value", argument);
        values.forEach((variable, value) -> state.set(prefix + variable.id,
                itf(value instanceof Value.Rec record && record.fields().containsKey("Some")
                        ? GeneratedSpec.record("tag", Value.of("Some"), "value", record.fields().get("Some")) : value)));
        return state;
    }

    /** Returns the mapping that reads the actions and their argument u too. */
    static String itfMapping(Run run, String prefix) {
        ObjectNode mapping = JSON.objectNode().put("format", "synod-mapping/1").put("log", "itf").put("action", "/mbt::actionTaken");
        mapping.putObject("arguments").putObject("*").putObject("u").put("at", "/mbt::nondetPicks/u/value").put("optional", true);
        mapping.putArray("ignore").add("/mbt::nondetPicks/u/tag").add("/mbt::nondetPicks/u/Some");
        run.spec.variables.forEach(variable -> mapping.withObjectProperty("variables").put(variable.id, "/" + prefix + variable.id));
        return mapping.toString();
    }

    /** Returns the behaviour as TLC prints it. */
    static String tlc(Run run) {
        List<Map<Var, Value>> states = new ArrayList<>(List.of(run.initial));
        run.lines.forEach(line -> line.steps().forEach(step -> states.add(step.after())));
        StringBuilder text = new StringBuilder("Error: The behavior up to this point is:\n");
        for (int i = 0; i < states.size(); i++) {
            text.append("State ").append(i + 1).append(i == 0 ? ": <Initial predicate>\n" : ": <Next>\n");
            states.get(i).forEach((variable, value) -> text.append("/\\ ").append(variable.id).append(" = ").append(value).append('\n'));
            text.append('\n');
        }
        return text.toString();
    }
}
