package io.murmur.sidecar.feature.enrol;

import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Thins out the ticks of an agent that has nothing to request or to issue. Waking a thread to read its files each
 * second would add a sixth to an idle agent's work. Confined to one thread.
 */
final class IdleBackoff {
    static final long INTERVAL_MILLIS = 10_000;

    /** What a change sets off, such as a new file, takes a few ticks. */
    static final int ACTIVE_TICKS = 4;

    private final InstantSource clock;
    private @Nullable Object seen;
    private long lastMillis;
    private int activeTicks;

    IdleBackoff(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * Returns whether to skip this tick. A step of the clock ends the backoff, because a passport may then be due.
     *
     * @param situation ends the backoff when it changes
     */
    boolean skips(boolean isIdle, Object situation) {
        long nowMillis = clock.millis();
        long elapsedMillis = nowMillis - lastMillis;
        if (!isIdle || !situation.equals(seen) || elapsedMillis < 0 || elapsedMillis > 2 * INTERVAL_MILLIS) {
            seen = situation;
            activeTicks = ACTIVE_TICKS;
        }
        if (activeTicks == 0 && elapsedMillis < INTERVAL_MILLIS) {
            return true;
        }
        activeTicks = Math.max(0, activeTicks - 1);
        lastMillis = nowMillis;
        return false;
    }
}
