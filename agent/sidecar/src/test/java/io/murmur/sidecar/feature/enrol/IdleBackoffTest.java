package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdleBackoffTest {
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private final IdleBackoff backoff = new IdleBackoff(() -> now);

    @BeforeEach
    void comeToRest() {
        assertEquals(IdleBackoff.ACTIVE_TICKS, ticksOf(IdleBackoff.ACTIVE_TICKS + 1, true, "root"));
    }

    @Test
    void anIdleAgentStillLooksEveryTenSeconds() {
        assertEquals(10, ticksOf(100, true, "root"));
    }

    @Test
    void aBusyAgentSkipsNoTick() {
        assertEquals(100, ticksOf(100, false, "root"));
    }

    @Test
    void aChangeEndsTheRestAtOnce() {
        assertEquals(IdleBackoff.ACTIVE_TICKS, ticksOf(IdleBackoff.ACTIVE_TICKS, true, "another root"));
    }

    @ParameterizedTest
    @ValueSource(ints = {-3_600, 3_600})
    void aStepOfTheClockEndsTheRestAtOnce(int seconds) {
        now = now.plusSeconds(seconds);

        assertEquals(IdleBackoff.ACTIVE_TICKS, ticksOf(IdleBackoff.ACTIVE_TICKS, true, "root"));
    }

    private int ticksOf(int seconds, boolean isIdle, String situation) {
        int ticks = 0;
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            ticks += backoff.skips(isIdle, situation) ? 0 : 1;
        }
        return ticks;
    }
}
