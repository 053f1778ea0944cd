package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive entries of one shared seal, with one copy of the key and signature. Of their paths it has only the hashes
 * that the entries themselves do not yield. The receiver rebuilds each seal, so it stores what a Push would have brought.
 *
 * <pre>
 *   0  hops            1 byte
 *   1  count           1 byte
 *   2  key, signature  96 bytes
 *  98  position        1 byte    as in the first entry's seal
 *  99  entries         without seals
 *      hashes          for each level from the leaves up: the first entry's sibling if that is on the left, then the last
 *                      entry's if that is on the right
 * </pre>
 */
public final class SealedRun {
    static final int COUNT_AT = 1;
    static final int HEADER_BYTES = 99;

    private static final int POSITION_AT = 96;
    private static final int SIBLINGS_AT = 97;
    private static final int HEIGHT_MAX = 4;

    private SealedRun() {}

    /** Returns whether a seal is a shared one with a valid position. */
    static boolean isShared(byte[] seal) {
        int height = height(seal);
        return height >= 1
                && height <= HEIGHT_MAX
                && seal.length == SIBLINGS_AT + height * Hash.BYTES
                && (seal[POSITION_AT] & 0xF) + 1 == 1 << height
                && index(seal) < 1 << height;
    }

    /**
     * Returns whether a seal is that of the leaf after another's. Both were verified, and one signature is valid for two
     * roots only under a key of small order, which no agent accepts. Their paths therefore agree.
     */
    static boolean follows(byte[] previous, byte[] seal) {
        return previous.length == seal.length
                && isShared(previous)
                && isShared(seal)
                && index(seal) == index(previous) + 1
                && Arrays.equals(previous, 0, POSITION_AT, seal, 0, POSITION_AT);
    }

    /** Returns the bytes that an entry adds to a datagram whose last entry is {@code previous}. */
    public static int bytesAfter(Entry previous, Entry entry) {
        byte[] before = previous.seal();
        byte[] seal = entry.seal();
        return follows(before, seal) ? entry.unsealedLength() + growth(before, seal) : DatagramWriter.pushBytes(entry);
    }

    /** Estimates the bytes that an entry takes in a stream. Does not force a deferred seal, which will be shared. */
    public static int estimatedBytes(Entry entry) {
        return entry.hasDeferredSeal() || entry.sealLength() > POSITION_AT
                ? entry.unsealedLength() + Hash.BYTES
                : DatagramWriter.pushBytes(entry);
    }

    /** Returns by how much the hashes grow when the run's last seal changes. */
    static int growth(byte[] previous, byte[] seal) {
        return (Integer.bitCount(index(previous)) - Integer.bitCount(index(seal))) * Hash.BYTES;
    }

    private static int height(byte[] seal) {
        return (seal.length - SIBLINGS_AT) / Hash.BYTES;
    }

    private static int index(byte[] seal) {
        return (seal[POSITION_AT] & 0xFF) >> 4;
    }

    static void writeHeader(int hops, byte[] first, byte[] to, int at) {
        to[at] = (byte) hops;
        to[at + COUNT_AT] = 0;
        System.arraycopy(first, 0, to, at + 2, SIBLINGS_AT);
    }

    /** Writes the hashes, and returns their end. */
    static int writeHashes(byte[] first, byte[] last, byte[] to, int start) {
        int at = start;
        for (int level = 0; level < height(first); level++) {
            if ((index(first) >> level & 1) == 1) {
                System.arraycopy(first, SIBLINGS_AT + level * Hash.BYTES, to, at, Hash.BYTES);
                at += Hash.BYTES;
            }
            if ((index(last) >> level & 1) == 0) {
                System.arraycopy(last, SIBLINGS_AT + level * Hash.BYTES, to, at, Hash.BYTES);
                at += Hash.BYTES;
            }
        }
        return at;
    }

    /** Reads a run. Returns null if it is malformed, and records the error in the cursor. */
    static Message.Push @Nullable [] read(Cursor in, EntryDecoder decoder, Hasher hasher) {
        if (!in.need(HEADER_BYTES)) {
            return null;
        }
        int hops = in.u8();
        int count = in.u8();
        int sealAt = in.skip(POSITION_AT);
        int position = in.u8();
        int first = position >> 4;
        int leaves = (position & 0xF) + 1;
        if (leaves < 2 || Integer.bitCount(leaves) != 1 || count == 0 || first + count > leaves) {
            in.reject(Malformed.RANGE);
            return null;
        }
        Entry[] entries = new Entry[count];
        Hash[] tree = new Hash[2 * leaves]; // the children of node n are 2n and 2n + 1
        for (int i = 0; i < count; i++) {
            int length = Entry.peekLength(in.bytes(), in.position(), in.left());
            Entry entry = length < 0 ? null : decoder.decode(in.bytes(), in.skip(length), length);
            if (entry == null || entry.sealLength() != 0) {
                in.reject(Malformed.ENTRY);
                return null;
            }
            entries[i] = entry;
            tree[leaves + first + i] = entry.contentHash();
        }
        for (int low = leaves + first, high = low + count - 1; low > 1; low /= 2, high /= 2) {
            if (!in.need((low % 2 + 1 - high % 2) * Hash.BYTES)) {
                return null;
            }
            if (low % 2 == 1) {
                tree[low - 1] = in.hash();
            }
            if (high % 2 == 0) {
                tree[high + 1] = in.hash();
            }
            for (int node = low / 2; node <= high / 2 && low / 2 < high / 2; node++) { // a lone node is no sibling
                tree[node] = hasher.seals(tree[2 * node], tree[2 * node + 1]);
            }
        }
        byte[] seal = new byte[SIBLINGS_AT + Integer.numberOfTrailingZeros(leaves) * Hash.BYTES];
        System.arraycopy(in.bytes(), sealAt, seal, 0, POSITION_AT);
        Message.Push[] pushes = new Message.Push[count];
        for (int i = 0; i < count; i++) {
            seal[POSITION_AT] = (byte) (position + (i << 4));
            for (int node = leaves + first + i, at = SIBLINGS_AT; node > 1; node /= 2, at += Hash.BYTES) {
                tree[node ^ 1].write(seal, at);
            }
            pushes[i] = new Message.Push(hops, entries[i].sealed(seal), null);
        }
        return pushes;
    }
}
