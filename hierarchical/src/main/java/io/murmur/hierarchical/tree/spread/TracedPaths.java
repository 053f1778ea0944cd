package io.murmur.hierarchical.tree.spread;

import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Job;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.wire.CreationContext;

/**
 * The groups to which the context of a traced entry travels. The trace id picks a few children of each unit, so all
 * relays pick the same without a message. In a small swarm it picks all. Relays whose views differ only make a trace a
 * little smaller or larger.
 *
 * @param members the size of this agent's group, which stands for that of the others
 */
record TracedPaths(KnownTree tree, int members, CreationContext context) {
    /** About this many agents are in the picked groups. */
    private static final double AGENTS = 400;

    /** The fewest children that are picked in the top unit. */
    private static final int TOP_MIN = 3;

    /** Returns how many children of a unit are picked. */
    private int width(int level) {
        double groups = AGENTS / Math.max(1, members);
        int top = Math.max(TOP_MIN, (int) Math.pow(groups, 1.0 / Math.max(1, tree.top())));
        return level >= tree.top() ? top : Math.max(1, (int) Math.pow(groups / top, 1.0 / (tree.top() - 1)));
    }

    private boolean picks(Directory directory, int index, int width) {
        long first = SplitMix64.next(context.traceLow() + directory.unit()) >>> 1;
        return Math.floorMod(index - first, directory.size()) < width;
    }

    /** Returns whether a position, or one in the share that is delegated to it, belongs to a picked child. */
    boolean leadsThrough(Positions positions, int position, Job share) {
        Directory directory = positions.directory();
        int width = width(directory.level());
        boolean leads = picks(directory, positions.child(position), width);
        for (int i = 0; !leads && share.position(i) < positions.count(); i++) {
            leads = picks(directory, positions.child(share.position(i)), width);
        }
        return leads;
    }

    /** Returns whether this agent's child of the unit at a level is picked. Without the directory, it trusts the sender. */
    boolean picksOwn(int level) {
        Directory directory = tree.directory(level);
        Descriptor own = tree.unit(level - 1);
        int index = directory == null || own == null ? -1 : directory.indexOf(own.group());
        return directory == null || index < 0 || picks(directory, index, width(level));
    }

    /** Returns whether this agent's group is picked, by the directories that it has. */
    boolean picksOwnGroup() {
        return tree.directories().stream().allMatch(directory -> picksOwn(directory.level()));
    }

    /** Returns whether this agent is a node, and all groups that it knows are picked. */
    boolean picksAll() {
        return !tree.directories().isEmpty()
                && tree.directories().stream().allMatch(directory -> directory.size() <= width(directory.level()));
    }
}
