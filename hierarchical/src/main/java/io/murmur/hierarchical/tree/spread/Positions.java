package io.murmur.hierarchical.tree.spread;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import org.jspecify.annotations.Nullable;

/**
 * Maps multicast positions to the nodes of a unit's groups. Each pass over the groups gives every group one more copy,
 * and starts at a different group. A group's copies therefore travel through different relays, and no single failure
 * loses all of them.
 *
 * <p>The entry's time slot rotates the positions. This spreads the relay load over time, while entries of the same slot
 * share routes and datagrams.
 */
final class Positions {
    /** The minimum number of copies for a group above level 0. */
    private static final int COPIES_MIN = 3;
    /** The maximum number of copies for a group above level 0. */
    private static final int COPIES_MAX = 4;

    private final Directory directory;
    private final int count;
    private final int offset;

    Positions(Directory directory, SpreadSettings settings, Entry entry) {
        this.directory = directory;
        this.count = count(directory, settings);
        this.offset = (int) Long.remainderUnsigned(SplitMix64.next(TimeSlot.of(entry)), count);
    }

    private static int count(Directory directory, SpreadSettings settings) {
        int groups = directory.size();
        if (directory.level() == 1) {
            return settings.copies() * groups;
        }
        return Math.clamp(settings.reach(), COPIES_MIN * groups, COPIES_MAX * groups);
    }

    int count() {
        return count;
    }

    Descriptor group(int position) {
        return directory.at(child(position));
    }

    Directory directory() {
        return directory;
    }

    /** Returns the index of a position's group in the directory. */
    int child(int position) {
        return index(shifted(position));
    }

    /** Returns which of its group's copies a position is, from 0. */
    int copy(int position) {
        return shifted(position) / directory.size();
    }

    /**
     * Returns the node index for a position. At level 0 it equals the copy, because the nodes partition the group by
     * index. A unit has more nodes than copies, so they rotate.
     */
    int node(int position) {
        int copy = copy(position);
        int nodes = group(position).nodes().size();
        return directory.level() == 1 || copy >= nodes ? copy : (copy + offset) % nodes;
    }

    /** Returns the agent at a position, or null if its group has fewer nodes. */
    @Nullable
    Contact at(int position) {
        return group(position).node(node(position));
    }

    /** Returns how many copies a position's group receives. */
    int copies(int position) {
        int groups = directory.size();
        int runs = count / groups;
        int beyond = Math.floorMod(index(shifted(position)) - runs * rotation(), groups);
        return Math.min(
                runs + (beyond < count % groups ? 1 : 0),
                group(position).nodes().size());
    }

    private int shifted(int position) {
        return (position + offset) % count;
    }

    private int index(int shifted) {
        int groups = directory.size();
        return (shifted % groups + shifted / groups * rotation()) % groups;
    }

    private int rotation() {
        return directory.size() / 7 + 1;
    }
}
