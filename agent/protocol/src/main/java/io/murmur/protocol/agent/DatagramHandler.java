package io.murmur.protocol.agent;

import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.membership.Membership;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;

/** Dispatches each message of a datagram to the component that handles it, and sends the responses. */
final class DatagramHandler {
    private final AgentContext local;
    private final Membership membership;
    private final Gossip gossip;
    private final Extension extension;

    DatagramHandler(AgentContext local, Membership membership, Gossip gossip, Extension extension) {
        this.local = local;
        this.membership = membership;
        this.gossip = gossip;
        this.extension = extension;
    }

    /**
     * Applies claims and entries first, because the other messages depend on them. Handles a digest last, so that the
     * response reflects the merged state.
     */
    void handle(DatagramReader datagram, Endpoint from) {
        if (extension.intercepts(datagram, from)) {
            return;
        }
        boolean own = isOfOwnGroup(datagram);
        Reply reply = local.tools().reply().reset(local, from, own ? datagram.reach() : Scope.SWARM);
        if (!own) {
            extension.receivedFromOtherGroup(datagram, reply);
        }
        if (datagram.hasUpdates()) {
            if (isOfOwnGroup(datagram)) {
                membership.applyClaims(datagram, from.address());
            }
            gossip.merger().mergeReceived(datagram, reply);
        }
        int digest = -1;
        for (int i = 0; i < datagram.size(); i++) {
            if (datagram.kind(i) == DatagramLayout.DIGEST) {
                digest = i;
            } else {
                handle(i, datagram, reply);
            }
        }
        if (digest >= 0) {
            gossip.onDigest(datagram.number(digest), reply, datagram);
            compareRosters(datagram, reply);
        }
        reply.flush();
    }

    /** Returns whether the sender is in this agent's group. Handling a message may change the group. */
    private boolean isOfOwnGroup(DatagramReader datagram) {
        return datagram.group() == local.group() && (local.group() != 0 || !extension.formsGroups());
    }

    /** Handles the frequent messages, which are read in place. */
    private void handle(int index, DatagramReader datagram, Reply reply) {
        switch (datagram.kind(index)) {
            case DatagramLayout.SAME -> {
                gossip.onSame(datagram.number(index), reply, datagram);
                compareRosters(datagram, reply);
            }
            case DatagramLayout.DIFFERS -> {
                gossip.onDiffers(datagram.number(index), reply, datagram);
                compareRosters(datagram, reply);
            }
            case DatagramLayout.OFFER -> gossip.repair().offer(datagram.offer(index), reply);
            case DatagramLayout.PING -> {
                membership.onPing(datagram.number(index), datagram.target(index), datagram, reply);
                compareDigests(datagram, reply);
            }
            case DatagramLayout.ACK -> {
                reply.flush();
                membership.onAck(datagram.number(index), datagram.sender());
                compareDigests(datagram, reply);
            }
            case DatagramLayout.EXTENSION -> extension.receive(index, datagram, reply);
            default -> handle(datagram.message(index), datagram, reply);
        }
    }

    private void handle(Message message, DatagramReader datagram, Reply reply) {
        switch (message) {
            case Message.Push _, Message.Update _, Message.Known _ -> {} // already applied
            case Message.Want want -> gossip.repair().onWant(want, reply, datagram);
            case Message.Fragment fragment -> gossip.onFragment(fragment, reply, datagram);
            case Message.Nodes nodes -> gossip.repair().nodes(nodes, reply, datagram);
            case Message.Leaves leaves -> gossip.repair().leaves(leaves, reply, datagram);
            case Message.Fetch fetch -> gossip.contents().serve(fetch, reply);
            case Message.Chunk chunk -> gossip.onChunk(chunk, reply, datagram.sender());
            case Message.Join join -> {
                if (!extension.handlesJoin(join, datagram, reply)) {
                    membership.onJoin(join, datagram.sender(), isOfOwnGroup(datagram), reply);
                }
            }
            case Message.Rosters rosters -> {
                if (isOfOwnGroup(datagram) && membership.comparesRosters()) {
                    membership.rosters().compare(rosters, reply);
                }
            }
            case Message.Nack nack -> membership.prober().onNack(nack, datagram.sender());
            case Message.PingRequest request -> membership.onPingRequest(request, datagram.sender(), reply);
            case Message.Digest _,
                    Message.Same _,
                    Message.Differs _,
                    Message.Offer _,
                    Message.Ping _,
                    Message.Ack _,
                    Message.Extension _ -> throw new IllegalStateException("is read in place: " + message);
        }
    }

    private void compareDigests(DatagramReader datagram, Reply reply) {
        gossip.compareRoots(datagram, reply.reach());
        compareRosters(datagram, reply);
    }

    private void compareRosters(DatagramReader datagram, Reply reply) {
        if (isOfOwnGroup(datagram)
                && datagram.rosterDigest() != local.roster().digest()
                && membership.comparesRosters()) {
            membership.rosters().differs(datagram, reply);
        }
    }
}
