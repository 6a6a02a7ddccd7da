package dev.synod.cli;

import dev.synod.tlc.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A row of {@code faults.txt}. */
record Fault(String id, boolean error, String where, Map<String, String> files) {
    static List<Fault> all() throws IOException {
        List<Fault> all = new ArrayList<>();
        String[] rows = Files.readString(Path.of("src/test/resources/faults.txt")).split("(?m)^== ");
        for (String row : List.of(rows).subList(1, rows.length)) {
            List<String> parts = List.of(row.split("(?m)^-- "));
            Map<String, String> files = new HashMap<>(all.isEmpty() ? Map.of() : all.get(0).files());
            parts.stream().skip(1).map(part -> part.split("\\R", 2)).forEach(file -> files.put(file[0], file[1]));
            String[] head = parts.get(0).strip().split(" ");
            all.add(new Fault(head[0], head[1].equals("error"), head[2], files));
        }
        return all;
    }

    /** Makes a folder hold this row's files and no others. */
    void write(Path folder) throws IOException {
        Folders.delete(folder);
        Files.createDirectories(folder);
        for (Map.Entry<String, String> file : files.entrySet()) {
            String name = file.getKey();
            Files.writeString(folder.resolve(name), !name.endsWith(".tla") ? file.getValue()
                    : "---- MODULE " + name.replace(".tla", "") + " ----\n" + file.getValue() + "====\n");
        }
    }
}
