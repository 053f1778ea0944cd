package io.murmur.hierarchical.tree.reshape;

import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Location;
import io.murmur.hierarchical.tree.report.Summaries;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Zone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sorts a group's members by location, so that a split keeps neighbours together. */
final class MembersByLocation {
    private final AgentContext local;
    private final LocalGroups groups;
    private final Summaries summaries;

    /** A member and its location, or that of the group that it leads. */
    record Neighbour(Contact contact, Location location) {}

    MembersByLocation(AgentContext local, LocalGroups groups, Summaries summaries) {
        this.local = local;
        this.groups = groups;
        this.summaries = summaries;
    }

    /** Returns all known members. */
    List<Neighbour> all(int level) {
        return sorted(level, group -> true);
    }

    /** Returns the known members; in a unit, only those whose groups have reported recently. */
    List<Neighbour> reporting(int level) {
        return sorted(level, group -> summaries.isReporting(level, group.group()));
    }

    private List<Neighbour> sorted(int level, Predicate<Descriptor> counted) {
        List<Neighbour> members = new ArrayList<>(List.of(new Neighbour(groups.self(), location(level))));
        if (level == 0) {
            addPeers(members);
        } else {
            addLeaders(groups.tree().directory(level), counted, members);
        }
        members.sort(Comparator.comparing(Neighbour::location)
                .thenComparingLong(member -> member.contact().id()));
        assert members.stream()
                                .mapToLong(member -> member.contact().id())
                                .distinct()
                                .count()
                        == members.size()
                : "a member could be in both halves";
        return members;
    }

    private void addPeers(List<Neighbour> into) {
        local.roster().forEach(member -> {
            if (member.status().live() && member.id() != local.id() && groups.counts(member.id())) {
                into.add(new Neighbour(new Contact(member.id(), member.address()), Location.of(member)));
            }
        });
    }

    private static void addLeaders(@Nullable Directory directory, Predicate<Descriptor> counted, List<Neighbour> into) {
        for (int i = 0; directory != null && i < directory.size(); i++) {
            Descriptor group = directory.at(i);
            Contact leader = group.node(0);
            if (leader != null
                    && counted.test(group)
                    && into.stream().noneMatch(member -> member.contact().id() == leader.id())) {
                into.add(new Neighbour(leader, new Location(group.zone(), leader.address())));
            }
        }
    }

    /** Returns this agent's location or, in a unit, that of the child group that it leads. */
    Location location(int level) {
        Descriptor led = level == 0 ? null : groups.tree().unit(level - 1);
        return led == null
                ? Location.of(local.self())
                : new Location(led.zone(), local.self().address());
    }

    /**
     * Returns the index at which to split: the widest zone boundary in the middle third, nearest to the middle. The
     * middle third keeps both halves large enough to survive.
     */
    static int border(List<Neighbour> sorted) {
        int size = sorted.size();
        int middle = (size + 1) / 2;
        int best = middle;
        for (int at = size / 3 + 1; at < size - size / 3; at++) {
            int fewer = shared(sorted, best) - shared(sorted, at);
            if (fewer > 0 || (fewer == 0 && Math.abs(at - middle) < Math.abs(best - middle))) {
                best = at;
            }
        }
        assert Math.min(best, size - best) >= size / 3 : "a half is smaller than a third";
        return best;
    }

    /** Returns how many labels the zones on either side of an index share. */
    private static int shared(List<Neighbour> sorted, int at) {
        Zone before = sorted.get(at - 1).location().zone();
        Zone after = sorted.get(at).location().zone();
        return before.equals(after) ? Integer.MAX_VALUE : before.shared(after);
    }
}
