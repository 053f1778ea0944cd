package io.murmur.protocol.agent;

import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.expiry.ExpiryRecord.Fields;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.gossip.PublicKeyContent;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Signer;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import java.util.List;

/**
 * Builds expiring entries and their expiry records.
 *
 * <p>The tombstone of an expiring entry reuses the entry's version and wins on content hash alone, so it can never
 * supersede a newer write.
 */
final class ExpiryRecordBuilder {
    /** The versions between an ephemeral entry and its record. Its rewrites use them, and later writes exceed them. */
    private static final int SPARE_VERSIONS = 32;

    private static final long KEPT_MILLIS_MIN = 60_000;

    private final AgentContext local;
    private final Signer signer;
    private final long retentionMillis;

    ExpiryRecordBuilder(AgentContext local, Signer signer, long retentionNanos) {
        this.local = local;
        this.signer = signer;
        this.retentionMillis = retentionNanos / 1_000_000;
    }

    /** Returns the entry for a draft. One that expires gets a version at which its tombstone supersedes it. */
    Entry unsealed(EntryDraft draft) {
        while (true) { // succeeds for half of all versions
            Entry entry = draft.at(origin(draft.scope()), local.tools().hasher());
            if (!draft.lifetime().expires() || losesToTombstone(entry)) {
                return entry;
            }
        }
    }

    Entry sealed(Entry unsealed) {
        return signer.sealed(unsealed);
    }

    /** Returns a sealed copy just above a version. A fresh one would supersede the writes that are yet to arrive. */
    Entry copyAbove(Entry entry, long version) {
        Entry copy = VersionRepair.copy(local, entry, version + 1);
        return losesToTombstone(copy) ? signer.sealed(copy) : copyAbove(entry, version + 1);
    }

    private boolean losesToTombstone(Entry entry) {
        Origin origin = new Origin(entry.version(), entry.owner(), entry.scope());
        return Entry.tombstone(origin, entry.keyBytes(), local.tools().hasher()).supersedes(entry);
    }

    /** Returns the expiry record for an entry that is being written now. */
    Entry expiryRecord(Entry entry, Lifetime lifetime) {
        boolean loses = losesToTombstone(entry); // a version that 0.7 or a clock's correction chose may not
        if (lifetime.millis() > 0) {
            long expiry = local.wallMillis() + lifetime.millis();
            return expiryRecord(
                    entry, Fields.of(entry, lifetime, expiry, loses ? 0 : Version.of(expiry, 0), false), loses);
        }
        local.clock().observe(entry.version() + SPARE_VERSIONS, local.wallNanos());
        long deletion = Version.of(local.wallMillis() + keptMillis(entry), 0);
        return expiryRecord(entry, Fields.of(entry, lifetime, 0, deletion, loses), loses);
    }

    /** Returns how long an entry stays if its owner dies now. It grows with the entry's age, so renewals become rare. */
    private long keptMillis(Entry entry) {
        long ageMillis = local.wallMillis() - Version.millis(entry.version());
        long wanted = local.isEphemeral() ? Math.max(KEPT_MILLIS_MIN, ageMillis / 2) : Long.MAX_VALUE;
        return Math.min(wanted, retentionMillis / 2);
    }

    /** Returns the tombstone for an obsolete expiry record. */
    Entry tombstone(Entry expiryRecord) {
        return signer.sealed(Entry.tombstone(
                origin(expiryRecord.scope()),
                expiryRecord.keyBytes(),
                local.tools().hasher()));
    }

    private Entry expiryRecord(Entry entry, Fields fields, boolean reusesVersion) {
        Hasher hasher = local.tools().hasher();
        byte[] key = ExpiryRecord.key(PublicKeyContent.writer(local), entry.key());
        byte[] keySeal = sealOfTombstone(
                entry.keyBytes(), reusesVersion ? 0 : fields.deletion(), entry.version(), entry.scope());
        while (true) {
            Origin origin = origin(entry.scope());
            byte[] recordSeal = sealOfTombstone(key, fields.deletion(), origin.version(), entry.scope());
            Entry expiryRecord = ExpiryRecord.write(origin, key, fields, keySeal, recordSeal, hasher);
            if (expiryRecord != null) {
                return signer.sealed(expiryRecord);
            }
        }
    }

    private byte[] sealOfTombstone(byte[] key, long deletion, long fallback, Scope scope) {
        Origin origin = new Origin(deletion == 0 ? fallback : deletion, local.id(), scope);
        return signer.seal(Entry.tombstone(origin, key, local.tools().hasher()).contentHash());
    }

    private Origin origin(Scope scope) {
        return new Origin(local.clock().tick(local.wallNanos()), local.id(), scope);
    }

    /** Returns this agent's owned key for a name. */
    Bytes ownKey(Bytes name) {
        return Bytes.of(OwnedName.of(List.of(PublicKeyContent.writer(local)), name.toArray())
                .key());
    }
}
