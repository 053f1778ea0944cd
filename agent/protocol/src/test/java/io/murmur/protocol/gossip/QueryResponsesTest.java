package io.murmur.protocol.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.event.QueryHeader;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks one agent as the responder to a query, and as the requester. */
class QueryResponsesTest {
    private static final QueryHeader QUERY = new QueryHeader(Swarm.address(3), 99, 2_000, 1);
    private static final Bytes RESPONSE = Bytes.of(Swarm.bytes("up for a day"));

    private final Rig rig = new Rig(5, Settings.lan());

    private List<Message> sentTo(int peer) {
        return rig.sentTo(Swarm.address(peer)).stream()
                .filter(message -> message instanceof Message.Chunk || message instanceof Message.Fetch)
                .toList();
    }

    @Test
    void sendsAResponseDirectlyAndResendsItOnRequest() {
        long self = rig.agent().id();
        Message answer = new Message.Chunk(QUERY.responseId(self), RESPONSE.length(), 0, RESPONSE);
        rig.agent().respond(rig.nowNanos(), Swarm.member(3).id(), QUERY, RESPONSE);
        assertEquals(List.of(answer), sentTo(3));
        rig.receive(3, new Message.Fetch(QUERY.responseId(self), 0));
        assertEquals(List.of(answer), sentTo(3));
        QueryHeader other = new QueryHeader(Swarm.address(3), 98, 2_000, 1);
        rig.receive(3, new Message.Fetch(other.responseId(self), 0));
        assertEquals(List.of(new Message.Chunk(other.responseId(self), 0, 0, Bytes.NONE)), sentTo(3));
    }

    @Test
    void respondsToAnAuthorOutsideTheRosterOnceItHasShownItselfAtItsAddress() {
        Swarm swarm = Swarm.ofGroups(Settings.lan(), 1, 3, 3);
        swarm.act(0, agent -> agent.respond(swarm.nowNanos(), Swarm.member(3).id(), QUERY, RESPONSE));
        swarm.run(Swarm.SECOND);
        long responder = Swarm.member(0).id();
        assertEquals(
                List.of(new QueryResponses.Received(QUERY.responseId(responder), responder, RESPONSE)),
                swarm.history().events(QueryResponses.Received.class).toList());
    }

    @Test
    void sendsNoResponseToAnotherAgentsAddress() {
        long liar = Swarm.member(2).id();
        rig.agent().respond(rig.nowNanos(), liar, QUERY, RESPONSE);
        Message.Fetch challenge = (Message.Fetch) sentTo(3).getFirst();
        rig.receive(2, new Message.Chunk(QUERY.responseId(liar), 0, 0, Bytes.NONE));
        rig.receive(3, new Message.Chunk(challenge.content(), 0, 0, Bytes.NONE));
        assertEquals(List.of(), sentTo(3));
        assertEquals(List.of(new Refused(liar, Refusal.ADDRESS)), rig.events(Refused.class));
    }

    @Test
    void reportsResponsesAndIgnoresEmptyChunks() {
        long from = Swarm.member(2).id();
        rig.agent().requestResponse(rig.nowNanos(), QUERY, Swarm.member(2));
        assertEquals(List.of(new Message.Fetch(QUERY.responseId(from), 0)), sentTo(2));
        rig.receive(2, new Message.Chunk(QUERY.responseId(from), 0, 0, Bytes.NONE));
        rig.receive(2, new Message.Chunk(QUERY.responseId(from), RESPONSE.length(), 0, RESPONSE));
        assertEquals(
                List.of(new QueryResponses.Received(QUERY.responseId(from), from, RESPONSE)),
                rig.events(QueryResponses.Received.class));
    }

    @Test
    void aSampledQuerySelectsTheRequestedFractionOfAgents() {
        QueryHeader tenth = new QueryHeader(Swarm.address(3), 0x1234567890ABCDEFL, 2_000, 10);
        long selected = LongStream.range(0, 10_000).filter(tenth::selects).count();
        assertTrue(Math.abs(selected - 1_000) < 150, selected + " are selected");
        assertEquals(10_000, LongStream.range(0, 10_000).filter(QUERY::selects).count());
    }
}
