package dev.synod.maven;

import dev.synod.files.OutputFile;
import dev.synod.files.TemporaryFiles;
import dev.synod.tlc.Folders;
import dev.synod.tlc.check.CheckedModels;
import dev.synod.tlc.check.JsonReport;
import dev.synod.tlc.manifest.Model;
import dev.synod.tlc.report.JUnitReport;
import dev.synod.tlc.report.SarifReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Writes reports so that the executions and modules of one build add to a file that they share. A later build starts
 * the file anew. The parts are kept as text, because modules may load the plugin with different class loaders.
 */
@NullMarked
final class BuildReports {
    private final Map<String, Object> data;
    private final String execution;

    BuildReports(Reactor reactor) {
        data = reactor.session().getRequest().getData();
        execution = reactor.name() + " " + reactor.execution().getGoal();
    }

    private interface Merge {
        String of(List<String> parts) throws IOException;
    }

    void json(CheckedModels report, Path file) throws IOException {
        add(file, JsonReport.text(report), MergedReports::json);
    }

    void junit(CheckedModels report, Path directory, Function<Model, String> again) throws IOException {
        Path own = TemporaryFiles.directory("synod-junit-");
        try {
            JUnitReport.withRerun(again).write(report, own);
            try (Stream<Path> files = Files.list(own)) {
                for (Path file : files.toList()) {
                    add(directory.resolve(file.getFileName()), Files.readString(file), MergedReports::junit);
                }
            }
        } finally {
            Folders.delete(own);
        }
    }

    void sarif(CheckedModels report, Path file, Function<Model, String> again) throws IOException {
        Path own = TemporaryFiles.directory("synod-sarif-");
        try {
            Path part = own.resolve("part.sarif");
            SarifReport.write(report, part, again);
            add(OutputFile.requireNotSource(file.toAbsolutePath()), Files.readString(part), MergedReports::sarif);
        } finally {
            Folders.delete(own);
        }
    }

    /** An execution that runs twice, as in a forked lifecycle, replaces its own part. */
    private void add(Path file, String text, Merge merge) throws IOException {
        Path absolute = file.toAbsolutePath().normalize();
        synchronized (data) {
            @SuppressWarnings("unchecked")
            Map<String, String> parts = (Map<String, String>) data.computeIfAbsent("dev.synod report " + absolute,
                    key -> new LinkedHashMap<String, String>());
            parts.put(execution, text);
            Files.createDirectories(absolute.resolveSibling(""));
            OutputFile.writeString(absolute, parts.size() == 1 ? text : merge.of(List.copyOf(parts.values())));
        }
    }
}
