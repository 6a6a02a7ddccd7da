package dev.synod.trace.reader.mapping;

import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.ValueType;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.BooleanNode;
import synod.shaded.jackson.databind.node.StringNode;

/** Reads the conditions, rules and checks of a mapping. */
@NullMarked
final class RuleKeys {
    private static final List<String> TESTS = List.of("is", "missing", "in", "matches", "sameAs", "above", "below");
    private static final Pattern NAME = Pattern.compile("\\d*[A-Za-z_]\\w*");
    private static final int MOST_REPEATS = 100;

    private final MappingText text;

    RuleKeys(MappingText text) {
        this.text = text;
    }

    Condition condition(JsonNode json, String here) {
        if (json.isArray() && !json.isEmpty()) {
            return Condition.all(text.each(json, here, this::condition));
        } else if (json.isObject() && !json.isEmpty() && json.propertyNames().iterator().next().startsWith("/")) {
            return Condition.all(json.properties().stream().map(e -> Condition.oneOf(text.pointer(new StringNode(e.getKey()), here),
                    e.getValue().isArray() ? values(e.getValue(), here) : List.of(e.getValue()))).toList());
        } else if (json.size() == 1 && json.has("not")) {
            return condition(json.get("not"), here + "/not").negated();
        } else if (json.size() == 1 && json.has("any")) {
            return Condition.any(text.each(json.get("any"), here + "/any", this::condition));
        }
        text.object(json, here, Stream.concat(Stream.of("at"), TESTS.stream()).toArray(String[]::new));
        boolean missing = text.flag(json, here, "missing");
        List<String> tests = TESTS.stream().filter(json::has).filter(key -> !key.equals("missing") || missing || !json.has("is")).toList();
        if (tests.size() != 1) {
            throw text.error(here, "a condition with " + (tests.isEmpty() ? "neither \"is\" nor \"missing\""
                    : "both \"" + tests.get(0) + "\" and \"" + tests.get(1) + '"'),
                    "{\"at\":\"/pointer\",\"is\":value}, or one of " + String.join(", ", TESTS) + " beside \"at\"", "Give one of them");
        }
        JsonPointer at = text.pointer(json.path("at"), here + "/at");
        String test = tests.get(0);
        JsonNode operand = json.get(test);
        return switch (test) {
            case "is" -> Condition.oneOf(at, List.of(operand));
            case "missing" -> Condition.missing(at, missing);
            case "in" -> Condition.oneOf(at, values(operand, here + "/in"));
            case "matches" -> Condition.matches(at, text.pattern(json, here, test));
            case "sameAs" -> Condition.sameAs(at, text.pointer(operand, here + "/sameAs"));
            default -> Condition.compares(at, test.equals("above") ? 1 : -1,
                    operand.isNumber() ? null : text.pointer(operand, here + "/" + test), operand);
        };
    }

    private List<JsonNode> values(JsonNode array, String here) {
        return text.each(array, here, (value, at) -> value);
    }

    Condition when(JsonNode json, String here) {
        return json.has("when") ? condition(json.get("when"), here + "/when") : Condition.ALWAYS;
    }

    /** Each rule has a condition of its own, so that one which is never chosen can be reported. */
    private Condition ruleCondition(JsonNode json, String here) {
        return json.has("when") ? when(json, here) : new Condition(record -> true, List.of(), "any other line (" + here + ")");
    }

    Rule rule(JsonNode json, String here) {
        if (!json.has("steps")) {
            List<Rule.Step> steps = steps(json, here, Condition.ALWAYS);
            return new Rule(ruleCondition(json, here), steps);
        }
        text.object(json, here, "when", "steps");
        return new Rule(ruleCondition(json, here), text.each(json.get("steps"), here + "/steps",
                (step, at) -> steps(step, at, when(step, at))).stream().flatMap(List::stream).toList());
    }

