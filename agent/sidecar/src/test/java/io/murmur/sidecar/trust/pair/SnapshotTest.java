package io.murmur.sidecar.trust.pair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.pair.Wire.End;
import io.murmur.sidecar.trust.pair.Wire.Packet;
import io.murmur.sidecar.trust.security.Envelope;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent whose memory is rewound starts new sessions, and no other agent does. */
@ParameterizedClass(name = "envelope {0}")
@ValueSource(ints = {2, 3})
class SnapshotTest {
    private static final int SESSION_AT = 13;
    private static final int HEADER_BYTES = 25;

    private final Wire wire = new Wire();
    private final End ada;
    private final End bob;
    private final End eve;
    /** What Ada has sent. */
    private final List<Packet> sent = new ArrayList<>();

    SnapshotTest(int version) {
        ada = wire.start(1, version);
        bob = wire.start(2, version);
        eve = wire.start(3, version);
        assertTrue(reaches(bob) && reaches(eve) && bob.reaches(ada) && eve.reaches(ada));
        assertTrue(reaches(bob) && reaches(eve), "in the sessions for known peers");
    }

    @Test
    void afterAClockJumpNoNonceRepeats() {
        rewindAfter(Wire.SECOND);
        ada.clockJumps++;

        assertTrue(reaches(bob) && reaches(eve) && bob.reaches(ada));
        assertEquals(0, repeatedNonces());
    }

    @Test
    void afterAGapInBothClocksNoNonceRepeats() {
        rewindAfter(SnapshotWatch.GAP_NANOS);
        ada.catchUp();

        assertTrue(reaches(bob) && reaches(eve));
        assertEquals(0, repeatedNonces());
    }

    @Test
    void withoutAnyOtherSignTheFirstReplayRenewsTheSessionsWithAllPeers() {
        rewindAfter(Wire.SECOND);

        reaches(bob);
        assertTrue(reaches(bob) && reaches(eve) && eve.reaches(ada));
        assertEquals(0, repeatedNonces());
    }

    @Test
    void aSnapshotThatIsRestoredAgainAndAgainRepeatsNoNonce() {
        Runnable snapshot = ada.snapshot();
        for (int restore = 1; restore <= 5; restore++) {
            for (int i = 0; i < 10; i++) {
                assertTrue(reaches(bob) && reaches(eve));
            }
            wire.pass(Wire.SECOND);
            snapshot.run();
            reaches(bob);
            reaches(eve);
        }

        assertEquals(0, repeatedNonces());
    }

    @Test
    void clonesThatHearNothingRepeatNoNonce() {
        End stranger = wire.start(4, 2);
        Runnable snapshot = ada.snapshot();
        for (int clone = 0; clone < 20; clone++) {
            snapshot.run();
            for (int i = 0; i < 10; i++) {
                List.of(bob, eve, stranger).forEach(peer -> reaches(peer, _ -> false));
            }
        }

        assertEquals(0, repeatedNonces());
    }

    @Test
    void peersThatReportNoReplaysAreReachedAfterASilence() {
        Predicate<Packet> lasting = packet -> !isReplayReport(packet) && packet.version() != 2;
        rewindAfter(Wire.SECOND);
        for (int step = 0; step < SnapshotWatch.SILENCE_STEPS; step++) {
            wire.pass(SnapshotWatch.SILENCE_STEP_NANOS);
            assertFalse(reaches(bob, lasting));
        }

        boolean atOnce = reaches(bob, lasting);
        assertTrue(atOnce || reaches(bob, lasting));
    }

    @Test
    void recordedGreetingsYieldNoPairKeyAgain() {
        End strict = wire.start(4, 3);
        Runnable snapshot = ada.snapshot();
        wire.pass(Wire.SECOND);
        ada.probe(strict.address);
        List<Packet> recorded = wire.settle();
        assertTrue(hasPairKey(strict));

        snapshot.run();
        recorded.forEach(wire::deliver);
        assertFalse(hasPairKey(strict), "while their cookies are in the future");

        snapshot.run();
        wire.pass(2 * Wire.SECOND);
        ada.clockJumps++;
        recorded.forEach(wire::deliver);
        assertFalse(hasPairKey(strict), "after a renewal");
    }

