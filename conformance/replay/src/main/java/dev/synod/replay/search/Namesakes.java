package dev.synod.replay.search;

import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.specification.Symmetry;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds logged strings that are probably meant as a model value, a number or a truth value. Such a string equals nothing in the
 * specification, so it passes every test for inequality and disables every optional step.
 */
@NullMarked
final class Namesakes {
    private static final Pattern SCALAR = Pattern.compile("0|-?[1-9]\\d*|true|false");
    private static final int MOST = 1_000;

    private final LoadedSpecification specification;
    private final Checks checks;
    /** The strings that spell a number or a truth value, among the values that no step must produce. */
    private final Set<String> scalars = new TreeSet<>();

    Namesakes(LoadedSpecification specification, Checks checks, TraceHeader header) {
        this.specification = specification;
        this.checks = checks;
        if (header.options().midRun()) {
            note(header.initial().values());
        }
    }

    /** Notes the values of an event that a mismatch would not show. */
    void note(TraceEvent event) {
        if (!event.details().checks().isEmpty()) {
            note(event.details().bindings().values());
        for (SentMessage sent : event.sent()) {
            note(sent.to());
            note(List.of(sent.message()));
        }
        }
        if (event.details().optional() && event.args() != null) {
            note(event.args().values());
        }
    }

    private void note(Collection<Value> values) {
        Set<String> strings = new HashSet<>();
        for (Value value : values) {
            if (value instanceof Value.Partial partial) {
                note(partial.entries().stream().map(Value.Entry::value).toList());
            }
            Symmetry.strings(value, strings);
        }
        strings.stream().filter(string -> SCALAR.matcher(string).matches()).limit(MOST - scalars.size()).forEach(scalars::add);
    }

    /** Returns what to say of the first such string that cannot occur in the specification or the checks; null if there is none. */
    @Nullable String first() {
        String model = foreign(specification.values().namesakes());
        if (model != null) {
            return begin(model) + "its model value " + model + ". Write {\"#model\":\"" + model + "\"}, or give the field a type in "
                    + "capitals in the mapping, such as \"type\":\"NODE\"";
        }
        String scalar = foreign(scalars);
        return scalar == null ? null : begin(scalar) + scalar + " without quotes. Give the field the type Int or Bool in the mapping";
    }

    private static String begin(String string) {
        return "the trace has the string \"" + string + "\", which occurs nowhere in the specification and differs from ";
    }

    private @Nullable String foreign(Set<String> strings) {
        return strings.stream().filter(name -> !specification.mayHaveString(name) && !specification.fields().contains(name)
                && !checks.mayHaveString(name)).findFirst().orElse(null);
    }
}
