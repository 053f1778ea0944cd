package io.murmur.hierarchical.tree.election;

/** A leader's record of one follower. */
final class FollowerProgress {
    private static final long NEVER = Long.MIN_VALUE;

    final long id;
    /** The follower's index in the leader's configuration. */
    byte index;

    /** The send time of the latest heartbeat that it acknowledged. */
    private long sentNanos = NEVER;
    /** The number of its configuration; 0 if that is from another term. */
    int number;

    /** The priority with which it acknowledged its latest heartbeat. */
    byte priority;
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
        if (heartbeatNanos >= sentNanos) {
            sentNanos = heartbeatNanos;
            priority = (byte) reportedPriority;
        }
        number = configurationNumber;
        unresponsive = false;
        justRelayed = false;
    }

    /** A member that has lost its hard state reports priority 0. */
    boolean mayHaveLostState() {
        return priority == 0 && sentNanos != NEVER;
    }

    boolean respondedSince(long nanos) {
        return sentNanos >= nanos;
    }

    /**
     * Returns whether this follower is the better relay. Responsive members come first, by latest acknowledgement and
     * then by priority. Unresponsive members take turns.
     *
     * @param greets whether members need pair keys
     */
    boolean relaysBetterThan(FollowerProgress other, boolean greets) {
        if (unresponsive != other.unresponsive) {
            return other.unresponsive;
        }
        if (unresponsive && relayRound != other.relayRound) {
            return relayRound < other.relayRound;
        }
        if (sentNanos != other.sentNanos) {
            return sentNanos > other.sentNanos;
        }
        if (justRelayed != other.justRelayed) {
            return other.justRelayed;
        }
        // slices shift with every new member, and a new relay would have to greet its whole slice
        return priority != other.priority ? priority > other.priority : greets && relayRound > other.relayRound;
    }
}
