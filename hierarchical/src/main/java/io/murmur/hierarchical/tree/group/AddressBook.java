package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Resolves agent ids to addresses. The roster covers the agent's own group, and the directories cover most members of
 * the units above. This class caches only the unit members that appear in neither, or have moved.
 */
public final class AddressBook {
    private static final int CACHED_MAX = 512;

    private final AgentContext local;
    private final LocalGroups groups;
    /** By id, in insertion order. */
    private Map<Long, Cached> cached = Collections.emptyMap();

    /** A member's address, and the one that the directory listed when the member itself sent from there, if any. */
    private record Cached(Address address, @Nullable Address replaces) {}

    AddressBook(AgentContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
    }

    /** Returns the address of a member of the unit at a level, or null if it is unknown. */
    @Nullable
    Address find(int level, long id) {
        Contact named = groups.tree().member(level, id);
        Cached known = cached.get(id);
        if (named != null) {
            // only a leader updates the directory, and electing one needs the members that have moved
            return known != null && named.address().equals(known.replaces) ? known.address : named.address();
        }
        Member peer = local.roster().find(id);
        return peer != null ? peer.address() : known == null ? null : known.address;
    }

    /**
     * Caches a sender's address. Only unit members need addresses beyond their roster. Evicts the oldest beyond
     * {@value #CACHED_MAX}.
     */
    public void put(long id, Address address) {
        Contact named = null;
        for (int level = 1;
                named == null
                        && level <= groups.highest()
                        && !local.connectivity().isAssumed();
                level++) {
            named = groups.tree().member(level, id);
        }
        put(id, new Cached(address, named == null ? null : named.address()));
    }

    private void put(long id, Cached address) {
        if (!groups.isInUnit() || local.roster().find(id) != null) {
            return;
        }
        if (cached.isEmpty()) {
            cached = new LinkedHashMap<>();
        }
        if (!address.equals(cached.get(id))) {
            cached.put(id, address);
        }
        if (cached.size() > CACHED_MAX) {
            cached.remove(cached.keySet().iterator().next());
        }
    }

    /** Caches the addresses of a unit's members. If senders are proven, only a member itself changes its address. */
    public void learn(TreeMessage.AddressList addresses) {
        for (Contact member : addresses.members()) {
            if (!local.host().provesSenders() || !cached.containsKey(member.id())) {
                put(member.id(), new Cached(member.address(), null));
            }
        }
    }
}
