package io.murmur.protocol.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks how an agent handles exchanges that time out, and unsolicited responses. */
class ExchangesTest {
    private static final int SIZE = 100;
    private static final int FANOUT = 3;
    private static final Address FIRST = Swarm.address(0);

    private final Rig rig = new Rig(SIZE, TestSettings.withoutProbes(TestSettings.withFanout(Settings.lan(), FANOUT)));

    /** Runs until the next round with digests, and returns its exchanges. */
    private List<Opened> round() {
        List<Opened> opened = new ArrayList<>();
        for (int i = 0; opened.isEmpty() && i < 100; i++) {
            rig.run(10 * Swarm.MILLI);
            rig.host()
                    .takeSent()
                    .forEach(sent -> sent.messages().stream()
                            .filter(Message.Digest.class::isInstance)
                            .map(Message.Digest.class::cast)
                            .forEach(digest ->
                                    opened.add(new Opened((int) (sent.to().low() - FIRST.low()), digest.exchange()))));
        }
        return opened;
    }

    private record Opened(int peer, int exchange) {}

    @Test
    void timeoutsRaiseTheFanoutToAtMostDouble() {
        assertEquals(FANOUT, round().size());
        for (int i = 0; i < 5; i++) {
            assertEquals(2 * FANOUT, round().size());
        }
        List<Opened> opened = round();
        opened.forEach(each -> rig.receive(each.peer, new Message.Same(each.exchange)));
        assertEquals(FANOUT, round().size(), "all have responded");
    }

    @Test
    void ignoresAResponseWithTheWrongPeerOrExchangeNumber() {
        for (Opened each : round()) {
            rig.receive(each.peer == 1 ? 2 : 1, new Message.Same(each.exchange + FANOUT));
            rig.receive(each.peer % (SIZE - 1) + 1, new Message.Same(each.exchange));
        }
        assertEquals(2 * FANOUT, round().size());
    }
}
