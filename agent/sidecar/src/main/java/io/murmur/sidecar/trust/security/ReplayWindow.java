package io.murmur.sidecar.trust.security;

/**
 * The anti-replay window of one sender (RFC 4303, section 3.4.3): the highest counter received, and one bit for each of
 * the {@value #WIDTH} counters up to it. Older counters count as seen.
 */
final class ReplayWindow {
    static final int WIDTH = 1_024;

    private final long[] seen = new long[WIDTH / Long.SIZE];
    private long highest = -1;

    /** Returns whether a counter, which must not be negative, is new. */
    boolean admits(long counter) {
        if (counter > highest) {
            return true;
        }
        return highest - counter < WIDTH && (seen[word(counter)] & bit(counter)) == 0;
    }

    /** Marks a counter as seen, after {@link #admits} has returned true. */
    void markSeen(long counter) {
        if (counter > highest) {
            long first = Math.max(highest + 1, counter - WIDTH + 1);
            for (long passed = first; passed <= counter; passed++) {
                seen[word(passed)] &= ~bit(passed);
            }
            highest = counter;
        }
        seen[word(counter)] |= bit(counter);
    }

    /** Returns the highest counter seen, or -1. */
    long highest() {
        return highest;
    }

    private static int word(long counter) {
        return (int) (counter / Long.SIZE % (WIDTH / Long.SIZE));
    }

    private static long bit(long counter) {
        return 1L << counter;
    }
}
