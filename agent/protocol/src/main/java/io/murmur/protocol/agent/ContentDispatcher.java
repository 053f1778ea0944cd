package io.murmur.protocol.agent;

import io.murmur.protocol.call.Calls;
import io.murmur.protocol.event.QueryHeader;
import io.murmur.protocol.gossip.ReserveRepair;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.sync.History;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.ReserveMessage;

/**
 * Decodes what a Fetch or Chunk stands for, and dispatches it. Some messages travel as these with a reserved content
 * hash, because every release parses them. A new message gets a {@link io.murmur.protocol.wire.Family} instead.
 */
final class ContentDispatcher {
    private enum Kind {
        /** A Fetch opens a session. A Chunk is a one-way message. */
        CALL,
        /** A Fetch requests the agent's history, and a Chunk carries it. */
        HISTORY,
        /** A {@link ReserveMessage}. */
        RESERVE,
        /** A Fetch requests a query's response again, or is a challenge. A Chunk is the response, or empty. */
        QUERY_RESPONSE,
        /** What the host stores: a large value under its hash, or a public key under its agent's id. */
        STORED
    }

    private ContentDispatcher() {}

    private static Kind kind(Hash content) {
        if (Calls.owns(content)) {
            return Kind.CALL;
        }
        if (content.equals(History.CONTENT)) {
            return Kind.HISTORY;
        }
        if (content.equals(ReserveMessage.CONTENT)) {
            return Kind.RESERVE;
        }
        return QueryHeader.isResponse(content) ? Kind.QUERY_RESPONSE : Kind.STORED;
    }

    static void onFetch(Agent agent, Message.Fetch fetch, DatagramReader datagram, Reply reply) {
        switch (kind(fetch.content())) {
            case CALL -> agent.calls().receive(datagram.sender(), reply.to(), fetch);
            case HISTORY -> agent.gossip().onHistoryRequest(reply);
            case RESERVE -> ReserveRepair.serve(agent.local(), ReserveMessage.Request.of(fetch), reply);
            case QUERY_RESPONSE -> agent.gossip().responses().serve(fetch, reply);
            case STORED -> agent.gossip().contents().serve(fetch, reply);
        }
    }

    static void onChunk(Agent agent, Message.Chunk chunk, DatagramReader datagram, Reply reply) {
        switch (kind(chunk.content())) {
            case CALL -> agent.calls().receive(datagram.sender(), reply.to(), chunk);
            case HISTORY -> agent.gossip().onHistory(chunk, reply, datagram);
            case RESERVE -> ReserveRepair.onListing(agent.gossip(), ReserveMessage.Listing.of(chunk), reply);
            case QUERY_RESPONSE -> agent.gossip().responses().onResponse(chunk, datagram.sender(), reply);
            case STORED -> agent.gossip().onChunk(chunk, datagram.sender(), reply);
        }
    }
}
