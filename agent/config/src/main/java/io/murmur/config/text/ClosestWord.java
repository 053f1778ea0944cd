package io.murmur.config.text;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Suggests the known word with the smallest edit distance (Levenshtein 1966) from a misspelt one. */
public final class ClosestWord {
    private ClosestWord() {}

    public static String unknown(String word, List<String> known) {
        return unknown(word, known, "expected one of " + String.join(", ", known));
    }

    /** Returns the message for an unknown word: a suggestion, or {@code otherwise} if no known word is close. */
    public static String unknown(String word, List<String> known, String otherwise) {
        return "unknown, "
                + find(word, known, Math.max(2, word.length() / 3))
                        .map(closest -> "did you mean \"" + closest + "\"?")
                        .orElse(otherwise);
    }

    /** Returns the closest known word, ignoring case, if it is at most {@code distanceMax} edits away. */
    public static Optional<String> find(String word, List<String> known, int distanceMax) {
        return known.stream()
                .min(Comparator.comparingInt(other -> distance(word, other)))
                .filter(closest -> distance(word, closest) <= distanceMax);
    }

    private static int distance(String a, String b) {
        String left = a.toLowerCase(Locale.ROOT);
        String right = b.toLowerCase(Locale.ROOT);
        int[] row = new int[right.length() + 1];
        for (int j = 0; j <= right.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= left.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= right.length(); j++) {
                int substituted = diagonal + (left.charAt(i - 1) == right.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(substituted, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[right.length()];
    }
}
