package dev.synod.trace.reader.mapping;

import dev.synod.trace.reader.syntax.Pointers;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/** Remembers the keys that lines have where a pointer finds nothing, to tell a misspelt pointer from a field that a log does not need. */
@NullMarked
final class NearMisses {
    /** An object with more keys than this is a map, and its keys are data. */
    private static final int MOST_KEYS = 200;
    /** Any change of a shorter word is likely to give another word. */
    private static final int SHORTEST = 4;
    /** In a word of this length, one other letter seldom gives another word. */
    private static final int LONG_WORD = 7;
    private static final Set<String> ENDINGS = Set.of("s", "d", "r", "y");

    private final Set<JsonPointer> found = new HashSet<>();
    private final Map<JsonPointer, Set<String>> keysBeside = new HashMap<>();

    /** Notes whether a line has a pointer. */
    void look(JsonPointer at, JsonNode line) {
        if (found.contains(at) || at.matches()) {
            return;
        } else if (!Pointers.at(line, at).isMissingNode()) {
            found.add(at);
            return;
        }
        Set<String> keys = keysBeside.computeIfAbsent(at, _ -> new LinkedHashSet<>());
        if (keys.size() < MOST_KEYS) {
            Pointers.at(line, at.head()).propertyNames().forEach(keys::add);
        }
    }

    /** Adds what was noted of another log. */
    void add(NearMisses other) {
        found.addAll(other.found);
        other.keysBeside.forEach((at, keys) -> keysBeside.computeIfAbsent(at, _ -> new LinkedHashSet<>()).addAll(keys));
    }

    /** Returns the key that is probably meant by a pointer which no line has. */
    Optional<String> meant(JsonPointer at) {
        return found.contains(at) ? Optional.empty() : keysBeside.getOrDefault(at, Set.of()).stream()
                .filter(key -> isMisspelling(at.last().getMatchingProperty(), key)).findFirst();
    }

    /**
     * Returns whether two words are probably one. A correct log may lack a word and have its neighbour, so this is stricter than a search
     * for similar names: node1 and node2, ack and nack, send and sent, and prepare and prepared are different words.
     */
    static boolean isMisspelling(String written, String logged) {
        String one = letters(written);
        String other = letters(logged);
        if (one.equals(other)) {
            return !one.isEmpty() && !written.equals(logged) && !one.matches("\\d+");
        }
        int start = Arrays.mismatch(one.toCharArray(), other.toCharArray());
        int shorter = Math.min(one.length(), other.length());
        int end = 0;
        while (start + end < shorter && one.charAt(one.length() - 1 - end) == other.charAt(other.length() - 1 - end)) {
            end++;
        }
        String here = one.substring(start, one.length() - end);
        String there = other.substring(start, other.length() - end);
        if (start == 0 || shorter < SHORTEST || !(here + there).chars().allMatch(Character::isLetter)) {
            return false;
        }
        boolean isSwapped = here.length() == 2 && new StringBuilder(here).reverse().toString().equals(there);
        boolean isLost = (here + there).length() == 1 && !(end == 0 && ENDINGS.contains(here + there));
        boolean isReplaced = here.length() == 1 && there.length() == 1 && shorter >= LONG_WORD;
        return isSwapped || isLost || isReplaced;
    }

    private static String letters(String word) {
        return word.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
    }
}
