package dev.synod.trace.reader.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Records which parts of a mapping the events of a run have used, and reports the others. Each log of a run has its own record. */
@NullMarked
public final class MappingUse {
    /** An expression without a name other than these two says nothing about a state. */
    private static final Pattern NAME = Pattern.compile("(?<![\\\\\\w])(?!(?:TRUE|FALSE)\\b)\\d*[A-Za-z_]");

    private final LoadedMapping mapping;
    private final PointerWatch pointers;
    private final ConditionWatch conditions;
    private boolean hasEvents;
    /** Whether some event says anything about its step. */
    private boolean constrains;

    public MappingUse(LoadedMapping mapping) {
        this.mapping = mapping;
        pointers = new PointerWatch(mapping);
        conditions = new ConditionWatch(mapping.keys());
        // A variable that no line gives has not changed.
        constrains = !mapping.variables().isEmpty() && !mapping.absentIsUnlogged();
    }

    /** Returns what all logs of a run have used together; there must be at least one. */
    public static MappingUse of(List<MappingUse> logs) {
        MappingUse all = new MappingUse(logs.get(0).mapping);
        for (MappingUse log : logs) {
            all.pointers.add(log.pointers);
            all.conditions.add(log.conditions);
            all.hasEvents |= log.hasEvents;
            all.constrains |= log.constrains;
        }
        return all;
    }

    /** Notes a line with its steps; the rule is null if none matches. */
    public void met(@Nullable Rule rule, List<TraceEvent> steps, JsonNode line) {
        pointers.met(rule, EventMapper.lastAction(steps), line);
        conditions.met(rule, line);
        hasEvents = true;
        constrains = constrains || steps.stream().anyMatch(MappingUse::constrains);
    }

    private static boolean constrains(TraceEvent event) {
        return !event.details().optional() && (event.action() != null || event.args() != null
                || event.details().checks().stream().anyMatch(check -> NAME.matcher(check.expression()).find())
                || event.state().values().stream().anyMatch(value -> value != Value.UNLOGGED));
    }

    /** Returns a warning for each kind of unused part. It is meaningful once all events were read. */
    public List<String> notes() {
        return Stream.of(conditions.notes(), pointers.notes(), unusedNames(), mapping.keys().unusedInitially.stream()
                .map(name -> "\"initially\" has no effect on " + name + ", which is not logged as updates. Give first values under "
                        + "\"initial\"").toList()).flatMap(List::stream).toList();
    }

    private List<String> unusedNames() {
        Rule.Expressions global = mapping.keys().expressions;
        List<Rule.Expressions> all = Stream.concat(Stream.of(global),
                mapping.keys().allRules().flatMap(rule -> rule.steps().stream()).map(Rule.Step::expressions)).toList();
        Set<String> unused = new LinkedHashSet<>(global.names().keySet());
        all.forEach(each -> each.checks().forEach(check -> unused.removeAll(check.words())));
        for (Rule.Expressions step : all.subList(1, all.size())) {
            step.names().keySet().stream().filter(name -> Stream.concat(step.checks().stream(), global.checks().stream())
                    .noneMatch(check -> check.words().contains(name))).forEach(unused::add);
        }
        return unused.isEmpty() ? List.of()
                : List.of("no check uses these names of \"let\", so their fields were not checked: " + String.join(", ", unused));
    }

    /**
     * Returns the skipped lines, with a reason to doubt an accepted log if they have none and the unused parts give one.
     *
     * @param whole whether all events of the run were read
     */
    public Skips suspecting(Skips lines, boolean whole) {
        String suspect = lines.step() != null ? lines.step() : pointers.suspect(whole);
        if (suspect == null && hasEvents && !constrains) {
            suspect = "no event gives an action, an argument, a variable or an expression, so any steps would match the log. "
                    + "Map at least one of them";
        }
        return new Skips(lines.kinds(), lines.unmet(), suspect, lines.ending());
    }
}
