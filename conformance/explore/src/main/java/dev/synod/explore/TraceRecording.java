package dev.synod.explore;

import dev.synod.explore.RecordedTraces.Expectation;
import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import dev.synod.files.TemporaryFiles;
import dev.synod.recordings.Recordings;
import dev.synod.replay.Replayer;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecFolders;
import dev.synod.spec.source.Folders;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.TreeMap;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * Records the traces of an algorithm anew, and writes which verdict each gets. Who records looks at every verdict and
 * commits only what they understand: what the replay says now is what later replays are held to.
 */
public final class TraceRecording {
    private static final ObjectMapper JSON = Json.MAPPER;
    private static final String EXTENSION = ".ndjson";

    private TraceRecording() {}

    /**
     * A trace that was recorded.
     *
     * @param name   its file's name
     * @param now    what it comes to
     * @param before what was expected of the trace of that name before; null if there was none
     */
    public record Recorded(String name, Expectation now, Expectation before) {
        /** Returns whether a trace with a given name existed with another expected verdict. */
        public boolean changed() {
            return before != null && !now.equals(before);
        }
    }

    /** Returns the recordings of all algorithms on the class path, by the algorithms' names. */
    public static Map<String, Recordings> all() {
        Map<String, Recordings> all = new TreeMap<>();
        ServiceLoader.load(Recordings.class).forEach(recordings -> all.put(recordings.algorithm(), recordings));
        return all;
    }

    /**
     * Records all traces of an algorithm. Other traces in its folder stay, and so does what is expected of them.
     *
     * @param specs  the folder of specifications
     * @param traces the folder of recorded traces
     * @throws UnusableInputException if there are expectations that cannot be read, or if a good trace would become a rejected one
     *                                or the reverse; nothing is written then
     */
    public static List<Recorded> record(Recordings recordings, Path specs, Path traces) throws IOException {
        SpecFolders folders = new SpecFolders(List.of(specs));
        Path own = folders.folder(recordings.algorithm()).orElseThrow(() -> new UnusableInputException(
                specs.toString(), "no specification of " + recordings.algorithm(), "the directory of specifications",
                "name it (--specs DIR)"));
        Path folder = Files.createDirectories(RecordedTraces.folder(traces, specs, own));
        Map<String, Expectation> before = Files.isRegularFile(folder.resolve(RecordedTraces.EXPECTATIONS))
                ? RecordedTraces.expectations(folder) : Map.of();
        List<String> order = new ArrayList<>();
        Map<String, Expectation> now = new TreeMap<>();
        Path drafts = TemporaryFiles.directory("synod-record-");
        try (Replayer replayer = Replayer.of(folders)) {
            recordings.recordFor((name, text, about) -> {
                Path file = drafts.resolve(name + EXTENSION);
                OutputFile.writeString(file, text);
                Expectation expectation = expectation(replayer.replay(file), about);
                if (now.put(name + EXTENSION, expectation) == null) {
                    order.add(name + EXTENSION);
                }
                return expectation.verdict().equals("diverged");
            });
            order.forEach(name -> requireSameVerdict(folder, new Recorded(name, now.get(name), before.get(name))));
            for (String name : order) {
                OutputFile.copy(drafts.resolve(name), folder.resolve(name));
            }
        } catch (IllegalStateException | NoSuchElementException e) {
            throw new UnusableInputException(recordings.getClass().getName(), "a trace that cannot be recorded: " + e.getMessage(),
                    "recordings that fit the code and the specification", "run the audit; nothing was written");
        } finally {
            Folders.delete(drafts);
        }
        ObjectNode verdicts = JSON.createObjectNode();
        order.forEach(name -> put(verdicts.putObject(name), now.get(name)));
        before.forEach((name, expectation) -> {
            if (!now.containsKey(name)) {
                put(verdicts.putObject(name), expectation);
            }
        });
        OutputFile.writeString(folder.resolve(RecordedTraces.EXPECTATIONS), verdicts.toPrettyString() + "\n");
        return order.stream().map(name -> new Recorded(name, now.get(name), before.get(name))).toList();
    }

    /** A trace may diverge at another event than before. With another verdict it no longer shows what it is kept for. */
    private static void requireSameVerdict(Path folder, Recorded trace) {
        if (trace.before() != null && !trace.before().verdict().equals(trace.now().verdict())) {
            throw new UnusableInputException(folder.resolve(trace.name()).toString(),
                    "the verdict " + trace.now().verdict() + " for its new recording", trace.before().verdict() + ", as before",
                    "correct the code or the specification, or else the verdict in " + RecordedTraces.EXPECTATIONS
                            + "; nothing was written");
        }
    }

    private static Expectation expectation(ReplayResult result, String about) {
        String verdict = result.verdict() instanceof Verdict.Ok && !result.complete() ? "incomplete" : result.verdict().word();
        if (result.verdict() instanceof Verdict.Diverged diverged) {
            return new Expectation(verdict, diverged.divergence().event().n(), diverged.divergence().closest().action(),
                    diverged.divergence().closest().conjunct(), about);
        } else if (result.verdict() instanceof Verdict.Malformed malformed) {
            String error = malformed.error();
            if (!error.matches("(?s).*found .*, expected.*")) {
                // It has no part to record, as when the specification does not load.
                throw new IllegalStateException(error);
            }
            return new Expectation(verdict, null, null,
                    error.substring(error.indexOf("found "), error.indexOf(", expected")), about);
        }
        return new Expectation(verdict, null, null, null, about);
    }

    private static void put(ObjectNode node, Expectation expectation) {
        node.put("verdict", expectation.verdict());
        if (expectation.event() != null) {
            node.put("event", expectation.event());
        }
        if (expectation.action() != null) {
            node.put("action", expectation.action());
        }
        if (expectation.conjunct() != null) {
            node.put("false", expectation.conjunct());
        }
        node.put("about", Objects.requireNonNullElse(expectation.about(), ""));
    }
}
