package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.RequestServed;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.join.Startup;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.wire.DecodeResult;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.ElectionReader;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.RequestTrace;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeDigest;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Decodes election and tree messages, and routes them and join requests by how far the agent's startup has come.
 * Created for one message, so an idle agent holds none.
 */
record TreeInbox(
        AgentContext local,
        LocalGroups groups,
        TreeProtocol treeProtocol,
        @Nullable Startup startup) {
    void onElectionMessage(int index, DatagramReader datagram) {
        long from = datagram.sender();
        LocalGroup own = groups.at(0);
        Ids deputies = own == null ? Ids.NONE : own.election().deputies();
        switch (ElectionReader.read(
                datagram.bytes(), datagram.bodyOffset(index), datagram.bodyLength(index), deputies)) {
            case DecodeResult.Read(var message) -> {
                // the sender has moved on, and a relay would multiply the request
                boolean expired = message instanceof ElectionMessage.Relayable
                        && !(message instanceof ElectionMessage.Transfer)
                        && local.isInputLate();
                if (own != null && message.group() == own.group()) {
                    treeProtocol.onElectionMessage(from, message);
                }
                if (!expired && !groups.receive(from, message)) {
                    reject(from, TreeEvent.Reason.FOREIGN_GROUP);
                }
            }
            case DecodeResult.Rejected _ -> reject(from, TreeEvent.Reason.MALFORMED);
        }
    }

    void onTreeMessage(int index, DatagramReader datagram, Reply reply) {
        TreeMessage message = TreeCodec.read(datagram, index);
        if (message == null) {
            reject(datagram.sender(), TreeEvent.Reason.MALFORMED);
        } else if (message instanceof TreeMessage.Seek seek && !local.isInGroup()) {
            onJoinRequest(seek.self(), datagram.group(), reply);
            if (startup != null && startup.defersOthers()) {
                reply.add(TreeCodec.wrap(TreeMessage.Referral.DEFERRAL));
            }
        } else if (message instanceof TreeMessage.Referral referral && !local.isInGroup()) {
            onReferral(referral, datagram, reply);
        } else if (!(message instanceof TreeMessage.Seek && hidesGroupFrom(datagram))) {
            treeProtocol.receive(message, datagram.sender(), reply);
            if (startup != null && !local.isInGroup()) {
                startup.onTreeMessage(datagram.group(), reply);
            }
            if (message instanceof TreeMessage.Discovery && datagram.group() != local.group()) {
                treeProtocol.moves().onDiscovery(reply);
            }
            if (message instanceof TreeMessage.CountRequest) {
                var _ = RequestServed.report(
                        local, RequestServed.Kind.COUNT, datagram.sender(), RequestTrace.in(datagram));
            }
        }
    }

    void onReportAck(int index, DatagramReader datagram, Reply reply) {
        int digest = TreeDigest.read(datagram, index);
        LocalGroup own = groups.at(0);
        if (digest != TreeDigest.NONE) {
            if (own != null && !own.leads() && datagram.group() == local.group() && !local.isInputLate()) {
                own.digest(digest);
            }
        } else if (!treeProtocol.acks().receive(index, datagram, reply)) {
            reject(datagram.sender(), TreeEvent.Reason.MALFORMED);
        }
    }

    /** Handles the response to a {@link TreeMessage.Seek} while the agent has no group. */
    private void onReferral(TreeMessage.Referral referral, DatagramReader datagram, Reply reply) {
        long from = datagram.sender();
        if (startup != null) {
            startup.onReferral();
        }
        if (!treeProtocol.moves().finder().onReferral(referral, from, reply.to())) {
            reject(from, TreeEvent.Reason.UNASKED);
        } else if (startup != null && referral.contacts().isEmpty()) {
            startup.onDeferred(reply.to(), datagram.group() != 0);
        }
    }

    /** Returns whether the request is dealt with, so that the group must not respond with its members. */
    boolean handlesJoin(Message.Join join, DatagramReader datagram, Reply reply) {
        if (!local.isInGroup()) {
            onJoinRequest(new Contact(join.self().id(), join.self().address()), datagram.group(), reply);
            return true;
        }
        boolean foreign = datagram.group() != local.group();
        LocalGroup own = groups.at(0);
        boolean leaderless = own != null && !own.isLed();
        if (!foreign && leaderless) {
            treeProtocol.moves().onJoinRequest(datagram.sender());
        }
        // a member of another group gains nothing by moving to one without a leader
        boolean handled = hidesGroupFrom(datagram)
                || (foreign && leaderless && datagram.group() != 0)
                || (foreign
                        && treeProtocol.moves().finder().referIfFull(join.self().zone(), reply));
        if (!handled && foreign && datagram.group() != 0) {
            reply.add(
                    new Message.Known(local.self())); // the sender may be trying a dead member that this agent replaces
        }
        return handled;
    }

    /** Returns whether to ignore a joining agent because this agent's resumed group may have been dissolved. */
    private boolean hidesGroupFrom(DatagramReader datagram) {
        return datagram.group() == 0 && startup != null && startup.hidesGroup();
    }

    private void onJoinRequest(Contact by, long group, Reply reply) {
        if (startup != null) {
            startup.onJoinRequest(by, group, reply);
        }
    }

    void reject(long from, TreeEvent.Reason reason) {
        local.observe(new TreeEvent.Rejected(from, reason));
    }
}
