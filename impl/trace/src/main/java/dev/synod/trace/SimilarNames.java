package dev.synod.trace;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Finds names that are likely to mean the same, since one of them is misspelt. */
@NullMarked
public final class SimilarNames {
    /** So many letters of a name allow for one that is wrong. */
    private static final int LETTERS_FOR_A_MISTAKE = 4;

    private SimilarNames() {}

    /** Returns the name that is most like another one, if any is like it. */
    public static Optional<String> nearest(String name, Collection<String> known) {
        return known.stream().filter(other -> areSimilar(name, other))
                .min(Comparator.comparingInt(other -> distance(letters(name), letters(other))));
    }

    /** Returns whether two names differ in a letter or two, in capitals, or in what is between the words. */
    public static boolean areSimilar(String one, String other) {
        String a = letters(one);
        String b = letters(other);
        int most = Math.max(a.length(), b.length()) / LETTERS_FOR_A_MISTAKE;
        return !a.isEmpty() && Math.abs(a.length() - b.length()) <= most && distance(a, b) <= most;
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
    }

    /** Returns how many letters have to be put in, left out, changed or swapped with the next to make one text of the other. */
    private static int distance(String a, String b) {
        int[] beforeLast = new int[b.length() + 1];
        int[] last = IntStream.rangeClosed(0, b.length()).toArray();
        for (int i = 1; i <= a.length(); i++) {
            int[] row = new int[b.length() + 1];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int changed = last[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(changed, Math.min(last[j], row[j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    row[j] = Math.min(row[j], beforeLast[j - 2] + 1);
                }
            }
            beforeLast = last;
            last = row;
        }
        return last[b.length()];
    }
}
