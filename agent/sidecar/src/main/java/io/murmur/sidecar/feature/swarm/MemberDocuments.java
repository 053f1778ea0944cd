package io.murmur.sidecar.feature.swarm;

import static io.murmur.sidecar.api.http.Encodings.hex;
import static io.murmur.sidecar.api.http.Encodings.lower;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.bridge.FlatEvidence;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.protocol.deletion.LeaveMarker;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.os.transport.Addresses;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The JSON documents of members. */
public final class MemberDocuments {
    private MemberDocuments() {}

    /**
     * A member of the swarm.
     *
     * @param id 16 hexadecimal digits
     * @param name chosen by its operator; not necessarily unique
     * @param zone its location, such as {@code eu-west/1a}; empty if not configured
     * @param address its gossip address; for a relayed member, that of its relay, a slash and its slot there
     * @param status {@code alive}, {@code suspect}, {@code dead} or {@code left}
     * @param incarnation increases when the agent restarts or refutes a suspicion
     * @param self whether it is the responding agent
     * @param tags its tags, by name; absent if it has none, and in watches
     * @param group the id of the group that lists it; absent in a flat swarm, and outside lists of members
     * @param relay the address of the member through which it takes part; absent if it is reached directly
     * @param ephemeral true if it never returns once it has stopped; absent for a lasting member
     */
    public record MemberDocument(
            String id,
            String name,
            String zone,
            String address,
            String status,
            long incarnation,
            boolean self,
            @Nullable Map<String, String> tags,
            @Nullable String group,
            @Nullable String relay,
            @Nullable Boolean ephemeral) {
        public static MemberDocument of(Member member, long self) {
            return of(member, self, 0, Map.of());
        }

        static MemberDocument of(Member member, long self, long group, Map<String, String> tags) {
            return new MemberDocument(
                    hex(member.id()),
                    member.name(),
                    member.zone().label(),
                    Addresses.text(member.address()),
                    lower(member.status()),
                    member.plainIncarnation(),
                    member.id() == self,
                    tags.isEmpty() ? null : new TreeMap<>(tags),
                    group == 0 ? null : hex(group),
                    member.address().isRelayed()
                            ? Addresses.text(member.address().relay())
                            : null,
                    member.ephemeral() ? true : null);
        }

        public boolean isEphemeral() {
            return ephemeral != null;
        }

        public boolean isDead() {
            return status.equals(lower(Status.DEAD));
        }
    }

    /**
     * A page of members.
     *
     * @param members in a flat swarm and in this agent's group, also those that have left
     * @param live the number of matching members that are alive or suspect, on all pages
     * @param total the number of matching members, on all pages
     * @param next the value of {@code after} for the next page; absent on the last one
     * @param coverage whom the page covers
     */
    public record MembersDocument(
            List<MemberDocument> members,
            int live,
            int total,
            @Nullable String next,
            @Nullable CoverageDocument coverage) {}

    /**
     * An overview of the swarm.
     *
     * @param dead the number of dead members in the groups that responded
     * @param deadMembers up to five of them
     * @param cutOff whether this agent has no contact with a leader of the highest group
     * @param lostGroups the groups that have stopped responding, and have not been forgotten
     * @param waitsFor the kinds of agent that have yet to be upgraded or restarted
     * @param coverage the number of live agents and groups, and whether some are missing
     * @param leftMillis roughly when an agent last left with its data directory, in milliseconds since the Unix epoch;
     *     absent unless tombstones are kept for that reason
     * @param horizonMillis how long an agent may now be away and still find the tombstones that it missed
     */
    public record SwarmDocument(
            int dead,
            List<MemberDocument> deadMembers,
            boolean cutOff,
            List<LostDocument> lostGroups,
            List<LegacyDocument> waitsFor,
            CoverageDocument coverage,
            @Nullable Long leftMillis,
            long horizonMillis) {
        static SwarmDocument of(MembersDocument dead, Node node) {
            View view = node.view();
            long leftMillis = LeaveMarker.millis(view.state());
            // With a horizon, the marker stays like any tombstone, and is not why the others do.
            boolean holdsBack =
                    leftMillis != 0 && node.config().settings().gossip().horizonNanos() == 0;
            FlatEvidence flat = view.flatAgents();
            TreeView tree = view.tree();
            return new SwarmDocument(
                    dead.total(),
                    dead.members(),
                    tree != null && tree.cutOff(),
                    tree == null
                            ? List.of()
                            : tree.lost().stream().map(LostDocument::of).toList(),
                    flat == null ? List.of() : List.of(LegacyDocument.of(flat)),
                    Objects.requireNonNull(dead.coverage()),
                    holdsBack ? leftMillis : null,
                    node.horizon().toMillis());
        }
    }

    /**
     * A group or unit that has stopped responding.
     *
     * @param group its id
     * @param sinceMillis when it was declared lost, in milliseconds since the Unix epoch
     * @param address the gossip address of its last leader; absent if unknown
     */
    public record LostDocument(
            String group, long sinceMillis, @Nullable String address) {
        static LostDocument of(MissingGroup lost) {
            Contact last = lost.last();
            return new LostDocument(
                    hex(lost.group()), lost.sinceMillis(), last == null ? null : Addresses.text(last.address()));
        }
    }

    /**
     * Evidence that the swarm still has agents of an earlier kind.
     *
     * @param kind {@code flat} while the swarm becomes a tree
     * @param witness the id of an agent that is in contact with one
     * @param agent the old name of {@code agentId}
     * @param agentId the id of that one; absent unless this agent is the witness
     */
    public record LegacyDocument(
            String kind,
            String witness,
            @Nullable String agent,
            @Nullable String agentId) {
        static LegacyDocument of(FlatEvidence evidence) {
            String agent = evidence.agent() == 0 ? null : hex(evidence.agent());
            return new LegacyDocument("flat", hex(evidence.witness()), agent, agent);
        }
    }
}
