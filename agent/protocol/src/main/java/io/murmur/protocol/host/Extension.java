package io.murmur.protocol.host;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import java.util.stream.LongStream;

/**
 * An additional protocol that runs inside the agent, and shares its datagrams, timers, roster and state. It is called
 * only while the agent handles an input. The default methods implement a flat swarm.
 */
public interface Extension {
    /** No extension: the agent is a member of a flat swarm. */
    Extension NONE = new Extension() {};

    /** Creates an agent's extension. */
    @FunctionalInterface
    interface Factory {
        /** Creates no extension. */
        Factory NONE = local -> Extension.NONE;

        Extension of(MutableContext local);
    }

    /** Returns this protocol's dissemination strategy. Must always return the same object. */
    default Dissemination dissemination() {
        return Dissemination.NONE;
    }

    /** Receives the seeds: before the start, and whenever the host resolves them again. */
    default void seeds(SeedList seeds) {}

    /** Starts this protocol, after membership and gossip. */
    default void start() {}

    /**
     * Handles a message of this protocol. The entries in its datagram are already merged.
     *
     * @param index the message's position in the datagram; see {@link DatagramReader#body}
     */
    default void receive(int index, DatagramReader datagram, Reply reply) {}

    /** Returns whether to accept a received entry. All members of a group must eventually decide alike. */
    default boolean accepts(Entry entry) {
        return true;
    }

    /** Returns whether the members drop an entry without a tombstone when its owner is gone. */
    default boolean endsWithOwner(Entry entry) {
        return false;
    }

    /** Called for every replicated local write, before {@link #onEntryApplied}. */
    default void onEntryWritten(Entry entry) {}

    /** Called for every entry that is applied to the state, whether local or received. */
    default void onEntryApplied(Entry entry) {}

    /**
     * Called when another agent's entry is removed because its version came from a clock that was ahead. Only its owner
     * can rewrite it, and the owner may never return.
     */
    default void dropped(Entry entry) {}

    /** Called when the roster gains a dead member that it did not list before. */
    default void onDeadInherited() {}

    /** Called when a peer has reached a member that this agent lists as dead, and cannot reach itself. */
    default void onDeathDisputed() {}

    /** Called for every datagram before the agent handles it. Returns true if nothing in it is left to handle. */
    default boolean intercepts(DatagramReader datagram, Endpoint from) {
        return false;
    }

    /** Called for a datagram from another group, before any of its messages are handled. */
    default void receivedFromOtherGroup(DatagramReader datagram, Reply reply) {}

    /** Handles a timer of kind {@link Timer#EXTENSION} or above. */
    default void fire(long token) {}

    /**
     * Runs deferred work at the end of each of this protocol's inputs and of each write. No reply is open at that
     * point, so it may send to any address.
     */
    default void afterInput() {}

    /** Called when the agent is about to leave. */
    default void leave() {}

    /** Sends this protocol's own join request to a seed. Returns false to let the agent send a plain join. */
    default boolean requestsJoin(Address seed) {
        return false;
    }

    /** Handles a join request. Returns false to let the agent respond. */
    default boolean handlesJoin(Message.Join join, DatagramReader datagram, Reply reply) {
        return false;
    }

    /** Returns whether the agent may enter a group that responds to its join, or 0 for a flat swarm. */
    default boolean mayEnter(long group) {
        return true;
    }

    /**
     * Enters the group that responded to a join. Returns false to let the agent do so.
     *
     * @param group the group, or 0 in a flat swarm
     */
    default boolean entersGroup(long group) {
        return false;
    }

    /**
     * Returns whether every group is reachable, as far as this protocol knows. Otherwise tombstones are held back.
     * Called in every gossip round.
     */
    default boolean allGroupsReachable() {
        return true;
    }

    /** Returns for how long this agent has led a tree in which nobody was absent for longer than a split takes. */
    default long connectedNanos() {
        return 0;
    }

    /** Returns how long an unreachable group is remembered. */
    default long forgetNanos() {
        return 0;
    }

    /**
     * Returns whether the contents of two entries of one key show that the first was written later, whatever their
     * versions say. This must be a strict partial order.
     */
    default boolean outranks(Entry one, Entry other) {
        return false;
    }

    /** Returns whether {@link #outranks} may apply to an entry. It saves a lookup for all others. */
    default boolean isRanked(Entry entry) {
        return false;
    }

    /** Returns whether an entry has no effect any more. */
    default boolean isObsolete(Entry entry) {
        return false;
    }

    /**
     * Called in every gossip round in which the agent has every write up to some time.
     *
     * @param settledMillis that time, in Unix milliseconds; it advances in steps of an eighth of the retention
     * @param retentionMillis the tombstone retention period
     */
    default void onSettled(long settledMillis, long retentionMillis) {}

    /**
     * Called in every gossip round in which a lasting agent has every write that any lasting member had some time ago.
     *
     * @param spreadMillis that time, in Unix milliseconds
     * @param waitMillis how long ago it is, at least
     */
    default void onConnected(long spreadMillis, long waitMillis) {}

    /** Called instead of {@link #onConnected} at a lasting agent that has met no peer, and misses none. */
    default void onAlone(long spreadMillis, long waitMillis) {}

    /** Returns whether the agent has been cut off for longer than an election takes, or knows of a lost group. */
    default boolean isPartitioned() {
        return false;
    }

    /** Returns whether this protocol forms groups, so that most agents share only the swarm-scoped entries. */
    default boolean formsGroups() {
        return false;
    }

    /** Returns the known leaders of groups and units that are lasting members. An id may occur more than once. */
    default LongStream lastingLeaders() {
        return LongStream.empty();
    }

    /** Returns whether the swarm has agents beyond the roster. */
    default boolean hasOtherGroups() {
        return false;
    }

    /** Returns whether the agent knows that there are none, and were none. One that is new or cut off may just see none. */
    default boolean isOnlyGroup() {
        return !hasOtherGroups();
    }

    /** Returns this protocol's knowledge of other groups. Must always return the same object. */
    default TreeLinks links() {
        return TreeLinks.NONE;
    }

    /** Returns whether a leaving agent may stop. False extends the leave period while other members depend on it. */
    default boolean mayStop() {
        return true;
    }
}
