package io.murmur.hierarchical.tree.model;

import io.murmur.protocol.random.SplitMix64;

/**
 * A share of a multicast: the positions {@code base}, {@code base + step}, {@code base + 2 step} and so on of a unit.
 * An agent runs a job by sending to its first few positions and delegating an equal share of the rest to each. The
 * shares partition the job.
 *
 * @param level the unit's level; at level 0 the positions are a group's members
 * @param base the first position, 0 or more
 * @param step 1 or more
 */
public record Job(int level, int base, int step) {
    /** The maximum base and step, beyond the last position of any unit. */
    public static final int POSITION_MAX = 1 << 20;

    public Job {
        if (level < 0 || level > Descriptor.LEVEL_MAX || base < 0 || step < 1) {
            throw new IllegalArgumentException("invalid job: level " + level + ", base " + base + ", step " + step);
        }
    }

    /** Returns the position of a child, counted from 0. */
    public int position(int child) {
        return capped((long) base + (long) child * step);
    }

    /** Returns a child's share when the job is divided among {@code children}. */
    public Job share(int child, int children) {
        return new Job(level, capped(base + ((long) child + children) * step), capped((long) children * step));
    }

    /** Returns a 64-bit hash of this job. */
    public long fingerprint() {
        return SplitMix64.next(((long) level << 42) ^ ((long) base << 21) ^ step);
    }

    private static int capped(long position) {
        return (int) Math.min(POSITION_MAX, position);
    }
}
