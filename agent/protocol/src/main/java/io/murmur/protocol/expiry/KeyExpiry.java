package io.murmur.protocol.expiry;

import io.murmur.protocol.expiry.ExpiryRecord.Fields;
import io.murmur.protocol.expiry.ExpiryRecord.Seals;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The expiry of one version of a key, decoded from its {@link ExpiryRecord}, and whether it has occurred. Immutable. */
final class KeyExpiry implements Trie.Leaf {
    private final Entry recordEntry;
    private final Hash position;
    private final Fields fields;
    private final boolean expired;
    /**
     * The expiry of the version still stored, if this record arrived before its own entry; otherwise null. Without it
     * that version would become permanent. It is only in memory, and is lost at a restart.
     */
    private final @Nullable KeyExpiry earlier;

    private final Hash key;
    private final Hash hash;

    KeyExpiry(Entry recordEntry, Hash position, Fields fields) {
        this(recordEntry, position, fields, false, null);
    }

    private KeyExpiry(Entry recordEntry, Hash position, Fields fields, boolean expired, @Nullable KeyExpiry earlier) {
        this.recordEntry = recordEntry;
        this.position = position;
        this.fields = fields;
        this.expired = expired;
        this.earlier = earlier;
        this.key = key(position, recordEntry.owner());
        this.hash = Hash.of(
                recordEntry.hash().prefix(),
                recordEntry.version(),
                (expired ? 1 : 0) | (earlier != null && earlier.expired ? 2 : 0),
                earlier == null ? 0 : earlier.hash.prefix() ^ earlier.fields.version());
    }

    /** Returns the key in {@link ExpiryIndex}, which is unique per trie position and owner. */
    static Hash key(Hash position, long owner) {
        return position.mixed(owner);
    }

    KeyExpiry withExpired(boolean now) {
        return new KeyExpiry(recordEntry, position, fields, now, earlier);
    }

    /**
     * Returns this expiry as the successor of {@code known}.
     *
     * @param stored the entry stored at this position
     */
    KeyExpiry succeeding(KeyExpiry known, @Nullable Entry stored) {
        if (fields.version() == known.fields.version()) {
            return withExpired(known.expired).withEarlier(known.earlier);
        }
        KeyExpiry kept = stored == null || applyingTo(stored) != null ? null : known.applyingTo(stored);
        return withEarlier(kept == null ? null : kept.withEarlier(null));
    }

    KeyExpiry withEarlier(@Nullable KeyExpiry next) {
        return new KeyExpiry(recordEntry, position, fields, expired, next);
    }

    /** Returns whichever of this expiry and the earlier one applies to an entry, or null. */
    @Nullable
    KeyExpiry applyingTo(Entry entry) {
        if (entry.version() == fields.version() && entry.owner() == recordEntry.owner() && !entry.isTombstone()) {
            return this;
        }
        return earlier == null ? null : earlier.applyingTo(entry);
    }

    Entry recordEntry() {
        return recordEntry;
    }

    Hash position() {
        return position;
    }

    long owner() {
        return recordEntry.owner();
    }

    /** Returns whether this is the expiry of an older version of the key than another. */
    boolean precedes(KeyExpiry other) {
        return fields.version() < other.fields.version();
    }

    /** Returns whether an entry has replaced the expiring one. */
    boolean isReplacedBy(@Nullable Entry held) {
        return held != null && held.version() >= fields.version();
    }

    boolean withOwner() {
        return fields.withOwner();
    }

    boolean withApplication() {
        return fields.withApplication();
    }

    /** Returns the expiry time in Unix milliseconds, or 0 if there is no TTL. */
    long expiryMillis() {
        return fields.expiryMillis();
    }

    /** Returns whether there is a TTL, and it has run out. */
    boolean hasPassed(long nowMillis) {
        return expiryMillis() > 0 && expiryMillis() <= nowMillis;
    }

    boolean isExpired() {
        return expired;
    }

    /**
     * Returns whether the record's tombstone is never applied. Nor is the key's, unless it is erasable. Their later
     * version could supersede another write. The record that stays also hides the entry at an agent that returns with
     * it.
     */
    boolean deletesLate() {
        return fields.deletion() != 0;
    }

    /** Returns whether a key without a TTL has a tombstone with its own version, which supersedes no later write. */
    boolean isErasable() {
        return expiryMillis() == 0 && (fields.flags() & ExpiryRecord.ERASABLE) != 0;
    }

    /** Returns the earliest time at which the key may be deleted, before allowing for clock drift. */
    long deletableMillis() {
        return fields.expiryMillis() > 0 ? fields.expiryMillis() : Version.millis(fields.deletion());
    }

    /** Returns the tombstone of the expiring entry, with its owner's seal. */
    Entry tombstoneOf(Entry entry, Hasher hasher) {
        return tombstone(entry, seals().ofKey(), hasher);
    }

    /** Returns the tombstone of the expiry record. */
    Entry tombstoneOfRecord(Hasher hasher) {
        return tombstone(recordEntry, seals().ofRecord(), hasher);
    }

    /** Returns whether a tombstone of the key or of the record has the version of the pre-signed one. */
    boolean isPreSigned(Entry tombstone) {
        return tombstone.version() == deletion(tombstone);
    }

    private long deletion(Entry entry) {
        boolean ofKey = entry.key().equals(position);
        long reused = ofKey ? fields.version() : recordEntry.version();
        return deletesLate() && !(ofKey && isErasable()) ? fields.deletion() : reused;
    }

    private Seals seals() {
        return Objects.requireNonNull(ExpiryRecord.seals(recordEntry), "a decoded expiry record has two seals");
    }

    private Entry tombstone(Entry entry, Bytes seal, Hasher hasher) {
        Origin origin = new Origin(deletion(entry), entry.owner(), entry.scope());
        return Entry.tombstone(origin, entry.keyBytes(), hasher).sealed(seal.toArray());
    }

    @Override
    public Hash key() {
        return key;
    }

    @Override
    public Hash content() {
        return hash;
    }

    @Override
    public Hash hash() {
        return hash;
    }
}
