package io.murmur.protocol.agent;

import io.murmur.protocol.gossip.CopyMessage;
import io.murmur.protocol.gossip.FullRepair;
import io.murmur.protocol.gossip.StableState;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.HandoverMessage;
import io.murmur.protocol.wire.Malformed;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.UploadMessage;
import org.jspecify.annotations.Nullable;

/** Dispatches each message of a datagram to the component that handles it, and sends the responses. */
final class DatagramHandler {
    private DatagramHandler() {}

    /**
     * Applies claims and entries first, because the other messages depend on them. Handles a digest last, so that the
     * response reflects the merged state.
     */
    static void handle(Agent agent, DatagramReader datagram, Endpoint from) {
        if (isJoinResponse(agent.local(), datagram) && agent.extension().mayEnter(datagram.group())) {
            join(agent, datagram.group());
        }
        if (agent.extension().intercepts(datagram, from)) {
            return;
        }
        boolean own = isOfOwnGroup(agent, datagram);
        Reply reply = agent.local().tools().reply().reset(agent.local(), from, own ? datagram.reach() : Scope.SWARM);
        agent.deletions().onDatagram(datagram, reply);
        if (!own) {
            agent.extension().receivedFromOtherGroup(datagram, reply);
        }
        if (datagram.hasUpdates()) {
            if (isOfOwnGroup(agent, datagram)) {
                agent.membership().applyClaims(datagram, from.address());
            } else {
                agent.membership().refuteForeignDeath(datagram);
            }
            agent.gossip().merger().mergeReceived(datagram, reply);
        }
        int digest = -1;
        boolean stale = agent.local().isInputLate();
        for (int i = 0; i < datagram.size(); i++) {
            // The sender has given up or sent another request, so a response would only add to the overload.
            if (stale && DatagramLayout.expires(datagram.kind(i))) {
                continue;
            }
            if (datagram.kind(i) == DatagramLayout.DIGEST) {
                digest = i;
            } else {
                handle(agent, i, datagram, reply);
            }
        }
        if (digest >= 0) {
            agent.gossip().onDigest(datagram.number(digest), reply, datagram);
            compareRosters(agent, datagram, reply);
        }
        reply.flush();
    }

    /** Returns whether the agent is waiting for a group and the datagram is a join response. */
    private static boolean isJoinResponse(AgentContext local, DatagramReader datagram) {
        return local.lifecycle() == Lifecycle.JOINING && !local.isInGroup() && datagram.contains(DatagramLayout.KNOWN);
    }

    /** Enters the group that responded, and announces the agent to its members. */
    private static void join(Agent agent, long group) {
        MutableContext local = agent.local();
        if (!agent.extension().entersGroup(group)) {
            local.changeGroup(group, local.roster());
        }
        local.claim(local.self());
    }

    /** Returns whether the sender is in this agent's group. Handling a message may change the group. */
    private static boolean isOfOwnGroup(Agent agent, DatagramReader datagram) {
        return datagram.group() == agent.local().group()
                && (agent.local().isInGroup() || !agent.extension().formsGroups());
    }

    /** Handles the frequent messages, which are read in place. */
    private static void handle(Agent agent, int index, DatagramReader datagram, Reply reply) {
        switch (datagram.kind(index)) {
            case DatagramLayout.SAME -> {
                agent.gossip().onSame(datagram.number(index), reply, datagram);
                compareRosters(agent, datagram, reply);
            }
            case DatagramLayout.DIFFERS -> {
                agent.gossip().onDiffers(datagram.number(index), reply, datagram);
                compareRosters(agent, datagram, reply);
            }
            case DatagramLayout.OFFER -> agent.gossip().onOffer(index, datagram, reply);
            case DatagramLayout.PING -> {
                agent.membership().onPing(datagram.number(index), datagram.target(index), datagram, reply);
                compareDigests(agent, index, datagram, reply);
            }
            case DatagramLayout.ACK -> {
                reply.flush();
                agent.membership().onAck(datagram.number(index), datagram.sender());
                agent.gossip().onAck(datagram.sender());
                compareDigests(agent, index, datagram, reply);
            }
            case DatagramLayout.EXTENSION -> onFamilyMessage(agent, index, datagram, reply);
            default -> handle(agent, datagram.message(index), datagram, reply);
        }
    }

