package io.murmur.sim.engine;

/**
 * How a shard's current agent gets a pair key that it lacks: by {@link Handshakes} that are only computed or, on
 * {@link Machines}, by {@link Greetings} that are sent. The defaults suit one that has no packets of its own.
 */
sealed interface KeyExchange permits Handshakes, Greetings {
    /** Sends a packet once the agent has a key for the peer. The packet is valid only during the call. */
    void greetAndSend(Shard shard, int peer, Packet packet);

    /** Handles a packet if it is a greeting. Returns whether it was one. */
    default boolean receive(Shard shard, int peer, byte[] packet, int length) {
        return false;
    }

    /** Called when a peer's packet has given the agent a key. */
    default void onNewKey(Shard shard, int peer) {}

    /** Discards the packets of an agent that has stopped. */
    default void discard(int agent) {}

    /** Returns how many packets of an agent its kernel did not send, or sent earlier. */
    default int overhead(int local) {
        return 0;
    }
}
