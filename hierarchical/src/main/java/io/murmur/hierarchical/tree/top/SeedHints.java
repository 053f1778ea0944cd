package io.murmur.hierarchical.tree.top;

import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.reshape.TreeMerge;
import io.murmur.hierarchical.tree.wire.TopCodec;
import io.murmur.hierarchical.tree.wire.TopMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes the seeds of followers to the leader of their tree. Only that leader searches for other trees, and its own
 * seeds may all be in this one. Passes the nodes of other groups to a leader that was elected too late to learn of them.
 */
public final class SeedHints {
    private SeedHints() {}

    /**
     * Runs once per report interval, and rarely sends: a tree of any size sends its leader a few hints per interval.
     *
     * @param reach the highest level with a reachable leader, or -1
     */
    public static void tick(
            AgentContext local, KnownTree tree, int reach, List<Address> seeds, FormationSettings settings) {
        Descriptor top = reach < 0 ? null : tree.unit(reach);
        Contact leader = top == null ? null : top.node(0);
        if (top == null || leader == null || leader.id() == local.id()) {
            return;
        }
        Directory parent = tree.directory(reach + 1);
        if (parent != null && tree.leaderLacksDirectory(reach + 1)) {
            hintNeighbour(local, parent, top, leader);
        }
        if (seeds.isEmpty()) {
            return;
        }
        double agentsMin = local.roster().live() * Math.pow(Math.max(2, settings.groupMin()), reach);
        if (local.random().nextDouble() * agentsMin >= 1) {
            return;
        }
        List<Address> outside = TreeMerge.outside(local, seeds);
        if (!outside.isEmpty()) {
            send(local, leader.address(), outside.get(local.random().nextInt(outside.size())));
        }
    }

    /**
     * Names a remaining peer to a node of another group, at each level that a leaving agent knows. If nearly all agents
     * leave, the others may know no seed or node that stays.
     */
    static void introducePeer(AgentContext local, KnownTree tree) {
        for (Directory directory : tree.directories()) {
            Member peer = local.randomPeer();
            Descriptor other =
                    directory.size() == 0 ? null : directory.at(local.random().nextInt(directory.size()));
            if (peer != null
                    && other != null
                    && !tree.isInChain(other.group())
                    && !other.nodes().isEmpty()) {
                send(
                        local,
                        other.nodes()
                                .get(local.random().nextInt(other.nodes().size()))
                                .address(),
                        peer.address());
            }
        }
    }

    /**
     * Passes the hint of another group on from a leaving agent to a peer that remains.
     *
     * @param sender null unless it is a peer
     */
    static void passOn(AgentContext local, Address seed, @Nullable Member sender) {
        Member peer = sender == null ? local.randomPeer() : null;
        if (peer != null) {
            send(local, peer.address(), seed);
        }
    }

    /**
     * A leader without the parent's directory knows only the former leaders, which may all have failed together. This
     * cannot reunite different units, because a unit's nodes are all group leaders.
     */
    private static void hintNeighbour(AgentContext local, Directory parent, Descriptor own, Contact leader) {
        Descriptor other = parent.at(local.random().nextInt(parent.size()));
        if (other.group() != own.group() && !other.nodes().isEmpty()) {
            Contact node =
                    other.nodes().get(local.random().nextInt(other.nodes().size()));
            send(local, leader.address(), node.address());
        }
    }

    private static void send(AgentContext local, Address to, Address seed) {
        local.send(to, TopCodec.wrap(new TopMessage.SeedHint(seed)));
    }
}
