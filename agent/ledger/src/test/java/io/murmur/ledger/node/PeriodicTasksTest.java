package io.murmur.ledger.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.protocol.testing.Eventually;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The test adds ticks of its own, so that it need not wait for the clock. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PeriodicTasksTest {
    private final PeriodicTasks tasks = new PeriodicTasks(new TroubleRegistry(_ -> {}));

    @Test
    void aTaskThatBlocksHoldsUpNoOtherAndDoesNotOverlap() {
        Semaphore gate = new Semaphore(8);
        AtomicInteger blockers = new AtomicInteger();
        AtomicInteger others = new AtomicInteger();
        for (int shard = 0; shard < 8; shard++) {
            tasks.repeat("blocking", shard, LedgerTrouble.Cause.DEGRADED, 250, () -> {
                blockers.incrementAndGet();
                gate.acquireUninterruptibly();
            });
        }
        tasks.repeat("counting", -1, LedgerTrouble.Cause.DEGRADED, 250, others::incrementAndGet);
        Eventually.until(() -> {
            tasks.tick();
            return blockers.get() >= 16 && others.get() >= 100;
        });
        assertEquals(16, blockers.get());
        tasks.stop();
        gate.release(8);
    }
}
