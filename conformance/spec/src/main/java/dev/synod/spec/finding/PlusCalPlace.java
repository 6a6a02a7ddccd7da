package dev.synod.spec.finding;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The part of a PlusCal algorithm from which a part of its translation comes. Lines and columns count from 1, and the end is inclusive.
 *
 * @param label     the label of the step, as it is written or as the translator adds it; empty outside of steps
 * @param process   the process whose text has the step or declaration, or the only one that calls the step's procedure; may be empty
 * @param procedure the procedure whose text has it; may be empty
 */
@NullMarked
public record PlusCalPlace(int line, int column, int endLine, int endColumn, String label, String process, String procedure) {
    /** Returns words such as {@code label Inc, process thread}; empty if there is neither. */
    public String context() {
        return names().entrySet().stream().map(name -> name.getKey() + " " + name.getValue()).collect(Collectors.joining(", "));
    }

    /** Returns the keys and values in a JSON report. Those without a value are left out. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("line", line);
        fields.put("column", column);
        fields.put("endLine", endLine);
        fields.put("endColumn", endColumn);
        fields.putAll(names());
        return fields;
    }

    private Map<String, String> names() {
        Map<String, String> names = new LinkedHashMap<>();
        names.put("label", label);
        names.put("process", process);
        names.put("procedure", procedure);
        names.values().removeIf(String::isEmpty);
        return names;
    }
}
