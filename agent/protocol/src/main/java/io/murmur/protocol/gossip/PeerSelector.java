package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.GreetingBudget;
import io.murmur.protocol.roster.Member;
import org.jspecify.annotations.Nullable;

/**
 * Selects the peers of a gossip round. Some are drawn uniformly. Each of the others is the faster and more reliable of
 * two random peers (the power of two choices, Mitzenmacher 2001). The uniform share keeps every peer reachable from
 * every other, so the bias cannot partition the gossip graph.
 */
final class PeerSelector {
    private static final int DRAWS_MAX = 64;

    private PeerSelector() {}

    /**
     * Selects up to {@code count} distinct live peers, and returns how many it found. Draws are bounded.
     *
     * @param table the statistics of each peer, or null to draw all uniformly
     */
    static int choose(
            AgentContext local, @Nullable PeerTable table, double uniformShare, @Nullable Member[] into, int count) {
        int chosen = 0;
        for (int attempt = 0; chosen < count && attempt < count + DRAWS_MAX; attempt++) {
            Member member = GreetingBudget.affordable(local, preferred(local, table, uniformShare));
            if (member != null && !contains(into, chosen, member)) {
                into[chosen++] = member;
            }
        }
        return chosen < local.peers() && count >= local.peers() ? addOthers(local, into, chosen) : chosen;
    }

    /** A rumour that goes to every peer is not forwarded, so a peer that the draws have missed would need a repair. */
    private static int addOthers(AgentContext local, @Nullable Member[] into, int drawn) {
        int chosen = drawn;
        for (int slot = 0; chosen < local.peers() && slot < local.roster().slots(); slot++) {
            Member member = local.roster().at(slot);
            if (member != null && local.isPeer(member) && !contains(into, chosen, member)) {
                into[chosen++] = member;
            }
        }
        return chosen;
    }

    private static @Nullable Member preferred(AgentContext local, @Nullable PeerTable table, double uniformShare) {
        Member first = local.randomPeer();
        if (table == null || first == null || local.random().nextDouble() < uniformShare) {
            return first;
        }
        Member second = local.randomPeer();
        return second == null || table.cost(first.id()) <= table.cost(second.id()) ? first : second;
    }

    private static boolean contains(@Nullable Member[] members, int count, Member wanted) {
        for (int i = 0; i < count; i++) {
            Member member = members[i];
            if (member != null && member.id() == wanted.id()) {
                return true;
            }
        }
        return false;
    }
}
