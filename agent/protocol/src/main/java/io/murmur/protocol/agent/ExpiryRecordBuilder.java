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
 * <p>The tombstone of an entry with a TTL reuses the entry's version and wins on content hash alone, so it can never
 * supersede a newer write. The format requires a later version for an entry without a TTL. Only agents of 0.6 apply such
 * tombstones.
 */
final class ExpiryRecordBuilder {
    private final AgentContext local;
    private final Signer signer;
    private final long retentionMillis;

    ExpiryRecordBuilder(AgentContext local, Signer signer, long retentionNanos) {
        this.local = local;
        this.signer = signer;
        this.retentionMillis = retentionNanos / 1_000_000;
    }

    /**
     * Returns the sealed entry for a draft. One with a TTL gets a version at which its tombstone supersedes it.
     */
    Entry entry(EntryDraft draft) {
        Hasher hasher = local.tools().hasher();
        byte[] key = draft.key().toArray();
        while (true) { // succeeds for half of all versions
            Origin origin = origin(draft.scope());
            Entry entry = draft.at(origin, hasher);
            if (draft.lifetime().millis() == 0
                    || Entry.tombstone(origin, key, hasher).supersedes(entry)) {
                return signer.sealed(entry);
            }
        }
    }

    /** Returns the expiry record for an entry that is being written now. */
    Entry expiryRecord(Entry entry, Lifetime lifetime) {
        long expiry = lifetime.millis() == 0 ? 0 : local.wallMillis() + lifetime.millis();
        boolean reusesVersion = lifetime.millis() > 0
                && Entry.tombstone(
                                new Origin(entry.version(), entry.owner(), entry.scope()),
                                entry.keyBytes(),
                                local.tools().hasher())
                        .supersedes(entry);
        long deletion =
                reusesVersion ? 0 : Version.of(expiry == 0 ? local.wallMillis() + retentionMillis / 2 : expiry, 0);
        return expiryRecord(entry, Fields.of(entry, lifetime, expiry, deletion));
    }

    /** Returns the tombstone for an obsolete expiry record. */
    Entry tombstone(Entry expiryRecord) {
        return signer.sealed(Entry.tombstone(
                origin(expiryRecord.scope()),
                expiryRecord.keyBytes(),
                local.tools().hasher()));
    }

    private Entry expiryRecord(Entry entry, Fields fields) {
        Hasher hasher = local.tools().hasher();
        byte[] key = ExpiryRecord.key(PublicKeyContent.writer(local), entry.key());
        byte[] keySeal = sealOfTombstone(entry.keyBytes(), fields.deletion(), entry.version(), entry.scope());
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
