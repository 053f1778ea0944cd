package io.murmur.protocol.handover;

import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.gossip.Repair;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.HandoverMessage.Answer;
import io.murmur.protocol.wire.HandoverMessage.Item;
import io.murmur.protocol.wire.HandoverMessage.Request;
import io.murmur.protocol.wire.HandoverMessage.Response;
import io.murmur.protocol.wire.HandoverMessage.Single;
import io.murmur.protocol.wire.HandoverMessage.Subtree;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.UploadMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/** Reports to a peer which of its entries and values this agent has saved, and requests those that it lacks. */
final class HandoverResponder {
    /** Beyond this, a hanging disk leaves requests without a response. */
    private static final int UNSAVED_MAX = 1_024;

    private final Gossip gossip;
    private final ArrayDeque<Unsaved> unsaved = new ArrayDeque<>();

    /** A response that waits for a save. */
    private record Unsaved(long token, Address to, Scope reach, Response response) {}

    HandoverResponder(Gossip gossip) {
        this.gossip = gossip;
    }

    /** @param save starts a save and returns its token, or 0 if the agent has no disk */
    void respond(Request request, Reply reply, LongSupplier save) {
        List<Answer> answers = new ArrayList<>();
        if (!gossip.local().lifecycle().leaving() && request.items().stream().noneMatch(this::needsLasting)) {
            request.items().forEach(item -> answers.add(answer(gossip, item, reply)));
        }
        send(new Response(request.number(), answers), reply, save);
    }

    void respond(UploadMessage upload, Reply reply, LongSupplier save) {
        Answer answer = Answer.REFUSED;
        if (!gossip.local().lifecycle().leaving()
                && !gossip.sync().ephemeralRules().reliesOnLasting()) {
            gossip.contents().index().expect(upload.content(), upload.length(), false);
            answer = answer(gossip, upload.content(), upload.length(), reply);
        }
        if (answer == Answer.STORED) { // until the save ends, silence would mark this agent as one of 0.8
            reply.add(new Response(upload.number(), List.of(Answer.LACKING)).wrap());
        }
        send(new Response(upload.number(), Arrays.asList(answer)), reply, save);
    }

    /** Holds back a response with a stored item until it is saved. A crash could otherwise lose a confirmed copy. */
    private void send(Response response, Reply reply, LongSupplier save) {
        long token = response.answers().contains(Answer.STORED) ? save.getAsLong() : 0;
        if (token == 0) {
            reply.add(response.wrap());
        } else if (unsaved.size() < UNSAVED_MAX) {
            unsaved.add(new Unsaved(token, reply.to(), reply.reach(), response));
        }
    }

    private boolean needsLasting(Item item) {
        long path = switch (item) {
            case Subtree subtree -> subtree.path();
            case Single single -> single.entry().key();
        };
        return Recipients.needsLasting(gossip, Scope.SWARM.covers(path) ? Scope.SWARM : Scope.GROUP);
    }

    /** Sends the responses that have waited for the saves up to a token. */
    void onSaved(long token, boolean saved) {
        while (!unsaved.isEmpty() && unsaved.element().token <= token) {
            Unsaved next = unsaved.remove();
            if (!saved) {
                next.response.answers().replaceAll(_ -> Answer.REFUSED);
            }
            gossip.local().send(next.to, next.response.wrap(), next.reach);
        }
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
        return answer(gossip, entry.reference(), entry.referenceBytes(), reply);
    }

    private static Answer answer(Gossip gossip, Hash content, long length, Reply reply) {
        if (gossip.local().content(content) != null) {
            gossip.local().host().keep(content);
            return Answer.STORED;
        }
        return gossip.contents().index().request(content, length, reply) ? Answer.LACKING : Answer.REFUSED;
    }
}
