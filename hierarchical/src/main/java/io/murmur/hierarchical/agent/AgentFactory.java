package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.voting.Decisions;
import org.jspecify.annotations.Nullable;

/**
 * Provides an agent's settings and extension. Every host uses it, so that a simulated agent is the deployed one.
 *
 * @param settings the settings of the kernel; the constructor adapts those of a flat agent to a tree
 * @param tree the settings of the tree, or of the tree that a flat swarm may become
 * @param hierarchical whether the agent is part of a tree
 */
public record AgentFactory(Settings settings, HierarchySettings tree, boolean hierarchical) {
    public AgentFactory {
        if (hierarchical) {
            // a tree spreads updates along its branches, so gossip there only repairs gaps
            GossipSettings gossip = settings.gossip();
            settings = new Settings(
                    gossip.withoutQuietRounds(),
                    settings.membership(),
                    settings.limits(),
                    tree.spread().allowance(gossip.intervalNanos()),
                    settings.leaveNanos());
        }
    }

    /** Returns the factory for a tree or, if {@code tree} is null, for a flat swarm. */
    public static AgentFactory of(Settings settings, @Nullable HierarchySettings tree) {
        return new AgentFactory(settings, tree == null ? HierarchySettings.lan() : tree, tree != null);
    }

    /**
     * Creates an agent's extension. A flat agent ignores {@code known}, {@code store} and {@code interner}.
     *
     * @param known the initial view of the tree, or {@link KnownTree#NONE}
     * @param store persists the hard state of elections
     * @param interner deduplicates equal values among the agents of one host
     * @param decisions null if the agent takes no part in decisions
     */
    public Extension extension(
            MutableContext local,
            KnownTree known,
            ElectionStore store,
            ValueInterner interner,
            @Nullable Decisions decisions) {
        return hierarchical
                ? new Hierarchy(local, tree, known, store, interner, decisions).bridging(settings)
                : new FlatSwarm(local, tree.formation(), decisions);
    }
}
