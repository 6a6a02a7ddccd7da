package dev.synod.replay;

import dev.synod.files.FileNames;
import dev.synod.files.Json;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.text.OneLineNames;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.Mapping;
import dev.synod.trace.reader.TraceLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.MissingNode;

/** Finds the traces in a folder by their names and first lines, and names the files that it leaves out. */
@NullMarked
final class TraceFiles {
    private static final ObjectMapper JSON = Json.MAPPER;
    private static final int PREFIX = 1 << 16;
    private static final int MOST_NAMED = 10;
    /** A rotated or compressed log is a trace, too. */
    private static final String ROTATED = "([.-]\\d[\\d.-]*)?(\\.(gz|bz2|xz|zst|zip))?";
    private static final Pattern TRACE = Pattern.compile(".*\\.(ndjson|jsonl|itf\\.json)" + ROTATED);
    private static final Pattern LOG = Pattern.compile(".*\\.log" + ROTATED);
    private static final Pattern NO_TRACE = Pattern.compile("\\..*|.*\\.(tla|cfg|md)|verdicts\\.json");

    private TraceFiles() {}

    /**
     * Returns the traces in and below a folder.
     *
     * @param mapping the mapping by which they are read, or null
     */
    static List<Path> in(Path folder, @Nullable Mapping mapping, Consumer<String> warnings) throws IOException {
        boolean mapped = mapping != null;
        boolean states = mapping != null && mapping.hasStates();
        List<Path> traces = new ArrayList<>();
        List<Path> unread = new ArrayList<>();
        Set<String> endingsOfLogs = new HashSet<>();
        // Well-formed JSON without an event, such as the settings of a run, is no damaged log.
        Set<Path> documents = new HashSet<>();
        // Beside logs in JSON, a damaged one can be told from notes with the same ending.
        Set<String> endingsOfJson = new HashSet<>();
        Set<Path> brokenJson = new HashSet<>();
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : all.filter(f -> !Files.isDirectory(f)).sorted().toList()) {
                String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
                if (TRACE.matcher(name).matches() || mapped && LOG.matcher(name).matches()) {
                    traces.add(OneLineNames.require(file));
                } else if (!NO_TRACE.matcher(name).matches()) {
                    List<String> lines = firstLines(file);
                    if (isTrace(lines, mapped, states) || !mapped && LogFiles.format(file) != LogFiles.Format.TRACE) {
                        traces.add(OneLineNames.require(file));
                        if (mapped && !states) {
                            endingsOfJson.add(ending(file));
                        }
                    } else if (lines.stream().noneMatch(line -> line.contains("\"synod-mapping/"))) {
                        unread.add(file);
                        if (mapping != null && !states && hasEvent(file, lines, mapping)) {
                            endingsOfLogs.add(ending(file));
                        } else if (parsed(String.join("\n", lines)).isContainer() && name.endsWith(".json")) {
                            documents.add(file);
                        } else if (lines.stream().anyMatch(line -> line.startsWith("{"))) {
                            brokenJson.add(file);
                        }
                    }
                }
            }
        }
        // A file that is named like a log is one, so that a log with a damaged beginning is an error and is not passed over.
        Predicate<Path> isLog = file -> endingsOfLogs.contains(ending(file)) && !documents.contains(file)
                || endingsOfJson.contains(ending(file)) && brokenJson.contains(file);
        unread.stream().filter(isLog).map(OneLineNames::require).forEach(traces::add);
        traces.sort(null);
        List<String> others = unread.stream().filter(isLog.negate()).map(file -> FileNames.printable(folder.relativize(file))).toList();
        String named = String.join(", ", others.subList(0, Math.min(MOST_NAMED, others.size())))
                + (others.size() > MOST_NAMED ? " and " + (others.size() - MOST_NAMED) + " more" : "");
        if (traces.isEmpty()) {
            throw new UnusableInputException(folder.toString(), "a directory without traces" + (others.isEmpty() ? "" : ", only " + named),
                    "files that end in .ndjson, .jsonl or .itf.json, or logs that a mapping reads",
                    "name a trace or another directory, or correct the mapping");
        } else if (!others.isEmpty()) {
            warnings.accept(Finding.of(FindingKind.IGNORED_FILE, Place.NONE, "not read in " + folder + ": " + named,
                    "To validate such a file, name it").labelled());
        }
        return traces;
    }

    /** Returns the extension of a file's name, without the number and compression of a rotated log; empty if there is none. */
    private static String ending(Path file) {
        String name = file.getFileName().toString().toLowerCase(Locale.ROOT).replaceFirst(ROTATED + "$", "");
        return name.contains(".") ? name.substring(name.lastIndexOf('.')) : "";
    }

    private static boolean hasEvent(Path file, List<String> firstLines, Mapping mapping) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = LogFiles.bytes(file)) {
            return mapping.readsARecord(in);
        } catch (IOException | UncheckedIOException | TraceFormatException notALog) {
            // A log may begin with a banner that the mapping does not skip, or with a damaged line.
            return firstLines.stream().anyMatch(line -> isEvent(line, mapping));
        }
    }

    private static boolean isEvent(String line, Mapping mapping) {
        try {
            return mapping.readsARecord(new ByteArrayInputStream((line + "\n").getBytes(StandardCharsets.UTF_8)));
        } catch (UncheckedIOException | TraceFormatException otherText) {
            return false;
        }
    }

    private static List<String> firstLines(Path file) {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            return List.of();
        }
        try (InputStream in = TraceLimits.open(file)) {
            return new String(in.readNBytes(PREFIX), StandardCharsets.UTF_8).replace("\uFEFF", "").lines()
                    .filter(line -> !line.isBlank()).toList();
        } catch (IOException e) {
            // A damaged archive, for example; it is named among the files that are not read.
            return List.of();
        }
    }

    private static boolean isTrace(List<String> lines, boolean mapped, boolean states) {
        String format = lines.isEmpty() ? "" : parsed(lines.get(0)).path("format").asString("");
        if (format.startsWith("synod-")) {
            return format.startsWith("synod-trace/");
        } else if (!mapped || lines.stream().anyMatch(line -> line.contains("\"synod-mapping/"))) {
            return false;
        } else if (states) {
            return lines.stream().anyMatch(line -> line.contains("\"states\""));
        }
        // A log may begin with a banner. A JSON document that is spread over lines has no whole object at the start of one.
        return lines.stream().anyMatch(line -> line.startsWith("{") && parsed(line).isObject());
    }

    private static JsonNode parsed(String line) {
        try {
            return JSON.readTree(line);
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }
}
