package dev.synod.replay.result;

import dev.synod.files.OutputFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * The calls around a failure, for a diagnostic and for the HTML report.
 *
 * @param explanation  the lines that say why the calls are not allowed
 * @param interleaving the steps of the threads in their order; empty if they are not known
 */
@NullMarked
public record Timeline(String title, List<Span> calls, List<String> explanation, List<Step> interleaving) {
    /** The end of a call that has not returned. */
    public static final long PENDING = Long.MAX_VALUE;
    /** The ending of a timeline's file. */
    public static final String EXTENSION = ".timeline.json";
    /** The value of the key {@code format} in that file. */
    public static final String FORMAT = "synod-timeline/1";

    /**
     * A call with its result.
     *
     * @param end    {@link #PENDING} if it has not returned
     * @param failed whether the failure is about this call
     */
    public record Span(String thread, String text, long start, long end, boolean failed) {}

    /** Something that a thread did at a line of the source, which is empty if it is not known. */
    public record Step(String thread, String text, String location) {}

    /** Returns a line for each call, with a bar from its start to its end. */
    public List<String> bars() {
        List<Long> times = times();
        int width = calls.stream().mapToInt(call -> call.thread().length()).max().orElse(0);
        List<String> lines = new ArrayList<>();
        for (Span call : calls.stream().sorted(Comparator.comparingLong(Span::start)).toList()) {
            int start = times.indexOf(call.start());
            int length = (call.end() == PENDING ? times.size() : times.indexOf(call.end())) - start;
            String bar = " ".repeat(start) + "|" + "-".repeat(Math.max(0, length - 1)) + (call.end() == PENDING ? ">" : "|");
            lines.add(String.format("%-" + (width + 2) + "s%-" + (times.size() + 3) + "s%s%s", call.thread(), bar, call.text(),
                    call.failed() ? "  <==" : ""));
        }
        return lines;
    }

    /** Returns the bars, and then the explanation. */
    public List<String> lines() {
        List<String> lines = labelled("calls", bars());
        lines.addAll(explanation);
        return lines;
    }

    /** Returns a line for each step of the interleaving. A thread is named where it takes over. */
    public List<String> steps() {
        int names = interleaving.stream().mapToInt(step -> step.thread().length()).max().orElse(0) + 2;
        int places = interleaving.stream().mapToInt(step -> step.location().length()).max().orElse(0) + 2;
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < interleaving.size(); i++) {
            Step step = interleaving.get(i);
            boolean same = i > 0 && interleaving.get(i - 1).thread().equals(step.thread());
            lines.add(String.format("%-" + names + "s%-" + places + "s%s", same ? "" : step.thread(), step.location(), step.text()));
        }
        return lines;
    }

    private List<Long> times() {
        return calls.stream().flatMapToLong(call -> LongStream.of(call.start(), call.end())).filter(time -> time != PENDING)
                .distinct().sorted().boxed().toList();
    }

    /** Returns the timeline as JSON, with the times numbered from 0. */
    public ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("format", FORMAT).put("title", title);
        List<Long> times = times();
        ArrayNode spans = json.putArray("calls");
        calls.forEach(call -> spans.addObject().put("thread", call.thread()).put("text", call.text()).put("failed", call.failed())
                .put("start", times.indexOf(call.start())).put("end", call.end() == PENDING ? null : times.indexOf(call.end())));
        explanation.forEach(json.putArray("explanation")::add);
        ArrayNode steps = json.putArray("interleaving");
        interleaving.forEach(step -> steps.addObject().put("thread", step.thread()).put("text", step.text()).put("at", step.location()));
        return json;
    }

    /** Writes the timeline to a file, and creates its folder. */
    public void write(Path file) throws IOException {
        OutputFile.writeString(file, json().toPrettyString() + "\n");
    }

    /** Returns some lines with a label before the first, as in the other diagnostics. */
    public static List<String> labelled(String label, List<String> lines) {
        List<String> all = new ArrayList<>();
        lines.forEach(line -> all.add(String.format("%-10s%s", all.isEmpty() ? label : "", line)));
        return all;
    }
}
