package io.murmur.hierarchical.tree.wire;

import io.murmur.protocol.wire.Bytes;
import java.util.List;

/**
 * A leader election message, after Raft (Ongaro 2014, sections 3.4 and 9.6). The sender is not part of the message: it
 * comes from the datagram's header, and the host vouches for it.
 */
public sealed interface ElectionMessage {
    /** The highest term. */
    long TERM_MAX = 1L << 62;

    /** The highest priority; 0 is the lowest. */
    int PRIORITY_MAX = 100;

    /** The maximum number of deputies. */
    int DEPUTIES_MAX = 6;

    /** The longest lease in nanoseconds: a minute. */
    long LEASE_NANOS_MAX = 60_000_000_000L;

    /** The maximum size of a signature in bytes. */
    int SIGNATURE_BYTES_MAX = 96;

    /** Returns the id of the electing group. Other groups reject the message. */
    long group();

    /** Returns the term, 1..{@link #TERM_MAX}. Its meaning depends on the message kind. */
    long term();

    /**
     * A one-to-many message. In a large group the origin sends it to a few relays, each of which forwards it to a slice
     * of the members.
     */
    sealed interface Relayable extends ElectionMessage permits VoteRequest, Heartbeat, Transfer {
        /** Returns the member that created the message, which differs from the sender if it was relayed. */
        long origin();

        /** Returns the members to which the receiver must forward it. Empty in a relayed message. */
        Slice slice();

        /** Returns the configuration that the slice indexes. */
        Stamp stamp();

        /** Returns the message as a relay forwards it to members that have that configuration. */
        Relayable forwarded();
    }

    /** A pre-vote or vote request. */
    sealed interface VoteRequest extends Relayable permits PreVote, Vote {}

    /**
     * Requests a non-binding vote, to find out whether the origin could win a term.
     *
     * @param term the term that it would start
     * @param attempt distinguishes this attempt from the origin's earlier ones
     * @param stamp the origin's configuration
     * @param priority the origin's priority, 0..{@link #PRIORITY_MAX}
     */
    record PreVote(long group, long term, long origin, Slice slice, int attempt, Stamp stamp, int priority)
            implements VoteRequest {
        @Override
        public PreVote forwarded() {
            return new PreVote(group, term, origin, Slice.NONE, attempt, stamp, priority);
        }
    }

    /**
     * The response to a {@link PreVote}, sent directly to its origin.
     *
     * @param term the request's term
     * @param attempt the request's attempt
     * @param ownTerm the responder's current term, 0..{@link #TERM_MAX}
     */
    record PreVoteResponse(long group, long term, int attempt, long ownTerm, boolean granted)
            implements ElectionMessage {}

    /**
     * Requests the receiver's only vote in a term.
     *
     * @param stamp the origin's configuration
     */
    record Vote(long group, long term, long origin, Slice slice, Stamp stamp) implements VoteRequest {
        @Override
        public Vote forwarded() {
            return new Vote(group, term, origin, Slice.NONE, stamp);
        }
    }

    /**
     * The response to a {@link Vote}, sent directly to its origin.
     *
     * @param term the request's term
     * @param ownTerm the responder's current term, 0..{@link #TERM_MAX}
     */
    record VoteResponse(long group, long term, long ownTerm, boolean granted) implements ElectionMessage {}

