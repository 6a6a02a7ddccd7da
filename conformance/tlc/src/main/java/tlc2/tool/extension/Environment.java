package tlc2.tool.extension;

import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/** The value of {@code IOEnv}. */
@NullMarked
public final class Environment {
    private static @Nullable Value variables;

    private Environment() {
    }

    static synchronized Value value() {
        if (variables == null) {
            variables = Call.record(System.getenv().entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, variable -> new StringValue(variable.getValue()))));
        }
        return variables;
    }

    /**
     * Is called whenever a field of a record is read, and returns null so that TLC goes on. For a variable that is not set, TLC's own
     * error would put all the others, secrets included, into logs and reports.
     */
    @SuppressWarnings("ReferenceEquality")
    public static @Nullable Object read(RecordValue record, Value field) {
        if (record == variables && !record.getDomain().member(field)) {
            throw Launch.error("IOEnv has no " + field + ": the environment variable is not set.");
        }
        return null;
    }
}
