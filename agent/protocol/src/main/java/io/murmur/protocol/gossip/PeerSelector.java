package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import org.jspecify.annotations.Nullable;

/**
 * Selects the peers of a gossip round. Some are drawn uniformly. Each of the others is the faster and more reliable of
 * two random peers (the power of two choices, Mitzenmacher 2001). The uniform share keeps every peer reachable from
 * every other, so the bias cannot partition the gossip graph.
 */
final class PeerSelector {
    /** Above this size an agent rarely contacts the same peer twice, so per-peer statistics are not collected. */
    private static final int TRACKED_SWARM_MAX = 1_024;

    private static final int DRAWS_MAX = 64;

    private final AgentContext local;
    private final GossipSettings settings;
    private final int slots;
    private @Nullable PeerTable table;

    /** @param slots the number of peers to keep statistics for; a power of two up to 256 */
    PeerSelector(AgentContext local, GossipSettings settings, int slots) {
        this.local = local;
        this.settings = settings;
        this.slots = slots;
    }

    /** Selects up to {@code count} distinct live peers, and returns how many it found. Draws are bounded. */
    int choose(@Nullable Member[] into, int count) {
        int chosen = 0;
        for (int attempt = 0; chosen < count && attempt < count + DRAWS_MAX; attempt++) {
            Member member = preferred();
            if (member != null && !contains(into, chosen, member)) {
                into[chosen++] = member;
            }
        }
        return chosen;
    }

    private @Nullable Member preferred() {
        Member first = local.randomPeer();
        if (table == null || first == null || local.random().nextDouble() < settings.uniformShare()) {
            return first;
        }
        Member second = local.randomPeer();
        return second == null || table.cost(first.id()) <= table.cost(second.id()) ? first : second;
    }

    /** Records a response. */
    void onResponse(long peer, long roundTripNanos) {
        if (table == null && (roundTripNanos == 0 || local.roster().live() > TRACKED_SWARM_MAX)) {
            return;
        }
        table().onResponse(peer, roundTripNanos);
    }

    /** Records that a peer did not respond within {@code waitedNanos}. */
    void onTimeout(long peer, long waitedNanos) {
        if (table != null || local.roster().live() <= TRACKED_SWARM_MAX) {
            table().onTimeout(peer);
            table().sample(waitedNanos);
        }
    }

    /** Returns the current round-trip estimate, including queueing at busy agents, or 0 without a sample. */
    long roundTripNanos() {
        return table == null ? 0 : table.roundTripNanos();
    }

    private PeerTable table() {
        PeerTable known = table;
        if (known == null) {
            known = new PeerTable(slots);
            table = known;
        }
        return known;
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
