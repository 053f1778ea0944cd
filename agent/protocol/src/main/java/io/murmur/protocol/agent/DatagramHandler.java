package io.murmur.protocol.agent;

import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.membership.Membership;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Scope;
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
    void handle(DatagramReader datagram, Address from) {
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
                membership.applyClaims(datagram, from);
            }
            gossip.merger().mergeReceived(datagram, reply);
        }
        Message.Digest digest = null;
        for (int i = 0; i < datagram.size(); i++) {
            Message message = datagram.message(i);
            if (message instanceof Message.Digest opened) {
                digest = opened;
            } else {
                handle(message, datagram, reply);
            }
        }
        if (digest != null) {
            gossip.onDigest(digest, reply, datagram);
            compareRosters(datagram, reply);
        }
        reply.flush();
    }

    /** Returns whether the sender is in this agent's group. Handling a message may change the group. */
    private boolean isOfOwnGroup(DatagramReader datagram) {
        return datagram.group() == local.group() && (local.group() != 0 || !extension.formsGroups());
    }

    private void handle(Message message, DatagramReader datagram, Reply reply) {
        switch (message) {
            case Message.Digest last -> throw new IllegalStateException("digests are handled last: " + last);
            case Message.Push applied -> {}
            case Message.Update applied -> {}
            case Message.Known applied -> {}
            case Message.Same same -> {
                gossip.onSame(same, reply, datagram);
                compareRosters(datagram, reply);
            }
            case Message.Differs differs -> {
                gossip.onDiffers(differs, reply, datagram);
                compareRosters(datagram, reply);
            }
            case Message.Offer offer -> gossip.repair().offer(offer, reply);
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
                if (isOfOwnGroup(datagram)) {
                    membership.rosters().compare(rosters, reply);
                }
            }
            case Message.Ping ping -> {
                membership.onPing(ping, datagram, reply);
                compareDigests(datagram, reply);
            }
            case Message.Ack ack -> {
                reply.flush();
                membership.onAck(ack, datagram.sender());
                compareDigests(datagram, reply);
            }
            case Message.Nack nack -> membership.prober().onNack(nack, datagram.sender());
            case Message.PingRequest request -> membership.onPingRequest(request, datagram.sender(), reply);
            case Message.Extension extended -> extension.receive(extended.body(), datagram, reply);
        }
    }

    private void compareDigests(DatagramReader datagram, Reply reply) {
        gossip.compareRoots(datagram, reply.reach());
        compareRosters(datagram, reply);
    }

    private void compareRosters(DatagramReader datagram, Reply reply) {
        if (isOfOwnGroup(datagram) && datagram.rosterDigest() != local.roster().digest()) {
            membership.rosters().differs(datagram, reply);
        }
    }
}
