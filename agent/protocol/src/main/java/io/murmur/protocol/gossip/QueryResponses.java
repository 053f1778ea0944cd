package io.murmur.protocol.gossip;

import io.murmur.protocol.event.QueryHeader;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives responses to application queries. A response goes directly to the requester as an unsolicited
 * {@link Message.Chunk}, which every release can parse. If it is lost, the requester fetches it.
 *
 * <p>A query names the address for responses, so its author could aim all responses at another host. Unless the roster
 * lists the author there, the agent first sends a challenge: a {@link Message.Fetch} of a random id, to which an agent
 * of any release responds with an empty chunk.
 */
public final class QueryResponses {
    /** The maximum length of a response, in bytes, chosen to fit in one datagram. */
    public static final int BYTES_MAX = 900;

    /** The number of recent responses retained for retransmission. */
    private static final int RECENT_MAX = 16;

    private static final int WITHHELD_MAX = 64;

    private final AgentContext local;
    private final Deque<Message.Chunk> recent = new ArrayDeque<>();

    /** The responses that wait for their requester to respond to a challenge, oldest first. */
    private final Deque<Withheld> withheld = new ArrayDeque<>(0);

    private record Withheld(Hash challenge, long author, Address requester, Message.Chunk response) {}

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
    public void respond(long author, QueryHeader query, Bytes response) {
        Message.Chunk message = new Message.Chunk(query.responseId(local.id()), response.length(), 0, response);
        if (recent.size() == RECENT_MAX) {
            recent.removeFirst();
        }
        recent.addLast(message);
        if (isListed(local.roster(), author, query) || isListed(local.flatRoster(), author, query)) {
            local.send(query.requester(), message, Scope.SWARM);
            return;
        }
        if (withheld.size() == WITHHELD_MAX) {
            withheld.removeFirst();
        }
        Hash challenge = query.responseId(local.nonce());
        withheld.addLast(new Withheld(challenge, author, query.requester(), message));
        local.send(query.requester(), new Message.Fetch(challenge, 0), Scope.SWARM);
    }

    private static boolean isListed(@Nullable Roster roster, long author, QueryHeader query) {
        Member member = roster == null ? null : roster.find(author);
        return member != null && member.address().equals(query.requester());
    }

    /** Resends a recent response. The response to any other id, such as a challenge, is an empty chunk. */
    public void serve(Message.Fetch request, Reply reply) {
        for (Message.Chunk chunk : recent) {
            if (chunk.content().equals(request.content()) && request.offset() < chunk.total()) {
                ContentFetcher.sendWindow(request, chunk.part(), chunk.total(), reply);
                return;
            }
        }
        reply.add(new Message.Chunk(request.content(), 0, 0, Bytes.NONE));
    }

    /** Asks a member to resend its response. */
    public void request(Address member, Hash responseId) {
        local.send(member, new Message.Fetch(responseId, 0));
    }

    /** Handles a response. An empty chunk means that the sender has none, or responds to a challenge. */
    public void onResponse(Message.Chunk chunk, long from, Reply reply) {
        if (chunk.total() == 0) {
            release(chunk.content(), from, reply);
        } else if (chunk.part().length() == chunk.total()) {
            local.observe(new Received(chunk.content(), from, chunk.part()));
        }
    }

    private void release(Hash challenge, long from, Reply reply) {
        Withheld found = withheld.stream()
                .filter(one -> one.challenge.equals(challenge))
                .findAny()
                .orElse(null);
        if (found == null) {
            return;
        }
        withheld.remove(found);
        if (from == found.author) {
            reply.flush();
            local.send(found.requester, found.response, Scope.SWARM);
        } else {
            local.refuse(found.author, Refusal.ADDRESS);
        }
    }
}
