package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import java.util.function.LongConsumer;

/**
 * Keeps the exchanges that the last round with digests opened, until they are answered. It holds the ids of peers and
 * not the members, since reading those would cost a cache miss each in a large simulation.
 */
final class Exchanges {
    private static final long[] NOBODY = {};

    /** The peers of open exchanges. Empty if all have answered. */
    private long[] asked = NOBODY;

    private int first;
    private int next;
    private int unanswered;
    private long openedNanos = Long.MIN_VALUE;

    /** Begins the numbers anywhere, so that those of two lives of an agent hardly meet. */
    Exchanges(AgentContext local) {
        next = (int) local.random().nextLong();
        first = next;
    }

    /** Begins a round with up to {@code wanted} exchanges, at most {@value GossipSettings#FANOUT_MAX}. */
    void begin(int wanted, long nowNanos) {
        if (asked.length < wanted) {
            asked = new long[wanted];
        }
        first = next;
        unanswered = 0;
        openedNanos = nowNanos;
    }

    /** Opens an exchange with a peer and returns its number. */
    int open(long peer) {
        int index = opened();
        asked[index] = peer;
        unanswered |= 1 << index;
        return next++;
    }

    int prefetch() {
        return asked.length;
    }

    /** Returns how many exchanges the round opened. */
    int opened() {
        return next - first;
    }

    /** Returns how many of them are not answered yet. */
    int missing() {
        return Integer.bitCount(unanswered);
    }

    /** Does something with the peer of each unanswered exchange. */
    void eachMissing(LongConsumer action) {
        for (int left = unanswered; left != 0; left &= left - 1) {
            action.accept(asked[Integer.numberOfTrailingZeros(left)]);
        }
    }

    /** Takes an answer. Returns false if no such exchange with that peer is open. */
    boolean close(int exchange, long peer) {
        int index = exchange - first;
        if (index < 0 || index >= opened() || (unanswered & 1 << index) == 0 || asked[index] != peer) {
            return false;
        }
        unanswered &= ~(1 << index);
        asked = unanswered == 0 ? NOBODY : asked;
        return true;
    }

    /** Returns when the round began, or {@link Long#MIN_VALUE} before the first. */
    long openedNanos() {
        return openedNanos;
    }
}