    /**
     * Asserts leadership and requests a lease.
     *
     * @param term the leader's term
     * @param round the heartbeat's sequence number within the term, from 1
     * @param leaseNanos how long the receiver must not vote for another member, from receipt and on its own clock;
     *     1..{@link #LEASE_NANOS_MAX}
     * @param number the configuration's number, from 1; its term is the leader's
     * @param deputies the order of succession; up to {@link #DEPUTIES_MAX}. If empty, the receiver retains the previous
     *     deputies
     * @param electorate the configuration's voters; empty if the receiver has acknowledged that number. Never sent
     *     together with deputies, so that the message fits into a datagram
     */
    record Heartbeat(
            long group,
            long term,
            long origin,
            Slice slice,
            int round,
            long leaseNanos,
            int number,
            Ids deputies,
            Electorate electorate)
            implements Relayable {

        @Override
        public Stamp stamp() {
            return new Stamp(term, number);
        }

        @Override
        public Heartbeat forwarded() {
            return new Heartbeat(group, term, origin, Slice.NONE, round, leaseNanos, number, deputies, Electorate.NONE);
        }

        /** Returns the message as a relay forwards it to members that may lack the configuration. */
        public Heartbeat forwardedWith(Electorate configured) {
            return new Heartbeat(group, term, origin, Slice.NONE, round, leaseNanos, number, Ids.NONE, configured);
        }
    }

    /**
     * Grants the lease; sent to the agent that delivered the heartbeat. With a higher term it grants nothing, and
     * informs the leader that its term is over.
     *
     * @param term the responder's current term
     * @param round the heartbeat's round
     * @param stamp the responder's configuration
     * @param priority the responder's priority, 0..{@link #PRIORITY_MAX}
     */
    record HeartbeatAck(long group, long term, int round, Stamp stamp, int priority) implements ElectionMessage {}

    /**
     * A relay's aggregated acknowledgement: the members that granted the lease, including the relay.
     *
     * @param term the heartbeat's term
     * @param round the heartbeat's round
     * @param number the number of the heartbeat's configuration, which the acknowledgements index
     * @param acks 1..{@value Slice#SPAN}, by ascending index
     */
    record HeartbeatAcks(long group, long term, int round, int number, List<Ack> acks) implements ElectionMessage {}

    /**
     * One member's acknowledgement, as reported by a relay.
     *
     * @param index the member's index in the configuration, 0..127
     * @param priority the member's priority, 0..{@link #PRIORITY_MAX}
     * @param holds whether it has the heartbeat's configuration
     */
    record Ack(int index, int priority, boolean holds) {}

    /**
     * Transfers leadership. The origin has stepped down and releases all leases, and the successor may campaign
     * immediately.
     *
     * @param term the term that the origin led
     * @param number the number of its configuration, from 1
     * @param successor the successor's id
     */
    record Transfer(long group, long term, long origin, Slice slice, int number, long successor) implements Relayable {
        @Override
        public Stamp stamp() {
            return new Stamp(term, number);
        }

        @Override
        public Transfer forwarded() {
            return new Transfer(group, term, origin, Slice.NONE, number, successor);
        }
    }

    /**
     * Notifies a member that a newer configuration excludes it. Sent to the leader, it requests the sender's removal.
     *
     * @param term the term of that configuration
     * @param number the number of that configuration, from 1
     */
    record Removal(long group, long term, int number) implements ElectionMessage {
        public Stamp stamp() {
            return new Stamp(term, number);
        }
    }

    /**
     * The origin's signature of the relayable message that follows.
     *
     * @param subject the number of a heartbeat's configuration, {@link #VOTE} or {@link #TRANSFER}
     */
    record Signature(long group, long term, long signer, int subject, Bytes bytes) implements ElectionMessage {
        public static final int VOTE = 0;
        public static final int TRANSFER = -1;
    }

    /**
     * Requests a heartbeat from the leader itself.
     *
     * @param stamp the requester's configuration
     */
    record HeartbeatRequest(long group, long term, Stamp stamp) implements ElectionMessage {}

    /** Requests the receiver's leader. The term is the one that a leader claims. */
    record LeaderRequest(long group, long term) implements ElectionMessage {}

    /**
     * The response to a {@link LeaderRequest}.
     *
     * @param term the responder's term, or 1 if it has none
     * @param leader the holder of the responder's lease, or 0
     */
    record LeaderResponse(long group, long term, long leader) implements ElectionMessage {}
}
