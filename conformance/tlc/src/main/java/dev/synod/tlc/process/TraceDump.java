package dev.synod.tlc.process;

import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import dev.synod.spec.config.TlaValue;
import dev.synod.tlc.output.TlcPrinter;
import dev.synod.tlc.result.Location;
import dev.synod.tlc.result.State;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** The file that {@code -dumpTrace FORMAT FILE} asks for, written as current TLC writes it. */
@NullMarked
record TraceDump(String format, Path file) {
    /** TLC's formats, in lower case. */
    static final List<String> FORMATS = List.of("json", "tla", "tlcplain", "tlc", "tlctespec", "tlcaction", "dot");

    /** Writes a counterexample, if there is one, or warns that its format needs another TLC. A lasso ends with an earlier state. */
    void write(List<State> steps, TlcPrinter printer) throws IOException {
        if (steps.isEmpty()) {
            return;
        }
        List<State> states = steps.get(steps.size() - 1).number() < steps.size() ? steps.subList(0, steps.size() - 1) : steps;
        String text = switch (format) {
            case "json" -> Json.MAPPER.writeValueAsString(new TreeMap<>(
                    Map.of("counterexample", plain(graph(states, steps)), "vars", steps.get(0).variables().keySet())));
            case "tla" -> module("CounterExample", graph(states, steps));
            case "tlcplain" -> module("Trace", new TlaValue.Tuple(states.stream().map(TraceDump::values).toList()));
            default -> "";
        };
        if (text.isEmpty()) {
            printer.warning(file + " was not written. Use -dumpTrace with json, tla or tlcplain, or name a newer TLC with --tla2tools.");
        } else {
            OutputFile.writeString(file, text);
            printer.note(TlaValue.quoted("CounterExample written: " + file));
        }
    }

    private String module(String definition, TlaValue value) {
        return "---- MODULE " + file.getFileName().toString().replaceFirst("\\.tla$", "") + " ----\nLOCAL INSTANCE TLC\n\n"
                + definition + " ==\n    " + value + "\n\n====\n";
    }

    private static TlaValue graph(List<State> states, List<State> steps) {
        List<TlaValue> edges = new ArrayList<>();
        for (int i = 1; i < steps.size(); i++) {
            edges.add(new TlaValue.Tuple(List.of(numbered(steps.get(i - 1)), action(steps.get(i)), numbered(steps.get(i)))));
        }
        return record(Map.of("action", new TlaValue.SetOf(edges),
                "state", new TlaValue.SetOf(states.stream().map(TraceDump::numbered).toList())));
    }

    private static TlaValue values(State state) {
        return new TlaValue.Rec(state.variables());
    }

    private static TlaValue numbered(State state) {
        return new TlaValue.Tuple(List.of(new TlaValue.Int(state.number()), values(state)));
    }

    private static TlaValue action(State step) {
        Location at = step.location().orElse(Location.at("--unknown--", 0, 0));
        return record(Map.of("name", new TlaValue.Str(step.action().replaceFirst("\\(.*", "")), "location", record(Map.of(
                "beginLine", new TlaValue.Int(at.beginLine()), "beginColumn", new TlaValue.Int(at.beginColumn()),
                "endLine", new TlaValue.Int(at.endLine()), "endColumn", new TlaValue.Int(at.endColumn()),
                "module", new TlaValue.Str(at.module())))));
    }

    private static TlaValue record(Map<String, TlaValue> fields) {
        return new TlaValue.Rec(new TreeMap<>(fields));
    }

    /** Converts a value as TLC's module Json does: sets become arrays, and model values and the keys of functions become strings. */
    private static Object plain(TlaValue value) {
        if (value instanceof TlaValue.Int number) {
            return number.value();
        } else if (value instanceof TlaValue.Bool truth) {
            return truth.value();
        } else if (value instanceof TlaValue.Interval range) {
            return LongStream.rangeClosed(range.low(), range.high()).boxed().toList();
        } else if (value instanceof TlaValue.SetOf set) {
            return set.elements().stream().map(TraceDump::plain).toList();
        } else if (value instanceof TlaValue.Tuple tuple) {
            return tuple.elements().stream().map(TraceDump::plain).toList();
        } else if (value instanceof TlaValue.Rec record) {
            return object(record.fields());
        }
        return value instanceof TlaValue.Function function ? object(function.entries()) : text(value);
    }

    private static Map<String, Object> object(Map<?, TlaValue> entries) {
        Map<String, Object> object = new LinkedHashMap<>();
        entries.forEach((key, value) -> object.put(text(key), plain(value)));
        return object;
    }

    private static String text(Object value) {
        return value instanceof TlaValue.Str string ? string.value() : value.toString();
    }
}
