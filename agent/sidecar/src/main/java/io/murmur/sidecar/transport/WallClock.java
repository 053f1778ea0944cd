package io.murmur.sidecar.transport;

import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An agent's time, and how far the wall clock is from it. Timers and leases need a time that never goes back and counts the
 * time that the machine slept: that is the <i>agent's time</i>, in nanoseconds, which begins at what the wall clock says. The
 * wall clock may be set at any moment, so it is only told as a distance from the agent's time.
 *
 * <p>Every reading compares the wall clock with the one that stands still while the machine sleeps. If they moved apart, the
 * machine slept or somebody set the wall clock, and the time since the machine started tells which. So the first reading
 * after a sleep is right already. Where a system does not tell the time since it started, a wall clock that moved forward
 * counts as a sleep, because an agent that may have slept must not go on acting as a leader.
 *
 * <p>For any thread.
 */
public final class WallClock implements LongSupplier {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    /** Clocks that moved apart by less are left alone: readings are not taken at one moment, and some clocks are coarse. */
    private static final long TOLERANCE_NANOS = 30 * NANOS_PER_MILLI;
    /** Two readings taken within this time count as taken at one moment. */
    private static final long MOMENT_NANOS = 2 * NANOS_PER_MILLI;

    private static final int ATTEMPTS = 5;

    private final MachineClocks clocks;
    /** What the wall clock said when the clock that stands still was at 0. */
    private final long baseNanos;

    private final boolean tellsSleep;
    private volatile Reckoning reckoning;
    /** Uptime less the time awake: it grows by every sleep. */
    private long uptimeAheadNanos;

    /**
     * How the agent's time comes from the machine's clocks. Another object after every correction.
     *
     * @param sleptNanos for how long the machine has slept since the clock was made
     * @param wallAheadNanos how far the wall clock is ahead of the agent's time
     */
    public record Reckoning(long sleptNanos, long wallAheadNanos) {}

    /** The clock of this machine. */
    public WallClock() {
        this(MachineClocks.system());
    }

    WallClock(MachineClocks clocks) {
        this.clocks = clocks;
        Reading now = read();
        this.baseNanos = now.wallNanos - now.awakeNanos;
        this.tellsSleep = now.uptimeNanos != MachineClocks.UNKNOWN;
        // from the start of this reading to the end of a later one, or a busy machine would seem to have slept
        this.uptimeAheadNanos = now.uptimeNanos - now.beganNanos;
        this.reckoning = new Reckoning(0, 0);
    }

    /** The agent's time. */
    @Override
    public long getAsLong() {
        Reckoning now = reckoning;
        long nanos = clocks.awakeNanos() + baseNanos + now.sleptNanos;
        long movedNanos = clocks.wallMillis() * NANOS_PER_MILLI - nanos - now.wallAheadNanos;
        return Math.abs(movedNanos) < TOLERANCE_NANOS ? nanos : look();
    }

    /** How the clocks were last found to be. */
    public Reckoning reckoning() {
        return reckoning;
    }

    /** Compares all clocks, which costs more than a reading, and takes over what it finds; returns the agent's time. */
    public synchronized long look() {
        Reading now = read();
        Reckoning before = reckoning;
        long wallMovedNanos = now.wallNanos - now.awakeNanos - baseNanos - before.sleptNanos - before.wallAheadNanos;
        long sleptNanos = tellsSleep && now.uptimeNanos != MachineClocks.UNKNOWN
                ? now.uptimeNanos - now.awakeNanos - uptimeAheadNanos
                : wallMovedNanos;
        if (sleptNanos < TOLERANCE_NANOS) {
            sleptNanos = 0;
        }
        uptimeAheadNanos += sleptNanos;
        if (sleptNanos > 0 || Math.abs(wallMovedNanos) >= TOLERANCE_NANOS) {
            reckoning =
                    new Reckoning(before.sleptNanos + sleptNanos, before.wallAheadNanos + wallMovedNanos - sleptNanos);
        }
        return now.awakeNanos + baseNanos + reckoning.sleptNanos;
    }

    private record Reading(long beganNanos, long awakeNanos, long wallNanos, long uptimeNanos) {}

    /** All clocks at one moment, as far as the scheduler lets it: of a few attempts the quickest. */
    private Reading read() {
        @Nullable Reading best = null;
        long bestNanos = Long.MAX_VALUE;
        for (int i = 0; i < ATTEMPTS && bestNanos > MOMENT_NANOS; i++) {
            long before = clocks.awakeNanos();
            long uptime = clocks.uptimeNanos();
            long wall = clocks.wallMillis() * NANOS_PER_MILLI;
            long after = clocks.awakeNanos();
            if (best == null || after - before < bestNanos) {
                best = new Reading(before, after, wall, uptime);
                bestNanos = after - before;
            }
        }
        return Objects.requireNonNull(best);
    }
}
