package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Sums;
import io.murmur.protocol.state.Entry;
import org.jspecify.annotations.Nullable;

/** Decodes and validates the messages that {@link DatagramReader} does not read in place. */
final class MessageDecoder {
    private final EntryDecoder entries;
    private final Cursor in;
    private @Nullable Hasher hasher;

    MessageDecoder(EntryDecoder entries, Cursor in) {
        this.entries = entries;
        this.in = in;
    }

    /** Decodes the message at the cursor. Returns null if it is malformed, and records the error in the cursor. */
    @Nullable
    Message next() {
        return switch (in.u8()) {
            case DatagramLayout.PUSH -> push(false);
            case DatagramLayout.PUSH | DatagramLayout.TRACED -> push(true);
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
            case DatagramLayout.PING_REQUEST ->
                in.need(12 + Address.BYTES) ? new Message.PingRequest(in.i32(), in.u64(), in.address()) : null;
            default -> reject(Malformed.KIND);
        };
    }

    /** Decodes the {@link SealedRun} at the cursor, like {@link #next}. */
    Message.Push @Nullable [] run() {
        in.skip(1);
        hasher = hasher == null ? new Hasher() : hasher;
        return SealedRun.read(in, entries, hasher);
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
        Entry entry = entries.decode(in.bytes(), in.skip(length), length);
        if (entry == null) {
            return reject(Malformed.ENTRY);
        }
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
        Claim claim = Claim.read(in);
        return claim == null
                ? null
                : claim.isOwn() && claim.member().status() == Status.ALIVE
                        ? new Message.Join(claim.member())
                        : reject(Malformed.RANGE);
    }

    private @Nullable Message update() {
        Claim claim = Claim.read(in);
        return claim == null ? null : new Message.Update(claim.member(), claim.authorOrTime());
    }

    private @Nullable Message known() {
        Claim claim = Claim.read(in);
        return claim == null ? null : claim.isOwn() ? new Message.Known(claim.member()) : reject(Malformed.RANGE);
    }

    /** Validates the extension message at the cursor, without copying its body. */
    void skipExtension() {
        if (!in.need(3)) {
            return;
        }
        in.skip(1);
        int length = in.u16();
        if (length == 0) {
            in.reject(Malformed.RANGE);
        } else if (in.need(length)) {
            in.skip(length);
        }
    }

    private @Nullable Bytes part(int total, int offset) {
        int length = in.u16();
        if (!inTotal(total) || offset < 0 || offset > total - length || length > in.left()) {
            return null;
        }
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
