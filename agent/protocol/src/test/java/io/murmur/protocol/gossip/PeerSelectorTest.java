package io.murmur.protocol.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.host.SendBudget;
import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.HybridClock;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Tools;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks which peers agent 100 selects among members 0 to 100. */
class PeerSelectorTest {
    private static final int PEERS = 100;

    private final PeerTable contacts = new PeerTable(256);

    private static MutableContext agent(int peers) {
        Toolkit tools = Tools.plain(entry -> true);
        List<Member> all = LongStream.rangeClosed(0, peers)
                .mapToObj(id -> new Member(id, new Address(0, id, 1), 0, Status.ALIVE, ""))
                .toList();
        return new MutableContext(
                peers,
                new RecordingHost(),
                tools,
                new SeededRandom(5),
                new SendBudget(1, 1, 0, 1),
                Roster.of(all),
                State.empty(Limits.DEFAULT),
                new HybridClock(0, 0));
    }

    private static int[] chosen(@Nullable PeerTable table, int peers, int rounds, int count) {
        MutableContext local = agent(peers);
        int[] times = new int[peers + 1];
        @Nullable Member[] into = new Member[count];
        for (int i = 0; i < rounds; i++) {
            int found = PeerSelector.choose(local, table, GossipSettings.lan().uniformShare(), into, count);
            assertEquals(count, found);
            for (Member member : into) {
                assertNotNull(member);
                times[(int) member.id()]++;
            }
            assertEquals(count, Arrays.stream(into).distinct().count());
        }
        assertEquals(0, times[peers], "never itself");
        return times;
    }

    @Test
    void selectionIsUniformWithoutStatistics() {
        int[] times = chosen(null, PEERS, 20_000, 3);
        for (int peer = 0; peer < PEERS; peer++) {
            assertEquals(600, times[peer], 120, "peer " + peer);
        }
    }

    @Test
    void aMemberOfAGroupGreetsFewPeersAtOnceAndAllInTheEnd() {
        MutableContext local = agent(PEERS);
        local.changeGroup(1, local.roster());
        Set<Address> paired = new HashSet<>();
        ((RecordingHost) local.host()).proveSenders().unpaired(address -> !paired.contains(address));
        @Nullable Member[] into = new Member[3];
        for (int round = 0; round < 6_000; round++) {
            local.now(round * 200_000_000L);
            assertEquals(3, PeerSelector.choose(local, null, 1, into, 3), "the fanout stays");
            for (Member member : into) {
                assertNotNull(member);
                paired.add(member.address());
            }
            assertTrue(round > 50 || paired.size() < 16, "too many greetings in 10 s");
        }
        assertEquals(PEERS, paired.size());
    }

    @Test
    void selectsEveryPeerOfASmallSwarmHoweverSlow() {
        for (long peer = 0; peer < 12; peer++) {
            contacts.onResponse(peer, (peer + 1) * 300_000);
        }
        chosen(contacts, 12, 2_000, 12);
    }

    /** Otherwise the slowest peers would never be contacted, and the gossip graph could split. */
    @Test
    void thePreferenceLeavesAUniformFloor() {
        for (long peer = 0; peer < PEERS; peer++) {
            for (int i = 0; i < 60; i++) {
                contacts.onResponse(peer, (peer + 1) * 300_000);
            }
        }
        int[] times = chosen(contacts, PEERS, 20_000, 3);
        int fast = Arrays.stream(times, 0, 50).sum();
        int slow = Arrays.stream(times, 50, PEERS).sum();
        assertTrue(fast > 1.3 * slow, fast + " fast, " + slow + " slow");
        double floor = 600 * GossipSettings.lan().uniformShare();
        for (int peer = 0; peer < PEERS; peer++) {
            assertTrue(times[peer] >= 0.8 * floor, "peer " + peer + " was met " + times[peer] + " times");
        }
    }

    @Test
    void unresponsivePeersAreSelectedLessOften() {
        for (int i = 0; i < 20; i++) {
            for (long peer = 0; peer < PEERS; peer++) {
                contacts.onResponse(peer, 500_000);
            }
            for (long peer = 0; peer < 10; peer++) {
                contacts.onTimeout(peer);
            }
        }
        int[] times = chosen(contacts, PEERS, 20_000, 3);
        double silent = Arrays.stream(times, 0, 10).average().orElseThrow();
        double others = Arrays.stream(times, 10, PEERS).average().orElseThrow();
        assertTrue(silent < 0.75 * others, silent + " against " + others);
    }

    /** One slow response raises the estimate. It takes several fast ones to lower it. */
    @Test
    void theRoundTripEstimateRisesAtOnceAndDecaysGradually() {
        PeerTable table = new PeerTable(256);
        assertEquals(0, table.roundTripNanos());
        table.onResponse(1, 1_000_000);
        table.onResponse(2, 80_000_000);
        assertEquals(80_000_000, table.roundTripNanos());
        table.onResponse(3, 1_000_000);
        assertTrue(table.roundTripNanos() > 40_000_000, table.roundTripNanos() + " ns after one fast response");
        for (int i = 0; i < 30; i++) {
            table.onResponse(3, 1_000_000);
        }
        assertTrue(table.roundTripNanos() < 1_100_000, table.roundTripNanos() + " ns after many");
    }

    @Test
    void aTimeoutCountsAsARoundTripOfThatLength() {
        MutableContext local = agent(PEERS);
        Exchanges exchanges = new Exchanges(local, false);
        exchanges.startRound(2, 0);
        int answered = exchanges.open(1);
        exchanges.open(2);
        local.now(500_000);
        assertTrue(exchanges.close(answered, 1, local));
        local.now(150_000_000);
        assertEquals(1, exchanges.expire(local));
        assertEquals(150_000_000, exchanges.roundTripNanos());
    }

    @Test
    void anExchangeIsClosedOnceAndOnlyByItsPeer() {
        MutableContext local = agent(PEERS);
        Exchanges exchanges = new Exchanges(local, false);
        exchanges.startRound(3, 0);
        int[] numbers = {exchanges.open(0), exchanges.open(1), exchanges.open(2)};
        for (int peer = 0; peer < 2; peer++) {
            assertFalse(exchanges.close(numbers[peer], peer + 1, local));
            assertTrue(exchanges.close(numbers[peer], peer, local));
            assertFalse(exchanges.close(numbers[peer], peer, local));
        }
        exchanges.startRound(1, 0);
        assertEquals(numbers[2] + 1, exchanges.open(2));
        assertFalse(exchanges.close(numbers[2], 2, local), "a response to the previous round");
    }

    /** Zero is a valid id. */
    @Test
    void anUnknownPeerHasANeutralCostWhateverItsId() {
        PeerTable table = new PeerTable(256);
        assertEquals(table.cost(1), table.cost(0));
        table.onResponse(0, 1_000_000);
        table.onResponse(1, 1_000_000);
        assertEquals(table.cost(1), table.cost(0));
    }
}
