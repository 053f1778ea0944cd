package io.murmur.protocol.state;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Trie;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A key with its scope, value, owner and version: the unit of writing, signing, replication and proof.
 *
 * <p>An entry is stored in its wire encoding ({@link EntryLayout}) with three precomputed hashes: its trie position
 * ({@link #key}), its content ({@link #contentHash}), and the two combined ({@link #hash}). Forwarding it is an array
 * copy, and recognising a duplicate is an array comparison.
 *
 * <p>The seal is the owner's signature of the content hash. It is opaque here and excluded from all hashes, so two
 * valid signatures of the same content are the same entry.
 */
public final class Entry implements Trie.Leaf {

    /** The maximum length of a seal, in bytes. */
    public static final int SEAL_BYTES_MAX = EntryLayout.SEAL_BYTES_MAX;

    /** The maximum encoded length, in bytes. */
    public static final int BYTES_MAX =
            EntryLayout.HEADER_BYTES + Limits.KEY_BYTES_CEILING + Limits.VALUE_BYTES_CEILING + SEAL_BYTES_MAX;

    private final byte[] bytes;
    private final long version;
    private final Hash key;
    private final Hash contentHash;
    private final Hash hash;
    /** Null unless the seal is deferred. */
    private final @Nullable DeferredSeal deferred;

    private Entry(byte[] bytes, Hash key, Hash contentHash, Hash hash, @Nullable DeferredSeal deferred) {
        this.bytes = bytes;
        this.deferred = deferred;
        this.version = EntryLayout.version(bytes, 0);
        this.key = key;
        this.contentHash = contentHash;
        this.hash = hash;
    }

    /** The result of decoding. */
    public sealed interface Decoding {
        /** The bytes are well formed. The seal has not been verified. */
        record Decoded(Entry entry) implements Decoding {}

        /** The bytes are not a valid encoding. */
        record Malformed(EntryError error) implements Decoding {}
    }

    /**
     * Creates an unsealed entry with an inline value.
     *
     * @param key 1 to 512 bytes
     * @param value 0 to 16,384 bytes
     * @throws IllegalArgumentException if a length is out of range
     */
    public static Entry put(Origin origin, byte[] key, byte[] value, Hasher hasher) {
        return of(EntryLayout.inline(origin, key, value), hasher);
    }

    /**
     * Creates an unsealed entry that refers to a large value.
     *
     * @param key 1 to 512 bytes
     * @param content {@link Hasher#value} of the value
     * @param contentBytes the length of the value in bytes; at least 1
     * @throws IllegalArgumentException if a length is out of range
     */
    public static Entry reference(Origin origin, byte[] key, Hash content, long contentBytes, Hasher hasher) {
        return of(EntryLayout.reference(origin, key, content, contentBytes), hasher);
    }

    /**
     * Creates an unsealed tombstone.
     *
     * @param key 1 to 512 bytes
     * @throws IllegalArgumentException if its length is out of range
     */
    public static Entry tombstone(Origin origin, byte[] key, Hasher hasher) {
        return of(EntryLayout.tombstone(origin, key), hasher);
    }

    private static Entry of(byte[] bytes, Hasher hasher) {
        Hash key = EntryLayout.scope(bytes, 0)
                .position(bytes, EntryLayout.HEADER_BYTES, EntryLayout.keyLength(bytes, 0), hasher);
        int contentLength = bytes.length - EntryLayout.CONTENT_AT - EntryLayout.sealLength(bytes, 0);
        Hash contentHash = hasher.hash(Domain.ENTRY, bytes, EntryLayout.CONTENT_AT, contentLength);
        return new Entry(bytes, key, contentHash, hasher.leaf(key, contentHash), null);
    }

    /**
     * Returns this entry with the owner's signature of {@link #contentHash}, replacing any existing seal.
     *
     * @param seal 0 to {@value #SEAL_BYTES_MAX} bytes
     * @throws IllegalArgumentException if it is longer
     */
    public Entry sealed(byte[] seal) {
        if (seal.length > SEAL_BYTES_MAX) {
            throw new IllegalArgumentException("seal is too long: " + seal.length + " bytes");
        }
        int unsealed = bytes.length - EntryLayout.sealLength(bytes, 0);
        byte[] sealed = Arrays.copyOf(bytes, unsealed + seal.length);
        sealed[0] = (byte) seal.length;
        System.arraycopy(seal, 0, sealed, unsealed, seal.length);
        return new Entry(sealed, key, contentHash, hash, null);
    }

    /** Returns this unsealed entry with a seal that is computed when the entry is first encoded. */
    public Entry sealedLater(DeferredSeal seal) {
        return new Entry(bytes, key, contentHash, hash, seal);
    }

    /**
     * Decodes exactly what {@link #encode} writes. Never throws on malformed input, and allocates at most
     * {@code length} bytes and three hashes.
     *
     * @throws IndexOutOfBoundsException if the range is outside the array
     */
    public static Decoding decode(byte[] from, int offset, int length, Hasher hasher, Limits limits) {
        Objects.checkFromIndexSize(offset, length, from.length);
        EntryError error = EntryLayout.validate(from, offset, length, limits);
        return error == null
                ? new Decoding.Decoded(of(Arrays.copyOfRange(from, offset, offset + length), hasher))
                : new Decoding.Malformed(error);
    }

    /**
     * Returns the length in bytes of the entry at {@code offset}, or -1 if it extends beyond {@code available} bytes.
     * Validates nothing else.
     *
     * @throws IndexOutOfBoundsException if the range is outside the array
     */
    public static int peekLength(byte[] from, int offset, int available) {
        Objects.checkFromIndexSize(offset, available, from.length);
        if (available < EntryLayout.HEADER_BYTES) {
            return -1;
        }
        int length = EntryLayout.length(from, offset);
        return length <= available ? length : -1;
    }

    /** Returns the version of the encoded entry at {@code offset}, which must have passed {@link #peekLength}. */
    public static long peekVersion(byte[] from, int offset) {
        return EntryLayout.version(from, offset);
    }

    /** Returns the owner of the encoded entry at {@code offset}, which must have passed {@link #peekLength}. */
    public static long peekOwner(byte[] from, int offset) {
        return EntryLayout.owner(from, offset);
    }

    /** Returns whether these bytes encode this entry, including its seal. Recognises a duplicate without hashing. */
    public boolean encodedAs(byte[] from, int offset, int length) {
        return deferred == null && Arrays.equals(bytes, 0, bytes.length, from, offset, offset + length);
    }

    /** Returns the encoded length in bytes, at most {@link #BYTES_MAX}. Forces a deferred seal. */
    public int encodedLength() {
        return bytes.length + (deferred == null ? 0 : deferred.bytes().length);
    }

    /** Returns the size charged against the state's limits: the encoded length, with a deferred seal at its maximum. */
    public int accountedLength() {
        return bytes.length + (deferred == null ? 0 : SEAL_BYTES_MAX);
    }

    /** Returns the encoded length without any deferred seal, and so without forcing it. */
    public int knownLength() {
        return bytes.length;
    }

    /**
     * Writes {@link #encodedLength} bytes.
     *
     * @throws IndexOutOfBoundsException if the array is too short
     */
    public void encode(byte[] to, int offset) {
        System.arraycopy(bytes, 0, to, offset, bytes.length);
        if (deferred != null) {
            byte[] seal = deferred.bytes();
            to[offset] = (byte) seal.length;
            System.arraycopy(seal, 0, to, offset + bytes.length, seal.length);
        }
    }

    public byte[] encode() {
        byte[] encoded = new byte[encodedLength()];
        encode(encoded, 0);
        return encoded;
    }

    /** Returns the trie position, {@link Scope#position} of the key. Entries at the same position replace each other. */
    @Override
    public Hash key() {
        return key;
    }

    /** Returns the hash of everything except the seal. The owner signs it, and a proof attests it. */
    public Hash contentHash() {
        return contentHash;
    }

    @Override
    public Hash content() {
        return contentHash;
    }

    @Override
    public Hash hash() {
        return hash;
    }

    /** Returns the version, a positive timestamp from the owner's {@link HybridClock}. */
    public long version() {
        return version;
    }

    /** Returns the id of the agent that wrote it. */
    public long owner() {
        return EntryLayout.owner(bytes, 0);
    }

    /** Returns whether the owner may write this key. Some keys restrict their writers: see {@link OwnedName}. */
    public boolean isAuthorised() {
        return OwnedName.admits(bytes, EntryLayout.HEADER_BYTES, keyLength(), owner());
    }

    /** Returns whether this deletes an application's owned key, and is not from a writer. Only the authority may. */
    public boolean isForeignDeletion() {
        return isTombstone()
                && !isAuthorised()
                && !Objects.requireNonNull(OwnedName.read(keyBytes())).isReserved();
    }

    /** Returns whether the key restricts its writers. */
    public boolean isOwned() {
        return OwnedName.isOwned(bytes, EntryLayout.HEADER_BYTES, keyLength());
    }

    /** Returns the key of the entry that is encoded in a range, or null if the range cannot contain it. */
    public static byte @Nullable [] peekKey(byte[] from, int offset, int length) {
        int keyAt = offset + EntryLayout.HEADER_BYTES;
        return peekLength(from, offset, length) < 0
                ? null
                : Arrays.copyOfRange(from, keyAt, keyAt + EntryLayout.keyLength(from, offset));
    }

    /** Returns whether the key starts with a zero byte, as all keys with a meaning to the agents do. */
    public boolean isMarked() {
        return bytes[EntryLayout.HEADER_BYTES] == 0;
    }

    public Scope scope() {
        return EntryLayout.scope(bytes, 0);
    }

    public Kind kind() {
        return EntryLayout.kind(bytes, 0);
    }

    public boolean isTombstone() {
        return kind() == Kind.TOMBSTONE;
    }

    /** Returns the length of the key in bytes, 1 to 512. */
    public int keyLength() {
        return EntryLayout.keyLength(bytes, 0);
    }

    /** Returns a copy of the key. */
    public byte[] keyBytes() {
        return Arrays.copyOfRange(bytes, EntryLayout.HEADER_BYTES, valueAt());
    }

    /**
     * Returns the key in human-readable form: as text if it is printable UTF-8, otherwise {@code 0x} and hexadecimal.
     */
    public String keyText() {
        return KeyText.of(bytes, EntryLayout.HEADER_BYTES, keyLength());
    }

    /** Returns the length of the value field in bytes: 40 for a reference, 0 for a tombstone. */
    public int valueLength() {
        return EntryLayout.valueLength(bytes, 0);
    }

    /** Returns a copy of the inline value. It is empty unless this is {@link Kind#INLINE}. */
    public byte[] value() {
        return kind() == Kind.INLINE ? Arrays.copyOfRange(bytes, valueAt(), valueAt() + valueLength()) : new byte[0];
    }

    /**
     * Returns the hash of the large value.
     *
     * @throws IllegalStateException unless this is {@link Kind#REFERENCE}
     */
    public Hash reference() {
        requireReference();
        return Hash.read(bytes, valueAt());
    }

    /**
     * Returns the length of the large value, in bytes.
     *
     * @throws IllegalStateException unless this is {@link Kind#REFERENCE}
     */
    public long referenceBytes() {
        requireReference();
        return EntryLayout.readLong(bytes, valueAt() + Hash.BYTES);
    }

    /** Returns the length of the seal in bytes, 0 to {@value #SEAL_BYTES_MAX}. */
    public int sealLength() {
        return deferred == null ? EntryLayout.sealLength(bytes, 0) : deferred.bytes().length;
    }

    /** Returns whether the seal is computed on first use. */
    public boolean hasDeferredSeal() {
        return deferred != null;
    }

    /** Returns the encoded length without the seal. Does not force a deferred one. */
    public int unsealedLength() {
        return bytes.length - EntryLayout.sealLength(bytes, 0);
    }

    /** Writes the {@link #unsealedLength} bytes that encode this entry without a seal. */
    public void encodeUnsealed(byte[] to, int offset) {
        System.arraycopy(bytes, 0, to, offset, unsealedLength());
        to[offset] = 0;
    }

    /** Returns a copy of the seal. */
    public byte[] seal() {
        return deferred != null
                ? deferred.bytes().clone()
                : Arrays.copyOfRange(bytes, bytes.length - sealLength(), bytes.length);
    }

    /**
     * Returns whether this entry wins over another for the same key: by version, then owner, then content hash. The
     * order is total, so even if an owner signs two values with one version, all agents pick the same one.
     */
    public boolean supersedes(Entry other) {
        if (version != other.version) {
            return version > other.version;
        }
        int owners = Long.compareUnsigned(owner(), other.owner());
        return owners == 0 ? contentHash.compareTo(other.contentHash) > 0 : owners > 0;
    }

    /** Returns whether both entries have the same key and content. Seals are ignored. */
    @Override
    public boolean equals(@Nullable Object object) {
        return this == object || (object instanceof Entry other && hash.equals(other.hash));
    }

    @Override
    public int hashCode() {
        return hash.hashCode();
    }

    @Override
    public String toString() {
        return kind() + "[" + keyText() + " @" + Version.text(version) + " by " + Long.toHexString(owner()) + "]";
    }

    private int valueAt() {
        return EntryLayout.HEADER_BYTES + keyLength();
    }

    private void requireReference() {
        if (kind() != Kind.REFERENCE) {
            throw new IllegalStateException(kind() + " entry has no reference");
        }
    }

    /** Returns whether both are tombstones, or have the same value or reference. */
    public boolean hasSameContent(Entry other) {
        return kind() == other.kind()
                && switch (kind()) {
                    case INLINE -> Arrays.equals(value(), other.value());
                    case REFERENCE -> reference().equals(other.reference());
                    case TOMBSTONE -> true;
                };
    }
}
