package io.murmur.sidecar.host.node;

import io.murmur.protocol.agent.Agent;
import io.murmur.sidecar.os.transport.WallClock;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Locale;

/**
 * Timestamps the agent's inputs, first notifying it if the machine was suspended or the wall clock was stepped.
 * Confined to the event loop.
 */
final class Timekeeper {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.node.Timekeeper");

    /** Only the uptime reveals a suspend that the wall clock has missed, and it is too costly to read for each input. */
    private static final long CHECK_NANOS = 1_000_000_000L;
    /** Smaller wall-clock corrections are common, and are not logged. */
    private static final long LOGGED_NANOS_MIN = 500_000_000L;

    private final WallClock clock;
    private final Runnable onResume;
    private WallClock.Offsets reported;
    private long checkedNanos;

    /** Calls {@code onResume} after a suspend, because timers that were paused may be overdue. */
    Timekeeper(WallClock clock, Runnable onResume) {
        this.clock = clock;
        this.onResume = onResume;
        this.reported = clock.offsets();
    }

    /** Returns the time for an input, after reporting any clock change to the agent. */
    long now(Agent agent) {
        long now = clock.getAsLong();
        if (now - checkedNanos >= CHECK_NANOS) {
            now = clock.resync();
            checkedNanos = now;
        }
        WallClock.Offsets current = clock.offsets();
        if (!current.equals(reported)) {
            long slept = current.sleptNanos() - reported.sleptNanos();
            long stepped = current.wallAheadNanos() - reported.wallAheadNanos();
            reported = current;
            agent.clock(now, slept, current.wallAheadNanos());
            log(slept, stepped);
            if (slept > 0) {
                onResume.run();
            }
        }
        return now;
    }

    private static void log(long sleptNanos, long steppedNanos) {
        if (sleptNanos >= LOGGED_NANOS_MIN) {
            LOG.log(
                    Level.INFO,
                    "the machine was suspended for " + seconds(sleptNanos) + "; leases and timers include that time");
        }
        if (Math.abs(steppedNanos) >= LOGGED_NANOS_MIN) {
            String direction = steppedNanos > 0 ? " forward" : " back";
            LOG.log(Level.INFO, "the wall clock jumped " + seconds(Math.abs(steppedNanos)) + direction);
        }
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}
