package io.murmur.sidecar.host.node;

import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.util.Locale;

/** Raises {@link Trouble#OVERLOAD} while the agent stalls repeatedly. A single pause is over once it is noticed. */
public final class OverloadTrouble {
    /** A leader that is late by this much is about to lose its lease. */
    private static final long STALL_NANOS = 500_000_000L;

    private static final int STALLS = 3;

    /** The trouble ends after this many ticks without a stall. */
    private static final int CALM_TICKS = 5;

    private final Troubles troubles;
    private int stalls;
    private int calmTicks;

    public OverloadTrouble(Troubles troubles) {
        this.troubles = troubles;
    }

    /** Runs once a second, with the longest stall since the last tick. That is negative while the agent runs no input. */
    public void tick(long stallNanos) {
        if (stallNanos >= STALL_NANOS) {
            calmTicks = 0;
            stalls = Math.min(stalls + 1, STALLS);
            if (stalls == STALLS) {
                troubles.raise(
                        Trouble.OVERLOAD,
                        String.format(
                                Locale.ROOT,
                                "this agent runs up to %.1f s late: give it more CPU, or look for swapping, throttling"
                                        + " and long garbage collections",
                                stallNanos / 1e9));
            }
        } else if (stallNanos >= 0 && stalls > 0 && ++calmTicks == CALM_TICKS) {
            stalls = 0;
            troubles.clear(Trouble.OVERLOAD, "this agent runs on time again");
        }
    }
}
