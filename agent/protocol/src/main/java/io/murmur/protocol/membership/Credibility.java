package io.murmur.protocol.membership;

import io.murmur.protocol.host.AgentContext;

/**
 * Counts the claims that proved false, for the worst senders and in total. Honest members forward false suspicions too,
 * and hold stale claims after a partition. The counts therefore expel nobody, and halve every few probe intervals.
 */
final class Credibility {
    private static final int SENDERS_MAX = 16;
    private static final int HALF_LIFE_INTERVALS = 5;
    /** The number of false claims that a sender may have before some of its claims are ignored. */
    private static final int STRIKES_TOLERATED = 3;

    private static final int STRIKES_MAX = 10;
    /** The total at which no suspicion is accepted without a probe. */
    private static final int TOTAL_TOLERATED = 8;

    private static final int TOTAL_MAX = 32;

    private final AgentContext local;
    private final long halfLifeNanos;
    /** Empty until the first strike. */
    private long[] senders = {};

    private int[] strikes = {};
    private int total;
    private long decayedNanos;

    Credibility(AgentContext local, MembershipSettings settings) {
        this.local = local;
        this.halfLifeNanos = HALF_LIFE_INTERVALS * settings.probeIntervalNanos();
        this.decayedNanos = local.nowNanos();
    }

    /** Counts an accusation that was refuted, whatever its origin. */
    void onRefutation() {
        decay();
        total = Math.min(total + 1, TOTAL_MAX);
    }

    /** Counts a false claim against its sender. Returns whether it has more of them than are tolerated. */
    boolean strike(long sender) {
        decay();
        if (senders.length == 0) {
            senders = new long[SENDERS_MAX];
            strikes = new int[SENDERS_MAX];
        }
        int slot = slotOf(sender);
        if (slot < 0) {
            slot = slotWithFewestStrikes();
            senders[slot] = sender;
            strikes[slot] = 0;
        }
        strikes[slot] = Math.min(strikes[slot] + 1, STRIKES_MAX);
        return strikes[slot] > STRIKES_TOLERATED;
    }

    /** Returns whether any accusation was refuted recently. */
    boolean hasRefutations() {
        decay();
        return total > 0;
    }

    /** Returns whether so many accusations were refuted recently that the next one is probably false too. */
    boolean isDoubtful() {
        decay();
        return total >= TOTAL_TOLERATED;
    }

    /** Returns whether a suspicion from this sender needs a probe before it is accepted. */
    boolean doubts(long sender) {
        return isDoubtful() || distrusts(sender);
    }

    boolean distrusts(long sender) {
        return strikes(sender) > STRIKES_TOLERATED;
    }

    /** Draws whether to ignore a claim. Each strike above those tolerated halves the chance that it is checked. */
    boolean ignores(long sender) {
        int excess = strikes(sender) - STRIKES_TOLERATED;
        return excess > 0 && local.random().nextInt(1 << excess) != 0;
    }

    private int strikes(long sender) {
        decay();
        int slot = slotOf(sender);
        return slot < 0 ? 0 : strikes[slot];
    }

    private int slotOf(long sender) {
        for (int i = 0; i < senders.length; i++) {
            if (senders[i] == sender) {
                return i;
            }
        }
        return -1;
    }

    private int slotWithFewestStrikes() {
        int fewest = 0;
        for (int i = 1; i < strikes.length; i++) {
            fewest = strikes[i] < strikes[fewest] ? i : fewest;
        }
        return fewest;
    }

    private void decay() {
        long halvings = (local.nowNanos() - decayedNanos) / halfLifeNanos;
        if (halvings > 0) {
            decayedNanos += halvings * halfLifeNanos;
            int shift = (int) Math.min(halvings, Integer.SIZE - 1);
            total >>= shift;
            for (int i = 0; i < strikes.length; i++) {
                strikes[i] >>= shift;
            }
        }
    }
}
