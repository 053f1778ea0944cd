package io.murmur.sidecar.feature.swarm;

import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.LostDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of the tree of groups. */
public final class TreeDocuments {
    private TreeDocuments() {}

    /**
     * An agent that represents a group.
     *
     * @param id 16 hexadecimal digits
     * @param name absent if the agent is in another group
     * @param address its gossip address; absent if unknown
     * @param self whether it is the responding agent
     */
    public record NodeDocument(
            String id, @Nullable String name, @Nullable String address, boolean self) {
        /** Returns the name, or the id if the name is unknown. */
        public String label() {
            return name == null ? id : name;
        }
    }

    /**
     * The leader of the agent's own group or, with {@code level=top}, of the swarm.
     *
     * @param group the id of the group; absent while the agent is in none
     * @param leader absent while no leader is known
     * @param term the fencing token: a later leader of this group has a higher term. Terms of different groups are not
     *     comparable. With {@code level=top}, the second part of the swarm's term, which never decreases
     * @param leads whether this agent is the leader
     * @param acts whether this agent may act as the leader: it holds an unexpired lease granted by a majority
     * @param leaseEndsMillis when the lease expires unless renewed, in milliseconds since the Unix epoch on the agent's
     *     clock; absent if the agent may not act
     * @param leaseLeftMillis the time until then, for a client with another clock; absent if the agent may not act
     * @param generation with {@code level=top}, the first part of the swarm's term. It increases, in irregular steps,
     *     whenever another group becomes the top. Each side of a long partition has its own generation and leader
     * @param token with {@code level=top}, the fencing token: generation and term in one number, ordered like the pair
     * @param lostGroups with {@code level=top}, the groups that the leader cannot reach
     */
    public record LeaderDocument(
            @Nullable String group,
            @Nullable NodeDocument leader,
            long term,
            boolean leads,
            boolean acts,
            @Nullable Long leaseEndsMillis,
            @Nullable Long leaseLeftMillis,
            @Nullable Long generation,
            @Nullable Long token,
            @Nullable List<LostDocument> lostGroups) {}

    /**
     * Totals for all agents below a group, as known to its leader.
     *
     * @param live the number of live agents
     * @param groups the number of groups of agents
     * @param root the first 64 bits of the leader's swarm root, in hexadecimal
     * @param share the share of live agents that have this root, 0 to 1
     * @param load the mean share of its send limit that an agent used in its last interval
     * @param missing the number of listed groups that have not reported; their agents are not counted
     * @param ageMillis the age of the oldest observation
     */
    public record SummaryDocument(
            int live, int groups, String root, double share, double load, int missing, long ageMillis) {}

    /**
     * The size of the swarm, and how far it has converged.
     *
     * @param live the number of live agents in the swarm, or in the part that could be counted
     * @param groups the number of groups of agents; 1 in a flat swarm
     * @param root the first 64 bits of the counting agent's swarm root, in hexadecimal
     * @param share the share of live agents that have this root, 0 to 1; absent in a flat swarm
     * @param load the mean share of its send limit that an agent used in its last interval; absent in a flat swarm
     * @param ageMillis the age of the oldest observation; absent in a flat swarm
     * @param partial whether the count omits a unit or a group
     * @param height the level of the highest unit
     * @param reach the level of the unit that was counted
     * @param missing the number of listed groups that have not reported
     * @param version this agent's version of the requested entry
     * @param holders the number of agents that have that version or a later one, with its value; absent in a flat swarm
     * @param coverage whom {@code holders} covers, or a partial count of a flat swarm
     * @param onDemand true if the value is above `gossip.contentMax`, so that few agents store it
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
            @Nullable Integer holders,
            @Nullable CoverageDocument coverage,
            @Nullable Boolean onDemand) {}

    /**
     * The agent's own group, or a group above it.
     *
     * @param level 0 for the agent's own group; a level 1 group consists of leaders of level 0 groups, and so on
     * @param group the id of the group
     * @param zone the zone of most agents below it; empty if not configured
     * @param term the number of the last election
     * @param leader absent while no leader is known
     * @param role this agent's role: {@code leader}, {@code follower}, {@code candidate} or {@code pre_candidate};
     *     absent if it is not a member
     * @param acts whether this agent may act as the leader
     * @param leaseEndsMillis when the lease expires unless renewed, in milliseconds since the Unix epoch on the agent's
     *     clock; absent if the agent may not act
     * @param members the number of live members; absent if this agent is not a member
     * @param deputies in the order in which they stand for election when the leader fails
     * @param nodes the agents that represent the group: its leader, then deputies
     * @param summary absent unless this agent leads the group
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
     * @param groups its own group and those above it, lowest first; empty while it is in none
     * @param reach the highest level whose leader it hears from; -1 if there is none
     * @param cutOff whether it has no contact with a leader of the highest group
     */
    public record TreeDocument(NodeDocument self, List<GroupDocument> groups, int reach, boolean cutOff) {}
}
