package io.murmur.protocol.expiry;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the liveness of the agents whose keys expire with them. A group-scoped key needs its owner to be a live member
 * of the group. For a swarm-scoped key, any other owner is live while it has a {@link Presence} that no notice voids,
 * and keeps renewing its expiry records.
 */
public final class OwnerLiveness {
    /**
     * A notice that is older than this when it arrives may come from the other side of a healed partition. Its effect
     * is delayed by the excess, up to {@link #GRACE_MILLIS_MAX}, so that live owners can refute it first.
     */
    private static final long FRESH_MILLIS = 2_000;

    private static final long GRACE_MILLIS_MAX = 30_000;

    /** Any member can write a notice, so even a fresh one waits until a live owner has had time to refute it. */
    private static final long REFUTATION_MILLIS = 800;
    /** There is no delay for an old presence that arrived this recently: an agent that starts must not show dead keys. */
    private static final long CATCH_UP_MILLIS = 5_000;

    private final AgentContext local;
    private final long lapseMillis;
    private final List<ExpiryWrite> writes;
    private final Map<Long, Owner> owners = new LinkedHashMap<>();
    /** The version of the latest notice about each agent, group or unit, in the order of arrival. */
    private final SequencedMap<Long, Long> notices = new LinkedHashMap<>();
    /** The owners whose presence, notices or records have changed since {@link #changed}. */
    private final Set<Owner> touched = new LinkedHashSet<>();

    private @Nullable Roster seen;
    private @Nullable Roster seenFlat;

    /** An extension's links, if they detect the failure of owners and declare them gone. */
    public interface Monitor {
        /** Called once, when the agent sees its first expiring key. */
        void monitor(OwnerLiveness owners);
    }

    /** One owner, and its keys in {@link ExpiryIndex}. */
    private static final class Owner {
        final long id;
        final Set<Hash> keys = new LinkedHashSet<>();

        @Nullable
        Presence presence;
        /** Whether its presence is deleted. */
        boolean withdrawn;

        /** Until when a notice takes effect at once. */
        long catchingUpMillis;
        /** When a notice takes effect. */
        long voidMillis = Long.MAX_VALUE;
        /** When its latest swarm-scoped record was written. */
        long renewedMillis;

        boolean member;
        long untilMillis;

        Owner(long id) {
            this.id = id;
        }
    }

    /**
     * @param lapseMillis how long an owner outside the roster counts as live after its latest record
     * @param writes receives the notices that this agent must write
     */
    OwnerLiveness(AgentContext local, long lapseMillis, List<ExpiryWrite> writes) {
        this.local = local;
        this.lapseMillis = lapseMillis;
        this.writes = writes;
    }

    void add(KeyExpiry expiry) {
        Entry recordEntry = expiry.recordEntry();
        Owner owner = owners.get(expiry.owner());
        if (owner == null) {
            owner = new Owner(expiry.owner());
            owners.put(owner.id, owner);
            byte[] key = Presence.keyBeside(recordEntry.keyBytes());
            Entry stored = local.state().get(Scope.SWARM, key, local.tools().hasher());
            if (stored != null) {
                onPresence(owner, stored);
            }
        }
        owner.keys.add(expiry.key());
        if (recordEntry.scope() == Scope.SWARM) {
            owner.renewedMillis = Math.max(owner.renewedMillis, Version.millis(recordEntry.version()));
        }
        touched.add(owner);
    }

    void remove(KeyExpiry expiry) {
        Owner owner = owners.get(expiry.owner());
        if (owner != null && owner.keys.remove(expiry.key()) && owner.keys.isEmpty()) {
            owners.remove(expiry.owner());
        }
    }

    /** Handles an entry that was just applied. Returns whether it was a notice. */
    boolean onEntry(Entry entry) {
        Owner owner = Presence.is(entry) ? owners.get(entry.owner()) : null;
        if (owner != null) {
            onPresence(owner, entry);
        }
        long noticed = Presence.noticed(entry);
        if (noticed != 0) {
            onNotice(noticed, entry.version());
        }
        return noticed != 0;
    }

    private void onPresence(Owner owner, Entry entry) {
        Presence presence = Presence.read(entry);
        owner.presence = presence;
        owner.withdrawn = entry.isTombstone();
        long now = local.wallMillis();
        owner.catchingUpMillis = now - Version.millis(entry.version()) > FRESH_MILLIS ? now + CATCH_UP_MILLIS : 0;
        owner.voidMillis = presence != null && isVoid(presence) ? voidMillis(owner, REFUTATION_MILLIS) : Long.MAX_VALUE;
        touched.add(owner);
    }

