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

/** Handles datagrams. It hands each message to the part of the agent that it belongs to, and sends the answers. */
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
     * Handles a datagram. Its claims and entries come first, since the messages build on them. A digest comes last,
     * so that the answer compares the states as they are then.
     */
    void handle(DatagramReader datagram, Address from) {
        boolean own = isOfOwnGroup(datagram);
        Reply reply = local.tools().reply().begin(local, from, own ? datagram.reach() : Scope.SWARM);
        if (!own) {
            extension.receivedFromOtherGroup(datagram, reply);
        }
        if (datagram.news()) {
            if (isOfOwnGroup(datagram)) {
                membership.take(datagram);
            }
            gossip.merger().take(datagram, reply.reach());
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
            gossip.answer(digest, reply, datagram);
            compareRosters(datagram, reply);
        }
        reply.flush();
    }

    /** Returns whether the sender is of this agent's group. A message of the datagram may change that group. */
    private boolean isOfOwnGroup(DatagramReader datagram) {
        return datagram.group() == local.group() && (local.group() != 0 || !extension.formsGroups());
    }

    private void handle(Message message, DatagramReader datagram, Reply reply) {
        switch (message) {
            case Message.Digest last -> throw new IllegalStateException("a digest is answered last: " + last);
            case Message.Push taken -> {}
            case Message.Update taken -> {}
            case Message.Known taken -> {}
            case Message.Same same -> {
                gossip.same(same, reply, datagram);
                compareRosters(datagram, reply);
            }
            case Message.Differs differs -> {
                gossip.differs(differs, reply, datagram);
                compareRosters(datagram, reply);
            }
            case Message.Offer offer -> gossip.repair().offer(offer, reply);
            case Message.Want want -> gossip.repair().want(want, reply, datagram);
            case Message.Fragment fragment -> gossip.fragment(fragment, reply, datagram);
            case Message.Nodes nodes -> gossip.repair().nodes(nodes, reply, datagram);
            case Message.Leaves leaves -> gossip.repair().leaves(leaves, reply, datagram);
            case Message.Fetch fetch -> gossip.contents().serve(fetch, reply);
            case Message.Chunk chunk -> gossip.chunk(chunk, reply, datagram.sender());
            case Message.Join join -> {
                if (!extension.answersJoin(join, datagram, reply)) {
                    membership.welcome(join, isOfOwnGroup(datagram), reply);
                }
            }
            case Message.Rosters rosters -> {
                if (isOfOwnGroup(datagram)) {
                    membership.rosters().compare(rosters, reply);
                }
            }
            case Message.Ping ping -> {
                membership.ping(ping, datagram.sender(), reply);
                compareDigests(datagram, reply);
            }
            case Message.Ack ack -> {
                reply.flush();
                membership.prober().ack(ack, datagram.sender());
                compareDigests(datagram, reply);
            }
            case Message.Nack nack -> membership.prober().nack(nack);
            case Message.PingRequest request -> membership.pingRequest(request, reply);
            case Message.Extension extended -> extension.receive(extended.body(), datagram, reply);
        }
    }

    private void compareDigests(DatagramReader datagram, Reply reply) {
        gossip.met(datagram, reply.reach());
        compareRosters(datagram, reply);
    }

    private void compareRosters(DatagramReader datagram, Reply reply) {
        if (isOfOwnGroup(datagram) && datagram.rosterDigest() != local.roster().digest()) {
            membership.rosters().differs(datagram, reply);
        }
    }
}
