package io.murmur.hierarchical.tree.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AnnouncementsTest {
    private static final int MEMBERS = 60;

    private record Received(Address by, long key) {}

    /**
     * Every member announces one entry. With {@code others}, some also announce two entries of other time slots.
     * Returns the senders of the offers, by recipient and entry.
     */
    private static Map<Received, List<Address>> announceFromAll(boolean others) {
        Map<Received, List<Address>> received = new HashMap<>();
        for (int index = 0; index < MEMBERS; index++) {
            MulticastFixture stage = new MulticastFixture(index, MEMBERS);
            Announcements announcements = new Announcements(
                    stage.local,
                    stage.settings,
                    () -> KnownTree.NONE,
                    stage.budget,
                    stage.rate,
                    MulticastFixture.TIMER);
            announcements.add(stage.hold(stage.entry("one", 0)), 1);
            if (others && index % 3 == 0) {
                announcements.add(stage.hold(stage.entry("late", 1_000)), 1);
                announcements.add(stage.hold(stage.entry("later", 2_000)), 2);
            }
            stage.run(Swarm.SECOND, announcements::fire);
            for (RecordingHost.Sent sent : stage.host.takeSent()) {
                for (Message message : sent.messages()) {
                    Received what = new Received(sent.to(), ((Message.Offer) message).key());
                    received.computeIfAbsent(what, any -> new ArrayList<>()).add(Swarm.address(index));
                }
            }
        }
        return received;
    }

    @Test
    void everyMemberReceivesOffersFromAsManyPeersAsTheFanout() {
        Entry one = new MulticastFixture(0, 2).entry("one", 0);
        int fanout =
                SpreadSettings.lan().announcements().stream().mapToInt(i -> i).sum();
        for (boolean others : new boolean[] {false, true}) {
            Map<Received, List<Address>> received = announceFromAll(others);
            for (int index = 0; index < MEMBERS; index++) {
                Set<Address> by = new HashSet<>(received.getOrDefault(
                        new Received(Swarm.address(index), one.key().prefix()), List.of()));
                assertEquals(fanout, by.size(), "member " + index + (others ? ", with other entries" : ""));
            }
        }
    }

    @Test
    void aStreamIsOfferedToFewerMembersUntilAnEntryIsMissed() {
        MulticastFixture stage = new MulticastFixture(0, MEMBERS);
        Announcements announcements = new Announcements(
                stage.local, stage.settings, () -> KnownTree.NONE, stage.budget, stage.rate, MulticastFixture.TIMER);
        Map<Long, Integer> intervals = new HashMap<>();
        int[] offers = new int[20];
        for (int interval = 0; interval < offers.length; interval++) {
            for (int i = 0; i < 10; i++) {
                Entry entry = stage.hold(stage.entry(interval + "-" + i, 0));
                intervals.put(entry.key().prefix(), interval);
                stage.rate.record(stage.entry("stream", 1), 0);
                announcements.add(entry, 1);
            }
            if (interval == 14) {
                announcements.onLoss();
            }
            stage.run(MulticastFixture.INTERVAL_NANOS, announcements::fire);
            List<RecordingHost.Sent> sent = stage.host.takeSent();
            assertTrue(interval < 2 || sent.size() <= 6, sent.size() + " datagrams in interval " + interval);
            sent.forEach(each -> each.messages()
                    .forEach(offer -> offers[intervals.getOrDefault(((Message.Offer) offer).key(), -1)]++));
        }
        assertEquals(10 * 6, offers[1], "at first");
        assertEquals(10 * 2, offers[9], "without loss");
        assertEquals(10 * 6, offers[14], "after a loss");
    }

    @Test
    void anEntryThatTheMulticastMissedIsOfferedMoreWidely() {
        MulticastFixture stage = new MulticastFixture(0, MEMBERS);
        Announcements announcements = new Announcements(
                stage.local, stage.settings, () -> KnownTree.NONE, stage.budget, stage.rate, MulticastFixture.TIMER);
        announcements.addMissed(stage.hold(stage.entry("one", 0)));
        stage.run(Swarm.SECOND, announcements::fire);
        long recipients = stage.host.takeSent().stream()
                .map(RecordingHost.Sent::to)
                .distinct()
                .count();
        assertTrue(recipients > 10, recipients + " recipients");
    }

    @Test
    void aSupersededEntryIsNotAnnounced() {
        MulticastFixture stage = new MulticastFixture(0, MEMBERS);
        Announcements announcements = new Announcements(
                stage.local, stage.settings, () -> KnownTree.NONE, stage.budget, stage.rate, MulticastFixture.TIMER);
        announcements.add(stage.hold(stage.entry("one", 0)), 1);
        stage.hold(stage.entry("one", 1));
        stage.run(Swarm.SECOND, announcements::fire);
        assertEquals(List.of(), stage.host.takeSent());
    }

    @Test
    void offersStopAtHalfOfTheSendLimit() {
        MulticastFixture stage = new MulticastFixture(0, MEMBERS);
        Announcements announcements = new Announcements(
                stage.local, stage.settings, () -> KnownTree.NONE, stage.budget, stage.rate, MulticastFixture.TIMER);
        announcements.add(stage.hold(stage.entry("one", 0)), 0);
        for (int i = 0; i < stage.local.limiter().regularMax() / 2 - 1; i++) {
            stage.local.send(Swarm.address(1), new Message.Nack(i));
        }
        stage.host.takeSent();
        stage.run(MulticastFixture.INTERVAL_NANOS / 2, announcements::fire);
        assertEquals(1, stage.host.takeSent().size());
    }
}
