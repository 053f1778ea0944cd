package io.murmur.sidecar.feature.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.HostPort;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.health.Troubles.Report;
import io.murmur.sidecar.trust.security.OpenResult;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class IsolationWatchTest {
    private static final InetSocketAddress NON_MEMBER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 7956);

    private final Troubles troubles = new Troubles();
    private long now = 1;
    private final IsolationWatch watch =
            new IsolationWatch(List.of(new HostPort("seed.example", 7946)), troubles, () -> now);

    private List<Trouble> kinds() {
        watch.tick();
        return troubles.active().stream().map(Report::trouble).toList();
    }

    @Test
    void silentSeedsAreATroubleUntilOneResponds() {
        watch.event(new Event.LifecycleChanged(Lifecycle.JOINING));
        assertEquals(List.of(), kinds());
        now += IsolationWatch.SEED_TIMEOUT_NANOS;
        assertEquals(List.of(Trouble.SEEDS), kinds());
        String reason = troubles.active().iterator().next().reason();
        assertTrue(reason.contains("seed.example:7946"), reason);
        watch.event(new Event.LifecycleChanged(Lifecycle.READY));
        assertEquals(List.of(), kinds());
    }

    @Test
    void anAgentThatIsNotAdmittedDoesNotBlameItsSeeds() {
        watch.event(new Event.LifecycleChanged(Lifecycle.JOINING));
        now += IsolationWatch.SEED_TIMEOUT_NANOS;
        assertEquals(List.of(Trouble.SEEDS), kinds());

        troubles.raise(Trouble.ADMISSION, "it has no passport");
        assertEquals(List.of(Trouble.ADMISSION), kinds());

        troubles.clear(Trouble.ADMISSION, "it has one");
        assertEquals(List.of(), kinds(), "it has not asked them yet");
        now += 2 * IsolationWatch.SEED_TIMEOUT_NANOS;
        assertEquals(List.of(Trouble.SEEDS), kinds());
    }

    @Test
    void anAgentThatIsToldToWaitSaysSoAndBlamesNoSeed() {
        watch.event(new Event.LifecycleChanged(Lifecycle.JOINING));
        watch.tick(List.of(), true);
        assertEquals(List.of(), kinds(), "a short wait is usual");
        now += 100 * IsolationWatch.SEED_TIMEOUT_NANOS;
        assertEquals(List.of(Trouble.WAITING), kinds());

        watch.tick(List.of(), false);
        assertEquals(List.of(), kinds());
        now += 2 * IsolationWatch.SEED_TIMEOUT_NANOS;
        assertEquals(List.of(Trouble.SEEDS), kinds());
    }

    @Test
    void agentsWithAnotherKeyAreATroubleUntilTheyAreSilent() {
        for (int i = 0; i < IsolationWatch.REJECTIONS_MIN; i++) {
            assertEquals(List.of(), kinds(), "a single datagram may be stray traffic");
            watch.openFailed(OpenResult.OTHER_KEY, NON_MEMBER);
        }
        assertEquals(List.of(Trouble.KEY), kinds());
        String reason = troubles.active().iterator().next().reason();
        assertTrue(reason.contains("127.0.0.1:7956") && reason.contains("security.keys"), reason);
        now += IsolationWatch.QUIET_NANOS;
        assertEquals(List.of(), kinds());
    }

    @Test
    void aRejectedEnvelopeVersionIsATrouble() {
        for (int i = 0; i < IsolationWatch.REJECTIONS_MIN; i++) {
            watch.openFailed(OpenResult.OTHER_VERSION, NON_MEMBER);
        }
        assertEquals(List.of(Trouble.KEY), kinds());
        String reason = troubles.active().iterator().next().reason();
        assertTrue(reason.contains("security.envelopeMin"), reason);
    }

    @Test
    void malformedAndReplayedDatagramsRaiseNoTrouble() {
        for (int i = 0; i < 100; i++) {
            watch.openFailed(OpenResult.MALFORMED, NON_MEMBER);
            watch.openFailed(OpenResult.REPLAYED, NON_MEMBER);
        }
        assertEquals(List.of(), kinds());
    }
}
