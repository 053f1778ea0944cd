package io.murmur.protocol.expiry;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;

/** A write that expiring keys require of this agent. If it is skipped or rejected, it is requested again. */
public sealed interface ExpiryWrite {
    /**
     * A change to one of this agent's expiry records, which no other agent can write.
     *
     * @param expiryRecord the current record
     * @param entry the entry that needs a new record, or null to delete the record
     */
    record RecordUpdate(Entry expiryRecord, @Nullable Entry entry) implements ExpiryWrite {}

    /** A new version of an entry that expires only with this agent, just above a tombstone that others have applied. */
    record Rewrite(Entry entry, Entry tombstone) implements ExpiryWrite {}

    /**
     * A swarm-scoped entry under a reserved name that this agent owns.
     *
     * @param value null to delete the entry
     */
    record Reserved(Bytes name, @Nullable Bytes value, Lifetime lifetime) implements ExpiryWrite {}
}
