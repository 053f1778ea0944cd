package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Scope;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A strict datagram parser. {@link #read} accepts the entire datagram or returns an error, in which case none of it may
 * be used. One instance is reused for all datagrams of a thread; its accessors refer to the last one read.
 *
 * <p>Messages that are valid if they have the right length are read in place, and become objects only on request. They
 * are all that an idle swarm sends. The datagram's bytes must not change while it is in use.
 */
public final class DatagramReader {
    private static final int MESSAGES_INITIAL = 8;

    private final Cursor in = new Cursor();
    private final MessageDecoder decoder;
    private byte[] bytes = new byte[0];
    private int start;
    private int size;
    private boolean hasUpdates;
    /** The offset of each message's first field. */
    private int[] offsets = new int[MESSAGES_INITIAL];
    /** The messages that have been decoded, by index. */
    private @Nullable Message[] decoded = new Message[MESSAGES_INITIAL];

    private boolean hasDecoded;

    public DatagramReader(EntryDecoder entries) {
        this.decoder = new MessageDecoder(entries, in);
    }

    /** Parses {@code length} bytes at {@code offset}. Returns null if they are well formed. */
    public @Nullable Malformed read(byte[] from, int offset, int length) {
        clear();
        bytes = from;
        start = offset;
        Malformed error = header(length);
        if (error == null) {
            error = index(offset + length);
        }
        if (error != null) {
            clear();
        }
        return error;
    }

    private void clear() {
        if (hasDecoded) {
            Arrays.fill(decoded, 0, size, null);
            hasDecoded = false;
        }
        size = 0;
        hasUpdates = false;
    }

    /** Locates and validates the messages. */
    private @Nullable Malformed index(int end) {
        int at = start + DatagramLayout.HEADER_BYTES;
        while (at < end) {
            add(at + 1);
            int plain = DatagramLayout.plainBytes(bytes[at]);
            if (plain > 0) {
                at += 1 + plain;
            } else {
                Malformed error = validate(at, end);
                if (error != null) {
                    return error;
                }
                at = in.position();
            }
        }
        if (at > end) {
            return Malformed.TRUNCATED;
        }
        return hasUpdates == DatagramLayout.carriesUpdates(bytes, start) ? null : Malformed.FLAGS;
    }

    private void add(int offset) {
        if (size == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * size);
            decoded = Arrays.copyOf(decoded, 2 * size);
        }
        offsets[size++] = offset;
    }

    /** Validates the last message, and leaves the cursor behind it. */
    private @Nullable Malformed validate(int at, int end) {
        in.reset(bytes, at, end);
        if (bytes[at] == DatagramLayout.EXTENSION) {
            decoder.skipExtension();
        } else if (bytes[at] == DatagramLayout.RUN) {
            Message.Push[] pushes = decoder.run();
            for (int i = 0; pushes != null && i < pushes.length; i++) {
                if (i > 0) {
                    add(at + 1);
                }
                decoded[size - 1] = pushes[i];
            }
            hasDecoded = true;
            hasUpdates = true;
        } else {
            decoded[size - 1] = decoder.next();
            hasDecoded = true;
            hasUpdates |= DatagramLayout.isUpdate(bytes[at]);
        }
        return in.error();
    }

    private @Nullable Malformed header(int length) {
        if (length < DatagramLayout.HEADER_BYTES) {
            return Malformed.SHORT;
        }
        if (bytes[start] != DatagramLayout.VERSION) {
            return Malformed.VERSION;
        }
        return (bytes[start + DatagramLayout.FLAGS_AT] & ~(DatagramLayout.UPDATES | DatagramLayout.SWARM)) == 0
                ? null
                : Malformed.FLAGS;
    }

    /** Returns whether the datagram carries entries or claims. */
    public boolean hasUpdates() {
        return hasUpdates;
    }

    /** Returns the sender's id, as claimed in the header. */
    public long sender() {
        return DatagramLayout.u64(bytes, start + DatagramLayout.SENDER_AT);
    }

    /** Returns the sender's group, or 0. */
    public long group() {
        return DatagramLayout.u64(bytes, start + DatagramLayout.GROUP_AT);
    }

    public long rosterDigest() {
        return DatagramLayout.u64(bytes, start + DatagramLayout.ROSTER_AT);
    }

    public long watermark() {
        return DatagramLayout.u64(bytes, start + DatagramLayout.WATERMARK_AT);
    }

    /** Returns the scope that the sender compares: {@link Scope#GROUP} for everything, or {@link Scope#SWARM}. */
    public Scope reach() {
        return (bytes[start + DatagramLayout.FLAGS_AT] & DatagramLayout.SWARM) == 0 ? Scope.GROUP : Scope.SWARM;
    }

    /** Returns whether the sender has this root. Unlike {@link #root}, it does not allocate. */
    public boolean rootIs(Hash root) {
        return root.matches(bytes, start + DatagramLayout.ROOT_AT);
    }

    /** Returns the sender's root for {@link #reach}, or {@link Hash#ZERO} if no message requires one. */
    public Hash root() {
        return Hash.read(bytes, start + DatagramLayout.ROOT_AT);
    }

    /** Returns the number of messages. */
    public int size() {
        return size;
    }

    /** Returns the kind of a message, a constant of {@link DatagramLayout}. */
    public int kind(int index) {
        return bytes[offsets[index] - 1];
    }

    /** Returns whether any message is of this kind. */
    public boolean contains(int kind) {
        for (int i = 0; i < size; i++) {
            if (kind(i) == kind) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of an exchange or a probe: the first field of a digest, a ping or their responses. */
    public int number(int index) {
        return DatagramLayout.i32(bytes, offsets[index]);
    }

    /** Returns the target of a {@link Message.Ping}. */
    public long target(int index) {
        return DatagramLayout.u64(bytes, offsets[index] + Integer.BYTES);
    }

    /** Returns the key of a {@link Message.Offer}. */
    public long offeredKey(int index) {
        return DatagramLayout.u64(bytes, offsets[index]);
    }

    /** Returns the version of a {@link Message.Offer}. */
    public long offeredVersion(int index) {
        return DatagramLayout.u64(bytes, offsets[index] + Long.BYTES);
    }

    /** Returns the owner of a {@link Message.Offer}. */
    public long offeredOwner(int index) {
        return DatagramLayout.u64(bytes, offsets[index] + 2 * Long.BYTES);
    }

    /** Returns a {@link Message.Offer} as an object. */
    public Message.Offer offer(int index) {
        return new Message.Offer(offeredKey(index), offeredVersion(index), offeredOwner(index));
    }

    /** Returns the first byte of a message's body if it is a {@link Message.Extension}, and otherwise -1. */
    public int family(int index) {
        return kind(index) == DatagramLayout.EXTENSION ? bytes[bodyOffset(index)] & 0xFF : -1;
    }

    /** Returns the host's buffer, to read the body of a {@link Message.Extension} in place. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns the offset of a {@link Message.Extension}'s body in {@link #bytes}. */
    public int bodyOffset(int index) {
        return offsets[index] + Short.BYTES;
    }

    /** Returns the length of a {@link Message.Extension}'s body; at least 1. */
    public int bodyLength(int index) {
        return DatagramLayout.u16(bytes, offsets[index]);
    }

    /** Returns a copy of a {@link Message.Extension}'s body. */
    public Bytes body(int index) {
        return Bytes.copyOf(bytes, bodyOffset(index), bodyLength(index));
    }

    /** Returns a message as an object. */
    public Message message(int index) {
        Message message = decoded[Objects.checkIndex(index, size)];
        if (message == null) {
            message = copy(index);
            decoded[index] = message;
            hasDecoded = true;
        }
        return message;
    }

    private Message copy(int index) {
        return switch (kind(index)) {
            case DatagramLayout.DIGEST -> new Message.Digest(number(index));
            case DatagramLayout.SAME -> new Message.Same(number(index));
            case DatagramLayout.DIFFERS -> new Message.Differs(number(index));
            case DatagramLayout.OFFER -> offer(index);
            case DatagramLayout.PING -> new Message.Ping(number(index), target(index));
            case DatagramLayout.ACK -> new Message.Ack(number(index));
            case DatagramLayout.NACK -> new Message.Nack(number(index));
            case DatagramLayout.EXTENSION -> new Message.Extension(body(index));
            default -> throw new IllegalStateException("message " + index + " was not decoded");
        };
    }

    /** Returns all messages as objects, in order. */
    public List<Message> messages() {
        Message[] all = new Message[size];
        for (int i = 0; i < size; i++) {
            all[i] = message(i);
        }
        return List.of(all);
    }
}
