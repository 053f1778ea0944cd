package io.murmur.protocol.handover;

import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.gossip.Repair;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.wire.HandoverMessage.Answer;
import io.murmur.protocol.wire.HandoverMessage.Item;
import io.murmur.protocol.wire.HandoverMessage.Request;
import io.murmur.protocol.wire.HandoverMessage.Response;
import io.murmur.protocol.wire.HandoverMessage.Single;
import io.murmur.protocol.wire.HandoverMessage.Subtree;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;

/** Reports to a peer which of its entries and values this agent has, and requests the others. */
public final class HandoverResponder {
    private HandoverResponder() {}

    public static void respond(Gossip gossip, Request request, Reply reply) {
        List<Answer> answers = new ArrayList<>();
        if (!gossip.local().lifecycle().leaving()) {
            request.items().forEach(item -> answers.add(answer(gossip, item, reply)));
        }
        reply.add(new Response(request.number(), answers).wrap());
    }

    private static Answer answer(Gossip gossip, Item item, Reply reply) {
        AgentContext local = gossip.local();
        return switch (item) {
            case Subtree subtree when !reply.reach().covers(subtree.path()) -> Answer.REFUSED;
            case Subtree(int depth, long path, long hash) ->
                local.gossipedState()
                                        .trie()
                                        .hashAt(depth, path, local.tools().hasher())
                                        .prefix()
                                == hash
                        ? Answer.STORED
                        : Answer.LACKING;
            case Single single when !reply.reach().covers(single.entry().key()) -> Answer.REFUSED;
            case Single(Message.Offer offer, boolean withValue) -> answer(gossip, offer, withValue, reply);
        };
    }

    private static Answer answer(Gossip gossip, Message.Offer offer, boolean withValue, Reply reply) {
        AgentContext local = gossip.local();
        Entry entry = local.gossipedState().trie().withPrefix(offer.key());
        if (entry == null || Repair.isNewer(local.gossipedState(), offer.key(), offer.version(), offer.owner())) {
            gossip.repair().offer(offer, reply);
            return gossip.sync().isFull() ? Answer.REFUSED : Answer.LACKING;
        }
        if (!withValue
                || entry.version() != offer.version()
                || entry.kind() != Kind.REFERENCE
                || gossip.expiries().isExpired(entry)) {
            return Answer.STORED;
        }
        if (local.content(entry.reference()) != null) {
            local.host().keep(entry.reference());
            return Answer.STORED;
        }
        return gossip.contents().index().request(entry, reply) ? Answer.LACKING : Answer.REFUSED;
    }
}