    @Test
    void replayedDatagramsRenewNothingAndGetFewResponses() {
        Packet recorded = lastDatagram(bob);
        wire.deliver(recorded);
        assertEquals(List.of(), wire.settle(), "a duplicate of the latest datagram");

        assertTrue(reaches(bob));
        for (int i = 0; i < 1_000; i++) {
            wire.deliver(recorded);
        }
        List<Packet> responses = wire.settle();

        assertEquals(2, responses.size());
        responses.forEach(response ->
                assertTrue(response.bytes().length() <= recorded.bytes().length()));
        assertEquals(session(recorded), session(lastDatagram(bob)));
        assertEquals(List.of(), ada.refusals);
    }

    @Test
    void aReportAboutAnEarlierSessionRenewsNothing() {
        long earlier = session(lastDatagram(bob));
        ada.clockJumps++;
        long current = session(lastDatagram(bob));
        assertNotEquals(earlier, current);

        wire.inject(bob.address, ada, new Greeting.Replay(earlier, 1_000).encode());
        assertEquals(current, session(lastDatagram(bob)));
    }

    @Test
    void falseReportsAndARestlessClockRenewAtALimitedRate() {
        for (long second = 0; second < 10 * SnapshotWatch.INTERVAL_NANOS / Wire.SECOND; second++) {
            wire.inject(eve.address, ada, new Greeting.Replay(session(lastDatagram(bob)), 0xFFFF_FFFFL).encode());
            ada.clockJumps++;
            wire.pass(Wire.SECOND);
        }

        assertEquals(SnapshotWatch.BURST + 10, sessionsWith(bob));
    }

    @Test
    void pausesAndBurstsRenewNothing() {
        for (int pause = 0; pause < 30; pause++) {
            wire.pass(20 * Wire.SECOND);
            for (int i = 0; i < 5 * SnapshotWatch.SILENCE_STEPS; i++) {
                assertTrue(reaches(bob));
            }
            assertTrue(eve.reaches(ada));
        }

        assertEquals(1, sessionsWith(bob));
    }

    @Test
    void aLongSilenceRenewsOnce() {
        for (int second = 0; second < 300; second++) {
            wire.pass(Wire.SECOND);
            reaches(bob, _ -> false);
        }
        wire.pass(Wire.SECOND);

        assertTrue(reaches(bob));
        assertTrue(reaches(bob));
        assertEquals(2, sessionsWith(bob));
    }

    /** Takes a snapshot, lets Ada send on, and restores it. */
    private void rewindAfter(long nanos) {
        Runnable snapshot = ada.snapshot();
        for (int i = 0; i < 30; i++) {
            assertTrue(reaches(bob));
        }
        assertTrue(reaches(eve));
        wire.pass(nanos);
        snapshot.run();
    }

    private boolean reaches(End peer) {
        return reaches(peer, _ -> true);
    }

    private boolean reaches(End peer, Predicate<Packet> delivered) {
        Bytes probe = ada.probe(peer.address);
        wire.settle(delivered).stream()
                .filter(packet -> packet.from().equals(ada.address))
                .forEach(sent::add);
        return peer.received.contains(probe);
    }

    private Packet lastDatagram(End peer) {
        assertTrue(peer.reaches(ada) && reaches(peer));
        return sent.getLast();
    }

    private boolean hasPairKey(End peer) {
        return ada.channel.peers().stream().anyMatch(known -> known.publicKey().equals(peer.owner.publicKey()));
    }

    private boolean isReplayReport(Packet packet) {
        return packet.version() == Envelope.HOST_MESSAGE && wire.open(packet).at(0) == Greeting.REPLAY;
    }

    /** The header determines the key and the nonce. */
    private long repeatedNonces() {
        return sent.size()
                - sent.stream()
                        .map(packet -> packet.bytes().part(0, HEADER_BYTES))
                        .distinct()
                        .count();
    }

    private long sessionsWith(End peer) {
        return sent.stream()
                .filter(packet -> packet.to().equals(peer.address) && packet.version() != Envelope.HOST_MESSAGE)
                .filter(packet -> packet.version() != 2) // each has a session of its own
                .map(SnapshotTest::session)
                .distinct()
                .count();
    }

    private static long session(Packet packet) {
        return ByteBuffer.wrap(packet.bytes().toArray()).getLong(SESSION_AT);
    }
}
