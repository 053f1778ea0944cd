package io.murmur.hierarchical.query.rollup;

/** Who exports an agent's metrics. */
public enum RollupLevel {
    /** The agent itself. */
    NONE(-1),
    /** The leader of its group. */
    GROUP(0),
    /** The leader of the unit that contains its group. */
    UNIT(1);

    final int level;

    RollupLevel(int level) {
        this.level = level;
    }
}
