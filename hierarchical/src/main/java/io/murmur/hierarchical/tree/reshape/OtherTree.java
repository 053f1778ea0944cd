package io.murmur.hierarchical.tree.reshape;

import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.LeaderChecks;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import java.util.List;

/**
 * The tree that a discovery message advertises. If senders are proven, a leader acts only once several of that tree's
 * nodes have confirmed it. A tree with too few agents for that moves to the larger one.
 */
record OtherTree(
        AgentContext local,
        LocalGroups groups,
        FormationSettings settings,
        TreeMessage.Discovery discovery,
        long from) {
    private static final int CONFIRMATIONS_MAX = 3;

    MergeStep.Top top() {
        return topOf(discovery.chain(), discovery.size());
    }

    /** Describes any tree in the same terms as this one. */
    MergeStep.Top topOf(List<Descriptor> chain, int size) {
        Descriptor top = chain.getLast();
        int weight = local.host().provesSenders() ? weight(chain) : 0;
        return new MergeStep.Top(top.group(), top.level(), size, top.isEphemeral() ? -1 : weight);
    }

    /** Returns whether enough nodes have confirmed this tree for a step of the tree with a chain. Asks them if not. */
    boolean confirms(MergeStep step, List<Descriptor> chain) {
        int level = chain.getLast().level();
        return switch (step) {
            case ATTACH -> isConfirmed(level + 1, weight(chain));
            case MERGE -> !discovery.top().nodes().isEmpty() && isConfirmed(level, weight(chain));
            case FOUND -> isConfirmed(level, Math.min(discovery.size(), confirmationsMax()));
            case ABSORB, WAIT -> true;
        };
    }

    private boolean isConfirmed(int level, int needed) {
        if (!local.host().provesSenders()) {
            return true;
        }
        LeaderChecks.Claim claim =
                new LeaderChecks.Claim(from, discovery.chain().get(level), discovery);
        return groups.leaderChecks().confirms(claim, nodes(discovery.chain().subList(0, level + 1)), needed);
    }

    /** Returns how many confirmations a tree can provide, and so requires of another. An ephemeral one always yields. */
    private int weight(List<Descriptor> chain) {
        return Math.min(nodes(chain).size(), chain.getLast().isEphemeral() ? 1 : confirmationsMax());
    }

    /** The smallest tree with a unit shows one group's members, and the leader of another. */
    private int confirmationsMax() {
        return Math.min(CONFIRMATIONS_MAX, settings.groupMin() + 1);
    }

    private static List<Contact> nodes(List<Descriptor> chain) {
        return chain.reversed().stream()
                .flatMap(unit -> unit.nodes().stream())
                .distinct()
                .limit(LeaderChecks.WITNESSES_MAX)
                .toList();
    }
}
