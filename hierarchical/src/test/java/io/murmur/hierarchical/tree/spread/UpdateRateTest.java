package io.murmur.hierarchical.tree.spread;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Swarm;
import org.junit.jupiter.api.Test;

class UpdateRateTest {
    private final MulticastFixture stage = new MulticastFixture(0, 2);
    private final UpdateRate rate = stage.rate;

    private void write(int perSecond, long relayedBytes) {
        write(perSecond, relayedBytes, 1);
    }

    private void write(int perSecond, long relayedBytes, int lanes) {
        for (int i = 0; i < 3 * perSecond; i++) {
            rate.record(stage.entry(i % lanes + "/key", 1), relayedBytes);
            pass(Swarm.SECOND / perSecond);
        }
    }

    private void pass(long nanos) {
        stage.run(nanos, _ -> {});
    }

    @Test
    void aStreamNeedsMoreThan40UpdatesASecondAndEndsSoonAfterItsLast() {
        write(40, 0);
        assertFalse(rate.isStreaming());
        write(50, 0);
        assertTrue(rate.isStreaming());
        write(10_000, 0);
        pass(3 * MulticastFixture.INTERVAL_NANOS);
        assertFalse(rate.isStreaming());
    }

    /** The fixture's bandwidth of 1 MiB a second carries 512 KiB of entries. */
    @Test
    void writesAreRejectedOnlyWhileTheRelaysAreOverloaded() {
        write(100, 5_000);
        assertFalse(rate.isSaturated());
        write(100, 10_000);
        assertTrue(rate.isSaturated());
        pass(3 * MulticastFixture.INTERVAL_NANOS);
        assertFalse(rate.isSaturated());
    }

    @Test
    void quietWritesAreRejectedOnlyIfTheyAloneAreTooMany() {
        write(100, 20_000, 1);
        write(100, 20_000, 1);
        assertTrue(rate.isSaturated());
        assertFalse(rate.isOverloaded());
        write(100, 20_000, 50);
        write(100, 20_000, 50);
        assertTrue(rate.isOverloaded());
    }

    @Test
    void anOverdueUpdateMarksTheAgentAsBehindTheStreamForAWhile() {
        rate.recordOverdue();
        assertFalse(rate.isBehindStream(), "without a stream");
        write(100, 0);
        rate.recordOverdue();
        assertTrue(rate.isBehindStream());
        write(100, 0);
        assertFalse(rate.isBehindStream());
    }
}
