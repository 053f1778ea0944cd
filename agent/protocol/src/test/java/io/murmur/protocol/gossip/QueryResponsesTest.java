package io.murmur.protocol.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.event.Inquiry;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks one agent as the responder to a query, and as the requester. */
class QueryResponsesTest {
    private static final Inquiry QUERY = new Inquiry(Swarm.address(3), 99, 2_000, 1);
    private static final Bytes RESPONSE = Bytes.of(Swarm.bytes("up for a day"));

    private final Rig rig = new Rig(5, Settings.lan());

    private List<Message> sentTo(int peer) {
        return rig.saidTo(Swarm.address(peer)).stream()
                .filter(message -> message instanceof Message.Chunk || message instanceof Message.Fetch)
                .toList();
    }

    @Test
    void sendsAResponseDirectlyAndResendsItOnRequest() {
        long self = rig.agent().id();
        Message answer = new Message.Chunk(QUERY.answerOf(self), RESPONSE.length(), 0, RESPONSE);
        rig.agent().answer(rig.nowNanos(), QUERY, RESPONSE);
        assertEquals(List.of(answer), sentTo(3));
        rig.hear(3, new Message.Fetch(QUERY.answerOf(self), 0));
        assertEquals(List.of(answer), sentTo(3));
        Inquiry other = new Inquiry(Swarm.address(3), 98, 2_000, 1);
        rig.hear(3, new Message.Fetch(other.answerOf(self), 0));
        assertEquals(List.of(new Message.Chunk(other.answerOf(self), 0, 0, Bytes.NONE)), sentTo(3));
    }

    @Test
    void reportsResponsesAndIgnoresEmptyChunks() {
        long from = Swarm.member(2).id();
        rig.agent().remind(rig.nowNanos(), QUERY, Swarm.member(2));
        assertEquals(List.of(new Message.Fetch(QUERY.answerOf(from), 0)), sentTo(2));
        rig.hear(2, new Message.Chunk(QUERY.answerOf(from), 0, 0, Bytes.NONE));
        rig.hear(2, new Message.Chunk(QUERY.answerOf(from), RESPONSE.length(), 0, RESPONSE));
        assertEquals(
                List.of(new Answers.Arrived(QUERY.answerOf(from), from, RESPONSE)), rig.events(Answers.Arrived.class));
    }

    @Test
    void aSampledQuerySelectsTheRequestedFractionOfAgents() {
        Inquiry tenth = new Inquiry(Swarm.address(3), 0x1234567890ABCDEFL, 2_000, 10);
        long selected = LongStream.range(0, 10_000).filter(tenth::asks).count();
        assertTrue(Math.abs(selected - 1_000) < 150, selected + " are selected");
        assertEquals(10_000, LongStream.range(0, 10_000).filter(QUERY::asks).count());
    }
}
