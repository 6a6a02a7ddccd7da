package dev.synod.course.judge;

import dev.synod.files.OutputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The traces that a criterion names for comparing specifications. */
@NullMarked
final class LabTraces {
    static final String INSTANCES = "instances";
    static final String PROBES = "probes";

    private LabTraces() {
    }

    /** Copies the traces of a setting to where another process can read them; the lab may be in a jar. */
    static List<Path> copied(Case one, String setting, TextFolder folder) {
        List<Path> files = new ArrayList<>();
        for (String name : one.settings().texts(setting, List.of())) {
            Path own = one.lab().folder().resolve(name);
            Path source = Files.exists(own) ? own : one.lab().starter().resolve(name);
            try {
                files.add(OutputFile.write(folder.resolve(setting + "/" + files.size() + "/" + source.getFileName()),
                        Files.readAllBytes(source)));
            } catch (IOException e) {
                throw one.settings().wrongValue(setting, name + ", which cannot be read", "a trace in the lab or its starter");
            }
        }
        return files;
    }
}
