package io.murmur.sidecar.swarm;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The documents that the API answers about the tree of groups. Their comments are descriptions as well, as in {@code Documents}. */
public final class TreeDocuments {
    private TreeDocuments() {}

    /**
     * An agent that speaks for a group.
     *
     * @param id 16 hexadecimal digits
     * @param name absent if the agent is of another group
     * @param address for the datagrams of other agents; absent if it is not known
     * @param self whether it is the agent that answers
     */
    public record NodeDocument(
            String id, @Nullable String name, @Nullable String address, boolean self) {
        /** The name, or else the id. */
        public String label() {
            return name == null ? id : name;
        }
    }

    /**
     * The leader of the agent's own group.
     *
     * @param group the id of the group; absent while the agent is in none
     * @param leader absent while no leader is known
     * @param term the fencing token: of two leaders of this group, the later one has the higher term. Terms of different
     *     groups cannot be compared
     * @param leads whether this agent is the leader
     * @param acts whether this agent may act as the leader: a majority granted it a lease that has not ended
     * @param leaseEndsMillis when the lease ends unless it is renewed, in milliseconds since the Unix epoch on the agent's
     *     clock; absent if the agent may not act
     */
    public record LeaderDocument(
            @Nullable String group,
            @Nullable NodeDocument leader,
            long term,
            boolean leads,
            boolean acts,
            @Nullable Long leaseEndsMillis) {}

    /**
     * Sums over all agents below a group, as its leader knows them.
     *
     * @param live how many agents are alive
     * @param groups how many groups of agents there are
     * @param root the first 64 bits of the swarm root that the leader holds, in hexadecimal
     * @param share the share of the live agents that hold this root, 0 to 1
     * @param load the mean share of its send limit that an agent used in its last interval
     * @param missing how many groups are listed but have not reported; their agents are not counted
     * @param ageMillis the age of the oldest observation
     */
    public record SummaryDocument(
            int live, int groups, String root, double share, double load, int missing, long ageMillis) {}

    /**
     * The number of agents in the swarm, and what they hold.
     *
     * @param live how many agents are alive, in the swarm or in the part that could be counted
     * @param groups how many groups of agents there are; 1 in a flat swarm
     * @param root the first 64 bits of the swarm root that the counting agent holds, in hexadecimal
     * @param share the share of the live agents that hold this root, 0 to 1; absent in a flat swarm
     * @param load the mean share of its send limit that an agent used in its last interval; absent in a flat swarm
     * @param ageMillis the age of the oldest observation; absent in a flat swarm
     * @param partial whether there are more agents, because a unit or a group is not counted
     * @param height the level of the highest unit
     * @param reach the level of the unit that was counted
     * @param missing how many groups are listed but have not reported
     * @param version the version that this agent holds of the entry asked about
     * @param holders how many agents hold that version; absent if the counting agent has another swarm root than this one
     */
    public record CountDocument(
            int live,
            int groups,
            String root,
            @Nullable Double share,
            @Nullable Double load,
            @Nullable Long ageMillis,
            boolean partial,
            int height,
            int reach,
            int missing,
            @Nullable String version,
            @Nullable Integer holders) {}

    /**
     * A group that the agent is in or below.
     *
     * @param level 0 for the agent's own group; a group of level 1 consists of leaders of groups of level 0, and so on
     * @param group the id of the group
     * @param zone where most of the agents below it are; empty if they do not say
     * @param term the number of the last election
     * @param leader absent while no leader is known
     * @param role of the agent: {@code leader}, {@code follower}, {@code candidate} or {@code pre_candidate}; absent if it is
     *     no member
     * @param acts whether this agent may act as the leader
     * @param leaseEndsMillis when the lease ends unless it is renewed, in milliseconds since the Unix epoch on the agent's
     *     clock; absent if the agent may not act
     * @param members how many members are alive; absent if the agent is no member
     * @param deputies in the order in which they stand for election when the leader is gone
     * @param nodes the agents that speak for the group: its leader, then deputies
     * @param summary absent if the agent does not lead the group
     */
    public record GroupDocument(
            int level,
            String group,
            String zone,
            long term,
            @Nullable NodeDocument leader,
            @Nullable String role,
            boolean acts,
            @Nullable Long leaseEndsMillis,
            @Nullable Integer members,
            List<NodeDocument> deputies,
            List<NodeDocument> nodes,
            @Nullable SummaryDocument summary) {}

    /**
     * The tree of groups as this agent sees it.
     *
     * @param self this agent
     * @param groups its own group and those above it, the lowest first; empty while it is in none
     * @param reach the highest level whose leader it hears of; -1 if it hears of none
     * @param cutOff whether it hears of no leader of the highest group
     */
    public record TreeDocument(NodeDocument self, List<GroupDocument> groups, int reach, boolean cutOff) {}
}
