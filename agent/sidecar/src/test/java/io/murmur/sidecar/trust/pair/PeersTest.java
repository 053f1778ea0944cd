package io.murmur.sidecar.trust.pair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.trust.pair.Peers.Versions;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PeersTest {
    private static final Address ONE = new Address(0, 0xFFFF_7F00_0001L, 1);
    private static final Address TWO = new Address(0, 0xFFFF_7F00_0001L, 2);

    private final Peers peers = new Peers(16, 1);

    private static Versions speech(Peers peers, Address to, boolean versionOneInUse) {
        return peers.versions(to, peers.at(to), versionOneInUse);
    }

    @Test
    void aSwarmWithoutOldAgentsNeverUsesVersionOne() {
        for (int i = 0; i < 1_000; i++) {
            assertEquals(Versions.TWO, speech(peers, ONE, false));
        }
    }

    @Test
    void aSilentSeedIsTriedInBothVersions() {
        peers.seeds(List.of(ONE));
        for (int i = 0; i < Peers.UNANSWERED_MAX; i++) {
            assertEquals(Versions.TWO, speech(peers, ONE, false));
            // seeds are set again after every resolution
            peers.seeds(List.of(ONE));
        }
        assertEquals(Versions.BOTH, speech(peers, ONE, false));
        peers.onReceived(ONE, 2);
        assertEquals(Versions.TWO, speech(peers, ONE, false));
    }

    @Test
    void copiesInVersionOneDoNotShowThatItIsNeeded() {
        for (int i = 0; i < 3; i++) {
            assertFalse(peers.onReceived(ONE, 1) || peers.onReceived(ONE, 2));
        }
        assertTrue(!peers.onReceived(ONE, 1) && peers.onReceived(ONE, 1));
    }

    @Test
    void seedsSurviveCacheEviction() {
        Peers uncached = new Peers(0, 1);
        uncached.seeds(List.of(ONE));
        for (int i = 0; i < Peers.UNANSWERED_MAX; i++) {
            assertEquals(Versions.TWO, speech(uncached, ONE, false));
        }
        assertEquals(Versions.BOTH, speech(uncached, ONE, false));
    }

    @Test
    void anOldAgentGetsBothVersionsAndThenOnlyVersionOne() {
        peers.onReceived(ONE, 1);
        assertEquals(Versions.BOTH, speech(peers, ONE, true));
        for (int i = 1; i < Peers.DOWNGRADE_STREAK; i++) {
            peers.onReceived(ONE, 1);
        }
        assertEquals(Versions.ONE, speech(peers, ONE, true));
    }

    @Test
    void inAMixedSwarmAnUnknownPeerGetsBothVersions() {
        assertEquals(Versions.BOTH, speech(peers, TWO, true));
        peers.onReceived(TWO, 2);
        assertEquals(Versions.TWO, speech(peers, TWO, true));
    }

    @Test
    void anOldAgentThatReplacesANewOneIsDetected() {
        peers.onReceived(ONE, 2);
        for (int i = 0; i < Peers.FALLBACK_STREAK; i++) {
            assertEquals(Versions.TWO, speech(peers, ONE, true));
            peers.onReceived(ONE, 1);
        }
        assertEquals(Versions.BOTH, speech(peers, ONE, true));
    }

    @Test
    void versionOneIsNeverSentWhenDisabled() {
        Peers strict = new Peers(16, 2);
        strict.seeds(List.of(ONE));
        for (int i = 0; i < 100; i++) {
            strict.onReceived(ONE, 1);
            assertEquals(Versions.TWO, speech(strict, ONE, true));
        }
    }

    /** Replayed version 1 datagrams, or blocked version 2 ones, downgrade two agents only temporarily. */
    @Test
    void twoDowngradedAgentsReturnToVersionTwo() {
        Peers other = new Peers(16, 1);
        for (int i = 0; i < Peers.DOWNGRADE_STREAK; i++) {
            peers.onReceived(TWO, 1);
            other.onReceived(ONE, 1);
        }
        Random lost = new Random(7);
        for (int i = 0; i < 10 * Peers.UPGRADE_PROBE_INTERVAL; i++) {
            deliver(speech(peers, TWO, true), other, ONE, lost);
            deliver(speech(other, ONE, true), peers, TWO, lost);
        }
        assertEquals(Versions.TWO, speech(peers, TWO, true));
        assertEquals(Versions.TWO, speech(other, ONE, true));
    }

    private static void deliver(Versions speech, Peers to, Address from, Random lost) {
        if (speech != Versions.TWO && lost.nextInt(4) > 0) {
            to.onReceived(from, 1);
        }
        if (speech != Versions.ONE && lost.nextInt(4) > 0) {
            to.onReceived(from, 2);
        }
    }
}
