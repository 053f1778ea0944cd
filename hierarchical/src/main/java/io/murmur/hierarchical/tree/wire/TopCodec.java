package io.murmur.hierarchical.tree.wire;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes {@link TopMessage}s. Every message has exactly one encoding. */
public final class TopCodec {
    private static final int LOSSES = 1;
    private static final int LOSSES_ACK = 2;
    private static final int GROUP_LEAVE = 3;
    private static final int SEAT_OFFER = 4;
    private static final int SEAT_RESPONSE = 5;
    private static final int TERM_FLOOR = 6;
    private static final int SEED_HINT = 7;

    /** Enough for any message without its records. */
    private static final int FIXED_BYTES_MAX = 2 + TreeParts.CONTACT_BYTES_MAX;

    static final int LOSS_BYTES_MAX = 2 * Long.BYTES + 2 + TreeParts.CONTACT_BYTES_MAX;

    private TopCodec() {}

    public static Message.Extension wrap(TopMessage message) {
        return new Message.Extension(write(message));
    }

    public static Bytes write(TopMessage message) {
        int records = message instanceof TopMessage.Losses page ? page.losses().size() : 0;
        ByteBuffer to = ByteBuffer.allocate(FIXED_BYTES_MAX + records * LOSS_BYTES_MAX);
        to.put((byte) Family.TOP);
        switch (message) {
            case TopMessage.Losses(long version, List<Loss> losses) -> {
                to.put((byte) LOSSES).putLong(version).put((byte) records);
                losses.forEach(loss -> loss(to, loss));
            }
            case TopMessage.LossesAck(long version) -> to.put((byte) LOSSES_ACK).putLong(version);
            case TopMessage.GroupLeave(long group) -> to.put((byte) GROUP_LEAVE).putLong(group);
            case TopMessage.SeatOffer(int level, long unit) ->
                to.put((byte) SEAT_OFFER).put((byte) level).putLong(unit);
            case TopMessage.SeatResponse(long unit, boolean accepted) ->
                TreeParts.flag(to.put((byte) SEAT_RESPONSE).putLong(unit), accepted);
            case TopMessage.TermFloor(SwarmTerm term) ->
                to.put((byte) TERM_FLOOR).putLong(term.group()).putLong(term.value());
            case TopMessage.SeedHint(Address seed) -> TreeParts.address(to.put((byte) SEED_HINT), seed);
        }
        return Bytes.of(Arrays.copyOf(to.array(), to.position()));
    }

    static void loss(ByteBuffer to, Loss loss) {
        int state = switch (loss.state()) {
            case SILENT -> 0;
            case SEPARATED -> 1;
            case FOUND -> 2;
            case GONE -> 3;
        };
        Contact last = loss.last();
        TreeParts.flag(to.putLong(loss.group()).put((byte) state).putLong(loss.atMillis()), last != null);
        if (last != null) {
            TreeParts.contact(to, last);
        }
    }

    /** Decodes a message, or returns null if the bytes are malformed. */
    public static @Nullable TopMessage read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        try {
            return from.ifComplete(from.u8() == Family.TOP ? message(from) : null);
        } catch (IllegalArgumentException invalid) {
            return null; // a value's constructor rejected its fields
        }
    }

    private static @Nullable TopMessage message(RecordReader from) {
        return switch (from.u8()) {
            case LOSSES ->
                new TopMessage.Losses(
                        from.u64(), from.list(TreeParts.count(from, TopMessage.LOSSES_PAGE), TopCodec::readLoss));
            case LOSSES_ACK -> new TopMessage.LossesAck(from.u64());
            case GROUP_LEAVE -> new TopMessage.GroupLeave(from.u64());
            case SEAT_OFFER -> new TopMessage.SeatOffer(TreeParts.level(from), from.u64());
            case SEAT_RESPONSE -> new TopMessage.SeatResponse(from.u64(), TreeParts.flag(from));
            case TERM_FLOOR -> readFloor(from);
            case SEED_HINT -> new TopMessage.SeedHint(TreeParts.readAddress(from));
            default -> null;
        };
    }

    static Loss readLoss(RecordReader from) {
        long group = from.u64();
        Loss.State state = switch (from.u8()) {
            case 0 -> Loss.State.SILENT;
            case 1 -> Loss.State.SEPARATED;
            case 2 -> Loss.State.FOUND;
            case 3 -> Loss.State.GONE;
            default -> throw new IllegalArgumentException("unknown state");
        };
        return new Loss(group, state, from.u64(), TreeParts.flag(from) ? TreeParts.readContact(from) : null);
    }

    private static TopMessage readFloor(RecordReader from) {
        SwarmTerm term = new SwarmTerm(from.u64(), from.u64());
        from.check(term.value() <= ElectionMessage.TERM_MAX / 2); // the leader must be able to exceed it
        return new TopMessage.TermFloor(term);
    }
}
