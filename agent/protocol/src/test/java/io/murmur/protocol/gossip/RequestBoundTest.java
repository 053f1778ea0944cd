package io.murmur.protocol.gossip;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.SendBudget;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Message;
import org.junit.jupiter.api.Test;

/** Checks that a throttled agent does not track requests that it could not send. */
class RequestBoundTest {
    private static final int DATAGRAMS_MAX = 8;

    private final Rig rig = new Rig(8, settings());
    private final Entry entry = rig.entry(7, "key", "value", 1_000);
    private final Message.Offer offer = new Message.Offer(entry.key().prefix(), entry.version(), entry.owner());

    private static Settings settings() {
        Settings lan = Settings.lan();
        SendBudget allowance = new SendBudget(DATAGRAMS_MAX, DATAGRAMS_MAX, 0, 200 * MILLI);
        return new Settings(lan.gossip(), lan.membership(), lan.limits(), allowance, lan.leaveNanos());
    }

    private boolean requests(int peer) {
        rig.sent();
        rig.receive(peer, offer);
        return rig.sentTo(Swarm.address(peer)).stream().anyMatch(Message.Want.class::isInstance);
    }

    private void useUpTheInterval() {
        for (int i = 0; i < DATAGRAMS_MAX; i++) {
            rig.receive(6, new Message.Ping(i, Swarm.member(0).id()));
        }
    }

    @Test
    void requestsAMissingEntryFromThePeerThatOffersIt() {
        assertTrue(requests(1));
    }

    @Test
    void aThrottledRequestDoesNotSuppressTheNextOne() {
        rig.run(150 * MILLI);
        useUpTheInterval();
        assertFalse(requests(1));
        rig.run(60 * MILLI); // into the next interval, but within the request timeout
        assertTrue(requests(2));
    }
}
