package io.murmur.hierarchical.tree.wire;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A strict decoder for one election message. Decoding continues after an error, and the first error is reported. */
public final class ElectionReader {
    private final byte[] bytes;
    private final int end;
    private final Ids deputies;
    private int position;
    private @Nullable DecodeError error;

    private ElectionReader(byte[] bytes, int offset, int length, Ids deputies) {
        this.deputies = deputies;
        this.bytes = bytes;
        this.position = offset;
        this.end = offset + length;
    }

    /** Decodes exactly {@code length} bytes at {@code offset}. The range must lie within the array. */
    public static DecodeResult read(byte[] bytes, int offset, int length) {
        return read(bytes, offset, length, Ids.NONE);
    }

    /**
     * Decodes a message that is probably a routine heartbeat.
     *
     * @param deputies the receiver's known deputies, which the message shares if it lists the same
     */
    public static DecodeResult read(byte[] bytes, int offset, int length, Ids deputies) {
        return new ElectionReader(bytes, offset, length, deputies).decode();
    }

    private DecodeResult decode() {
        if (u8() != ElectionWriter.VERSION) {
            fail(DecodeError.VERSION);
        }
        ElectionMessage message = message(u8());
        if (position != end) {
            fail(DecodeError.SURPLUS);
        }
        return error != null || message == null
                ? new DecodeResult.Rejected(error == null ? DecodeError.KIND : error)
                : new DecodeResult.Read(message);
    }

    private @Nullable ElectionMessage message(int kind) {
        if (kind < ElectionWriter.PRE_VOTE || kind > ElectionWriter.LEADER_RESPONSE) {
            fail(DecodeError.KIND);
        }
        long group = u64();
        long term = ranged(u64(), 1, ElectionMessage.TERM_MAX);
        return switch (kind) {
            case ElectionWriter.PRE_VOTE ->
                new ElectionMessage.PreVote(group, term, id(), slice(), i32(), stamp(), priority());
            case ElectionWriter.PRE_VOTE_RESPONSE ->
                new ElectionMessage.PreVoteResponse(group, term, i32(), ownTerm(), flag());
            case ElectionWriter.VOTE -> new ElectionMessage.Vote(group, term, id(), slice(), stamp());
            case ElectionWriter.VOTE_RESPONSE -> new ElectionMessage.VoteResponse(group, term, ownTerm(), flag());
            case ElectionWriter.HEARTBEAT -> heartbeat(group, term);
            case ElectionWriter.HEARTBEAT_ACK ->
                new ElectionMessage.HeartbeatAck(group, term, positive(), stamp(), priority());
            case ElectionWriter.TRANSFER -> new ElectionMessage.Transfer(group, term, id(), slice(), positive(), id());
            case ElectionWriter.HEARTBEAT_ACKS ->
                new ElectionMessage.HeartbeatAcks(group, term, positive(), positive(), acks());
            case ElectionWriter.REMOVAL -> new ElectionMessage.Removal(group, term, positive());
            case ElectionWriter.SIGNATURE -> new ElectionMessage.Signature(group, term, id(), i32(), signature());
            case ElectionWriter.HEARTBEAT_REQUEST -> new ElectionMessage.HeartbeatRequest(group, term, stamp());
            case ElectionWriter.LEADER_REQUEST -> new ElectionMessage.LeaderRequest(group, term);
            case ElectionWriter.LEADER_RESPONSE -> new ElectionMessage.LeaderResponse(group, term, u64());
            default -> null;
        };
    }

    private ElectionMessage heartbeat(long group, long term) {
        long origin = id();
        Slice slice = slice();
        int round = positive();
        long leaseNanos = ranged(u64(), 1, ElectionMessage.LEASE_NANOS_MAX);
        int number = positive();
        Ids successors = ids(ElectionMessage.DEPUTIES_MAX);
        Electorate electorate = electorate();
        if (successors.size() > 0 && electorate.members().size() > 0) {
            fail(DecodeError.RANGE);
        }
        return new ElectionMessage.Heartbeat(
                group, term, origin, slice, round, leaseNanos, number, successors, electorate);
    }

