package io.murmur.sidecar.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.node.Peers.Speech;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PeersTest {
    private static final Address ONE = new Address(0, 0xFFFF_7F00_0001L, 1);
    private static final Address TWO = new Address(0, 0xFFFF_7F00_0001L, 2);

    private final Peers peers = new Peers(16, 1);

    private static Speech speech(Peers peers, Address to, boolean versionOneInUse) {
        return peers.speech(to, peers.at(to), versionOneInUse);
    }

    @Test
    void aSwarmWithoutOldAgentsNeverUsesVersionOne() {
        for (int i = 0; i < 1_000; i++) {
            assertEquals(Speech.TWO, speech(peers, ONE, false));
        }
    }

    @Test
    void aSilentSeedIsTriedInBothVersions() {
        peers.seeds(List.of(ONE));
        for (int i = 0; i < Peers.UNANSWERED_MAX; i++) {
            assertEquals(Speech.TWO, speech(peers, ONE, false));
            // seeds are set again after every resolution
            peers.seeds(List.of(ONE));
        }
        assertEquals(Speech.BOTH, speech(peers, ONE, false));
        peers.heard(ONE, 2);
        assertEquals(Speech.TWO, speech(peers, ONE, false));
    }

    @Test
    void seedsSurviveCacheEviction() {
        Peers uncached = new Peers(0, 1);
        uncached.seeds(List.of(ONE));
        for (int i = 0; i < Peers.UNANSWERED_MAX; i++) {
            assertEquals(Speech.TWO, speech(uncached, ONE, false));
        }
        assertEquals(Speech.BOTH, speech(uncached, ONE, false));
    }

    @Test
    void anOldAgentGetsBothVersionsAndThenOnlyVersionOne() {
        peers.heard(ONE, 1);
        assertEquals(Speech.BOTH, speech(peers, ONE, true));
        for (int i = 1; i < Peers.ONES_MIN; i++) {
            peers.heard(ONE, 1);
        }
        assertEquals(Speech.ONE, speech(peers, ONE, true));
    }

    @Test
    void inAMixedSwarmAnUnknownPeerGetsBothVersions() {
        assertEquals(Speech.BOTH, speech(peers, TWO, true));
        peers.heard(TWO, 2);
        assertEquals(Speech.TWO, speech(peers, TWO, true));
    }

    @Test
    void anOldAgentThatReplacesANewOneIsDetected() {
        peers.heard(ONE, 2);
        for (int i = 0; i < Peers.ONES_DOUBTED_MIN; i++) {
            assertEquals(Speech.TWO, speech(peers, ONE, true));
            peers.heard(ONE, 1);
        }
        assertEquals(Speech.BOTH, speech(peers, ONE, true));
    }

    @Test
    void versionOneIsNeverSentWhenDisabled() {
        Peers strict = new Peers(16, 2);
        strict.seeds(List.of(ONE));
        for (int i = 0; i < 100; i++) {
            strict.heard(ONE, 1);
            assertEquals(Speech.TWO, speech(strict, ONE, true));
        }
    }

    /** Replayed version 1 datagrams, or blocked version 2 ones, downgrade two agents only temporarily. */
    @Test
    void twoDowngradedAgentsReturnToVersionTwo() {
        Peers other = new Peers(16, 1);
        for (int i = 0; i < Peers.ONES_MIN; i++) {
            peers.heard(TWO, 1);
            other.heard(ONE, 1);
        }
        Random lost = new Random(7);
        for (int i = 0; i < 10 * Peers.TRIAL; i++) {
            deliver(speech(peers, TWO, true), other, ONE, lost);
            deliver(speech(other, ONE, true), peers, TWO, lost);
        }
        assertEquals(Speech.TWO, speech(peers, TWO, true));
        assertEquals(Speech.TWO, speech(other, ONE, true));
    }

    private static void deliver(Speech speech, Peers to, Address from, Random lost) {
        if (speech != Speech.TWO && lost.nextInt(4) > 0) {
            to.heard(from, 1);
        }
        if (speech != Speech.ONE && lost.nextInt(4) > 0) {
            to.heard(from, 2);
        }
    }
}
