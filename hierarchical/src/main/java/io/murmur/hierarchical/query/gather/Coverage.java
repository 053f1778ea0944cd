package io.murmur.hierarchical.query.gather;

import io.murmur.hierarchical.query.gather.question.Fields;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;

/**
 * The part of the swarm that an answer covers.
 *
 * @param agents the live agents that it covers
 * @param groups the level-0 groups that it covers
 * @param missingGroups the groups and units that are lost or did not respond; a unit counts as one
 * @param missingAgents the agents that were asked individually and did not respond
 * @param changing whether a group was being formed or split, so that some agents may not be listed anywhere yet
 */
public record Coverage(int agents, int groups, int missingGroups, int missingAgents, boolean changing) {
    /** Covers nothing, and lacks nothing. */
    public static final Coverage NONE = new Coverage(0, 0, 0, 0, false);

    /** Returns the coverage of a whole flat swarm, or of a single group. */
    public static Coverage ofGroup(int agents) {
        return new Coverage(agents, 1, 0, 0, false);
    }

    /** Returns the coverage of groups or units that gave no answer. */
    public static Coverage missing(int groups) {
        return new Coverage(0, 0, groups, 0, false);
    }

    /** Returns whether the answer may lack agents. */
    public boolean partial() {
        return missingGroups > 0 || missingAgents > 0 || changing;
    }

    /** Combines the coverage of disjoint parts. */
    public Coverage plus(Coverage other) {
        return new Coverage(
                Fields.sum(agents, other.agents),
                Fields.sum(groups, other.groups),
                Fields.sum(missingGroups, other.missingGroups),
                Fields.sum(missingAgents, other.missingAgents),
                changing || other.changing);
    }

    public void write(RecordWriter to) {
        Fields.flag(to.u32(agents).u32(groups).u32(missingGroups).u32(missingAgents), changing);
    }

    public static Coverage read(RecordReader from) {
        return new Coverage(
                Fields.count(from), Fields.count(from), Fields.count(from), Fields.count(from), Fields.flag(from));
    }
}