    /** Reads a step; one that may be repeated is as many optional steps. */
    private List<Rule.Step> steps(JsonNode json, String here, Condition when) {
        if (json.isString()) {
            return List.of(new Rule.Step(when, json.stringValue(), false, null, Rule.Expressions.NONE, false, false, false, here));
        }
        text.object(json, here, "when", "action", "stutter", "arguments", "checks", "let", "sent", "others", "optional", "ifEnabled",
                "upTo");
        boolean ifEnabled = text.flag(json, here, "ifEnabled");
        boolean stutter = text.flag(json, here, "stutter");
        if (stutter ? json.has("action") || json.has("arguments") : !json.has("action") && !json.has("checks") && !json.has("sent")
                && !text.flag(json, here, "optional")) {
            throw text.error(here, stutter ? "a stuttering step with an action or arguments" : "a step that says nothing",
                    "\"action\", \"stutter\":true, \"optional\":true or \"checks\"",
                    "Say what the step is; \"steps\":[] skips the line");
        }
        JsonNode most = json.path("upTo");
        if (!most.isMissingNode() && (!most.isInt() || most.intValue() < 1 || most.intValue() > MOST_REPEATS)) {
            throw text.wrong(here + "/upTo", most, "a number from 1 to " + MOST_REPEATS);
        }
        return Collections.nCopies(most.asInt(1), new Rule.Step(when, json.has("action") ? text.text(json, here, "action", null) : null,
                stutter, json.has("arguments") ? arguments(json.get("arguments"), here + "/arguments") : null, expressions(json, here),
                text.flag(json, here, "optional") || json.has("upTo") || ifEnabled, ifEnabled,
                text.oneOf(json, here, "others", "unchanged", "any").equals("any"), here));
    }

    /** Reads the arguments of an action. A name with dots is a field of a record. */
    Map<String, Place> arguments(JsonNode json, String here) {
        Map<String, Place> places = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> e : text.entries(json, here, "an object that maps arguments to pointers")) {
            String name = e.getKey();
            if (places.keySet().stream().anyMatch(other -> other.startsWith(name + ".") || name.startsWith(other + "."))) {
                throw text.error(here + "/" + name, "a record and also a field of it", "one of them", "Remove the other");
            }
            places.put(name, text.place(e.getValue(), here + "/" + name, ValueType.Any.ANY));
        }
        return places;
    }

    /** Reads the keys {@code checks}, {@code let} and {@code sent} of an object. */
    Rule.Expressions expressions(JsonNode json, String here) {
        Map<String, Place> names = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> e : text.entries(json.path("let"), here + "/let", "an object that maps names to pointers")) {
            if (!NAME.matcher(e.getKey()).matches()) {
                throw text.error(here + "/let/" + e.getKey(), "the name \"" + e.getKey() + '"', "a TLA+ identifier", "Correct it");
            }
            text.hasNames = true;
            names.put(e.getKey(), text.place(e.getValue(), here + "/let/" + e.getKey(), ValueType.Any.ANY));
        }
        return new Rule.Expressions(text.each(json.path("checks"), here + "/checks", this::check), names,
                text.each(json.path("sent"), here + "/sent", (send, at) -> LoggedSend.of(send, at, text, () -> when(send, at))));
    }

    private Rule.Check check(JsonNode json, String here) {
        text.checks.putIfAbsent(JsonTrees.text(json.isString() ? json : json.path("expr")), here);
        Place truth = new Place(null, BooleanNode.TRUE, ValueType.Any.ANY, false);
        if (json.isString()) {
            return Rule.Check.of(Condition.ALWAYS, json.stringValue(), truth, false);
        }
        boolean valued = json.has("at") || json.has("is");
        if (!valued) {
            text.object(json, here, "expr", "before", "when", "at", "is");
        }
        return Rule.Check.of(when(json, here), text.text(json, here, "expr", null),
                valued ? text.place(json, here, ValueType.Any.ANY, "expr", "before", "when") : truth, text.flag(json, here, "before"));
    }
}
