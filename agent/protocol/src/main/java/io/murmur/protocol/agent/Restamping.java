package io.murmur.protocol.agent;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Signer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Corrects versions that a clock gave while it was ahead. No agent with a right clock has taken such entries yet.
 * Without a correction they would win over all later writes until their time comes.
 *
 * <p>Only versions that no agent believes are corrected. Those that are less far ahead may have spread already, and are
 * past in a moment.
 */
final class Restamping {
    private final AgentContext local;
    private final Signer signer;
    private final long aheadMillis;
    private final long nowMillis;
    private final List<Entry> dropped = new ArrayList<>();

    /**
     * @param aheadMillis how far ahead the clock was when it gave these versions, or 0 if that is not known, as after a
     *     restart; then the last of them counts as written now
     */
    Restamping(AgentContext local, Signer signer, long aheadMillis) {
        this.local = local;
        this.signer = signer;
        this.nowMillis = local.nowMillis();
        this.aheadMillis =
                aheadMillis > 0 ? aheadMillis : Version.millis(local.clock().last()) - nowMillis;
    }

    /**
     * Returns the state with correct versions. Entries of other live members are left out, since those correct them
     * themselves. So are entries under keys that this agent may not write.
     */
    State of(State state) {
        List<Entry> ahead = new ArrayList<>();
        state.trie().forEach(entry -> {
            if (!local.clock().believes(entry.version(), local.wallNanos())) {
                ahead.add(entry);
            }
        });
        if (ahead.isEmpty()) {
            return state;
        }
        List<Hash> keys = ahead.stream().map(Entry::key).toList();
        ahead.sort(Comparator.comparingLong(Entry::version));
        List<Entry> again = new ArrayList<>();
        long last = state.watermark();
        for (Entry entry : ahead) {
            Entry own = copy(entry, Math.max(last + 1, corrected(entry)));
            if (!own.isByOwnerOfKey() || (entry.owner() != local.id() && lives(local, entry.owner()))) {
                dropped.add(entry);
            } else {
                last = own.version();
                again.add(signer.sealed(own));
            }
        }
        return state.without(keys).apply(again);
    }

    /** Returns the entries that {@link #of} left out. */
    List<Entry> dropped() {
        return dropped;
    }

    /** Returns an entry in this agent's name, with a correct version and without a seal. */
    Entry copy(Entry entry) {
        return copy(entry, corrected(entry));
    }

    private long corrected(Entry entry) {
        return Version.of(Math.clamp(Version.millis(entry.version()) - aheadMillis, 0, nowMillis), 0);
    }

    static boolean lives(AgentContext local, long owner) {
        Member member = local.roster().find(owner);
        return member != null && member.status().live();
    }

    private Entry copy(Entry entry, long version) {
        Hasher hasher = local.tools().hasher();
        Origin origin = new Origin(version, local.id(), entry.scope());
        return switch (entry.kind()) {
            case INLINE -> Entry.put(origin, entry.keyBytes(), entry.value(), hasher);
            case REFERENCE ->
                Entry.reference(origin, entry.keyBytes(), entry.reference(), entry.referenceBytes(), hasher);
            case TOMBSTONE -> Entry.tombstone(origin, entry.keyBytes(), hasher);
        };
    }

    /** Returns the last version in a state. */
    static long last(State state) {
        long[] last = {state.watermark()};
        state.trie().forEach(entry -> last[0] = Math.max(last[0], entry.version()));
        return last[0];
    }
}
