package io.murmur.hierarchical.spread;

import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import org.jspecify.annotations.Nullable;

/**
 * The positions that a multicast covers in one unit. First comes one copy for every group, then a second one for every
 * group, and so on. Each pass begins at another group. So the copies of one group depend on different relays, and no
 * relay's failure costs a group all its copies.
 *
 * <p>The time slot of the entry shifts the positions. So an agent that relays much for the entries of one slot relays
 * little for those of the next, and the entries of one slot take the same ways, many in a datagram.
 */
final class Positions {
    /** The least copies that a group above the lowest level gets. */
    private static final int COPIES_MIN = 3;
    /** The most copies that a group above the lowest level gets. */
    private static final int COPIES_MAX = 4;

    private final Directory directory;
    private final int count;
    private final int turn;

    Positions(Directory directory, SpreadSettings settings, Entry entry) {
        this.directory = directory;
        this.count = count(directory, settings);
        this.turn = (int) Long.remainderUnsigned(SplitMix64.next(TimeSlot.of(entry)), count);
    }

    private static int count(Directory directory, SpreadSettings settings) {
        int groups = directory.size();
        if (directory.level() == 1) {
            return settings.copies() * groups;
        }
        // as many as the starters reach at once
        int reach = settings.starters() * settings.payloadsMax();
        return Math.clamp(reach, COPIES_MIN * groups, COPIES_MAX * groups);
    }

    /** Returns the number of positions. */
    int count() {
        return count;
    }

    /** Returns the group that a position stands for. */
    Descriptor group(int position) {
        return directory.at(index(place(position)));
    }

    /** Returns which of its group's copies a position is, counted from 0. */
    int copy(int position) {
        return place(position) / directory.size();
    }

    /**
     * Returns the number of the node at a position. The nodes of a group of agents divide the group by their numbers,
     * so there it is the number of the copy. A unit has more nodes than copies, and they take turns.
     */
    int node(int position) {
        int copy = copy(position);
        int nodes = group(position).nodes().size();
        return directory.level() == 1 || copy >= nodes ? copy : (copy + turn) % nodes;
    }

    /** Returns the agent at a position, or null if its group has fewer nodes. */
    @Nullable
    Contact at(int position) {
        return group(position).node(node(position));
    }

    /** Returns how many copies the group of a position gets. */
    int copies(int position) {
        int groups = directory.size();
        int runs = count / groups;
        int beyond = Math.floorMod(index(place(position)) - runs * rotation(), groups);
        return Math.min(
                runs + (beyond < count % groups ? 1 : 0),
                group(position).nodes().size());
    }

    private int place(int position) {
        return (position + turn) % count;
    }

    private int index(int place) {
        int groups = directory.size();
        return (place % groups + place / groups * rotation()) % groups;
    }

    private int rotation() {
        return directory.size() / 7 + 1;
    }
}
