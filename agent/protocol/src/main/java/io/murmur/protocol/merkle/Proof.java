package io.murmur.protocol.merkle;

import io.murmur.protocol.merkle.Trie.Leaf;
import io.murmur.protocol.merkle.Trie.Node;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A Merkle proof of inclusion or absence for one key. Verifying it needs only a root: that of a full state, or the
 * swarm root, which covers the keys that start with 0.
 *
 * <p>A proof follows the key's path from the root until it reaches the key's own leaf, an empty subtree, or a different
 * leaf that is alone on that path. It lists the sibling at each step; a bitmap marks the non-empty ones. For n random
 * keys that is about log2(n) hashes, or some 700 bytes for 1,000,000 keys.
 *
 * <pre>
 * end       1 byte    0 empty, 1 another leaf, 2 the key's own leaf; plus 4 for a proof against the swarm root
 * watermark 8 bytes   big-endian, non-negative; 0 against the swarm root, which does not commit to it
 * depth     2 bytes   the number of steps: 0 to 256, or to 255 against the swarm root
 * siblings  (depth + 7) / 8 bytes, most significant bit first, unused bits 0: the steps that have a sibling
 *           32 bytes for each of them, from the root down, never all zero
 * content   32 bytes  unless the end is empty
 * key       32 bytes  if the end is another leaf
 * </pre>
 * The last step always has a sibling, because a lone leaf is never pushed down. The encoding is therefore canonical.
 */
public final class Proof {

    /** The maximum encoded length, in bytes. A typical proof has about 700. */
    public static final int BYTES_MAX = 11 + Hash.BITS / 8 + (Hash.BITS + 2) * Hash.BYTES;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private static final int EMPTY = 0;
    private static final int OTHER = 1;
    private static final int OWN = 2;
    /** Added to the end code if the path starts at depth 1, in the half whose keys start with 0. */
    private static final int IN_SWARM = 4;

    private static final int DEPTH_AT = 9;
    private static final int BITMAP_AT = 11;

    private final byte[] bytes;

    private Proof(byte[] bytes) {
        this.bytes = bytes;
    }

    /** The result of verification. */
    public sealed interface Verdict {
        /** The key is present. Compare {@code content} with the content hash of the entry in question. */
        record Present(Hash content) implements Verdict {}

        /** The key is absent. */
        record Absent() implements Verdict {}

        /** The proof is forged, or belongs to another root or key. */
        record Invalid() implements Verdict {}
    }

    /** The result of decoding. */
    public sealed interface Decoding {
        /** The bytes are well formed. The proof has not been verified. */
        record Decoded(Proof proof) implements Decoding {}

        /** The bytes are not a valid encoding. */
        record Malformed(Reason reason) implements Decoding {}
    }

    /** Why an encoding is malformed. */
    public enum Reason {
        /** The length does not match the fields. */
        LENGTH,
        /** The end code is unknown. */
        END,
        /** The watermark is negative, or is set in a proof against the swarm root. */
        WATERMARK,
        /** There are more steps than a key has bits. */
        DEPTH,
        /** An unused bit is set, or the last step has no sibling. */
        BITMAP,
        /** A sibling is marked as present, but is the zero hash. */
        SIBLING
    }

    static Proof write(@Nullable Node top, Hash key, long watermark, Hasher hasher) {
        return write(top, 0, key, watermark, hasher);
    }

    static Proof writeInSwarm(@Nullable Node half, Hash key, Hasher hasher) {
        return write(half, 1, key, 0, hasher);
    }

    private static Proof write(@Nullable Node top, int from, Hash key, long watermark, Hasher hasher) {
        int depth = 0;
        int siblings = 0;
        Node node = top;
        while (node instanceof Branch branch) {
            boolean bit = key.bit(from + depth++);
            siblings += (bit ? branch.left() : branch.right()) == null ? 0 : 1;
            node = bit ? branch.right() : branch.left();
        }
        int end = node instanceof Leaf leaf ? (leaf.key().equals(key) ? OWN : OTHER) : EMPTY;
        byte[] bytes = new byte[length(end, depth, siblings)];
        bytes[0] = (byte) (from == 0 ? end : end + IN_SWARM);
        LONG.set(bytes, 1, watermark);
        bytes[DEPTH_AT] = (byte) (depth >>> 8);
        bytes[DEPTH_AT + 1] = (byte) depth;
        int next = writeSiblings(top, from, key, bytes, BITMAP_AT + (depth + 7) / 8, hasher);
        if (node instanceof Leaf leaf) {
            leaf.content().write(bytes, next);
            if (end == OTHER) {
                leaf.key().write(bytes, next + Hash.BYTES);
            }
        }
        return new Proof(bytes);
    }

    private static int writeSiblings(@Nullable Node top, int from, Hash key, byte[] bytes, int at, Hasher hasher) {
        int next = at;
        int depth = 0;
        Node node = top;
        while (node instanceof Branch branch) {
            boolean bit = key.bit(from + depth);
            Node sibling = bit ? branch.left() : branch.right();
            if (sibling != null) {
                bytes[BITMAP_AT + (depth >>> 3)] |= (byte) (0x80 >>> (depth & 7));
                Trie.hash(sibling, hasher).write(bytes, next);
                next += Hash.BYTES;
            }
            node = bit ? branch.right() : branch.left();
            depth++;
        }
        return next;
    }

