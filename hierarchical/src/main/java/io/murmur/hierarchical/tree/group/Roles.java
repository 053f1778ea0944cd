package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.protocol.host.AgentContext;
import java.util.stream.IntStream;

/**
 * The roles of other agents, as far as this agent knows them. The view lags behind elections and splits, so a message
 * that fails a check is not evidence of a fault, and its sender must retry.
 */
public record Roles(AgentContext local, LocalGroups groups) {
    /** Returns whether an agent leads this agent's group or unit at a level, by its election or its descriptor. */
    public boolean isLeader(int level, long agent) {
        LocalGroup membership = groups.at(level);
        Descriptor unit = groups.tree().unit(level);
        return (membership != null && membership.election().leader() == agent)
                || (unit != null && unit.numberOf(agent) == 0);
    }

    /** Returns whether an agent is the leader or a node of this agent's group or unit at a level. */
    public boolean represents(int level, long agent) {
        Descriptor unit = groups.tree().unit(level);
        return isLeader(level, agent) || (unit != null && unit.numberOf(agent) >= 0);
    }

    /** Returns whether an agent is a member of this agent's group or unit at a level. */
    public boolean isMember(int level, long agent) {
        return isLeader(level, agent)
                || groups.tree().member(level, agent) != null
                || (level == 0 && local.roster().find(agent) != null);
    }

    /** Returns whether an agent is a member of this agent's group or of a unit above it. */
    public boolean isNeighbour(long agent) {
        return IntStream.rangeClosed(0, groups.tree().top()).anyMatch(level -> isMember(level, agent));
    }

    /** Returns whether an agent leads one of this agent's groups and units, or follows this agent in one. */
    public boolean isLeaderOrFollower(long agent) {
        return isFollower(agent)
                || IntStream.rangeClosed(0, groups.highest()).anyMatch(level -> isLeader(level, agent));
    }

    /** Returns whether an agent is a member of a group or unit that this agent leads. */
    public boolean isFollower(long agent) {
        for (int level = 0; level <= groups.highest(); level++) {
            LocalGroup membership = groups.at(level);
            if (membership != null && membership.leads() && isMember(level, agent)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether an agent is a node of a unit above this agent, or of a group in one of its directories. */
    public boolean isNode(long agent) {
        for (Directory directory : groups.tree().directories()) {
            for (int i = 0; i < directory.size(); i++) {
                if (directory.at(i).numberOf(agent) >= 0) {
                    return true;
                }
            }
        }
        return IntStream.rangeClosed(1, groups.tree().top()).anyMatch(level -> represents(level, agent));
    }
}
