package io.murmur.protocol.roster;

import java.nio.charset.StandardCharsets;

/**
 * Where an agent runs, as slash-separated labels from widest to narrowest, such as {@code eu-west/1a/rack-7}. Agents
 * that share more leading labels are closer. Operators assign zones; agents only compare them.
 *
 * @param label at most {@value #LABEL_BYTES_MAX} bytes of UTF-8, without control characters or empty parts; empty for
 *     no zone
 */
public record Zone(String label) implements Comparable<Zone> {
    /** The maximum length, in bytes of UTF-8. */
    public static final int LABEL_BYTES_MAX = 64;
    /** The zone of an agent that has none configured. */
    public static final Zone NONE = new Zone("");

    private static final char SLASH = '/';

    public Zone {
        if (!isValid(label)) {
            throw new IllegalArgumentException(
                    "a zone must be non-empty labels between slashes, at most " + LABEL_BYTES_MAX + " bytes in all");
        }
    }

    /** Returns whether a string is a valid zone. */
    public static boolean isValid(String label) {
        return label.isEmpty()
                || (label.getBytes(StandardCharsets.UTF_8).length <= LABEL_BYTES_MAX
                        && !(SLASH + label + SLASH).contains("//")
                        && label.chars().noneMatch(Character::isISOControl));
    }

    /** Returns the number of labels. */
    public int depth() {
        return label.isEmpty()
                ? 0
                : 1 + (int) label.chars().filter(at -> at == SLASH).count();
    }

    /** Returns the number of leading labels that two zones share. */
    public int shared(Zone other) {
        if (label.isEmpty() || other.label.isEmpty()) {
            return 0;
        }
        int shared = 0;
        int at = 0;
        while (at < label.length() && at < other.label.length() && label.charAt(at) == other.label.charAt(at)) {
            shared += label.charAt(at) == SLASH ? 1 : 0;
            at++;
        }
        return endsAt(at) && other.endsAt(at) ? shared + 1 : shared;
    }

    /** Returns whether a label ends at this index. */
    private boolean endsAt(int at) {
        return at == label.length() || label.charAt(at) == SLASH;
    }

    /** Orders zones so that all subzones of a zone are adjacent. */
    @Override
    public int compareTo(Zone other) {
        return label.compareTo(other.label);
    }
}