    private void onNotice(long id, long version) {
        long now = local.wallMillis();
        while (!notices.isEmpty() && Version.millis(notices.firstEntry().getValue()) < now - 2 * lapseMillis) {
            notices.pollFirstEntry();
        }
        notices.putLast(id, Math.max(version, notices.getOrDefault(id, Version.NEVER)));
        long grace = Math.clamp(now - Version.millis(version) - FRESH_MILLIS, REFUTATION_MILLIS, GRACE_MILLIS_MAX);
        for (Owner owner : owners.values()) {
            Presence presence = owner.presence;
            if (presence != null && presence.version() < version && presence.names(id)) {

                owner.voidMillis = Math.min(owner.voidMillis, voidMillis(owner, grace));
                touched.add(owner);
            }
        }
    }

    private long voidMillis(Owner owner, long graceMillis) {
        return local.wallMillis() < owner.catchingUpMillis ? 0 : local.wallMillis() + graceMillis;
    }

    /** Returns whether a notice voids a presence. */
    boolean isVoid(Presence presence) {
        return notices.getOrDefault(presence.owner(), Version.NEVER) > presence.version()
                || presence.ancestry().stream()
                        .anyMatch(id -> notices.getOrDefault(id, Version.NEVER) > presence.version());
    }

    @Nullable
    Presence presence(long id) {
        Owner owner = owners.get(id);
        return owner == null ? null : owner.presence;
    }

    /** Returns the time until which a key's owner is live, as of the last {@link #changed}. It may have passed. */
    long liveUntilMillis(KeyExpiry expiry) {
        Owner owner = owners.get(expiry.owner());
        if (owner == null) {
            return 0;
        }
        return expiry.recordEntry().scope() == Scope.SWARM ? owner.untilMillis : owner.member ? Long.MAX_VALUE : 0;
    }

    /** Visits the keys of every owner that has come back, or that is gone earlier than expected. */
    @SuppressWarnings("ReferenceEquality") // rosters are immutable
    void changed(Consumer<Hash> action) {
        boolean sameMembers = seen == local.roster() && seenFlat == local.flatRoster();
        if (sameMembers && touched.isEmpty()) {
            return;
        }
        long now = local.wallMillis();
        for (Owner owner : sameMembers ? touched : owners.values()) {
            Member member = local.roster().find(owner.id);
            boolean live =
                    owner.id == local.id() || (member != null && member.status().live());
            long until = live ? Long.MAX_VALUE : untilMillis(owner, member);
            boolean differs = owner.untilMillis > now ? until < owner.untilMillis : until > now;
            if (differs || owner.member != live) {
                owner.keys.forEach(action);
            }
            owner.member = live;
            owner.untilMillis = until;
        }
        seen = local.roster();
        seenFlat = local.flatRoster();
        touched.clear();
    }

    /** Returns the time until which an owner that is not a live member counts as live. */
    private long untilMillis(Owner owner, @Nullable Member member) {
        Presence presence = owner.presence;
        long lapse = owner.renewedMillis + lapseMillis;
        Roster flat = local.flatRoster();
        Member flatMember = flat == null ? null : flat.find(owner.id);
        if (presence == null && flatMember != null) { // a flat swarm is becoming this tree
            return flatMember.status().live() ? Long.MAX_VALUE : 0;
        }
        if (presence == null) { // it is on its way, or the owner is not in a tree
            return member == null && local.isInGroup() && !owner.withdrawn ? lapse : 0;
        }
        // A member that has left may have moved, and so may a dead one whose presence names another group.
        boolean diedHere = member != null
                && member.status() == Status.DEAD
                && (!local.isInGroup() || local.group() == presence.ancestry().getFirst());
        return diedHere ? 0 : Math.min(lapse, owner.voidMillis);
    }

    /** Returns the presences of other agents that have not lapsed, and that no notice voids. */
    public List<Presence> presences() {
        List<Presence> valid = new ArrayList<>(0);
        long now = local.wallMillis();
        for (Owner owner : owners.values()) {
            Presence presence = owner.presence;
            if (presence != null
                    && owner.id != local.id()
                    && owner.voidMillis == Long.MAX_VALUE
                    && owner.renewedMillis + lapseMillis > now) {
                valid.add(presence);
            }
        }
        return valid;
    }

    /**
     * Writes a notice at the end of this input: an agent is gone, or all agents of a group or unit are. It expires once
     * their records have lapsed.
     */
    public void declareGone(long id) {
        writes.add(new ExpiryWrite.Reserved(Presence.noticeName(id), Bytes.NONE, new Lifetime(lapseMillis, false)));
    }
}
