package io.murmur.protocol.agent;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Signer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Verdict;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Backup copies of the entries that {@link VersionRepair} dropped because their owners are live and should correct them.
 * An owner may have crashed undetected. Every other agent has dropped its entries too, so they would be lost without
 * these copies.
 *
 * <p>A copy is retained until the correction or a newer write arrives, or until the watermark passes it.
 */
final class AwaitedCorrections {
    private final AgentContext local;
    private final Signer signer;
    private final Map<Hash, Awaited> byKey = new LinkedHashMap<>();

    private record Awaited(long owner, Entry copy) {}

    AwaitedCorrections(AgentContext local, Signer signer) {
        this.local = local;
        this.signer = signer;
    }

    /** @param copy the dropped entry, unsealed, with this agent as its owner and a corrected version */
    void add(long owner, Entry copy) {
        byKey.put(copy.key(), new Awaited(owner, copy));
    }

    /** Writes the copies whose owners are no longer live, and discards those that are no longer needed. */
    void adoptAbandoned(EntryWriter writes) {
        Iterator<Awaited> all = byKey.values().iterator();
        while (all.hasNext()) {
            Awaited each = all.next();
            if (!isMissing(each.copy)) {
                all.remove();
            } else if (!local.roster().isLive(each.owner) && writes.mayWrite(each.copy)) {
                all.remove();
                Entry sealed = signer.sealed(each.copy);
                if (local.state().judge(sealed) == Verdict.FRESH
                        && local.clock().accepts(sealed.version(), local.wallNanos())) {
                    local.clock().witness(sealed.version(), local.wallNanos());
                    writes.apply(sealed);
                }
            }
        }
    }

    /** The owner's correction may have a slightly lower version than the copy, so contents are compared too. */
    private boolean isMissing(Entry copy) {
        Entry stored = local.state().get(copy.key());
        return local.state().judge(copy) == Verdict.FRESH && (stored == null || !hasSameContent(stored, copy));
    }

    private static boolean hasSameContent(Entry one, Entry other) {
        return one.kind() == other.kind()
                && switch (one.kind()) {
                    case INLINE -> Arrays.equals(one.value(), other.value());
                    case REFERENCE -> one.reference().equals(other.reference());
                    case TOMBSTONE -> true;
                };
    }
}
