package io.murmur.hierarchical.tree.wire;

import io.murmur.protocol.wire.DatagramWriter;
import java.nio.ByteBuffer;

/** Encodes election messages. */
public final class ElectionWriter {
    /** The first byte of every election message. */
    public static final int VERSION = 1;

    /** The size of the fields that every message starts with, and of those that a relayable one does. */
    private static final int HEAD_BYTES = 18;

    private static final int RELAYABLE_BYTES = HEAD_BYTES + 13;
    private static final int STAMP_BYTES = 12;

    /** The size of a heartbeat without its lists. */
    private static final int HEARTBEAT_BYTES = RELAYABLE_BYTES + 19;

    private static final int ACK_BYTES = 3;
    /** The maximum message size in bytes: a heartbeat with a full configuration. */
    public static final int BYTES_MAX = HEARTBEAT_BYTES + 8 * Ids.MAX;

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
        byte[] bytes = new byte[length(message)];
        write(message, ByteBuffer.wrap(bytes));
        return bytes;
    }

    /** Appends the message to a datagram. Returns false if it does not fit. */
    public static boolean append(ElectionMessage message, DatagramWriter datagram) {
        ByteBuffer body = datagram.extension(length(message));
        if (body != null) {
            write(message, body);
        }
        return body != null;
    }

    private static void write(ElectionMessage message, ByteBuffer to) {
        switch (message) {
            case ElectionMessage.Heartbeat heartbeat -> heartbeat(to, heartbeat);
            case ElectionMessage.HeartbeatAck ack -> ack(to, ack);
            case ElectionMessage.PreVote request -> preVote(to, request);
            case ElectionMessage.PreVoteResponse response -> preVoteResponse(to, response);
            case ElectionMessage.Vote request -> stamp(circular(to, VOTE, request), request.stamp());
            case ElectionMessage.VoteResponse response -> voteResponse(to, response);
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
    }

    /** Returns the size of the message's encoding in bytes. */
    public static int length(ElectionMessage message) {
        return switch (message) {
            case ElectionMessage.Heartbeat heartbeat ->
                HEARTBEAT_BYTES
                        + Long.BYTES
                                * (heartbeat.deputies().size()
                                        + heartbeat.electorate().members().size());
            case ElectionMessage.HeartbeatAck _ -> HEAD_BYTES + Integer.BYTES + STAMP_BYTES + 1;
            case ElectionMessage.HeartbeatAcks acks ->
                HEAD_BYTES + 2 * Integer.BYTES + 1 + ACK_BYTES * acks.acks().size();
            case ElectionMessage.PreVote _ -> RELAYABLE_BYTES + Integer.BYTES + STAMP_BYTES + 1;
            case ElectionMessage.PreVoteResponse _ -> HEAD_BYTES + Integer.BYTES + Long.BYTES + 1;
            case ElectionMessage.Vote _ -> RELAYABLE_BYTES + STAMP_BYTES;
            case ElectionMessage.VoteResponse _ -> HEAD_BYTES + Long.BYTES + 1;
            case ElectionMessage.Transfer _ -> RELAYABLE_BYTES + Integer.BYTES + Long.BYTES;
            case ElectionMessage.Removal _ -> HEAD_BYTES + Integer.BYTES;
            case ElectionMessage.Signature signature ->
                HEAD_BYTES + Long.BYTES + Integer.BYTES + 1 + signature.bytes().length();
            case ElectionMessage.HeartbeatRequest _ -> HEAD_BYTES + STAMP_BYTES;
            case ElectionMessage.LeaderRequest _ -> HEAD_BYTES;
            case ElectionMessage.LeaderResponse _ -> HEAD_BYTES + Long.BYTES;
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
