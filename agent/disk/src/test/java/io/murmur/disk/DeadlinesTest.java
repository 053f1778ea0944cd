package io.murmur.disk;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadlinesTest {
    private long wallMillis;
    private long nanos;
    private final Deadlines deadlines =
            new Deadlines(Duration.ofMillis(12), () -> Instant.ofEpochMilli(wallMillis), () -> nanos);

    private void pass(long millis) {
        wallMillis += millis;
        nanos += millis * 1_000_000;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 11, 22, 100})
    void aClockThatIsSetBackMovesNoDeadline(int backMillis) {
        assertFalse(deadlines.isDue(0));
        pass(11);
        wallMillis -= backMillis;
        assertFalse(deadlines.isDue(0));
        pass(1);
        assertTrue(deadlines.isDue(0));
    }

    @Test
    void aTimeInTheFutureIsDueWithinThePeriod() {
        assertTrue(deadlines.isDue(12));
        assertFalse(deadlines.isDue(5));
        pass(12);
        assertTrue(deadlines.isDue(5));
    }

    @Test
    void aSuspendCounts() {
        assertFalse(deadlines.isDue(0));
        wallMillis += 12;
        assertTrue(deadlines.isDue(0));
    }
}
