package dev.synod.trace.reader.mapping;

import dev.synod.trace.reader.syntax.BareWord;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.Pointers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/** Finds the evidence that a condition of a check or a rule is miswritten, so that what it guards is left out. */
@NullMarked
final class ConditionSlips {
    /** A field with more values than this holds data, and not the kinds of lines. */
    private static final int MOST_VALUES = 200;

    private final MappingKeys keys;
    private final List<Condition> conditions;
    private final Set<JsonPointer> pointers = new LinkedHashSet<>();
    /** The strings that any condition looks for at each pointer. */
    private final Map<JsonPointer, Set<String>> wanted = new HashMap<>();
    private final Map<JsonPointer, Set<JsonNode>> logged = new HashMap<>();
    private final NearMisses fields = new NearMisses();

    ConditionSlips(MappingKeys keys) {
        this.keys = keys;
        List<Rule.Step> steps = keys.allRules().flatMap(rule -> rule.steps().stream()).toList();
        Stream<Condition> ofExpressions = Stream.concat(Stream.of(keys.expressions), steps.stream().map(Rule.Step::expressions))
                .flatMap(each -> Stream.concat(each.checks().stream().map(Rule.Check::when), each.sent().stream().map(LoggedSend::when)));
        conditions = Stream.of(keys.rules.stream().filter(rule -> !rule.steps().isEmpty()).map(Rule::when),
                steps.stream().map(Rule.Step::when), ofExpressions).flatMap(each -> each).toList();
        conditions.forEach(condition -> pointers.addAll(condition.places()));
        Stream.of(conditions.stream(), keys.rules.stream().map(Rule::when), keys.skip.stream()).flatMap(each -> each)
                .flatMap(condition -> condition.words().stream())
                .forEach(word -> wanted.computeIfAbsent(word.at(), _ -> new HashSet<>()).add(word.text()));
    }

    /** Notes the fields of an event's line. */
    void met(JsonNode line) {
        for (JsonPointer at : pointers) {
            fields.look(at, line);
            Set<String> words = wanted.get(at);
            if (words != null) {
                JsonNode value = Pointers.at(line, at);
                Set<JsonNode> values = logged.computeIfAbsent(at, _ -> new LinkedHashSet<>());
                if (value.isValueNode() && (values.size() < MOST_VALUES || words.contains(JsonTrees.text(value)))) {
                    values.add(value);
                }
            }
        }
    }

    /** Adds what was noted of another log. */
    void add(ConditionSlips other) {
        fields.add(other.fields);
        other.logged.forEach((at, values) -> logged.computeIfAbsent(at, _ -> new LinkedHashSet<>()).addAll(values));
    }

    /** Takes the conditions that held for some event. One of several strings in such a condition may still be misspelt. */
    List<MappingGap> gaps(Set<Condition> held) {
        List<MappingGap> gaps = new ArrayList<>(shadowedRules());
        for (Condition condition : conditions) {
            boolean hasHeld = held.contains(condition);
            condition.words().forEach(word -> cause(word, hasHeld).ifPresent(cause -> gaps.add(MappingGap.slip(keys, word.text(),
                    "no event has \"" + word.text() + "\" at " + word.at() + ", which a condition of the mapping asks for, but "
                            + cause))));
            for (JsonPointer at : hasHeld ? List.<JsonPointer>of() : condition.places()) {
                fields.meant(at).ifPresent(key -> gaps.add(MappingGap.slip(keys, at.last().getMatchingProperty(),
                        "no event has " + at + ", which a condition of the mapping reads, but some have the key " + key)));
            }
        }
        return gaps.stream().distinct().toList();
    }

    private Optional<String> cause(Condition.Word word, boolean hasHeld) {
        Set<JsonNode> values = logged.getOrDefault(word.at(), Set.of());
        Optional<JsonNode> alike = values.stream().filter(value -> JsonTrees.text(value).equals(word.text())).findFirst();
        if (alike.isPresent()) {
            return alike.filter(value -> !hasHeld && values.stream().noneMatch(JsonNode::isString) && !(value instanceof BareWord))
                    .map(value -> "some have " + value + " without quotes");
        }
        boolean isAction = keys.action != null && word.at().equals(keys.action.at());
        if (isAction && isName(word.text())) {
            return Optional.empty();
        }
        return values.stream().map(JsonTrees::text).filter(text -> isAction && word.text().equals(keys.actionNames.get(text))
                        || NearMisses.isMisspelling(word.text(), text) && !(isAction && isName(text))
                                && !wanted.getOrDefault(word.at(), Set.of()).contains(text))
                .findFirst().map(text -> "some have \"" + text + "\"");
    }

    private boolean isName(String text) {
        return keys.actionNames.containsKey(text) || keys.namedRules.containsKey(text);
    }

    /** The first rule that fits a line is chosen, so a rule that only adds conditions to an earlier one never is. */
    private List<MappingGap> shadowedRules() {
        List<MappingGap> gaps = new ArrayList<>();
        for (int later = 0; later < keys.rules.size(); later++) {
            Rule rule = keys.rules.get(later);
            String name = "rule" + (later + 1);
            keys.rules.subList(0, later).stream().filter(earlier -> rule.when().conjuncts().containsAll(earlier.when().conjuncts()))
                    .findFirst().ifPresent(earlier -> gaps.add(MappingGap.slip(keys, name, "the rule for " + rule.when()
                            + " is never used, because the earlier rule for " + earlier.when() + " takes all its lines")));
        }
        return gaps;
    }
}
