package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A bounded history of the groups and units that an agent has left. Evicts the oldest first. */
final class FormerGroups {
    private static final int LEFT_MAX = 32;

    private static final int UNITS_MAX = 3;

    private final RecentGroups<Left> left = new RecentGroups<>(LEFT_MAX);

    /** Former ancestor units. */
    private List<Descriptor> units = List.of();

    /** When a unit of the agent's chain was last replaced. */
    long regroupedNanos = Long.MIN_VALUE;

    /** When the agent, as a leader, last replaced one itself. */
    long attachedNanos = Long.MIN_VALUE;

    /** The hard state and last known leader of a former group. */
    private record Left(HardState kept, long leader) {}

    /** Records the election state of a group that the agent leaves. */
    void leave(long group, HardState kept, long leader) {
        left.put(group, new Left(kept, leader));
    }

    /** Returns the hard state of a former group, or null if it is not retained. */
    @Nullable
    HardState hardState(long group) {
        Left known = left.get(group);
        return known == null ? null : known.kept();
    }

    /** Returns the hard state of all retained groups, most recent last. */
    Map<Long, HardState> hardState() {
        Map<Long, HardState> kept = new LinkedHashMap<>();
        for (long group : left.groups()) {
            kept.put(group, Objects.requireNonNull(hardState(group)));
        }
        return kept;
    }

    /** Returns whether an agent was the leader or a voter of a former group. */
    boolean wasVoterOrLeader(long group, long agent) {
        Left known = left.get(group);
        return known != null
                && (known.leader() == agent || known.kept().configuration().contains(agent));
    }

    /** Returns whether an agent was a node of one of the most recent ancestor units. */
    boolean wasNode(long unit, long agent) {
        return units.stream().anyMatch(known -> known.group() == unit && known.numberOf(agent) >= 0);
    }

    /** Records a former ancestor unit, so that its nodes can be contacted later. */
    void leaveUnit(Descriptor unit) {
        List<Descriptor> next = new ArrayList<>(units);
        next.removeIf(known -> known.group() == unit.group());
        next.add(unit);
        units = List.copyOf(next.subList(Math.max(0, next.size() - UNITS_MAX), next.size()));
    }

    /** Returns the nodes of the most recent ancestor units. */
    List<Contact> nodes() {
        return units.stream().flatMap(unit -> unit.nodes().stream()).toList();
    }
}
