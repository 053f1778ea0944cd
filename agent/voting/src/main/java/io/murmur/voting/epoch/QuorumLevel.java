package io.murmur.voting.epoch;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The share of the weight that is a quorum. It rises after evidence, since more Byzantine voters may be undetected. */
public enum QuorumLevel {
    /** More than two thirds: the minimum that prevents conflicting decisions. */
    TWO_THIRDS(0, 0, 2, 3),
    /** Three quarters, after evidence against more than 5 % of the weight. */
    THREE_QUARTERS(1, 5, 3, 4),
    /** 82 %, after evidence against more than 15 % of the weight. */
    MOST(2, 15, 82, 100);

    private static final List<QuorumLevel> ALL = List.of(values());

    private final int number;
    private final int accusedPercent;
    private final int numerator;
    private final int denominator;

    QuorumLevel(int number, int accusedPercent, int numerator, int denominator) {
        this.number = number;
        this.accusedPercent = accusedPercent;
        this.numerator = numerator;
        this.denominator = denominator;
    }

    /** Returns the quorum for a total weight. */
    long quorum(long total) {
        long share = (total * numerator + denominator - 1) / denominator;
        return Math.max(share, 2 * total / 3 + 1);
    }

    /** Returns the level required after evidence against a part of the weight. */
    static QuorumLevel after(long accused, long total) {
        QuorumLevel level = TWO_THIRDS;
        for (QuorumLevel each : ALL) {
            if (100 * accused > each.accusedPercent * total) {
                level = each;
            }
        }
        return level;
    }

    /** Returns the next lower level, or this one if it is the lowest. */
    QuorumLevel lower() {
        return ALL.get(Math.max(0, number - 1));
    }

    /** Returns the level with a number, or null. */
    static @Nullable QuorumLevel of(int number) {
        return number >= 0 && number < ALL.size() ? ALL.get(number) : null;
    }

    int number() {
        return number;
    }
}
