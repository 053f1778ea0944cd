package io.murmur.sidecar.os.transport;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The agent's time, and the wall clock's offset from it. Timers and leases need a monotonic time that includes
 * suspends. That is the <i>agent's time</i>, in nanoseconds, which starts at the wall-clock time. The wall clock can be
 * stepped at any time, so it is exposed only as an offset.
 *
 * <p>Every reading compares the wall clock with the monotonic clock, which stops during a suspend. If they have
 * diverged, the machine was suspended or the wall clock was stepped, and the uptime shows which. The first reading
 * after a suspend is therefore already correct. On a system without uptime, a forward step counts as a suspend, because
 * an agent that may have been suspended must stop acting as leader.
 *
 * <p>Thread-safe.
 */
public final class WallClock implements LongSupplier {
    /** Smaller divergences are ignored, because readings are not simultaneous and some clocks are coarse. */
    private static final long TOLERANCE_NANOS = 30 * NANOS_PER_MILLI;
    /** Readings within this time count as simultaneous. */
    private static final long SIMULTANEOUS_NANOS = 2 * NANOS_PER_MILLI;

    /** A smaller suspend or step is a routine correction, and no {@linkplain #jumps jump}. */
    private static final long JUMP_NANOS_MIN = 500 * NANOS_PER_MILLI;

    private static final int ATTEMPTS = 5;

    private final MachineClocks clocks;
    /** The wall-clock time at which the monotonic clock was 0. */
    private final long baseNanos;

    private final boolean hasUptime;
    private volatile Offsets offsets;
    private final AtomicLong jumps = new AtomicLong();
    /** Uptime minus monotonic time, which grows with every suspend. */
    private long uptimeAheadNanos;

    /**
     * The offsets between the agent's time and the machine's clocks. Every correction creates a new instance.
     *
     * @param sleptNanos the total time suspended since this clock was created
     * @param wallAheadNanos how far the wall clock is ahead of the agent's time
     */
    public record Offsets(long sleptNanos, long wallAheadNanos) {}

    /** Creates a clock for this machine. */
    public WallClock() {
        this(MachineClocks.system());
    }

    WallClock(MachineClocks clocks) {
        this.clocks = clocks;
        Reading now = read();
        this.baseNanos = now.wallNanos - now.awakeNanos;
        this.hasUptime = now.uptimeNanos != MachineClocks.UNKNOWN;
        // measured from the start of this reading to the end of a later one, or a slow reading would pass for a suspend
        this.uptimeAheadNanos = now.uptimeNanos - now.startNanos;
        this.offsets = new Offsets(0, 0);
    }

    /** Returns the agent's time. */
    @Override
    public long getAsLong() {
        Offsets now = offsets;
        long nanos = clocks.awakeNanos() + baseNanos + now.sleptNanos;
        long movedNanos = clocks.wallMillis() * NANOS_PER_MILLI - nanos - now.wallAheadNanos;
        return Math.abs(movedNanos) < TOLERANCE_NANOS ? nanos : resync();
    }

    /** Returns the offsets as of the last correction. */
    public Offsets offsets() {
        return offsets;
    }

    /** Returns the number of suspends and wall-clock steps of at least 0.5 s, as of the last reading. */
    public long jumps() {
        return jumps.get();
    }

    /** Compares all three clocks, updates the offsets and returns the agent's time. Costlier than a normal reading. */
    public synchronized long resync() {
        Reading now = read();
        Offsets before = offsets;
        long wallMovedNanos = now.wallNanos - now.awakeNanos - baseNanos - before.sleptNanos - before.wallAheadNanos;
        long sleptNanos = hasUptime && now.uptimeNanos != MachineClocks.UNKNOWN
                ? now.uptimeNanos - now.awakeNanos - uptimeAheadNanos
                : wallMovedNanos;
        if (sleptNanos < TOLERANCE_NANOS) {
            sleptNanos = 0;
        }
        uptimeAheadNanos += sleptNanos;
        if (Math.max(sleptNanos, Math.abs(wallMovedNanos)) >= JUMP_NANOS_MIN) {
            jumps.incrementAndGet();
        }
        if (sleptNanos > 0 || Math.abs(wallMovedNanos) >= TOLERANCE_NANOS) {
            offsets = new Offsets(before.sleptNanos + sleptNanos, before.wallAheadNanos + wallMovedNanos - sleptNanos);
        }
        return now.awakeNanos + baseNanos + offsets.sleptNanos;
    }

    private record Reading(long startNanos, long awakeNanos, long wallNanos, long uptimeNanos) {}

    /** Reads all clocks as nearly simultaneously as the scheduler allows, using the fastest of a few attempts. */
    private Reading read() {
        @Nullable Reading best = null;
        long bestNanos = Long.MAX_VALUE;
        for (int i = 0; i < ATTEMPTS && bestNanos > SIMULTANEOUS_NANOS; i++) {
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
