package dev.synod.trace.reader.mapping;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import dev.synod.trace.reader.syntax.Pointers;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/** Records which parts of a mapping the events of a run have used, and reports the others. Each log of a run has its own record. */
@NullMarked
public final class MappingUse {
    /** An expression without a name other than these two says nothing about a state. */
    private static final Pattern NAME = Pattern.compile("(?<![\\\\\\w])(?!(?:TRUE|FALSE)\\b)\\d*[A-Za-z_]");

    private final LoadedMapping mapping;
    private final PointerWatch pointers;
    private final ConditionWatch conditions;
    private final FieldWatch fields;
    private List<MappingGap> ofValues = List.of();
    private Predicate<JsonPointer> inOtherRuns = pointer -> false;
    private boolean hasEvents;
    /** Whether some event says anything about its step. */
    private boolean constrains;

    public MappingUse(LoadedMapping mapping) {
        this.mapping = mapping;
        pointers = new PointerWatch(mapping);
        fields = new FieldWatch(mapping);
        conditions = new ConditionWatch(mapping.keys());
        // A variable that no line gives has not changed.
        constrains = !mapping.variables().isEmpty() && !mapping.absentIsUnlogged();
    }

    /** Returns what all logs of a run have used together; there must be at least one. */
    public static MappingUse of(List<MappingUse> logs) {
        MappingUse all = new MappingUse(logs.get(0).mapping);
        for (MappingUse log : logs) {
            all.pointers.add(log.pointers);
            all.fields.add(log.fields);
            all.inRun(log.ofValues, log.inOtherRuns);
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
        fields.met(rule, steps, line);
        hasEvents = true;
        constrains = constrains || steps.stream().anyMatch(MappingUse::constrains);
    }

    private static boolean constrains(TraceEvent event) {
        return !event.details().optional() && (event.action() != null || event.args() != null || !event.sent().isEmpty()
                || event.details().checks().stream().anyMatch(check -> NAME.matcher(check.expression()).find())
                || event.state().values().stream().anyMatch(value -> !Value.UNLOGGED.equals(value)));
    }

    /** Returns a warning for each kind of unused part. It is meaningful once all events were read. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>(conditions.notes());
        notes.addAll(pointers.notes());
        notes.addAll(mapping.keys().text.hasNames ? unusedNames() : List.of());
        mapping.keys().unusedInitially.forEach(name -> notes.add("\"initially\" has no effect on " + name
                + ", which is not logged as updates. Give first values under \"initial\""));
        return notes;
    }

    /** Takes what the run has taken from its lines, and a test whether another run of the same logs has a pointer. */
    public void inRun(List<MappingGap> values, Predicate<JsonPointer> others) {
        ofValues = values;
        inOtherRuns = others;
    }

    /** Returns whether a line is a step in which the mapping finds something at a pointer that may match nothing. */
    public static boolean finds(LoadedMapping mapping, JsonNode line, JsonPointer pointer) {
        if (Pointers.expanded(line, pointer).isEmpty() || mapping.skipped(line, mapping.rule(line)) != null) {
            return false;
        }
        PointerWatch watch = new PointerWatch(mapping);
        watch.met(mapping.rule(line), mapping.loggedAction(line), line);
        return watch.hasFound(pointer);
    }

    /** Returns what was not checked. Some of it is also among the {@link #notes}. It is meaningful once all events were read. */
    public List<MappingGap> gaps() {
        List<MappingGap> gaps = new ArrayList<>(ofValues);
        gaps.addAll(fields.gaps());
        gaps.addAll(conditions.slips());
        for (List<String> notes : List.of(conditions.notes(), pointers.notes())) {
            notes.forEach(note -> gaps.add(MappingGap.at("", mapping.keys(), MappingGap.Kind.UNMATCHED_SELECTOR, note)));
        }
        return gaps;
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
        String suspect = lines.step() != null ? lines.step() : pointers.suspect(whole, inOtherRuns);
        suspect = suspect != null ? suspect : conditions.suspect();
        if (suspect == null && hasEvents && !constrains) {
            suspect = "no event gives an action, an argument, a variable or an expression, so any steps would match the log. "
                    + "Map at least one of them";
        }
        return new Skips(lines.kinds(), lines.unmet(), suspect, lines.ending());
    }
}