    /**
     * Decodes exactly what {@link #encode} writes. Copies the bytes, so the array may be reused. Never throws on
     * malformed input, and allocates at most {@code length} bytes.
     *
     * @throws IndexOutOfBoundsException if the range is outside the array
     */
    public static Decoding decode(byte[] from, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, from.length);
        Reason error = validate(from, offset, length);
        return error == null
                ? new Decoding.Decoded(new Proof(Arrays.copyOfRange(from, offset, offset + length)))
                : new Decoding.Malformed(error);
    }

    private static @Nullable Reason validate(byte[] from, int offset, int length) {
        if (length < BITMAP_AT) {
            return Reason.LENGTH;
        }
        int start = start(from[offset]);
        int end = from[offset] - start * IN_SWARM;
        if (end < EMPTY || end > OWN) {
            return Reason.END;
        }
        long watermark = (long) LONG.get(from, offset + 1);
        if (watermark < 0 || (start > 0 && watermark != 0)) {
            return Reason.WATERMARK;
        }
        int depth = depth(from, offset);
        if (depth > Hash.BITS - start) {
            return Reason.DEPTH;
        }
        if (length < BITMAP_AT + (depth + 7) / 8) {
            return Reason.LENGTH;
        }
        return validateSiblings(from, offset, length, end, depth);
    }

    private static @Nullable Reason validateSiblings(byte[] from, int offset, int length, int end, int depth) {
        int bitmap = offset + BITMAP_AT;
        int siblings = 0;
        for (int i = 0; i < (depth + 7) / 8; i++) {
            siblings += Integer.bitCount(from[bitmap + i] & 0xff);
        }
        boolean unused = (depth & 7) != 0 && (from[bitmap + depth / 8] & (0xff >>> (depth & 7))) != 0;
        if (unused || (depth > 0 && !hasSibling(from, offset, depth - 1))) {
            return Reason.BITMAP;
        }
        if (length != length(end, depth, siblings)) {
            return Reason.LENGTH;
        }
        int first = bitmap + (depth + 7) / 8;
        for (int i = 0; i < siblings; i++) {
            if (Hash.ZERO.matches(from, first + i * Hash.BYTES)) {
                return Reason.SIBLING;
            }
        }
        return null;
    }

    /**
     * Verifies this proof against a trusted root. Costs one hash per step plus two, or none if the proof cannot apply
     * to this key.
     *
     * @param root {@link Hasher#root} of a trie and its watermark, or {@link Hasher#swarmRoot} if the proof is
     *     {@link #inSwarm}
     */
    public Verdict verify(Hash root, Hash key, Hasher hasher) {
        int start = start(bytes[0]);
        int end = bytes[0] - start * IN_SWARM;
        if (inSwarm() && key.bit(0)) {
            return new Verdict.Invalid();
        }
        int depth = depth(bytes, 0);
        int next = bytes.length;
        Hash hash = Hash.ZERO;
        Hash content = Hash.ZERO;
        if (end == OTHER) {
            Hash other = Hash.read(bytes, next -= Hash.BYTES);
            content = Hash.read(bytes, next -= Hash.BYTES);
            if (other.equals(key) || other.sharedBits(key) < start + depth) {
                return new Verdict.Invalid();
            }
            hash = hasher.leaf(other, content);
        } else if (end == OWN) {
            content = Hash.read(bytes, next -= Hash.BYTES);
            hash = hasher.leaf(key, content);
        }
        for (int step = depth - 1; step >= 0; step--) {
            Hash sibling = hasSibling(bytes, 0, step) ? Hash.read(bytes, next -= Hash.BYTES) : Hash.ZERO;
            hash = key.bit(start + step) ? hasher.node(sibling, hash) : hasher.node(hash, sibling);
        }
        Hash computed = inSwarm() ? hasher.swarmRoot(hash) : hasher.root(hash, watermark());
        if (!computed.equals(root)) {
            return new Verdict.Invalid();
        }
        return end == OWN ? new Verdict.Present(content) : new Verdict.Absent();
    }

    /** Returns whether the proof is against the swarm root, which all groups share, rather than a state's root. */
    public boolean inSwarm() {
        return start(bytes[0]) > 0;
    }

    /** Returns the state's watermark, or 0 if the proof is {@link #inSwarm}. Trust it only after verification. */
    public long watermark() {
        return (long) LONG.get(bytes, 1);
    }

    /** Returns at most {@link #BYTES_MAX} bytes. */
    public byte[] encode() {
        return bytes.clone();
    }

    /** Returns whether the encodings are equal. */
    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Proof other && Arrays.equals(bytes, other.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    private static int length(int end, int depth, int siblings) {
        return BITMAP_AT + (depth + 7) / 8 + siblings * Hash.BYTES + end(end) * Hash.BYTES;
    }

    private static int end(int end) {
        return switch (end) {
            case EMPTY -> 0;
            case OTHER -> 2;
            default -> 1;
        };
    }

    /** Returns the trie depth at which the path starts. */
    private static int start(byte end) {
        return end >= IN_SWARM ? 1 : 0;
    }

    private static int depth(byte[] bytes, int offset) {
        return ((bytes[offset + DEPTH_AT] & 0xff) << 8) | (bytes[offset + DEPTH_AT + 1] & 0xff);
    }

    private static boolean hasSibling(byte[] bytes, int offset, int step) {
        return (bytes[offset + BITMAP_AT + (step >>> 3)] & (0x80 >>> (step & 7))) != 0;
    }
}
