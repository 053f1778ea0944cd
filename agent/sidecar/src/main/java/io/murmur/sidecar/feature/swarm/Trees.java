package io.murmur.sidecar.feature.swarm;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.election.ElectionState;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.LatestValueStream.Snapshot;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.swarm.MemberDocuments.LostDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.GroupDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.LeaderDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.NodeDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.SummaryDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.TreeDocument;
import io.murmur.sidecar.host.node.Leadership;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.transport.Addresses;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the documents of the tree of groups and its leaders. */
record Trees(Node node) {

    private static ApiException flat() {
        return new ApiException(ProblemKind.FLAT, "swarm.topology is flat");
    }

    /** Returns the agent's view of the tree. Throws in a flat swarm, which has no groups or leaders. */
    TreeView view() throws ApiException {
        TreeView tree = node.view().tree();
        if (tree == null) {
            throw flat();
        }
        return tree;
    }

    /** Returns the leader of the swarm if {@code top}, otherwise that of the agent's group. */
    LeaderDocument leader(boolean top) throws ApiException {
        return leader(view(), top);
    }

    /**
     * Returns the leader for a watch, or null in a flat swarm. A renewed lease does not count as a change. The
     * connection's own timer reports an expired lease, so the event is on time even if the agent hangs.
     */
    @Nullable
    Snapshot leaderSnapshot(boolean top) {
        TreeView tree = node.view().tree();
        if (tree == null) {
            return null;
        }
        LeaderDocument now = leader(tree, top);
        List<?> key = Arrays.asList(now.group(), now.leader(), now.term(), now.acts(), now.token(), now.lostGroups());
        return now.acts()
                ? new Snapshot(now, key, Math.max(0, leadership(tree, top).actsUntilNanos() - node.nowNanos()))
                : new Snapshot(now, key);
    }

    private static Leadership leadership(TreeView tree, boolean top) {
        return top ? Leadership.ofSwarm(tree) : Leadership.of(tree);
    }

    private LeaderDocument leader(TreeView tree, boolean top) {
        Leadership leadership = leadership(tree, top);
        long now = node.nowNanos();
        boolean acts = leadership.holdsLease(now);
        Descriptor unit = top ? tree.tree().unit(tree.leader().level()) : null;
        return new LeaderDocument(
                leadership.group() == 0 ? null : Encodings.hex(leadership.group()),
                leadership.leader() == 0 ? null : document(leadership.leader(), unit),
                leadership.term(),
                leadership.leader() == node.self().id(),
                acts,
                acts ? node.wallMillis(leadership.actsUntilNanos()) : null,
                acts ? (leadership.actsUntilNanos() - now) / 1_000_000 : null,
                top ? tree.leader().term().generation() : null,
                top ? tree.leader().term().value() : null,
                top ? tree.lost().stream().map(LostDocument::of).toList() : null);
    }

    /** Forgets a lost group throughout the swarm, and returns what was known of it. */
    LostDocument forget(String id) throws ApiException {
        MissingGroup lost = view().lost().stream()
                .filter(group -> Encodings.hex(group.group()).equalsIgnoreCase(id))
                .findFirst()
                .orElse(null);
        if (lost == null || !AgentCalls.await(node.forgetGroup(lost.group()))) {
            throw new ApiException(Problem.notFound("no lost group has the id " + id + "; see `murmur doctor`"));
        }
        return LostDocument.of(lost);
    }

    TreeDocument tree() throws ApiException {
        TreeView tree = view();
        List<GroupDocument> groups = new ArrayList<>();
        int height = Math.max(tree.tree().chain().size(), tree.memberships().size());
        for (int level = 0; level < height; level++) {
            TreeView.GroupView membership =
                    level < tree.memberships().size() ? tree.memberships().get(level) : null;
            Descriptor group = tree.tree().unit(level);
            if (membership != null) {
                groups.add(joined(membership, group != null && group.group() == membership.group() ? group : null));
            } else if (group != null) {
                groups.add(above(group));
            }
        }
        return new TreeDocument(document(node.self().id(), null), groups, tree.reach(), tree.cutOff());
    }

    /** Describes a group that this agent is a member of. */
    private GroupDocument joined(TreeView.GroupView membership, @Nullable Descriptor group) {
        boolean acts = membership.holdsLease(node.nowNanos());
        boolean leads = membership.state() == ElectionState.LEADER;
        return new GroupDocument(
                membership.level(),
                Encodings.hex(membership.group()),
                group == null ? "" : group.zone().label(),
                membership.term(),
                membership.leader() == 0 ? null : document(membership.leader(), group),
                Encodings.lower(membership.state()),
                acts,
                acts ? node.wallMillis(membership.actsUntilNanos()) : null,
                membership.members(),
                documents(membership.deputies(), group),
                nodes(group),
                leads ? summary(membership.summary()) : null);
    }

    /** Describes a higher group that this agent is not a member of. */
    private GroupDocument above(Descriptor group) {
        Contact leader = group.node(0);
        return new GroupDocument(
                group.level(),
                Encodings.hex(group.group()),
                group.zone().label(),
                group.term(),
                leader == null ? null : document(leader.id(), group),
                null,
                false,
                null,
                null,
                List.of(),
                nodes(group),
                null);
    }

    private SummaryDocument summary(Summary summary) {
        return new SummaryDocument(
                summary.live(),
                summary.groups(),
                Encodings.hex(summary.root()),
                Counts.share(summary),
                Counts.load(summary),
                summary.missing(),
                Counts.ageMillis(summary, node));
    }

    private List<NodeDocument> nodes(@Nullable Descriptor group) {
        return group == null
                ? List.of()
                : group.nodes().stream()
                        .map(contact -> document(contact.id(), group))
                        .toList();
    }

    private List<NodeDocument> documents(Ids ids, @Nullable Descriptor group) {
        List<NodeDocument> documents = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            documents.add(document(ids.at(i), group));
        }
        return documents;
    }

    /** Describes an agent from the roster or, if it is in another group, from that group's descriptor. */
    private NodeDocument document(long id, @Nullable Descriptor group) {
        Member self = node.self();
        Roster roster = node.view().roster();
        Member member = id == self.id() ? self : roster.find(id);
        if (member != null) {
            return new NodeDocument(
                    Encodings.hex(id), member.name(), Addresses.text(member.address()), id == self.id());
        }
        Contact contact = group == null ? null : group.node(group.numberOf(id));
        return new NodeDocument(
                Encodings.hex(id), null, contact == null ? null : Addresses.text(contact.address()), false);
    }
}
