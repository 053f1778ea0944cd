package io.murmur.hierarchical.tree.spread;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.SendLimiter;

/**
 * Apportions the current interval's send limit. All datagrams count, whatever their purpose. A share is reserved for
 * responses, because a late acknowledgement causes a retransmission.
 */
final class Budget {
    /** Responses are reserved 1/n of the datagrams beyond the payload limit. */
    private static final int RESPONSES_DIVISOR = 2;
    /** Redundant traffic stops once 1/n of the limit is used. */
    private static final int REDUNDANT_DIVISOR = 2;

    private static final int SPARE_DIVISOR = 4;
    /** An agent that has sent this many datagrams in an interval is relaying, however high its limit is. */
    private static final int BUSY_DATAGRAMS = 14;

    private final SendLimiter limiter;
    private int waiting;

    Budget(AgentContext local) {
        this.limiter = local.limiter();
    }

    /**
     * Records the number of queued payloads. They take precedence over offers. Relayed payloads take precedence over
     * everything, because entire subtrees wait for them.
     */
    void waiting(int datagrams, int relayed) {
        waiting = datagrams;
        limiter.reserveForEntries(relayed);
    }

    /**
     * Returns how many payloads may be pushed now.
     *
     * @param relayed whether they are relayed, and so may use the share reserved for responses
     */
    int payloads(boolean relayed) {
        int available = relayed ? limiter.available() : unreserved(limiter);
        return Math.min(limiter.payloadsAvailable(), available);
    }

    /**
     * Returns whether another offer may be sent to a member. Many members have the same entry, so a busy agent leaves
     * offers to the others.
     *
     * @param needed whether to offer it even so: in a stream every agent is busy, and a missed entry may have few holders
     */
    boolean mayOffer(boolean needed) {
        int spare = needed ? redundant(limiter) : Math.min(redundant(limiter), BUSY_DATAGRAMS - limiter.datagrams());
        return spare > Math.min(waiting, limiter.payloadsAvailable());
    }

    /** Returns whether less than a quarter of the limit is used or queued. */
    boolean isSpare() {
        return limiter.sent() + waiting < limiter.regularMax() / SPARE_DIVISOR;
    }

    /** Returns whether another unsolicited datagram without entries may be sent. */
    boolean maySend() {
        return unreserved(limiter) > 0;
    }

    private static int redundant(SendLimiter limiter) {
        return limiter.regularMax() / REDUNDANT_DIVISOR - limiter.sent();
    }

    private static int unreserved(SendLimiter limiter) {
        int reserved = Math.max(0, limiter.regularMax() - limiter.budget().payloadCapacity()) / RESPONSES_DIVISOR;
        return limiter.available() - reserved;
    }

    /** Returns whether a requested entry, or the first fragment of a large one, may be sent. */
    static boolean mayServeEntry(SendLimiter limiter) {
        return Math.min(limiter.payloadsAvailable(), unreserved(limiter)) > 1;
    }

    /** Returns whether another response without entries may be sent. */
    boolean mayRespond() {
        return limiter.available() > 0;
    }

    /**
     * Returns whether a gossip round may start. None starts beyond half of the limit, which leaves capacity for
     * responses.
     */
    static boolean mayStartRound(SendLimiter limiter) {
        return redundant(limiter) > 0;
    }

    /** Returns the time until the next interval. */
    long restNanos() {
        return limiter.remainingNanos();
    }
}
