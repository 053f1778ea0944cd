package io.murmur.protocol.host;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.Malformed;
import org.jspecify.annotations.Nullable;

/**
 * Something that an agent reports to its host. An event carries what a span or metric needs, as far as the agent has it
 * at hand. Durations are in nanoseconds of input time.
 */
public sealed interface Event {

    /** The agent moved to another lifecycle state. */
    record LifecycleChanged(Lifecycle lifecycle) implements Event {}

    /** The agent dropped a malformed datagram. */
    record DatagramRejected(Address from, Malformed reason) implements Event {}

    /** The agent exhausted its send budget, and dropped or deferred a message. */
    record Throttled() implements Event {}

    /**
     * The machine was suspended, the wall clock was stepped, or the clock skew changed.
     *
     * @param nanos the length of the suspend, the size of the forward step, or how far the clock is ahead of its peers
     */
    record ClockChanged(ClockChange change, long nanos) implements Event {}

    /** The kind of clock change. */
    enum ClockChange {
        /** The machine was suspended. */
        SLEPT,
        /** The wall clock was stepped. */
        SET,
        /** The skew from the other members exceeds the tolerance. */
        DIFFERS,
        /** The skew is within the tolerance again. */
        AGREES;

        /** Returns whether this change is about skew. */
        public boolean compares() {
            return this == DIFFERS || this == AGREES;
        }
    }

    /**
     * A gossip round started.
     *
     * @param contacts the number of peers contacted
     * @param rumours the number of rumours sent
     */
    record RoundStarted(int contacts, int rumours) implements Event {}

    /**
     * An exchange that this agent opened has completed.
     *
     * @param exchange its number, unique among 2^32 exchanges of this agent
     * @param peer the peer's id
     * @param durationNanos the time from the digest to the response
     */
    record ExchangeCompleted(int exchange, long peer, Agreement agreement, long durationNanos) implements Event {}

    /** The result of a root comparison. */
    enum Agreement {
        SAME,
        DIFFERENT
    }

    /** Some digests got no response before the next round. */
    record ExchangesTimedOut(int count) implements Event {}

    /** The agent responded to a peer's digest. */
    record DigestHandled(int exchange, long peer, Agreement agreement) implements Event {}

    /** The agent started a Merkle trie comparison with a peer. */
    record RepairStarted(long peer) implements Event {}

    /**
     * This agent wrote an entry.
     *
     * @param crossesGroups whether it is for other groups too, and so for any number of agents
     */
    record EntryWritten(Entry entry, boolean crossesGroups) implements Event {
        public EntryWritten(Entry entry) {
            this(entry, false);
        }
    }

    /**
     * The agent merged a received entry.
     *
     * @param from the peer that sent it
     * @param hops the number of hops from its writer
     * @param delayNanos the time since it was written; at least 0
     * @param context the creation context that came with the entry, or null
     * @param crossesGroups as in {@link EntryWritten}
     */
    record EntryApplied(
            Entry entry,
            long from,
            int hops,
            long delayNanos,
            @Nullable CreationContext context,
            boolean crossesGroups) implements Event {}

    /**
     * A received entry was not applied.
     *
     * @param context the creation context that came with the entry, or null
     * @param crossesGroups as in {@link EntryWritten}
     */
    record EntryIgnored(
            Entry entry,
            long from,
            IgnoreReason reason,
            @Nullable CreationContext context,
            boolean crossesGroups) implements Event {}

    /** Why a received entry was not applied. */
    enum IgnoreReason {
        /** The same entry is already stored. */
        DUPLICATE,
        /** A newer entry is stored. */
        STALE,
        /** The entry is below the watermark, and is a tombstone or from a sender that may have missed one. */
        BEHIND_WATERMARK,
        /** The version is in the future by more than the drift limit. */
        AHEAD_OF_TIME,
        /** The seal is invalid, or the owner may not write the key. */
        FORGED,
        /** The key or the value exceeds this agent's limits. */
        TOO_LARGE,
        /** The state is at capacity. */
        FULL,
        /** The entry is agent-scoped, or is group-scoped and came from another group. */
        OUT_OF_SCOPE
    }

    /** An entry expired. It is still stored, but must be hidden from readers. */
    record EntryExpired(Entry entry) implements Event {}

    /** An entry is visible again: its owner was only partitioned, or it was restored. */
    record EntryRevived(Entry entry) implements Event {}

    /** A local write was rejected. */
    record WriteRejected(WriteRejection reason) implements Event {}

    /** The agent raised its watermark and dropped the tombstones below it. */
    record TombstonesCollected(int count, long watermark) implements Event {}

    /** The agent fetched and verified a large value or public key. The host stores it. */
    record ContentFetched(
            Hash content, Bytes bytes, @Nullable WorkSpan span) implements Event, Traced {
        public ContentFetched(Hash content, Bytes bytes) {
            this(content, bytes, null);
        }
    }

    /** A fetch failed after trying several members. */
    record ContentMissing(Hash content, @Nullable WorkSpan span) implements Event, Traced {
        public ContentMissing(Hash content) {
            this(content, null);
        }
    }

    /** A probe completed. */
    record ProbeCompleted(long target, ProbeOutcome outcome, long durationNanos) implements Event {}

    /** The result of a probe. */
    enum ProbeOutcome {
        /** The target acknowledged directly. */
        DIRECT,
        /** The target acknowledged through a relay. */
        INDIRECT,
        /** The probe timed out. */
        FAILED
    }

    /**
     * The agent applied a claim about a member.
     *
     * @param before the previous status, or null for a new member
     */
    record MemberChanged(Member member, @Nullable Status before) implements Event {}

    /**
     * The agent removed a long-departed member from its roster.
     *
     * @param name its name, or empty if unknown
     */
    record MemberForgotten(long id, String name) implements Event {}

    /**
     * This agent refuted a claim about itself by raising its incarnation. A host with storage persists the number, so
     * that the next run starts above it.
     */
    record Refuted(long incarnation) implements Event {}

    /**
     * Another agent uses this agent's identity, typically after a data directory or disk image was copied.
     *
     * @param address the other agent's address
     * @param silent whether this agent is the younger one, and has therefore gone silent
     */
    record DuplicateDetected(Address address, boolean silent) implements Event {}

    /** The other agent with this identity stopped responding. */
    record DuplicateGone() implements Event {}

    /** The local health multiplier changed; 0 is healthy (Lifeguard §IV-A). */
    record AwarenessChanged(int awareness) implements Event {}

    /** An event defined by an {@link Extension}, or by another component outside this package. */
    non-sealed interface Extended extends Event {}
}