    private static void handle(Agent agent, Message message, DatagramReader datagram, Reply reply) {
        switch (message) {
            case Message.Push _, Message.Update _, Message.Known _ -> {} // already applied
            case Message.Want want -> agent.gossip().repair().onWant(want, reply, datagram);
            case Message.Fragment fragment -> agent.gossip().onFragment(fragment, reply, datagram);
            case Message.Nodes nodes -> agent.gossip().repair().onNodes(nodes, reply, datagram);
            case Message.Leaves leaves -> agent.gossip().repair().leaves(leaves, reply);
            case Message.Fetch fetch -> ContentDispatcher.onFetch(agent, fetch, datagram, reply);
            case Message.Chunk chunk -> ContentDispatcher.onChunk(agent, chunk, datagram, reply);
            case Message.Join join -> {
                if (!agent.extension().handlesJoin(join, datagram, reply)) {
                    agent.membership().onJoin(join, datagram.sender(), isOfOwnGroup(agent, datagram), reply);
                }
            }
            case Message.Rosters rosters -> {
                if (isOfOwnGroup(agent, datagram) && agent.membership().comparesRosters()) {
                    agent.membership().rosters().compare(rosters, reply);
                }
            }
            case Message.Nack nack -> agent.membership().prober().onNack(nack, datagram.sender());
            case Message.PingRequest request -> agent.membership().onPingRequest(request, datagram.sender(), reply);
            case Message.Digest _,
                    Message.Same _,
                    Message.Differs _,
                    Message.Offer _,
                    Message.Ping _,
                    Message.Ack _,
                    Message.Extension _ -> throw new IllegalStateException("is read in place: " + message);
        }
    }

    /** Dispatches the families that every agent has, in a flat swarm and in a tree. The others are the extension's. */
    private static void onFamilyMessage(Agent agent, int index, DatagramReader datagram, Reply reply) {
        boolean valid = switch (datagram.family(index)) {
            case Family.CALL -> agent.calls().receive(datagram.sender(), reply.to(), body(index, datagram));
            case Family.ROOM -> agent.deletions().onRoom(datagram.sender(), FullRepair.room(body(index, datagram)));
            case Family.EXPIRY -> true; // read with its entry
            case Family.HANDOVER -> onHandover(agent, HandoverMessage.read(body(index, datagram)), datagram, reply);
            case Family.UPLOAD -> agent.confirmations().receive(UploadMessage.read(body(index, datagram)), reply);
            case Family.STABLE -> StableState.receive(agent.gossip(), body(index, datagram), datagram, reply);
            case Family.COPY ->
                agent.gossip().repair().onCopyMessage(CopyMessage.read(body(index, datagram)), datagram, reply);
            default -> {
                agent.extension().receive(index, datagram, reply);
                yield true;
            }
        };
        if (!valid) {
            agent.local().observe(new Event.DatagramRejected(reply.to(), Malformed.RANGE));
        }
    }

    private static RecordReader body(int index, DatagramReader datagram) {
        return new RecordReader(datagram.bytes(), datagram.bodyOffset(index), datagram.bodyLength(index));
    }

    private static boolean onHandover(
            Agent agent, @Nullable HandoverMessage message, DatagramReader datagram, Reply reply) {
        if (message != null) {
            agent.confirmations().receive(message, datagram, reply);
        }
        return message != null;
    }

    private static void compareDigests(Agent agent, int index, DatagramReader datagram, Reply reply) {
        if (datagram.number(index) != DatagramLayout.WITHOUT_ROOT) {
            agent.gossip().compareRoots(datagram, reply.reach());
            compareRosters(agent, datagram, reply);
        }
    }

    private static void compareRosters(Agent agent, DatagramReader datagram, Reply reply) {
        if (!isOfOwnGroup(agent, datagram) || !agent.membership().comparesRosters()) {
            return;
        }
        AwaitedMembers awaited = AwaitedMembers.orNull(agent.local());
        if (datagram.rosterDigest() != agent.local().roster().digest()) {
            boolean isNew = !agent.sync().hasSynchronised();
            agent.membership().rosters().onDigestDiffers(datagram, reply, isNew);
        } else if (awaited != null) {
            awaited.onRosterMatched();
        }
    }
}
