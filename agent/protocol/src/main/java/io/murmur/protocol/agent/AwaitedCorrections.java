package io.murmur.protocol.agent;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Signer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Verdict;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Backup copies of the entries that {@link VersionRepair} dropped because their owners are live and should correct them.
 * An owner may have crashed undetected. Every other agent has dropped its entries too, so they would be lost without
 * these copies.
 *
 * <p>A copy is retained until the correction or a newer write arrives, or until the watermark passes it.
 *
 * <p>Agents correct versions by different amounts, so an earlier write can displace a later one. Where the contents
 * {@linkplain Extension#outranks show that}, the later one is kept here too, and written again.
 */
final class AwaitedCorrections {
    /** The longest wait for another agent to reinstate an entry. All may have it, and few should write it. */
    private static final long WAIT_NANOS_MAX = 3_000_000_000L;

    private static final long NOT_DISPLACED = Long.MAX_VALUE;

    private final AgentContext local;
    private final Signer signer;
    private final Extension extension;
    private final Map<Hash, Awaited> byKey = new LinkedHashMap<>();

    private static final class Awaited {
        final long owner;
        final Entry copy;
        long dueNanos = NOT_DISPLACED;

        Awaited(long owner, Entry copy) {
            this.owner = owner;
            this.copy = copy;
        }
    }

    AwaitedCorrections(AgentContext local, Signer signer, Extension extension) {
        this.local = local;
        this.signer = signer;
        this.extension = extension;
    }

    /** @param copy the dropped entry, unsealed, with this agent as its owner and a corrected version */
    void add(long owner, Entry copy) {
        add(new Awaited(owner, copy));
    }

    private void add(Awaited next) {
        byKey.merge(next.copy.key(), next, (old, _) -> extension.outranks(old.copy, next.copy) ? old : next);
    }

    /** Handles an entry that an earlier write has replaced. */
    void reinstate(Entry displaced, EntryWriter writes) {
        Awaited each = new Awaited(displaced.owner(), VersionRepair.copy(local, displaced, displaced.version()));
        if (!settle(each, writes)) {
            add(each);
        }
    }

    /** Writes the copies that no other agent has corrected, and discards those that are no longer needed. */
    void adoptAbandoned(EntryWriter writes) {
        byKey.values().removeIf(each -> settle(each, writes));
    }

    /** Writes a copy if that is due. Returns whether it can be discarded. */
    private boolean settle(Awaited each, EntryWriter writes) {
        Entry stored = local.state().get(each.copy.key());
        if (stored != null && extension.outranks(each.copy, stored)) {
            // the lowest version that wins, so that a later deletion still does
            return isDue(each) && write(VersionRepair.copy(local, each.copy, stored.version() + 1), writes);
        }
        return !isMissing(each.copy)
                || (stored != null && extension.outranks(stored, each.copy))
                || (!local.roster().isLive(each.owner) && write(each.copy, writes));
    }

    private boolean isDue(Awaited each) {
        if (each.dueNanos == NOT_DISPLACED) {
            long waitNanos = each.owner == local.id() ? 0 : local.random().staggered(WAIT_NANOS_MAX);
            each.dueNanos = local.nowNanos() + waitNanos;
        }
        return local.nowNanos() >= each.dueNanos;
    }

    /** Returns false if the write must be retried. */
    private boolean write(Entry copy, EntryWriter writes) {
        if (!writes.mayWrite(copy)) {
            return false;
        }
        Entry sealed = signer.sealed(copy);
        if (local.state().judge(sealed) == Verdict.FRESH
                && local.clock().accepts(sealed.version(), local.wallNanos())) {
            local.clock().observe(sealed.version(), local.wallNanos());
            writes.apply(sealed);
        }
        return true;
    }

    /** The owner's correction may have a slightly lower version than the copy, so contents are compared too. */
    private boolean isMissing(Entry copy) {
        Entry stored = local.state().get(copy.key());
        return copy.version() > local.state().watermark()
                && local.state().judge(copy) == Verdict.FRESH
                && (stored == null || !stored.hasSameContent(copy));
    }
}
