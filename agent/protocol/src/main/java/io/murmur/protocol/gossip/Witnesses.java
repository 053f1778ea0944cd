package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.TreeLinks;
import io.murmur.protocol.host.TreeLinks.Peer;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Scope;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The agents that must confirm a watermark. An agent selects them itself, so no other agent can volunteer.
 *
 * @param quorum how many of them include an honest one, if at most a third of all agents lie
 * @param reach the scope that they share with this agent
 * @param ceiling the highest watermark that they can confirm
 * @param recounted whether the quorum must grow with the roster
 */
record Witnesses(List<Peer> peers, int quorum, Scope reach, long ceiling, boolean recounted) {
    /** Up to this many peers are all witnesses. Of more, this many are drawn. */
    static final int SAMPLE_MAX = 128;

    /** A third of a large swarm fills this many places of a sample with a probability below 10^-10. */
    static final int QUORUM_MAX = 80;

    /** The number of witnesses from other groups. */
    static final int OUTSIDERS_MAX = 24;

    private static final int DRAWS_MAX = 64 * SAMPLE_MAX;

    /** Returns the quorum for a roster. Dead members count, or a partition would leave the liars in a majority. */
    static int quorumOf(Roster roster) {
        return Math.min((roster.live() + roster.dead()) / 3 + 1, QUORUM_MAX);
    }

    /** Selects the live members of a roster, or those of a uniform sample. */
    static Witnesses ofMembers(AgentContext local, Roster roster, Scope reach) {
        Map<Long, Member> drawn = new LinkedHashMap<>();
        Consumer<@Nullable Member> add = member -> {
            if (member != null && member.id() != local.id() && member.status() != Status.LEFT) {
                drawn.put(member.id(), member);
            }
        };
        if (roster.live() + roster.dead() <= SAMPLE_MAX) {
            roster.forEach(add);
        } else {
            for (int i = 0; i < DRAWS_MAX && drawn.size() < SAMPLE_MAX; i++) {
                add.accept(roster.draw(local.nonce()));
            }
        }
        List<Peer> live = drawn.values().stream()
                .filter(member -> member.status().live())
                .map(member -> new Peer(member.id(), member.address()))
                .toList();
        return new Witnesses(live, quorumOf(roster), reach, Long.MAX_VALUE, reach == Scope.GROUP);
    }

    /** Returns these witnesses with a quorum of a third of them. Under churn the dead may outnumber them for ever. */
    Witnesses withoutDead() {
        return new Witnesses(peers, (peers.size() + 1) / 3 + 1, reach, ceiling, false);
    }

    Witnesses upTo(long watermark) {
        return new Witnesses(peers, quorum, reach, watermark, recounted);
    }

    /** Selects agents of other groups. They are no uniform sample, so the quorum is seven eighths of them. */
    static Witnesses ofOutsiders(TreeLinks links) {
        List<Peer> peers =
                links.remotePeers(OUTSIDERS_MAX).stream().limit(OUTSIDERS_MAX).toList();
        return new Witnesses(peers, Math.max(1, peers.size() - peers.size() / 8), Scope.SWARM, Long.MAX_VALUE, false);
    }
}
