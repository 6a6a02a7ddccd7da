package dev.synod.trace.reader.mapping;

import dev.synod.trace.reader.syntax.BareWord;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.Mismatch;
import dev.synod.trace.reader.syntax.NamedGroups;
import dev.synod.trace.reader.syntax.Pointers;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/**
 * A condition on a record of a log. Its text says what such a record is.
 *
 * @param words     the strings that it looks for
 * @param conjuncts the texts of the conditions that it demands together
 */
@NullMarked
public record Condition(Predicate<JsonNode> test, List<JsonPointer> places, String text, List<Word> words, List<String> conjuncts) {
    static final Condition ALWAYS = new Condition(record -> true, List.of(), "any line", List.of(), List.of());

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,100}(\\.\\d{1,100})?");

    /** A string that a field is compared with. */
    record Word(JsonPointer at, String text) { }

    Condition(Predicate<JsonNode> test, List<JsonPointer> places, String text) {
        this(test, places, text, List.of());
    }

    private Condition(Predicate<JsonNode> test, List<JsonPointer> places, String text, List<Word> words) {
        this(test, places, text, words, List.of(text));
    }

    /** Thrown where a regular expression is too expensive on a record. */
    public static final class Undecided extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Undecided(Mismatch cause) {
            super(cause.found(), cause);
        }
    }

    boolean holds(JsonNode record) {
        return test.test(record);
    }

    static Condition missing(JsonPointer at, boolean missing) {
        return new Condition(record -> Pointers.at(record, at).isMissingNode() == missing, List.of(at), (missing ? "no " : "a ") + at);
    }

    static Condition oneOf(JsonPointer at, List<JsonNode> values) {
        return new Condition(record -> {
            JsonNode found = Pointers.at(record, at);
            for (JsonNode value : values) {
                if (same(found, value)) {
                    return true;
                }
            }
            return false;
        }, List.of(at), at + (values.size() == 1 ? " = " + values.get(0) : " in " + values),
                values.stream().filter(JsonNode::isString).map(value -> new Word(at, value.stringValue(null))).toList());
    }

    static Condition matches(JsonPointer at, NamedGroups pattern) {
        return new Condition(record -> {
            try {
                return Pointers.at(record, at).isValueNode() && pattern.find(JsonTrees.text(Pointers.at(record, at)), 0) != null;
            } catch (Mismatch e) {
                throw new Undecided(e);
            }
        }, List.of(at), at + " matches " + pattern);
    }

    static Condition sameAs(JsonPointer at, JsonPointer other) {
        return new Condition(record -> !Pointers.at(record, at).isMissingNode()
                && same(Pointers.at(record, at), Pointers.at(record, other)), List.of(at, other),
                at + " = " + other);
    }

    /** Returns the condition that a field is a number above (sign 1) or below (sign -1) another field, or else a fixed number. */
    static Condition compares(JsonPointer at, int sign, @Nullable JsonPointer other, JsonNode fixed) {
        return new Condition(record -> {
            BigDecimal left = number(Pointers.at(record, at));
            BigDecimal right = number(other == null ? fixed : Pointers.at(record, other));
            return left != null && right != null && Integer.signum(left.compareTo(right)) == sign;
        }, other == null ? List.of(at) : List.of(at, other), at + (sign > 0 ? " > " : " < ") + (other == null ? fixed : other));
    }

    /** Returns the number that a field is or spells; null if there is none. */
    static @Nullable BigDecimal number(JsonNode field) {
        if (field.isString()) {
            return NUMBER.matcher(field.stringValue()).matches() ? new BigDecimal(field.stringValue()) : null;
        }
        return JsonTrees.isFinite(field) ? field.decimalValue() : null;
    }

    static Condition all(List<Condition> parts) {
        if (parts.size() == 1) {
            return parts.get(0);
        }
        return new Condition(record -> {
            for (Condition part : parts) {
                if (!part.holds(record)) {
                    return false;
                }
            }
            return true;
        }, places(parts), joined(parts, " and "), words(parts), parts.stream().flatMap(part -> part.conjuncts.stream()).toList());
    }

    static Condition any(List<Condition> parts) {
        return new Condition(record -> parts.stream().anyMatch(part -> part.holds(record)), places(parts),
                "(" + joined(parts, " or ") + ")", words(parts));
    }

    Condition negated() {
        return new Condition(test.negate(), places, "not (" + text + ")");
    }

    private static boolean same(JsonNode one, JsonNode other) {
        if (one instanceof BareWord || other instanceof BareWord) {
            return one.isValueNode() && other.isValueNode() && JsonTrees.text(one).equals(JsonTrees.text(other));
        }
        return one.isNumber() && other.isNumber() && !(one.isIntegralNumber() && other.isIntegralNumber())
                ? one.numberValue().doubleValue() == other.numberValue().doubleValue() : one.equals(other);
    }

    private static List<JsonPointer> places(List<Condition> parts) {
        return parts.stream().flatMap(part -> part.places.stream()).toList();
    }

    private static List<Word> words(List<Condition> parts) {
        return parts.stream().flatMap(part -> part.words.stream()).toList();
    }

    private static String joined(List<Condition> parts, String word) {
        return parts.stream().map(Condition::text).collect(Collectors.joining(word));
    }

    @Override
    public String toString() {
        return text;
    }
}
