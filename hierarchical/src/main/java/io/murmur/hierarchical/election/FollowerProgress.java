package io.murmur.hierarchical.election;

/** A leader's record of one follower. */
final class FollowerProgress {
    final long id;
    /** The follower's index in the leader's configuration. */
    int index;

    boolean responded;
    /** The send time of the latest heartbeat that it acknowledged. */
    long sentNanos;
    /** The number of its configuration; 0 if that is from another term. */
    int number;

    int priority;
    /**
     * Whether it did not vote for this leader, or has not responded since it was chosen as a relay. Such members relay
     * last.
     */
    boolean unresponsive;
    /** Whether it has just relayed, and so has used up part of its send limit. */
    boolean justRelayed;
    /** The last round in which it was chosen as a relay, or 0. */
    int relayRound;
    /** The last round in which the leader sent it the heartbeat directly, outside its slice, or 0. */
    int directRound;

    FollowerProgress(long id) {
        this.id = id;
    }

    void acknowledged(long heartbeatNanos, int configurationNumber, int reportedPriority) {
        sentNanos = responded ? Math.max(sentNanos, heartbeatNanos) : heartbeatNanos;
        number = configurationNumber;
        priority = reportedPriority;
        responded = true;
        unresponsive = false;
        justRelayed = false;
    }

    boolean respondedSince(long nanos) {
        return responded && sentNanos >= nanos;
    }

    /**
     * Returns whether this follower is the better relay. Responsive members come first, by latest acknowledgement and
     * then by priority. Unresponsive members take turns.
     */
    boolean relaysBetterThan(FollowerProgress other) {
        if (unresponsive != other.unresponsive) {
            return other.unresponsive;
        }
        if (unresponsive && relayRound != other.relayRound) {
            return relayRound < other.relayRound;
        }
        if (responded != other.responded || sentNanos != other.sentNanos) {
            return responded && (!other.responded || sentNanos > other.sentNanos);
        }
        return justRelayed == other.justRelayed ? priority > other.priority : other.justRelayed;
    }
}
