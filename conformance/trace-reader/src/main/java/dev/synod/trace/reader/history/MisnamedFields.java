package dev.synod.trace.reader.history;

import dev.synod.trace.Printable;
import dev.synod.trace.SimilarNames;
import dev.synod.trace.TraceFormatException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Refuses a history that has its results, keys or times under another name. Ignoring such a field would leave them unchecked. */
@NullMarked
final class MisnamedFields {
    private static final Set<String> OF_RESULTS = Set.of("result", "res", "ret", "return", "returned", "output", "out", "response", "val");
    private static final Pattern OF_TIMES = Pattern.compile("@?time.?(stamp|ns|us|ms|nanos|micros|millis)?|ts");

    private MisnamedFields() { }

    /** Takes the fields of the entries that the reader does not know. */
    static void refuse(List<Entry> entries, Set<String> unknown, String name) {
        for (String field : unknown) {
            String word = field.toLowerCase(Locale.ROOT);
            if (OF_RESULTS.contains(word) || SimilarNames.areSimilar(word, "value")) {
                refuse(inPlaceOf("value", field, entries).stream().filter(entry -> entry.is("ok") || entry.is("invoke")).findFirst(),
                        field, "value", "Rename it. If the call has no value, write \"value\": null", name);
            } else if (word.equals("key")) {
                refuse(inPlaceOf("key", field, entries).stream().findFirst(), field, "key", "Rename it", name);
            } else if (OF_TIMES.matcher(word).matches()) {
                refuse(goingBack(inPlaceOf("time", field, entries), field), field, "time",
                        "Its times contradict the order of the lines. Rename it, or remove it if the lines are in real-time order", name);
            }
        }
    }

    private static List<Entry> inPlaceOf(String known, String field, List<Entry> entries) {
        return entries.stream().filter(entry -> entry.json().hasNonNull(field) && !entry.json().has(known)).toList();
    }

    /** Times in the order of the lines say nothing more than the lines do. */
    private static Optional<Entry> goingBack(List<Entry> entries, String field) {
        Optional<BigDecimal> latest = Optional.empty();
        for (Entry entry : entries) {
            Optional<BigDecimal> time = RealTime.time(entry.json().path(field));
            if (time.isPresent() && latest.isPresent() && time.get().compareTo(latest.get()) < 0) {
                return Optional.of(entry);
            }
            latest = time.isPresent() ? time : latest;
        }
        return Optional.empty();
    }

    private static void refuse(Optional<Entry> entry, String field, String known, String remedy, String name) {
        if (entry.isPresent()) {
            throw new TraceFormatException(name, entry.get().line(), 0, "the field " + Printable.line(field, 60), "the field " + known,
                    remedy);
        }
    }
}
