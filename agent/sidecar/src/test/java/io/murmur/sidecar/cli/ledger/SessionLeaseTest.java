package io.murmur.sidecar.cli.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SessionLeaseTest {
    /** Close to overflow, because nanoTime values may wrap. */
    private static final long START = Long.MAX_VALUE - 5;

    private final SessionLease lease = new SessionLease(Duration.ofSeconds(12), at(0));

    private static long at(int seconds) {
        return START + Duration.ofSeconds(seconds).toNanos();
    }

    @Test
    void aSlowRenewalCountsFromWhenItWasSent() {
        lease.renewed(at(1), at(7));
        assertEquals(at(12), lease.killNanos());
        assertEquals(Optional.empty(), lease.loss(at(8)));
        assertTrue(lease.loss(at(9)).isPresent());
        assertFalse(lease.hasExpired(at(12)));
        assertTrue(lease.hasExpired(at(13)));
    }

    @Test
    void anOutOfOrderRenewalIsIgnored() {
        lease.renewed(at(3), at(4));
        lease.renewed(at(1), at(5));
        assertEquals(at(14), lease.killNanos());
    }

    @Test
    void aFailedRenewalKeepsTheLeaseUntilItsDeadline() {
        lease.failed("no quorum");
        assertEquals(Optional.empty(), lease.loss(at(7)));
        assertEquals(Optional.of("the session was not renewed in time: no quorum"), lease.loss(at(8)));
    }

    @Test
    void aLossThatIsNoticedLateKeepsItsDeadline() {
        lease.renewed(at(7), at(10));
        lease.revoked("revoked", at(10));
        assertEquals(Optional.of("the session was not renewed in time"), lease.loss(at(10)));
        assertEquals(at(11), lease.killNanos());
    }

    @Test
    void aRevocationLeavesAQuarterOfTheTtl() {
        lease.revoked("revoked", at(2));
        lease.renewed(at(1), at(3));
        assertEquals(Optional.of("revoked"), lease.loss(at(3)));
        assertEquals(at(5), lease.killNanos());
    }
}
