package io.murmur.hierarchical.tree.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PendingOffersTest {
    private final MulticastFixture stage = new MulticastFixture(0, 9);
    private final PendingOffers pending =
            new PendingOffers(stage.local, MulticastFixture.INTERVAL_NANOS / 2, MulticastFixture.TIMER);
    private final Entry entry = stage.entry("key", 0);

    private void offer(int by, boolean requested) {
        pending.add(offerOf(entry), Swarm.address(by), requested, 0);
    }

    private static Message.Offer offerOf(Entry entry) {
        return new Message.Offer(entry.key().prefix(), entry.version(), entry.owner());
    }

    /** Runs for some intervals, and returns the recipients of requests. */
    private List<Address> requested(double intervals) {
        stage.run((long) (intervals * MulticastFixture.INTERVAL_NANOS), pending::fire);
        return stage.host.takeSent().stream().map(RecordingHost.Sent::to).toList();
    }

    private void offeredByAll(boolean requested) {
        for (int peer = 1; peer <= 3; peer++) {
            offer(peer, requested);
        }
    }

    @Test
    void requestsAMissingEntryTwiceFromEachOfThreePeers() {
        offeredByAll(false);
        assertEquals(List.of(Swarm.address(1), Swarm.address(2), Swarm.address(3)), requested(0.6));
        assertEquals(List.of(Swarm.address(1), Swarm.address(2), Swarm.address(3)), requested(0.5));
        assertEquals(List.of(), requested(5));
    }

    /** Otherwise an agent whose few responses were lost would lack the entry until the next anti-entropy exchange. */
    @Test
    void retriesAnUnansweredRequestOnce() {
        offeredByAll(true);
        assertEquals(List.of(), requested(0.4));
        assertEquals(List.of(Swarm.address(1), Swarm.address(2), Swarm.address(3)), requested(0.2));
        assertEquals(List.of(), requested(5));
    }

    @Test
    void peersThatOfferFirstAndWithholdCannotKeepOthersFromBeingAsked() {
        offeredByAll(true);
        offeredByAll(true);
        offer(4, false);
        assertEquals(3, requested(0.6).size());
        assertEquals(List.of(Swarm.address(4)), requested(5));
    }

    @Test
    void aDeferredOfferWaitsAndDelaysNoOther() {
        pending.add(offerOf(entry), Swarm.address(1), false, 5 * MulticastFixture.INTERVAL_NANOS);
        offer(2, true);
        assertEquals(List.of(Swarm.address(2)), requested(0.6));
        assertEquals(List.of(), requested(4.3));
        assertEquals(List.of(Swarm.address(1)), requested(0.2));
    }

    @Test
    void aFloodOfOffersDoesNotDisplaceAnother() {
        for (int key = 0; key < 2_000; key++) {
            pending.add(new Message.Offer(key, 1, 1), Swarm.address(1), true, 0);
            if (key == 1_000) {
                offer(2, false);
            }
        }
        assertTrue(requested(3).contains(Swarm.address(2)));
    }

    @Test
    void doesNotRetryOnceTheEntryHasArrived() {
        offer(1, false);
        assertEquals(List.of(Swarm.address(1)), requested(0.6));
        stage.hold(entry);
        assertEquals(List.of(), requested(5));
    }

    /**
     * Otherwise an agent that is busy when an offer arrives would lack the entry until the next anti-entropy exchange.
     */
    @Test
    void defersARequestAtTheSendLimitToTheNextInterval() {
        offer(1, false);
        stage.run(MulticastFixture.INTERVAL_NANOS / 4, pending::fire);
        useUpTheInterval();
        stage.run(MulticastFixture.INTERVAL_NANOS / 2, pending::fire);
        assertEquals(List.of(), stage.host.takeSent());
        assertEquals(List.of(Swarm.address(1)), requested(0.4));
    }

    private void useUpTheInterval() {
        while (stage.local.limiter().sent() < stage.local.limiter().regularMax()) {
            stage.local.send(Swarm.address(8), new Message.Ack(0));
        }
        stage.host.takeSent();
    }

    /** Requests share a datagram, and those that do not fit follow in later intervals. */
    @Test
    void batchesRequestsToOnePeer() {
        Set<Long> keys = new HashSet<>();
        for (int i = 0; i < 200; i++) {
            Entry each = stage.entry("key-" + i, 0);
            keys.add(each.key().prefix());
            pending.add(offerOf(each), Swarm.address(1), true, 0);
        }
        stage.run(4 * MulticastFixture.INTERVAL_NANOS, pending::fire);
        List<RecordingHost.Sent> sent = stage.host.takeSent();
        Set<Long> requested = new HashSet<>();
        sent.forEach(each -> each.messages().forEach(message -> requested.add(((Message.Want) message).key())));
        assertEquals(keys, requested);
        assertTrue(sent.size() <= 3, sent.size() + " datagrams");
    }

    @Test
    void doesNotRequestAnEntryThatHasArrived() {
        offer(1, false);
        stage.hold(entry);
        assertEquals(List.of(), requested(1));
    }

    @Test
    void anOlderVersionDoesNotSatisfyAnOffer() {
        offer(1, false);
        stage.hold(stage.entry("key", -1));
        assertEquals(List.of(Swarm.address(1)), requested(0.6));
    }
}
