package io.murmur.protocol.gossip;

import io.murmur.protocol.event.QueryHeader;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives responses to application queries. A response goes directly to the requester as an unsolicited
 * {@link Message.Chunk}, which every release can parse. If it is lost, the requester fetches it.
 */
public final class QueryResponses {
    /** The maximum length of a response, in bytes, chosen to fit in one datagram. */
    public static final int BYTES_MAX = 900;

    /** The number of recent responses retained for retransmission. */
    private static final int RECENT_MAX = 16;

    private final AgentContext local;
    private final Deque<Message.Chunk> recent = new ArrayDeque<>();

    /**
     * A response to one of this agent's queries arrived.
     *
     * @param id the id from {@link QueryHeader#responseId}
     */
    public record Received(Hash id, long from, Bytes bytes) implements Event.Extended {}

    QueryResponses(AgentContext local) {
        this.local = local;
    }

    /** Responds to a query with 1 to {@value #BYTES_MAX} bytes. */
    public void respond(QueryHeader query, Bytes response) {
        Message.Chunk message = new Message.Chunk(query.responseId(local.id()), response.length(), 0, response);
        if (recent.size() == RECENT_MAX) {
            recent.removeFirst();
        }
        recent.addLast(message);
        local.send(query.requester(), message, Scope.SWARM);
    }

    /** Returns one of this agent's recent responses, or null. */
    @Nullable
    Bytes find(Hash name) {
        for (Message.Chunk chunk : recent) {
            if (chunk.content().equals(name)) {
                return chunk.part();
            }
        }
        return null;
    }

    /** Asks a member to resend its response. */
    public void request(Address member, Hash responseId) {
        local.send(member, new Message.Fetch(responseId, 0));
    }

    /** Handles a response. An empty chunk means that the sender has none. */
    static void onResponse(AgentContext local, Message.Chunk chunk, long from) {
        if (chunk.total() > 0 && chunk.part().length() == chunk.total()) {
            local.observe(new Received(chunk.content(), from, chunk.part()));
        }
    }
}
