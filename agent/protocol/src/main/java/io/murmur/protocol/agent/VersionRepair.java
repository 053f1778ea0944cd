package io.murmur.protocol.agent;

import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Signer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Corrects versions that were issued while the clock was ahead. No agent with a correct clock has accepted them yet.
 * Uncorrected, they would later supersede every write made in the meantime.
 *
 * <p>Only versions beyond the drift limit are corrected. The others may have spread already, and will soon be in the
 * past.
 */
final class VersionRepair {
    private final AgentContext local;
    private final Signer signer;
    private final ExpiryIndex expiries;
    private final long aheadMillis;
    private final long nowMillis;
    private final List<Entry> dropped = new ArrayList<>();

    /**
     * @param aheadMillis how far ahead the clock was, or 0 if unknown, as after a restart
     * @param ageMillis if that is unknown, the age that the highest version is given
     */
    VersionRepair(AgentContext local, Signer signer, ExpiryIndex expiries, long aheadMillis, long ageMillis) {
        this.local = local;
        this.signer = signer;
        this.expiries = expiries;
        this.nowMillis = local.wallMillis();
        this.aheadMillis =
                aheadMillis > 0 ? aheadMillis : Version.millis(local.clock().last()) - nowMillis + ageMillis;
    }

    /**
     * Returns the state with corrected versions. Drops the entries of other live members, which correct their own, the
     * expiring entries of others, and entries under keys that this agent may not write.
     */
    State of(State state) {
        List<Entry> ahead = new ArrayList<>();
        state.trie().forEach(entry -> {
            if (!local.clock().accepts(entry.version(), local.wallNanos())) {
                ahead.add(entry);
            }
        });
        if (ahead.isEmpty()) {
            return state;
        }
        List<Hash> keys = ahead.stream().map(Entry::key).toList();
        ahead.sort(Comparator.comparingLong(Entry::version));
        List<Entry> rewritten = new ArrayList<>();
        long last = state.watermark();
        for (Entry entry : ahead) {
            Entry own = copy(local, entry, Math.max(last + 1, corrected(entry)));
            if (!own.isAuthorised()
                    || (entry.owner() != local.id() && (local.roster().isLive(entry.owner()) || expires(entry)))) {
                dropped.add(entry);
            } else {
                last = own.version();
                rewritten.add(signer.sealed(own));
            }
        }
        return state.without(keys).apply(rewritten);
    }

    /** Returns whether only its owner may correct an entry, because a copy would never expire. */
    boolean expires(Entry entry) {
        return expiries.expiryMillis(entry) > 0 || expiries.expiresWithOwner(entry);
    }

    /** Returns the entries that {@link #of} dropped. */
    List<Entry> dropped() {
        return dropped;
    }

    /** Returns an unsealed copy with this agent as its owner and a corrected version. */
    Entry copy(Entry entry) {
        return copy(local, entry, corrected(entry));
    }

    /** Agents that have restarted use other amounts than those that kept running, which can reorder two writes. */
    private long corrected(Entry entry) {
        return Version.of(Math.clamp(Version.millis(entry.version()) - aheadMillis, 0, nowMillis), 0);
    }

    /** Returns an unsealed copy with this agent as its owner. */
    static Entry copy(AgentContext local, Entry entry, long version) {
        Hasher hasher = local.tools().hasher();
        Origin origin = new Origin(version, local.id(), entry.scope());
        return switch (entry.kind()) {
            case INLINE -> Entry.put(origin, entry.keyBytes(), entry.value(), hasher);
            case REFERENCE ->
                Entry.reference(origin, entry.keyBytes(), entry.reference(), entry.referenceBytes(), hasher);
            case TOMBSTONE -> Entry.tombstone(origin, entry.keyBytes(), hasher);
        };
    }
}
