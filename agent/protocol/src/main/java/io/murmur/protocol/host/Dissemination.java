package io.murmur.protocol.host;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;

/**
 * An alternative to rumour mongering that an {@link Extension} may provide. Gossip offers it every entry, and repairs
 * only what it misses. The default methods leave all dissemination to gossip.
 */
public interface Dissemination {
    /** Leaves all entries to gossip. */
    Dissemination NONE = new Dissemination() {};

    /** Offers a local write. Returns true to take over its dissemination from gossip. */
    default boolean wrote(Entry entry) {
        return false;
    }

    /**
     * Offers a received entry that was just merged. Returns true to take over its dissemination from gossip.
     *
     * @param hops the number of hops from its writer
     */
    default boolean applied(Entry entry, int hops, DatagramReader datagram) {
        return false;
    }

    /**
     * Called when a peer offers an entry that this agent lacks.
     *
     * @param requested whether it was requested; false if enough requests are pending, or the send budget is exhausted
     */
    default void offered(Message.Offer offer, Address by, boolean requested) {}

    /** Returns true to request an entry that a long link has offered only once the multicast is overdue. */
    default boolean defersRequest(Message.Offer offer, Address by) {
        return false;
    }

    /** Returns true to serve a peer's request for an entry later, instead of gossip serving it now. */
    default boolean defersEntry(Entry entry, long requester, Address at) {
        return false;
    }

    /** Returns whether an entry is disseminated to other groups. */
    default boolean crossesGroups(Entry entry) {
        return false;
    }

    /**
     * Returns whether a peer that is sent an entry on request, or by repair, may have its trace context too.
     *
     * @param reach the narrowest scope shared with the peer
     */
    default boolean extendsTrace(Entry entry, CreationContext context, Address peer, Scope reach) {
        return true;
    }

    /** Returns whether a write can be accepted now. False applies back-pressure while the outgoing queue is full. */
    default boolean acceptsWrites() {
        return true;
    }

    /** Returns whether a quiet writer may write although others may not. False only if quiet writers alone are too many. */
    default boolean acceptsQuietWrites() {
        return true;
    }

    /** Returns whether a gossip round may start now. A round and its responses consume send budget. */
    default boolean allowsRound() {
        return true;
    }

    /** Returns whether entries are in flight, so that states are expected to differ. */
    default boolean isSpreading() {
        return false;
    }

    /** Returns how long an entry may take to reach all agents. Repair skips younger entries. */
    default long travelNanos() {
        return 0;
    }
}
