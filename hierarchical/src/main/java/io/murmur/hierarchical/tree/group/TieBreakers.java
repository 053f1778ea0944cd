package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.host.AgentContext;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The seats that give a unit of one or two groups three voters. A seat's holder is an agent below the unit that leads
 * none of its groups. It takes part in the unit's election and in nothing else, and passes the leadership on if it
 * wins.
 */
public final class TieBreakers {
    /** The number of voters that tolerates one failure. */
    public static final int VOTERS_MIN = 3;

    private final AgentContext local;
    private final LocalGroups groups;
    private final FormationSettings settings;
    /** The seats that this agent holds, by unit. */
    private final Map<Long, Seat> held = new LinkedHashMap<>(2);
    /** The holders of the seats in the units that this agent leads, by unit. */
    private final Map<Long, Ids> filled = new LinkedHashMap<>(2);

    private record Seat(LocalGroup membership, long offeredBy, long offeredNanos) {}

    TieBreakers(AgentContext local, LocalGroups groups, FormationSettings settings) {
        this.local = local;
        this.groups = groups;
        this.settings = settings;
    }

    /** Takes or keeps a seat in an ancestor unit. Returns false if the agent cannot hold it. */
    public boolean take(int level, long unit, long offeredBy) {
        if (level == 0
                || !isAncestor(level, unit)
                || groups.of(unit) != null
                || (local.isEphemeral() && !isEphemeral(level))
                || groups.store().isFailing()
                || local.lifecycle().leaving()) {
            return false;
        }
        LocalGroup membership = find(unit);
        if (membership == null) {
            membership = groups.open(level, unit, 0, Configuration.NONE);
            membership.election().standBy(true);
        }
        Seat seat = new Seat(membership, offeredBy, local.nowNanos());
        held.put(unit, seat);
        updateMembers(seat);
        return true;
    }

    private boolean isEphemeral(int level) {
        Descriptor unit = groups.tree().unit(level);
        return unit != null && unit.isEphemeral();
    }

    private boolean isAncestor(int level, long unit) {
        Descriptor known = groups.tree().unit(level);
        return known != null && known.group() == unit;
    }

    /** Returns this agent's seat in a unit, or null. */
    @Nullable
    LocalGroup find(long unit) {
        Seat seat = held.get(unit);
        return seat == null ? null : seat.membership;
    }

    /** Turns a seat into a full membership, which keeps its leader and lease. Returns null if there is no seat. */
    @Nullable
    LocalGroup promote(long unit) {
        LocalGroup membership = find(unit);
        if (membership != null) {
            held.remove(unit);
            membership.election().standBy(false);
        }
        return membership;
    }

    /** Handles a timer of the elections at a level. */
    void fire(int level, long token) {
        for (Seat seat : held.values()) {
            if (seat.membership.level() == level) {
                updateMembers(seat);
                seat.membership.fire(token);
            }
        }
    }

    /** Gives up the seats in units that this agent has left, or that have neither a leader nor a use for it. */
    void tick() {
        filled.keySet().removeIf(unit -> groups.of(unit) == null);
        for (Seat seat : List.copyOf(held.values())) {
            LocalGroup membership = seat.membership;
            boolean unused = membership.isOrphaned(settings.orphanNanos())
                    && local.nowNanos() - seat.offeredNanos > settings.vanishedNanos();
            if (unused || !isAncestor(membership.level(), membership.group())) {
                held.remove(membership.group());
                groups.remember(membership);
            } else {
                updateMembers(seat);
            }
        }
    }

    /** A holder that has won keeps all voters, and adds the leader of its own group so that it has a successor. */
    private void updateMembers(Seat seat) {
        LocalGroup membership = seat.membership;
        Descriptor unit = groups.tree().unit(membership.level());
        Descriptor own = groups.tree().unit(membership.level() - 1);
        Contact leader = own == null ? null : own.node(0);
        LongStream others = membership.leads() || unit == null
                ? Arrays.stream(membership.election().configuration().members().toArray())
                : LongStream.concat(
                        LongStream.of(seat.offeredBy), unit.nodes().stream().mapToLong(Contact::id));
        if (leader != null) {
            groups.addresses().put(leader.id(), leader.address());
        }
        LongStream known = LongStream.of(local.id(), leader == null ? local.id() : leader.id());
        Ids members = Ids.of(
                LongStream.concat(known, others).distinct().limit(Ids.MAX).toArray());
        membership.election().members(local.nowNanos(), members);
    }

    /** Returns the seats that this agent holds. */
    List<LocalGroup> memberships() {
        return held.values().stream().map(Seat::membership).toList();
    }

    /** Sets the agents that have accepted a seat in a unit that this agent leads. */
    public void fill(long unit, Ids holders) {
        filled.put(unit, holders);
    }

    Ids holders(long unit) {
        return filled.getOrDefault(unit, Ids.NONE);
    }
}
