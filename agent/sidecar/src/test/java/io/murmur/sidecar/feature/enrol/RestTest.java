package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestTest {
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private final Rest rest = new Rest(() -> now);

    @BeforeEach
    void comeToRest() {
        assertEquals(Rest.AWAKE_TICKS, ticksOf(Rest.AWAKE_TICKS + 1, true, "root"));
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
        assertEquals(Rest.AWAKE_TICKS, ticksOf(Rest.AWAKE_TICKS, true, "another root"));
    }

    @ParameterizedTest
    @ValueSource(ints = {-3_600, 3_600})
    void aStepOfTheClockEndsTheRestAtOnce(int seconds) {
        now = now.plusSeconds(seconds);

        assertEquals(Rest.AWAKE_TICKS, ticksOf(Rest.AWAKE_TICKS, true, "root"));
    }

    private int ticksOf(int seconds, boolean isIdle, String situation) {
        int ticks = 0;
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            ticks += rest.skips(isIdle, situation) ? 0 : 1;
        }
        return ticks;
    }
}
