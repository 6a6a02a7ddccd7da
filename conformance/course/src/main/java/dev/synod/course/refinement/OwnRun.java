package dev.synod.course.refinement;

import dev.synod.trace.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** A trace of a submitted specification in its own variables, with the texts of a model that loads it as it was graded. */
@NullMarked
public record OwnRun(String trace, String module, String configuration) {
    /** The name of the model, whose module extends the submitted one. */
    public static final String MODEL = "MCGraded";

    /** Takes states of a specification, and what the trace's header says is wrong with them. */
    static OwnRun of(MappedSpec spec, Example instance, List<Map<String, Value>> states, Map<String, Value> source) {
        StringBuilder module = new StringBuilder("---- MODULE " + MODEL + " ----\nEXTENDS " + spec.declared.name() + "\n");
        StringBuilder configuration = new StringBuilder("SPECIFICATION Spec\n");
        spec.overridden().forEach(name -> configuration.append("CONSTANT " + name + " <- " + MappedSpec.OVERRIDE + name + "\n"));
        Map<String, Value> constants = new TreeMap<>();
        spec.constants(instance).forEach((name, value) -> {
            if (spec.declared.definition(name).isEmpty()) {
                constants.put(name, value);
            } else {
                // A header cannot give a value to a definition such as Nat, and a configuration cannot hold every value.
                constants.put("Given_" + name, value);
                module.append("CONSTANT Given_" + name + "\nGraded_" + name + " == Given_" + name + "\n");
                configuration.append("CONSTANT " + name + " <- Graded_" + name + "\n");
            }
        });
        byte[] trace = new Example(instance.name(), constants, states).written(MODEL, source);
        return new OwnRun(new String(trace, StandardCharsets.UTF_8), module + "====\n", configuration.toString());
    }
}