    private Electorate electorate() {
        Ids members = ids(Ids.MAX);
        int quorum = u8();
        if (members.isAscending() && Electorate.isValidQuorum(members.size(), quorum)) {
            return quorum == 0 ? Electorate.NONE : new Electorate(members, quorum);
        }
        fail(DecodeError.RANGE);
        return Electorate.NONE;
    }

    private List<ElectionMessage.Ack> acks() {
        int size = (int) ranged(u8(), 1, Slice.SPAN);
        ElectionMessage.Ack[] acks = new ElectionMessage.Ack[size];
        int min = 0;
        for (int i = 0; i < size; i++) {
            int index = (int) ranged(u8(), min, Ids.MAX - 1);
            acks[i] = new ElectionMessage.Ack(index, priority(), flag());
            min = index + 1;
        }
        return List.of(acks);
    }

    private Bytes signature() {
        byte[] signature = new byte[(int) ranged(u8(), 1, ElectionMessage.SIGNATURE_BYTES_MAX)];
        for (int i = 0; i < signature.length; i++) {
            signature[i] = (byte) u8();
        }
        return Bytes.of(signature);
    }

    private Slice slice() {
        int first = u8();
        int members = u16();
        int lacking = u16();
        if (Slice.isSlice(first, members, lacking)) {
            return members == 0 ? Slice.NONE : new Slice(first, members, lacking);
        }
        fail(DecodeError.RANGE);
        return Slice.NONE;
    }

    private Stamp stamp() {
        return new Stamp(ownTerm(), (int) ranged(i32(), 0, Integer.MAX_VALUE));
    }

    private long ownTerm() {
        return ranged(u64(), 0, ElectionMessage.TERM_MAX);
    }

    private int positive() {
        return (int) ranged(i32(), 1, Integer.MAX_VALUE);
    }

    private int priority() {
        return (int) ranged(u8(), 0, ElectionMessage.PRIORITY_MAX);
    }

    private boolean flag() {
        return ranged(u8(), 0, 1) == 1;
    }

    private long id() {
        long id = u64();
        if (id == 0) {
            fail(DecodeError.RANGE);
        }
        return id;
    }

    private Ids ids(int max) {
        int size = (int) ranged(u8(), 0, max);
        if (end - position < 8 * size) {
            fail(DecodeError.TRUNCATED);
            return Ids.NONE;
        }
        if (size == 0) {
            return Ids.NONE;
        }
        if (size == deputies.size() && listsDeputies()) {
            position += Long.BYTES * size;
            return deputies;
        }
        long[] ids = new long[size];
        for (int i = 0; i < size; i++) {
            ids[i] = u64();
        }
        if (!Ids.areDistinct(ids)) {
            fail(DecodeError.RANGE);
            return Ids.NONE;
        }
        return Ids.of(ids);
    }

    private boolean listsDeputies() {
        for (int i = 0; i < deputies.size(); i++) {
            if (DatagramLayout.u64(bytes, position + Long.BYTES * i) != deputies.at(i)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the value if it is in range. Otherwise records an error and returns {@code min}, so that decoding can
     * continue.
     */
    private long ranged(long value, long min, long max) {
        if (value >= min && value <= max) {
            return value;
        }
        fail(DecodeError.RANGE);
        return min;
    }

    private int u8() {
        return skip(1) ? bytes[position - 1] & 0xFF : 0;
    }

    private int u16() {
        return u8() << Byte.SIZE | u8();
    }

    private int i32() {
        return skip(4) ? DatagramLayout.i32(bytes, position - 4) : 0;
    }

    private long u64() {
        return skip(8) ? DatagramLayout.u64(bytes, position - 8) : 0;
    }

    /** Advances past a field. Returns false if it is truncated. */
    private boolean skip(int size) {
        if (end - position < size) {
            fail(DecodeError.TRUNCATED);
            return false;
        }
        position += size;
        return true;
    }

    private void fail(DecodeError found) {
        if (error == null) {
            error = found;
        }
    }
}
