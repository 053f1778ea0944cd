package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.query.gather.question.InstanceRow;
import io.murmur.hierarchical.tree.model.Descriptor;

/**
 * What the leader of a group or unit publishes.
 *
 * @param unit the id of the group or unit
 * @param service empty for {@link Kind#NAMES}
 */
record Topic(Kind kind, int level, long unit, String service) {
    /** The order of the constants is part of the wire format. */
    enum Kind {
        /** The names of the services below the unit, for its parent. */
        NAMES,
        /** The instances of a service below the unit, for its parent. */
        BELOW,
        /** The instances of a service that are nearest to the unit, for its members. */
        NEAREST
    }

    Topic {
        if (level > Descriptor.LEVEL_MAX || service.isEmpty() != (kind == Kind.NAMES)) {
            throw new IllegalArgumentException("invalid topic of level " + level);
        }
    }

    /** Returns whether this topic can list an instance. The groups below a unit are unknown to its parent. */
    boolean covers(InstanceRow instance) {
        return instance.name().equals(service) && (kind != Kind.BELOW || level > 0 || instance.group() == unit);
    }
}
