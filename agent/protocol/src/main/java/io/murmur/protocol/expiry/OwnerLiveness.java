package io.murmur.protocol.expiry;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tracks the liveness of the agents whose keys expire with them. */
final class OwnerLiveness {
    private final AgentContext local;
    private final Map<Long, Keys> keys = new LinkedHashMap<>();
    private @Nullable Roster seen;

    /** One owner's keys in {@link ExpiryIndex}. */
    private static final class Keys {
        private final Set<Hash> all = new LinkedHashSet<>();
        private boolean live;

        Keys(boolean live) {
            this.live = live;
        }
    }

    OwnerLiveness(AgentContext local) {
        this.local = local;
    }

    void add(KeyExpiry expiry) {
        keys.computeIfAbsent(expiry.owner(), owner -> new Keys(live(owner))).all.add(expiry.key());
    }

    void remove(KeyExpiry expiry) {
        Keys owned = keys.get(expiry.owner());
        if (owned != null && owned.all.remove(expiry.key()) && owned.all.isEmpty()) {
            keys.remove(expiry.owner());
        }
    }

    /** Returns whether an agent is live. Members of other groups are not in the roster, and count as live. */
    boolean live(long owner) {
        Member member = local.roster().find(owner);
        return owner == local.id()
                || (member == null ? local.group() != 0 : member.status().live());
    }

    /** Visits the keys of every owner whose liveness has changed since the last call. */
    @SuppressWarnings("ReferenceEquality") // rosters are immutable
    void changed(Consumer<Hash> action) {
        if (seen == local.roster() || keys.isEmpty()) {
            return;
        }
        seen = local.roster();
        keys.forEach((owner, owned) -> {
            if (owned.live != live(owner)) {
                owned.live = !owned.live;
                owned.all.forEach(action);
            }
        });
    }
}
