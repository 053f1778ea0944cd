package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Sums;
import io.murmur.protocol.state.Entry;
import org.jspecify.annotations.Nullable;

/** One message inside a datagram. */
public sealed interface Message {

    /** Opens an exchange: the receiver compares its root with the one in the header. The sender picks the number. */
    record Digest(int exchange) implements Message {}

    /** The response to a {@link Digest} if the roots match. */
    record Same(int exchange) implements Message {}

    /** The response to a {@link Digest} if the roots differ. The header carries the responder's root. */
    record Differs(int exchange) implements Message {}

    /**
     * A complete entry.
     *
     * @param hops the number of hops from its writer, 0..254, or 255 if unknown
     * @param context the creation context, or null
     */
    record Push(int hops, Entry entry, @Nullable CreationContext context) implements Message {
        public Push(int hops, Entry entry) {
            this(hops, entry, null);
        }
    }

    /**
     * Advertises an entry, which the receiver may request with a {@link Want}.
     *
     * @param key the first 64 bits of the entry's trie position
     * @param version the entry's version
     * @param owner the entry's owner
     */
    record Offer(long key, long version, long owner) implements Message {}

    /**
     * Requests an entry.
     *
     * @param key the first 64 bits of the entry's trie position
     * @param offset the first byte needed of its encoding: 0 for a new request, more to continue with fragments
     */
    record Want(long key, int offset) implements Message {}

    /**
     * A part of an entry that does not fit in a datagram.
     *
     * @param key the first 64 bits of the entry's trie position
     * @param version the entry's version, so that parts of different versions are never combined
     * @param total the length of the entire encoding, in bytes
     * @param offset the offset of this part
     * @param context the creation context, or null; only at offset 0
     */
    record Fragment(
            long key,
            long version,
            int total,
            int offset,
            Bytes part,
            @Nullable CreationContext context) implements Message {
        public Fragment(long key, long version, int total, int offset, Bytes part) {
            this(key, version, total, offset, part, null);
        }
    }

    /**
     * The hashes of the sixteen subtrees below one node of the sender's Merkle trie.
     *
     * @param depth the length of the node's path in bits, a multiple of 4 in 0..56
     * @param path those bits, left-aligned; the rest are 0
     */
    record Nodes(int depth, long path, Children children) implements Message {}

    /** Lists the sender's entries below one trie node, which is addressed as in {@link Nodes}. */
    record Leaves(int depth, long path, LeafSummaries stamps) implements Message {}

    /** Requests a large value by its hash, starting at an offset. */
    record Fetch(Hash content, int offset) implements Message {}

    /**
     * A part of a large value. A {@code total} of 0 means that the sender does not have it.
     *
     * @param total the length of the entire value, in bytes
     * @param offset the offset of this part
     */
    record Chunk(Hash content, int total, int offset, Bytes part) implements Message {
        /** Stands for the parts from an offset on, which must be requested again later. It is too short for a part. */
        public static Chunk placeholder(Hash content, int total, int offset) {
            return new Chunk(content, total, offset, Bytes.of(new byte[1]));
        }

        public boolean isPlaceholder() {
            return part.length() == 1 && offset < total - 1;
        }
    }

    /** Requests membership. The receiver responds with the members that it knows. */
    record Join(Member self) implements Message {}

    /**
     * A claim about a member, with its author or, if the member is dead, the time of death.
     *
     * @param authorOrTime their common field on the wire. Read it as {@link #author} or {@link #deathMillis}
     */
    record Update(Member member, long authorOrTime) implements Message {
        /** Returns an agent's claim. If it is that the member is dead, the time of death is unknown. */
        public static Update by(long author, Member member) {
            return new Update(member, author);
        }

        /** Returns the claim that a member died at a time, in Unix milliseconds. */
        public static Update diedAt(long deathMillis, Member member) {
            assert member.status() == Status.DEAD : "only a death has a time";
            return new Update(member, deathMillis);
        }

        /** Returns the agent that made the claim: an accuser, or the member itself. */
        public long author() {
            assert member.status() != Status.DEAD : "a death has no author";
            return authorOrTime;
        }

        /**
         * Returns the time of death. If that is unknown, this is an id, which is no recent time: a random one falls
         * within a day of now once in 10^11 claims.
         */
        public long deathMillis() {
            assert member.status() == Status.DEAD : "only a death has a time";
            return authorOrTime;
        }

        /** Returns the same claim with another record of the member, which must have the same status. */
        public Update about(Member other) {
            assert other.status() == member.status() : "an author could become a time";
            return new Update(other, authorOrTime);
        }
    }

    /**
     * An entry of the sender's roster, sent in response to a join or a roster comparison. An alive one is not gossiped
     * on.
     */
    record Known(Member member) implements Message {}

    /**
     * The bucket checksums of the sender's roster, used to locate differences.
     *
     * @param response whether this responds to the peer's checksums, and so needs no checksums in return
     */
    record Rosters(boolean response, Sums sums) implements Message {}

    /** A SWIM probe. It names its target, so that an agent that reuses an address does not ack for its predecessor. */
    record Ping(int sequence, long target) implements Message {}

    record Ack(int sequence) implements Message {}

    /** A relay's response if the target did not ack in time (Lifeguard). */
    record Nack(int sequence) implements Message {}

    /** SWIM's ping-req: asks the receiver to probe a member on the sender's behalf. */
    record PingRequest(int sequence, long target, Address address) implements Message {}

    /** An opaque message of the protocol extension, 1 to 65,535 bytes. */
    record Extension(Bytes body) implements Message {}
}
