package io.murmur.protocol.agent;

import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.expiry.ExpiryWrite;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.flow.Lane;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Verdict;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes batches of entries atomically, and maintains expiry records. An expiring entry takes two entries of capacity.
 */
final class BatchWriter {
    private final AgentContext local;
    private final EntryWriter writes;
    private final ExpiryRecordBuilder records;

    BatchWriter(AgentContext local, EntryWriter writes, ExpiryRecordBuilder records) {
        this.local = local;
        this.writes = writes;
        this.records = records;
    }

    /** @param drafts no two may have the same key and scope */
    BatchOutcome write(List<EntryDraft> drafts) {
        int lane =
                Lane.of(drafts.isEmpty() ? new byte[0] : drafts.getFirst().key().toArray(), drafts.size());
        for (int i = 0; i < drafts.size(); i++) {
            WriteRejection rejection = writes.rejection(drafts.get(i), lane);
            if (rejection != null) {
                return rejected(rejection, i);
            }
        }
        List<Entry> written = new ArrayList<>(drafts.size());
        List<Entry> all = new ArrayList<>(drafts.size());
        for (EntryDraft draft : drafts) {
            Entry unsealed = records.unsealed(draft);
            if (!unsealed.isAuthorised()) {
                return rejected(WriteRejection.KEY_OWNER, written.size());
            }
            if (draft.lifetime().expires()) {
                // the record goes first, so that no agent sees the entry as permanent
                all.add(records.expiryRecord(unsealed, draft.lifetime()));
            }
            Entry entry = records.sealed(unsealed); // entries that are sealed in the order of sending form a run
            all.add(entry);
            written.add(entry);
        }
        if (!writes.fit(of(all, false)) || !writes.fit(of(all, true))) {
            return rejected(WriteRejection.FULL, 0);
        }
        writes.onAdmitted(lane, drafts.size());
        all.forEach(entry -> writes.apply(entry));
        return new BatchOutcome.Written(List.copyOf(written));
    }

    /**
     * Returns, by trie position, the lifetimes of this agent's expiring entries whose versions are too far in the
     * future. Correcting such a version invalidates the entry's expiry record.
     */
    Map<Hash, Lifetime> lifetimesAhead() {
        Map<Hash, Lifetime> ahead = new LinkedHashMap<>();
        ExpiryIndex expiries = writes.expiries();
        local.state().trie().forEach(entry -> {
            boolean expiring = expiries.expiryMillis(entry) > 0 || expiries.expiresWithOwner(entry);
            if (expiring && entry.owner() == local.id() && !local.clock().accepts(entry.version(), local.wallNanos())) {
                long ttlMillis = expiries.expiryMillis(entry) == 0
                        ? 0
                        : Math.clamp(
                                expiries.expiryMillis(entry) - Version.millis(entry.version()),
                                Lifetime.MILLIS_MIN,
                                Lifetime.MILLIS_MAX);
                ahead.put(
                        entry.key(),
                        new Lifetime(ttlMillis, expiries.expiresWithOwner(entry), expiries.endsWithApplication(entry)));
            }
        });
        return ahead;
    }

    /** Writes new expiry records for entries whose versions were corrected. */
    void rewriteRecords(Map<Hash, Lifetime> lifetimes) {
        lifetimes.forEach((position, lifetime) -> {
            Entry entry = local.state().get(position);
            if (entry != null && entry.owner() == local.id() && !entry.isTombstone()) {
                applyIfFits(records.expiryRecord(entry, lifetime));
            }
        });
    }

    /** Makes a write for expiring keys. Does nothing if the state is full; the write is then requested again. */
    void write(ExpiryWrite request) {
        switch (request) {
            case ExpiryWrite.RecordUpdate update -> updateRecord(update);
            case ExpiryWrite.Rewrite(Entry entry, Entry tombstone) -> {
                Entry copy = records.copyAbove(entry, tombstone.version());
                if (local.state().judge(copy) == Verdict.FRESH) { // like a renewal, it may exceed the capacity
                    writes.apply(records.expiryRecord(copy, ephemeral(entry)));
                    writes.apply(copy);
                }
            }
            case ExpiryWrite.Reserved(Bytes name, Bytes value, Lifetime lifetime) -> {
                EntryDraft.Content content = value == null ? new EntryDraft.Deletion() : new EntryDraft.Value(value);
                BatchOutcome _ = write(List.of(new EntryDraft(records.ownKey(name), content, Scope.SWARM, lifetime)));
            }
        }
    }

    private Lifetime ephemeral(Entry entry) {
        return new Lifetime(0, true, writes.expiries().endsWithApplication(entry));
    }

    private void updateRecord(ExpiryWrite.RecordUpdate update) {
        Entry about = update.entry();
        Entry written = about == null
                ? records.tombstone(update.expiryRecord())
                : records.expiryRecord(about, ephemeral(about));
        applyIfFits(written);
    }

    private void applyIfFits(Entry written) {
        if (local.state().judge(written) == Verdict.FRESH) {
            writes.apply(written);
        }
    }

    private static List<Entry> of(List<Entry> all, boolean home) {
        return all.stream()
                .filter(entry -> (entry.scope() == Scope.AGENT) == home)
                .toList();
    }

    private BatchOutcome rejected(WriteRejection reason, int draft) {
        writes.rejected(reason);
        return new BatchOutcome.Rejected(reason, draft);
    }
}
