package io.murmur.hierarchical.tree.top;

import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LostGroups;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.wire.TopCodec;
import io.murmur.hierarchical.tree.wire.TopMessage;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Member;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the {@link LostGroups} between each member and its leader, and so throughout the tree. With each report,
 * either side sends records that the other has not acknowledged, and each acknowledgement releases the next page.
 */
final class LossSync {
    /** The members of all groups that one agent can lead, with room for former ones. */
    private static final int PEERS_MAX = 1_024;

    private final AgentContext local;
    private final LostGroups losses;
    private final Map<Long, Peer> peers = new LinkedHashMap<>(2);

    private static final class Peer {
        /** Changes whenever the peer may have restarted, and so lost its replica. */
        final long epoch;

        final Backoff backoff = new Backoff();
        long acknowledged;
        boolean responds;

        Peer(long epoch) {
            this.epoch = epoch;
        }
    }

    LossSync(AgentContext local, LostGroups losses) {
        this.local = local;
        this.losses = losses;
    }

    /** Sends a group's leader what it lacks. */
    void sendToLeader(LocalGroup membership, Contact leader) {
        TopMessage page =
                next(leader.id(), membership.group() + membership.election().term());
        if (page != null) {
            local.send(leader.address(), TopCodec.wrap(page));
        }
    }

    /** Sends a member that has reported what it lacks. */
    void sendToMember(TreeMessage.Report report, long from, Reply reply) {
        Descriptor led = report.self();
        Member member = local.roster().find(from);
        long incarnation = member == null ? 0 : member.incarnation();
        TopMessage page = next(from, led == null ? incarnation : led.group() + led.term());
        if (page != null) {
            reply.add(TopCodec.wrap(page));
        }
    }

    private @Nullable TopMessage next(long agent, long epoch) {
        Peer peer = peers.get(agent);
        if (peer == null || peer.epoch != epoch) {
            peer = new Peer(epoch);
            peers.put(agent, peer);
            if (peers.size() > PEERS_MAX) {
                peers.remove(peers.keySet().iterator().next());
            }
        }
        assert peers.size() <= PEERS_MAX && peers.get(agent) == peer : "too many peers, or evicted the current one";
        boolean due = peer.acknowledged < losses.version() && (peer.responds || peer.backoff.attempt());
        return due ? page(peer) : null;
    }

    private TopMessage.Losses page(Peer peer) {
        TopMessage.Losses page = losses.after(peer.acknowledged);
        assert page.version() > peer.acknowledged && !page.losses().isEmpty() : "a page without news";
        return page;
    }

    void receive(TopMessage.Losses page, long from, Reply reply) {
        Peer peer = peers.get(from);
        boolean current = peer != null && peer.acknowledged >= losses.version();
        page.losses().forEach(losses::merge);
        if (peer != null) {
            peer.responds = true;
            peer.acknowledged = current ? losses.version() : peer.acknowledged; // the sender has its own records
        }
        reply.add(TopCodec.wrap(new TopMessage.LossesAck(page.version())));
    }

    /** Returns false if the acknowledgement matches nothing that was sent. */
    boolean receive(TopMessage.LossesAck ack, long from, Reply reply) {
        Peer peer = peers.get(from);
        if (peer == null || ack.version() > losses.version()) {
            return false;
        }
        peer.responds = true;
        if (ack.version() > peer.acknowledged) {
            peer.acknowledged = ack.version();
            if (peer.acknowledged < losses.version()) {
                reply.add(TopCodec.wrap(page(peer)));
            }
        }

        return true;
    }
}
