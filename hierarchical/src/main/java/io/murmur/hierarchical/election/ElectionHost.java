package io.murmur.hierarchical.election;

import io.murmur.hierarchical.wire.ElectionMessage;

/**
 * The network, timers and storage of an election. Called only from within a call on the election, on the same thread.
 * Implementations must not re-enter the election.
 */
public interface ElectionHost {
    /**
     * Sends a message to a member. It may be lost, duplicated or reordered.
     *
     * @return false if the send limit is reached
     */
    boolean send(long to, ElectionMessage message);

    /**
     * Fires {@code token} once, after {@code delayNanos} on this member's clock. Timers cannot be cancelled; the
     * election ignores stale tokens.
     *
     * @param delayNanos at least 0
     */
    void schedule(long delayNanos, long token);

    /**
     * Persists the term and vote, replacing the previous ones.
     *
     * @param vote a member's id, or {@link HardState#NO_MEMBER}
     * @return whether they are durable. If not, either the old or the new values may be stored; the election sends
     *     nothing that depends on the new ones, and retries
     */
    boolean persist(long term, long vote);

    /** Persists the configuration, replacing the previous one. Returns whether it is durable. */
    boolean persist(Configuration configuration);

    /** Returns a canonical instance equal to {@code value}, so that a host of many members stores it once. */
    default <T> T intern(T value) {
        return value;
    }

    /** Returns whether the leader notifies the members that it removes. Otherwise they find out when they campaign. */
    default boolean notifiesRemoved() {
        return false;
    }

    /** Emits an event to observers. */
    void observe(ElectionEvent event);
}
