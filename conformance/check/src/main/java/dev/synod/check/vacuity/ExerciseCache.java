package dev.synod.check.vacuity;

import dev.synod.files.OutputFile;
import dev.synod.spec.analysis.Exercise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.ObjectMapper;

/** The recorded analysis of one model, before other models and acceptances are considered. An unreadable file counts as none. */
@NullMarked
public final class ExerciseCache {
    private final Path file;
    private final String inputs;
    private boolean closed;

    /** Takes the hash of all that the model depends on. */
    public ExerciseCache(Path file, String inputs) {
        this.file = file;
        this.inputs = inputs;
    }

    /** Returns what is recorded for these inputs. */
    public Optional<Exercise> find(ObjectMapper json) {
        try {
            Entry entry = json.readValue(Files.readAllBytes(file), Entry.class);
            return inputs.equals(entry.inputs()) ? Optional.ofNullable(entry.exercise()) : Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Records an analysis, unless this is closed. */
    public synchronized void record(ObjectMapper json, Exercise exercise) throws IOException {
        if (!closed) {
            OutputFile.write(file, json.writeValueAsBytes(new Entry(inputs, exercise)));
        }
    }

    /** Waits for a record that is being written. None is written afterwards. */
    public synchronized void close() {
        closed = true;
    }

    /** The content of the file. */
    record Entry(String inputs, Exercise exercise) { }
}
