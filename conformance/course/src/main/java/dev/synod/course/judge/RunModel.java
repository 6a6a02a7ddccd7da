package dev.synod.course.judge;

import dev.synod.files.Json;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;

/**
 * The files with which a run of submitted TLA+ is opened. They are copies of what was graded, since a submission need not contain the
 * lab's modules, and may contain Java overrides that must not run. The reference is never among them.
 *
 * @param files the texts by their paths in a project, among them the module and the configuration
 */
@NullMarked
record RunModel(Map<String, String> files, String module, String configuration) {
    private static final ObjectMapper JSON = Json.MAPPER;
    /** The key in the source of a run's header whose value is the model, as the text of a JSON object. */
    private static final String KEY = "gradedModel";

    /** Returns the model of a run; empty if the run is one of code. */
    static Optional<RunModel> of(byte[] run) {
        JsonNode model = JSON.readTree(run).path("source").path(KEY);
        return model.isString() ? Optional.of(JSON.readValue(model.stringValue(), RunModel.class)) : Optional.empty();
    }

    /** Returns a run with this model in its header. */
    byte[] addedTo(byte[] run) {
        return RunSource.changed(run, source -> source.put(KEY, JSON.valueToTree(this).toString()));
    }

    /** Returns a run without its model, for a file that has the modules beside it. */
    static byte[] removedFrom(byte[] run) {
        return RunSource.without(KEY, run);
    }
}
