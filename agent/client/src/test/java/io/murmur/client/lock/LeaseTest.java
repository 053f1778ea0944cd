package io.murmur.client.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaseTest {
    /** The clock overflows during each test. */
    private static final long START = Long.MAX_VALUE - 1;

    private final Lease lease = new Lease(Duration.ofSeconds(15), START);

    private static long second(int second) {
        return START + TimeUnit.SECONDS.toNanos(second);
    }

    @Test
    void aLeaseLastsTwoThirdsOfTheTtlFromWhenTheLatestRenewalWasSent() {
        lease.start();
        lease.renewed(second(3), second(8));
        lease.renewed(second(1), second(9));
        assertEquals(Optional.empty(), lease.loss(second(13) - 1));
        assertTrue(lease.loss(second(13)).isPresent());
    }

    @Test
    void aLateRenewalDoesNotUndoALossThatNobodyHasSeen() {
        lease.start();
        lease.renewed(second(9), second(11));
        assertTrue(lease.loss(second(11)).isPresent());
    }

    @Test
    void aLeaseCannotBeLostBeforeItStartsOrAfterItStops() {
        lease.renewed(second(12), second(12));
        lease.start();
        lease.stop(second(13));
        lease.revoked();
        assertEquals(Optional.empty(), lease.loss(second(99)));
    }
}
