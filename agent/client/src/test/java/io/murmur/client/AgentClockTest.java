package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class AgentClockTest {
    @Test
    void aDayOfDriftIsNoDelayButAPauseIs() {
        AgentClock clock = new AgentClock();
        long nowNanos = 0;
        for (long millis = 0; millis <= 86_400_000; millis += 15_000) {
            nowNanos = millis * 1_000_500 - 77_000_000_000L;
            assertEquals(nowNanos, clock.sentNanos(millis, nowNanos));
        }
        assertEquals(0, (clock.sentNanos(86_400_000, nowNanos + 5_000_000_000L) - nowNanos) / 10_000_000);
    }
}
