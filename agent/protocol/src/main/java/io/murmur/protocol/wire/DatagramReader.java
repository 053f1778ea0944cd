package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Sums;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A strict datagram parser. {@link #read} accepts the entire datagram or returns an error, in which case none of it may
 * be used. One instance is reused for all datagrams of a thread; its accessors refer to the last one read.
 */
public final class DatagramReader {
    private final EntryDecoder entries;
    private final List<Message> messages = new ArrayList<>();
    private final List<Message> view = Collections.unmodifiableList(messages);

    private final Cursor in = new Cursor();
    private byte[] bytes = new byte[0];
    private int start;
    private boolean hasUpdates;

    public DatagramReader(EntryDecoder entries) {
        this.entries = entries;
    }

    /** Parses {@code length} bytes at {@code offset}. Returns null if they are well formed. */
    public @Nullable Malformed read(byte[] from, int offset, int length) {
        messages.clear();
        bytes = from;
        start = offset;
        hasUpdates = false;
        in.reset(from, offset + DatagramLayout.HEADER_BYTES, offset + length, header(length));
        while (in.error() == null && in.left() > 0) {
            Message message = next(in.u8());
            if (message != null) {
                messages.add(message);
            }
        }
        if (in.error() == null && hasUpdates != DatagramLayout.carriesUpdates(bytes, start)) {
            in.reject(Malformed.FLAGS);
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

    /** Returns a view of the messages, in order. It is valid only until the next {@link #read}. */
    public List<Message> messages() {
        return view;
    }

    /** Returns the number of messages. */
    public int size() {
        return messages.size();
    }

    /** Returns one of {@link #messages}, without going through the view. */
    public Message message(int index) {
        return messages.get(index);
    }

    private @Nullable Message next(int kind) {
        return switch (kind) {
            case DatagramLayout.DIGEST -> in.need(4) ? new Message.Digest(in.i32()) : null;
            case DatagramLayout.SAME -> in.need(4) ? new Message.Same(in.i32()) : null;
            case DatagramLayout.DIFFERS -> in.need(4) ? new Message.Differs(in.i32()) : null;
            case DatagramLayout.PUSH -> push(false);
            case DatagramLayout.PUSH | DatagramLayout.TRACED -> push(true);
            case DatagramLayout.OFFER -> in.need(24) ? new Message.Offer(in.u64(), in.u64(), in.u64()) : null;
            case DatagramLayout.WANT -> want();
            case DatagramLayout.FRAGMENT -> fragment(false);
            case DatagramLayout.FRAGMENT | DatagramLayout.TRACED -> fragment(true);
            case DatagramLayout.NODES -> nodes();
            case DatagramLayout.LEAVES -> leaves();
            case DatagramLayout.FETCH -> fetch();
            case DatagramLayout.CHUNK -> chunk();
            case DatagramLayout.JOIN -> join();
            case DatagramLayout.UPDATE -> update();
            case DatagramLayout.KNOWN -> known();
            case DatagramLayout.ROSTERS -> rosters();
            case DatagramLayout.PING -> in.need(12) ? new Message.Ping(in.i32(), in.u64()) : null;
            case DatagramLayout.ACK -> in.need(4) ? new Message.Ack(in.i32()) : null;
            case DatagramLayout.NACK -> in.need(4) ? new Message.Nack(in.i32()) : null;
            case DatagramLayout.PING_REQUEST ->
                in.need(12 + Address.BYTES) ? new Message.PingRequest(in.i32(), in.u64(), in.address()) : null;
            case DatagramLayout.EXTENSION -> extension();
            default -> reject(Malformed.KIND);
        };
    }

    private @Nullable Message push(boolean traced) {
        if (!in.need(3)) {
            return null;
        }
        int hops = in.u8();
        int length = in.u16();
        if (!in.need(length)) {
            return null;
        }
        Entry entry = entries.decode(bytes, in.skip(length), length);
        if (entry == null) {
            return reject(Malformed.ENTRY);
        }
        hasUpdates = true;
        CreationContext context = traced ? context() : null;
        return traced && context == null ? null : new Message.Push(hops, entry, context);
    }

    private @Nullable CreationContext context() {
        return in.need(CreationContext.BYTES) ? CreationContext.read(in) : null;
    }

    private @Nullable Message want() {
        if (!in.need(12)) {
            return null;
        }
        long key = in.u64();
        int offset = in.i32();
        return inTotal(offset) ? new Message.Want(key, offset) : reject(Malformed.RANGE);
    }

    private @Nullable Message fragment(boolean traced) {
        if (!in.need(26)) {
            return null;
        }
        long key = in.u64();
        long version = in.u64();
        int total = in.i32();
        int offset = in.i32();
        Bytes part = part(total, offset);
        if (part == null || part.length() == 0 || (traced && offset > 0)) {
            return reject(Malformed.RANGE);
        }
        CreationContext context = traced ? context() : null;
        return traced && context == null ? null : new Message.Fragment(key, version, total, offset, part, context);
    }

    private @Nullable Message chunk() {
        if (!in.need(Hash.BYTES + 10)) {
            return null;
        }
        Hash content = in.hash();
        int total = in.i32();
        int offset = in.i32();
        Bytes part = part(total, offset);
        return part == null || (part.length() == 0) != (total == 0)
                ? reject(Malformed.RANGE)
                : new Message.Chunk(content, total, offset, part);
    }

    private @Nullable Message fetch() {
        if (!in.need(Hash.BYTES + 4)) {
            return null;
        }
        Hash content = in.hash();
        int offset = in.i32();
        return inTotal(offset) ? new Message.Fetch(content, offset) : reject(Malformed.RANGE);
    }

    private @Nullable Message nodes() {
        if (!in.need(9 + 8 * Children.COUNT)) {
            return null;
        }
        int depth = in.u8();
        long path = in.u64();
        if (!isValidPath(depth, path)) {
            return reject(Malformed.RANGE);
        }
        long[] prefixes = new long[Children.COUNT];
        for (int i = 0; i < prefixes.length; i++) {
            prefixes[i] = in.u64();
        }
        return new Message.Nodes(depth, path, Children.of(prefixes));
    }

    private @Nullable Message leaves() {
        if (!in.need(10)) {
            return null;
        }
        int depth = in.u8();
        long path = in.u64();
        int size = in.u8();
        if (!isValidPath(depth, path) || size > LeafSummaries.MAX) {
            return reject(Malformed.RANGE);
        }
        if (!in.need(8 * LeafSummaries.WIDTH * size)) {
            return null;
        }
        long[] rows = new long[LeafSummaries.WIDTH * size];
        for (int i = 0; i < rows.length; i++) {
            rows[i] = in.u64();
        }
        return new Message.Leaves(depth, path, LeafSummaries.of(rows));
    }

    private @Nullable Message rosters() {
        if (!in.need(2)) {
            return null;
        }
        int response = in.u8();
        int bits = in.u8();
        if (response > 1 || bits > Sums.BITS_MAX) {
            return reject(Malformed.RANGE);
        }
        if (!in.need(8 << bits)) {
            return null;
        }
        long[] sums = new long[1 << bits];
        for (int i = 0; i < sums.length; i++) {
            sums[i] = in.u64();
        }
        return new Message.Rosters(response == 1, Sums.of(sums));
    }

    private @Nullable Message join() {
        Claim claim = claim();
        return claim == null
                ? null
                : claim.isOwn() && claim.member().status() == Status.ALIVE
                        ? new Message.Join(claim.member())
                        : reject(Malformed.RANGE);
    }

    private @Nullable Message update() {
        Claim claim = claim();
        return claim == null ? null : new Message.Update(claim.member(), claim.source());
    }

    private @Nullable Message known() {
        Claim claim = claim();
        return claim == null ? null : claim.isOwn() ? new Message.Known(claim.member()) : reject(Malformed.RANGE);
    }

    private @Nullable Claim claim() {
        Claim claim = Claim.read(in);
        hasUpdates |= claim != null;
        return claim;
    }

    private @Nullable Message extension() {
        if (!in.need(2)) {
            return null;
        }
        int length = in.u16();
        if (length == 0) {
            return reject(Malformed.RANGE);
        }
        if (!in.need(length)) {
            return null;
        }
        return new Message.Extension(in.copy(length));
    }

    private @Nullable Bytes part(int total, int offset) {
        int length = in.u16();
        if (!inTotal(total) || offset < 0 || offset > total - length || length > in.left()) {
            return null;
        }
        hasUpdates = true;
        return in.copy(length);
    }

    private static boolean inTotal(int value) {
        return value >= 0 && value <= DatagramLayout.TOTAL_MAX;
    }

    private static boolean isValidPath(int depth, long path) {
        return depth % Children.BITS == 0
                && depth <= DatagramLayout.DEPTH_MAX
                && (depth == 0 ? path == 0 : path << depth == 0);
    }

    private @Nullable Message reject(Malformed reason) {
        in.reject(reason);
        return null;
    }
}
