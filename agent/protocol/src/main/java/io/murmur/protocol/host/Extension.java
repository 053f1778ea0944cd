package io.murmur.protocol.host;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;

/**
 * A second protocol that runs beside gossip in the same agent. It shares the agent's datagrams, timers, roster and
 * state. The agent calls it on its own thread, while it handles an input. The default methods are those of a flat
 * swarm.
 */
public interface Extension {
    /** No second protocol: the agent is a member of one flat swarm. */
    Extension NONE = new Extension() {};

    /** Makes the extension of an agent. */
    @FunctionalInterface
    interface Factory {
        /** Makes no extension. */
        Factory NONE = local -> Extension.NONE;

        Extension of(AgentContext local);
    }

    /** Returns how this protocol spreads entries. It is the same object in every call. */
    default Dissemination dissemination() {
        return Dissemination.NONE;
    }

    // --- inputs ----------------------------------------------------------------------------------------------------

    /** Takes the seeds: before the start, and whenever the host resolves them again. */
    default void seeds(SeedList seeds) {}

    /** Starts this protocol, after the agent's own. */
    default void start() {}

    /** Takes a message of this protocol. The entries of its datagram are merged already. */
    default void receive(Bytes body, DatagramReader datagram, Reply reply) {}

    /** Takes an entry that is new in the state, whether it was written here or received. */
    default void learnt(Entry entry) {}

    /**
     * Takes another agent's entry that was removed from the state because its version came from a clock that was ahead.
     * Only its owner can write it again, and the owner may never return.
     */
    default void dropped(Entry entry) {}

    /** Takes a datagram of an agent of another group, before anything else is done with it. */
    default void receivedFromOtherGroup(DatagramReader datagram, Reply reply) {}

    /** Takes a timer of kind {@link Timer#EXTENSION} or above. */
    default void fire(long token) {}

    /**
     * Does what an input left to do. The agent calls this at the end of every input of this protocol, and of every write, when
     * no reply is open any more. So it may send to anybody.
     */
    default void settle() {}

    /** Takes the news that the agent is about to leave. */
    default void leave() {}

    // --- joining ---------------------------------------------------------------------------------------------------

    /**
     * Asks a seed for a group, if this protocol does so. Returns false if not; then the agent asks to become a member.
     */
    default boolean asksSeed(Address seed) {
        return false;
    }

    /**
     * Answers an agent that wants to join this agent's group, if this protocol does so. Returns false if not; then the
     * agent answers.
     */
    default boolean answersJoin(Message.Join join, DatagramReader datagram, Reply reply) {
        return false;
    }

    /**
     * Makes this agent a member of the group that answered it, if this protocol does so. Returns false if not; then the
     * agent does.
     *
     * @param group the group, or 0 in a flat swarm
     */
    default boolean entersGroup(long group) {
        return false;
    }

    // --- questions -------------------------------------------------------------------------------------------------

    /**
     * Returns whether all groups of the swarm can be reached, as far as this protocol knows. Deleted keys are
     * remembered until they can. Gossip asks this in every round.
     */
    default boolean isWhole() {
        return true;
    }

    /** Returns whether this protocol forms groups, so that the agent shares only a part of its state with most others. */
    default boolean formsGroups() {
        return false;
    }

    /** Returns whether an agent that leaves may stop. If others still need it, it stays a little longer. */
    default boolean mayStop() {
        return true;
    }
}
