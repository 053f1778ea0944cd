package io.murmur.hierarchical.group;

import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.hierarchical.wire.Ids;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Derives the observed membership of a group or unit. */
final class GroupMembers {
    private GroupMembers() {}

    /** Returns the members of a level-0 group: the live members of the roster. */
    static Ids ofGroup(Roster roster) {
        long[] ids = new long[Ids.MAX];
        int count = 0;
        for (int at = 0; at < roster.slots() && count < ids.length; at++) {
            Member member = roster.at(at);
            if (member != null && member.status().live()) {
                ids[count++] = member.id();
            }
        }
        return Ids.of(Arrays.copyOf(ids, count));
    }

    /**
     * Returns the members of a unit, which are the leaders of its groups. Includes the unit's nodes, because a new
     * member may know no others, and a new leader's voters, because they may not have reported yet.
     *
     * @param self this agent's id
     * @param membership its membership of the unit, or null if it has none yet
     * @param isNew whether it recently became the unit's leader
     */
    static Ids ofUnit(int level, long self, KnownTree tree, @Nullable LocalGroup membership, boolean isNew) {
        Set<Long> ids = new LinkedHashSet<>();
        ids.add(self);
        Directory directory = tree.directory(level);
        for (int i = 0; directory != null && i < directory.size(); i++) {
            Contact leader = directory.at(i).node(0);
            if (leader != null) {
                ids.add(leader.id());
            }
        }
        Descriptor unit = membership == null || membership.leads() ? null : tree.unit(level);
        if (unit != null) {
            unit.nodes().forEach(node -> ids.add(node.id()));
        }
        if (membership != null && isNew) {
            Ids voters = membership.election().configuration().members();
            Arrays.stream(voters.toArray()).forEach(ids::add);
        }
        return Ids.of(ids.stream().mapToLong(Long::longValue).limit(Ids.MAX).toArray());
    }

    /**
     * Adds the holders of a small unit's seats to its members. The leader adds those that have accepted, unless it has
     * just inherited enough voters. A follower adds all that may hold one, because it must accept their messages.
     */
    static Ids withSeats(Ids members, LocalGroup membership, KnownTree tree, Ids holders, boolean isNew) {
        Directory directory = tree.directory(membership.level());
        if (directory != null && directory.size() >= Seats.VOTERS_MIN) {
            return members;
        }
        LongStream more;
        if (membership.leads()) {
            more = isNew && members.size() >= Seats.VOTERS_MIN ? LongStream.empty() : Arrays.stream(holders.toArray());
        } else {
            more = tree.chain().stream()
                    .limit(membership.level())
                    .flatMap(group -> group.nodes().stream())
                    .mapToLong(Contact::id);
        }
        return Ids.of(LongStream.concat(Arrays.stream(members.toArray()), more)
                .distinct()
                .limit(Ids.MAX)
                .toArray());
    }
}
