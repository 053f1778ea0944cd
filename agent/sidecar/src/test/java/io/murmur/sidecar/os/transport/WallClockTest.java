package io.murmur.sidecar.os.transport;

import static io.murmur.sidecar.os.transport.SteppedClocks.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** The agent's time across suspends and wall-clock steps. */
class WallClockTest {
    /** The tolerance of a reading, since uptime has a resolution of 10 ms. */
    private static final double TOLERANCE_SECONDS = 0.04;

    private final SteppedClocks machine = new SteppedClocks(true);
    private final WallClock clock = new WallClock(machine);
    private final long began = clock.getAsLong();

    @Test
    void startsAtTheWallClockTime() {
        assertEquals(machine.wallMillis(), began / 1_000_000);
    }

    @Test
    void countsASuspendAtTheFirstReading() {
        machine.pass(SECOND);
        machine.sleep(25 * SECOND);
        assertPassed(26);
        assertAhead(0);
        assertEquals(25, clock.offsets().sleptNanos() / 1e9, TOLERANCE_SECONDS);
    }

    @Test
    void countsASuspendThatABackwardStepHides() {
        machine.sleep(25 * SECOND);
        machine.set(-25 * SECOND);
        clock.resync();
        assertPassed(25);
        assertAhead(-25);
    }

    @Test
    void countsSuspendsAndStepsAsJumpsButNeitherCorrectionsNorPauses() {
        machine.set(SECOND / 10);
        machine.pass(3_600 * SECOND);
        var _ = clock.getAsLong();
        assertEquals(0, clock.jumps());

        machine.set(-SECOND);
        var _ = clock.getAsLong();
        machine.sleep(SECOND);
        var _ = clock.getAsLong();
        assertEquals(2, clock.jumps());
    }

    @Test
    void isUnaffectedByWallClockSteps() {
        machine.set(-3_600 * SECOND);
        machine.pass(SECOND);
        assertPassed(1);
        assertAhead(-3_600);
        machine.set(7_200 * SECOND);
        machine.pass(SECOND);
        assertPassed(2);
        assertAhead(3_600);
        assertEquals(0, clock.offsets().sleptNanos());
    }

    @Test
    void withoutUptimeCountsAForwardStepAsASuspend() {
        SteppedClocks other = new SteppedClocks(false);
        WallClock unsure = new WallClock(other);
        long first = unsure.getAsLong();
        other.set(5 * SECOND);
        assertEquals(5, (unsure.getAsLong() - first) / 1e9, TOLERANCE_SECONDS);
        other.set(-5 * SECOND);
        assertEquals(5, (unsure.getAsLong() - first) / 1e9, TOLERANCE_SECONDS);
        assertEquals(-5, unsure.offsets().wallAheadNanos() / 1e9, TOLERANCE_SECONDS);
    }

    @Test
    void doesNotMistakeASlowReadingForASuspend() {
        SteppedClocks busy = new SteppedClocks(true);
        busy.read(SECOND);
        WallClock begun = new WallClock(busy);
        busy.read(0);
        begun.resync();
        assertEquals(0, begun.offsets().sleptNanos());
    }

    @Test
    void staysMonotonicAndCloseToRealTime() {
        Random random = new Random(7);
        long beganPassed = machine.passedNanos();
        long last = began;
        for (int i = 0; i < 10_000; i++) {
            switch (random.nextInt(6)) {
                case 0 -> machine.sleep(random.nextLong(100 * SECOND));
                case 1 -> machine.set(random.nextLong(-100 * SECOND, 100 * SECOND));
                default -> machine.pass(random.nextLong(SECOND));
            }
            long now = clock.getAsLong();
            assertTrue(now >= last, "went back");
            assertEquals((machine.passedNanos() - beganPassed) / 1e9, (now - began) / 1e9, TOLERANCE_SECONDS);
            long wall = now + clock.offsets().wallAheadNanos();
            assertEquals(machine.wallMillis() / 1e3, wall / 1e9, TOLERANCE_SECONDS);
            last = now;
        }
    }

    private void assertPassed(double seconds) {
        assertEquals(seconds, (clock.getAsLong() - began) / 1e9, TOLERANCE_SECONDS);
    }

    private void assertAhead(double seconds) {
        assertEquals(seconds, clock.offsets().wallAheadNanos() / 1e9, TOLERANCE_SECONDS);
    }
}
