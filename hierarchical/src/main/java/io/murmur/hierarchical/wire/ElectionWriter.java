package io.murmur.hierarchical.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Encodes election messages. */
public final class ElectionWriter {
    /** The first byte of every election message. */
    public static final int VERSION = 1;

    /** The size of a heartbeat without its lists, which is the largest fixed part of any message. */
    private static final int FIXED_BYTES = 50;

    private static final int ACK_BYTES = 3;
    /** The maximum message size in bytes: a heartbeat with a full configuration. */
    public static final int BYTES_MAX = FIXED_BYTES + 8 * Ids.MAX;

    static final int PRE_VOTE = 1;
    static final int PRE_VOTE_RESPONSE = 2;
    static final int VOTE = 3;
    static final int VOTE_RESPONSE = 4;
    static final int HEARTBEAT = 5;
    static final int HEARTBEAT_ACK = 6;
    static final int TRANSFER = 7;
    static final int HEARTBEAT_ACKS = 8;
    static final int REMOVAL = 9;
    static final int SIGNATURE = 10;
    static final int HEARTBEAT_REQUEST = 11;
    static final int LEADER_REQUEST = 12;
    static final int LEADER_RESPONSE = 13;

    private ElectionWriter() {}

    /** Returns the message's canonical encoding, at most {@value #BYTES_MAX} bytes. */
    public static byte[] write(ElectionMessage message) {
        ByteBuffer to = ByteBuffer.allocate(FIXED_BYTES + listBytes(message));
        switch (message) {
            case ElectionMessage.PreVote request -> preVote(to, request);
            case ElectionMessage.PreVoteResponse response -> preVoteResponse(to, response);
            case ElectionMessage.Vote request -> stamp(circular(to, VOTE, request), request.stamp());
            case ElectionMessage.VoteResponse response -> voteResponse(to, response);
            case ElectionMessage.Heartbeat heartbeat -> heartbeat(to, heartbeat);
            case ElectionMessage.HeartbeatAck ack -> ack(to, ack);
            case ElectionMessage.Transfer transfer ->
                circular(to, TRANSFER, transfer).putInt(transfer.number()).putLong(transfer.successor());
            case ElectionMessage.HeartbeatAcks acks -> acks(to, acks);
            case ElectionMessage.Removal removal -> head(to, REMOVAL, removal).putInt(removal.number());
            case ElectionMessage.Signature signature -> signature(to, signature);
            case ElectionMessage.HeartbeatRequest request ->
                stamp(head(to, HEARTBEAT_REQUEST, request), request.stamp());
            case ElectionMessage.LeaderRequest request -> head(to, LEADER_REQUEST, request);
            case ElectionMessage.LeaderResponse response ->
                head(to, LEADER_RESPONSE, response).putLong(response.leader());
        }
        return Arrays.copyOf(to.array(), to.position());
    }

    private static int listBytes(ElectionMessage message) {
        return switch (message) {
            case ElectionMessage.Heartbeat heartbeat ->
                Long.BYTES
                        * (heartbeat.deputies().size()
                                + heartbeat.electorate().members().size());
            case ElectionMessage.HeartbeatAcks acks -> ACK_BYTES * acks.acks().size();
            case ElectionMessage.Signature signature -> signature.bytes().length();
            default -> 0;
        };
    }

    private static ByteBuffer head(ByteBuffer to, int kind, ElectionMessage message) {
        return to.put((byte) VERSION).put((byte) kind).putLong(message.group()).putLong(message.term());
    }

    private static ByteBuffer circular(ByteBuffer to, int kind, ElectionMessage.Relayable message) {
        Slice slice = message.slice();
        head(to, kind, message).putLong(message.origin()).put((byte) slice.first());
        return to.putShort((short) slice.members()).putShort((short) slice.lacking());
    }

    private static void preVote(ByteBuffer to, ElectionMessage.PreVote request) {
        circular(to, PRE_VOTE, request).putInt(request.attempt());
        stamp(to, request.stamp()).put((byte) request.priority());
    }

    private static void preVoteResponse(ByteBuffer to, ElectionMessage.PreVoteResponse response) {
        head(to, PRE_VOTE_RESPONSE, response).putInt(response.attempt());
        to.putLong(response.ownTerm()).put(flag(response.granted()));
    }

    private static void voteResponse(ByteBuffer to, ElectionMessage.VoteResponse response) {
        head(to, VOTE_RESPONSE, response).putLong(response.ownTerm()).put(flag(response.granted()));
    }

    private static void heartbeat(ByteBuffer to, ElectionMessage.Heartbeat heartbeat) {
        circular(to, HEARTBEAT, heartbeat).putInt(heartbeat.round());
        to.putLong(heartbeat.leaseNanos()).putInt(heartbeat.number());
        ids(to, heartbeat.deputies());
        ids(to, heartbeat.electorate().members());
        to.put((byte) heartbeat.electorate().quorum());
    }

    private static void ack(ByteBuffer to, ElectionMessage.HeartbeatAck ack) {
        head(to, HEARTBEAT_ACK, ack).putInt(ack.round());
        stamp(to, ack.stamp()).put((byte) ack.priority());
    }

    private static void acks(ByteBuffer to, ElectionMessage.HeartbeatAcks acks) {
        head(to, HEARTBEAT_ACKS, acks).putInt(acks.round()).putInt(acks.number());
        to.put((byte) acks.acks().size());
        for (ElectionMessage.Ack ack : acks.acks()) {
            to.put((byte) ack.index()).put((byte) ack.priority()).put(flag(ack.holds()));
        }
    }

    private static void signature(ByteBuffer to, ElectionMessage.Signature signature) {
        head(to, SIGNATURE, signature).putLong(signature.signer()).putInt(signature.subject());
        to.put((byte) signature.bytes().length()).put(signature.bytes().toArray());
    }

    private static ByteBuffer stamp(ByteBuffer to, Stamp stamp) {
        return to.putLong(stamp.term()).putInt(stamp.number());
    }

    private static void ids(ByteBuffer to, Ids ids) {
        to.put((byte) ids.size());
        for (int i = 0; i < ids.size(); i++) {
            to.putLong(ids.at(i));
        }
    }

    private static byte flag(boolean set) {
        return (byte) (set ? 1 : 0);
    }
}
