package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.wire.Ids;
import java.util.Arrays;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Derives the observed membership of a unit. */
final class GroupMembers {
    private GroupMembers() {}

    /**
     * Returns the members of a unit, which are the leaders of its groups. Includes the unit's nodes, because a new
     * member may know no others, and a new leader's voters, because they may not have reported yet.
     *
     * @param self this agent's id
     * @param membership its membership of the unit, or null if it has none yet
     * @param isNew whether it recently became the unit's leader
     */
    static Ids ofUnit(int level, long self, KnownTree tree, @Nullable LocalGroup membership, boolean isNew) {
        long[] ids = new long[Ids.MAX];
        int size = add(ids, 0, self);
        Directory directory = tree.directory(level);
        for (int i = 0; directory != null && i < directory.size(); i++) {
            size = add(ids, size, directory.leaderAt(i));
        }
        Descriptor unit = membership == null || membership.leads() ? null : tree.unit(level);
        for (int i = 0; unit != null && i < unit.nodes().size(); i++) {
            size = add(ids, size, unit.nodes().get(i).id());
        }
        Ids voters = membership != null && isNew
                ? membership.election().configuration().members()
                : Ids.NONE;
        for (int i = 0; i < voters.size(); i++) {
            size = add(ids, size, voters.at(i));
        }
        return Ids.of(Arrays.copyOf(ids, size));
    }

    /** Appends an id, unless it is 0, already there, or there is no room. Returns the new size. */
    private static int add(long[] ids, int size, long id) {
        for (int i = 0; i < size; i++) {
            if (ids[i] == id) {
                return size;
            }
        }
        if (id == 0 || size == ids.length) {
            return size;
        }
        ids[size] = id;
        return size + 1;
    }

    /**
     * Adds the holders of a small unit's seats to its members. The leader adds those that have accepted, unless it has
     * just inherited enough voters. A follower adds all that may hold one, because it must accept their messages.
     */
    static Ids withSeats(Ids members, LocalGroup membership, KnownTree tree, Ids holders, boolean isNew) {
        Directory directory = tree.directory(membership.level());
        if (directory != null && directory.voters() >= TieBreakers.VOTERS_MIN) {
            return members;
        }
        LongStream more;
        if (membership.leads()) {
            more = isNew && members.size() >= TieBreakers.VOTERS_MIN
                    ? LongStream.empty()
                    : Arrays.stream(holders.toArray());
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
