package io.murmur.hierarchical.query.gather;

import io.murmur.hierarchical.tree.model.Descriptor;
import java.util.List;

/**
 * The part of the swarm that a request asks its receiver to cover.
 *
 * @param unit the group or unit at that level; 0 for the whole swarm, whatever its top is
 * @param children the ids of some of the unit's groups, or of the group's members; empty for all
 */
record Subtree(int level, long unit, List<Long> children) {
    static final Subtree SWARM = new Subtree(0, 0, List.of());

    /** Keeps a request within one datagram. */
    static final int CHILDREN_MAX = 16;

    Subtree {
        children = List.copyOf(children);
        if (level > Descriptor.LEVEL_MAX
                || children.size() > CHILDREN_MAX
                || children.stream().distinct().count() < children.size()
                || (unit == 0 && (level != 0 || !children.isEmpty()))) {
            throw new IllegalArgumentException("invalid share of level " + level);
        }
    }

    static Subtree all(Descriptor unit) {
        return new Subtree(unit.level(), unit.group(), List.of());
    }

    boolean isSwarm() {
        return unit == 0;
    }

    /** Returns whether an answer for this share can have a coverage. A unit's size is unknown to the requester. */
    boolean allows(Coverage coverage) {
        if (level == 0 && !children.isEmpty()) {
            return coverage.groups() == 0 && coverage.agents() <= children.size();
        }
        int groupsMax = level == 0 ? 1 : children.size();
        return isSwarm() || level > 1 || groupsMax == 0 || coverage.groups() <= groupsMax;
    }

    /** Returns the coverage of this share if nobody answers for it. */
    Coverage unanswered() {
        return level == 0 && !children.isEmpty()
                ? new Coverage(0, 0, 0, children.size(), false)
                : Coverage.missing(Math.max(1, children.size()));
    }
}
