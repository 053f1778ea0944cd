package io.murmur.protocol.expiry;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps this agent's {@link Presence} true while it is in a tree and has swarm-scoped keys that expire with it. */
final class OwnPresence {
    private static final long CHECK_NANOS = 250_000_000L;
    /** How long the presence outlasts the last key, so that short-lived keys do not each cause two more writes. */
    private static final long LINGER_NANOS = 60_000_000_000L;

    private final AgentContext local;
    private final Extension extension;
    private final OwnerLiveness owners;
    /** The keys that need the presence, as in {@link ExpiryIndex}. */
    private final Set<Hash> keys = new HashSet<>();

    private long neededNanos;
    private long checkNanos;

    OwnPresence(AgentContext local, Extension extension, OwnerLiveness owners) {
        this.local = local;
        this.extension = extension;
        this.owners = owners;
        this.neededNanos = local.nowNanos();
    }

    /** @param entry the entry that expires with this agent under that key, or null if there is none */
    void track(Hash key, @Nullable Entry entry) {
        if (entry == null || entry.scope() != Scope.SWARM || Presence.is(entry)) {
            keys.remove(key);
        } else if (keys.add(key) && keys.size() == 1) {
            invalidate();
        }
    }

    /** Makes the next {@link #update} check the presence. */
    void invalidate() {
        checkNanos = 0;
    }

    /** Adds the write that the presence needs, if any. */
    void update(List<ExpiryWrite> writes) {
        long now = local.nowNanos();
        if (now < checkNanos) {
            return;
        }
        checkNanos = now + CHECK_NANOS;
        neededNanos = keys.isEmpty() ? neededNanos : now;
        Presence published = owners.presence(local.id());
        if (!extension.formsGroups() || now - neededNanos > LINGER_NANOS) {
            if (published != null) {
                writes.add(new ExpiryWrite.Reserved(Presence.NAME, null, Lifetime.FOREVER));
            }
            return;
        }
        List<Long> ancestry = extension.links().ancestry();
        if (!keys.isEmpty() && !ancestry.isEmpty() && (published == null || !isTrue(published, ancestry))) {
            writes.add(new ExpiryWrite.Reserved(
                    Presence.NAME, Presence.value(local.self().address(), ancestry), new Lifetime(0, true)));
        }
    }

    /** A presence may name more units than the agent knows of, as after a restart. */
    private boolean isTrue(Presence published, List<Long> ancestry) {
        return published.address().equals(local.self().address())
                && published.ancestry().size() >= ancestry.size()
                && published.ancestry().subList(0, ancestry.size()).equals(ancestry)
                && !owners.isVoid(published);
    }
}
