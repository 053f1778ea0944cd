package io.murmur.protocol.expiry;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Reserve;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Codec for expiry records: entries that specify when one version of another key expires. The record's key is owned by
 * the writer of that version. Its value includes two pre-signed seals, with which any agent can delete both the key and
 * the record on the owner's behalf. All agents thus produce identical tombstones, even if the owner is gone.
 *
 * <pre>
 *  0  format      1 byte   1
 *  1  flags       1 byte   1: the key expires with its owner; 2: its owner deletes it when an application ends;
 *                          4: it governs the swarm; 8: the key's tombstone reuses its version, whatever the deletion
 *  2  version     8 bytes  of the expiring entry
 * 10  expiry      8 bytes  Unix milliseconds; 0 if there is no TTL
 * 18  deletion    8 bytes  the version of both tombstones; 0 if each reuses the version of the entry it deletes
 * 26  salt        1 byte   arbitrary
 * 27  seals       two, each prefixed with a 1-byte length: for the key's tombstone, then for the record's
 * </pre>
 */
public final class ExpiryRecord {
    /** The name prefix of expiry records. The trie position of the expiring key follows. */
    private static final byte[] NAME = (OwnedName.RESERVED + "ends/").getBytes(StandardCharsets.US_ASCII);

    /** The length of a record's key, in bytes. */
    public static final int KEY_BYTES = OwnedKey.PREFIX_BYTES + NAME.length + Hash.BYTES;

    private static final int POSITION_AT = KEY_BYTES - Hash.BYTES;
    private static final byte FORMAT = 1;
    private static final byte WITH_OWNER = 1;
    private static final byte WITH_APPLICATION = 2;
    static final byte ERASABLE = 8;
    private static final int SALT_AT = 26;
    private static final int HEADER_BYTES = 27;
    private static final int SALTS = 256;

    private ExpiryRecord() {}

    /** The fields of a record, without its seals. */
    public record Fields(long version, int flags, long expiryMillis, long deletion) {
        /** Returns the fields for an entry. */
        public static Fields of(Entry entry, Lifetime lifetime, long expiryMillis, long deletion, boolean erasable) {
            int flags = (lifetime.withOwner() ? WITH_OWNER : 0)
                    | (lifetime.withApplication() ? WITH_APPLICATION : 0)
                    | (erasable ? ERASABLE : 0)
                    | (Reserve.covers(entry) ? Reserve.EXPIRY_FLAG : 0);
            return new Fields(entry.version(), flags, expiryMillis, deletion);
        }

        boolean withOwner() {
            return (flags & WITH_OWNER) != 0;
        }

        boolean withApplication() {
            return (flags & WITH_APPLICATION) != 0;
        }
    }

    /** Returns the key of an owner's record for the entry at a trie position. */
    public static byte[] key(Writer owner, Hash position) {
        byte[] name = Arrays.copyOf(NAME, NAME.length + Hash.BYTES);
        position.write(name, NAME.length);
        return OwnedName.of(List.of(owner), name).key();
    }

    /** Returns whether an entry has the key of an expiry record. */
    public static boolean is(Entry entry) {
        return entry.keyLength() == KEY_BYTES && isKey(entry.keyBytes());
    }

    private static boolean isKey(byte[] key) {
        return OwnedKey.isOwned(key) && Arrays.equals(key, OwnedKey.PREFIX_BYTES, POSITION_AT, NAME, 0, NAME.length);
    }

    /** Returns whether an entry is the record of a key that has expired, or that its owner renews. */
    public static boolean isSpent(Entry entry, long nowMillis) {
        KeyExpiry expiry = read(entry);
        return expiry != null && (expiry.withOwner() || expiry.expiryMillis() <= nowMillis);
    }

    /** Returns whether a record says that an entry's TTL has run out. */
    public static boolean ends(Entry record, Entry entry, long nowMillis) {
        KeyExpiry expiry = read(record);
        return expiry != null
                && record.owner() == entry.owner()
                && record.version() >= entry.version()
                && position(record).equals(entry.key())
                && expiry.expiryMillis() <= nowMillis;
    }

    /** Returns the trie position that a record refers to. */
    public static Hash position(Entry entry) {
        return Hash.read(entry.keyBytes(), POSITION_AT);
    }

    /** Decodes a record. Returns null if it is invalid, or if the entry is not an expiry record. */
    static @Nullable KeyExpiry read(Entry entry) {
        if (!is(entry) || entry.kind() != Kind.INLINE || entry.scope() == Scope.AGENT) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(entry.value());
        if (in.remaining() < HEADER_BYTES || in.get() != FORMAT) {
            return null;
        }
        byte flags = in.get();
        Fields fields = new Fields(in.getLong(), flags, in.getLong(), in.getLong());
        return isValid(fields) && seals(entry) != null ? new KeyExpiry(entry, position(entry), fields) : null;
    }

    /** The seals of two tombstones: one for the expiring key, one for the record itself. */
    record Seals(Bytes ofKey, Bytes ofRecord) {}

    /** Returns a record's seals, or null unless its value ends with exactly two. */
    static @Nullable Seals seals(Entry entry) {
        ByteBuffer in = ByteBuffer.wrap(entry.value()).position(HEADER_BYTES);
        Bytes ofKey = seal(in);
        Bytes ofRecord = seal(in);
        return ofKey == null || ofRecord == null || in.hasRemaining() ? null : new Seals(ofKey, ofRecord);
    }

    /** A deletion must not be versioned after the expiry time, or it would supersede writes made after that. */
    private static boolean isValid(Fields fields) {
        boolean timed = fields.expiryMillis > 0 && fields.expiryMillis <= Version.MILLIS_MAX;
        boolean after = timed && fields.deletion == Version.of(fields.expiryMillis, 0);
        return timed
                ? fields.deletion == 0 || after
                : fields.expiryMillis == 0 && fields.withOwner() && fields.deletion > fields.version;
    }

    private static @Nullable Bytes seal(ByteBuffer in) {
        int length = in.hasRemaining() ? in.get() & 0xFF : Integer.MAX_VALUE;
        if (length > in.remaining()) {
            return null;
        }
        byte[] seal = new byte[length];
        in.get(seal);
        return Bytes.of(seal);
    }

    /**
     * Builds an unsealed record. If its tombstone reuses its version, searches for a salt with which the tombstone
     * wins. Returns null if there is none; the caller retries with the next version.
     */
    public static @Nullable Entry write(
            Origin origin, byte[] key, Fields fields, byte[] ofKey, byte[] ofRecord, Hasher hasher) {
        byte[] value = value(fields, ofKey, ofRecord);
        Entry deletion = Entry.tombstone(origin, key, hasher);
        for (int salt = 0; salt < SALTS; salt++) {
            value[SALT_AT] = (byte) salt;
            Entry entry = Entry.put(origin, key, value, hasher);
            if (fields.deletion != 0 || deletion.supersedes(entry)) {
                return entry;
            }
        }
        return null;
    }

    private static byte[] value(Fields fields, byte[] ofKey, byte[] ofRecord) {
        return ByteBuffer.allocate(HEADER_BYTES + 2 + ofKey.length + ofRecord.length)
                .put(FORMAT)
                .put((byte) fields.flags)
                .putLong(fields.version)
                .putLong(fields.expiryMillis)
                .putLong(fields.deletion)
                .put((byte) 0)
                .put((byte) ofKey.length)
                .put(ofKey)
                .put((byte) ofRecord.length)
                .put(ofRecord)
                .array();
    }
}
