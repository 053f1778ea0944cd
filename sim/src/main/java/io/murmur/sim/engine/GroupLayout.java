package io.murmur.sim.engine;

/**
 * The initial layout of a tree: consecutive agents share a group, and consecutive groups share a level-1 unit.
 *
 * @param agents the number of agents
 * @param groups the number of groups
 * @param zones the number of level-1 units; 0 if there is only one group
 */
record GroupLayout(int agents, int groups, int zones) {
    /** The maximum number of agents in a group, and of groups in a unit. */
    static final int MEMBERS = 100;

    private static final int TENTHS = 10;

    /** Returns the layout for a number of agents. */
    static GroupLayout of(int agents) {
        int groups = (agents + MEMBERS - 1) / MEMBERS;
        return new GroupLayout(agents, groups, groups == 1 ? 0 : (groups + MEMBERS - 1) / MEMBERS);
    }

    /** Returns a group's first agent, which is its leader. {@code first(groups)} is the number of agents. */
    int first(int group) {
        return (int) ((long) group * agents / groups);
    }

    /** Returns the first group of a zone. */
    int firstGroup(int zone) {
        return (int) ((long) zone * groups / zones);
    }

    /**
     * Returns the number of level-1 units. If there is only one, its groups are divided into up to ten parts instead.
     */
    int units() {
        return zones > 1 ? zones : Math.min(TENTHS, groups);
    }

    /** Returns a unit's first group. {@code firstGroupOf(units())} is the number of groups. */
    int firstGroupOf(int unit) {
        return zones > 1 ? firstGroup(unit) : (int) ((long) unit * groups / units());
    }
}
