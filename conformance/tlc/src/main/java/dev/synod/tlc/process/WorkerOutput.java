package dev.synod.tlc.process;

import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Tells from a worker's output how it ended. Its exit status is 0 even if it could not load the model. */
@NullMarked
final class WorkerOutput implements Consumer<String> {
    private static final int LONGEST = 600;

    private final StringBuilder error = new StringBuilder();
    private boolean completed;

    @Override
    public void accept(String line) {
        completed |= line.contains("work completed");
        if ((line.startsWith("Error") || !error.isEmpty()) && error.length() < LONGEST && !line.isBlank() && !line.startsWith("\tat ")) {
            error.append(error.isEmpty() ? "" : " ").append(line.strip());
        }
    }

    /** Returns whether the server told the worker that the search is over. */
    boolean completed() {
        return completed;
    }

    /** Returns the worker's error, or else what its virtual machine printed. */
    String error(ToolProcess.Ending ending) {
        String printed = error.isEmpty() ? ending.standardError().strip().lines().findFirst().orElse("") : error.toString();
        return "exit status " + ending.exitCode() + (printed.isEmpty() ? "" : ": " + printed);
    }
}
