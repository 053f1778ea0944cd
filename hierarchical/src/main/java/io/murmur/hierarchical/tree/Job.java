package io.murmur.hierarchical.tree;

import io.murmur.protocol.random.SplitMix64;

/**
 * A share of a multicast: to cover the positions {@code base}, {@code base + step}, {@code base + 2 step} and so on of
 * a unit. An agent that carries it out sends to the first few positions itself, and hands an equal share of the rest to
 * each of them. Together these shares cover exactly the job.
 *
 * @param level of the unit; at level 0 the positions are the members of a group
 * @param base the first position, 0 or more
 * @param step 1 or more
 */
public record Job(int level, int base, int step) {
    /** The largest base and step. No unit has positions beyond. */
    public static final int POSITION_MAX = 1 << 20;

    public Job {
        if (level < 0 || level > Descriptor.LEVEL_MAX || base < 0 || step < 1) {
            throw new IllegalArgumentException("no job: level " + level + ", base " + base + ", step " + step);
        }
    }

    /** Returns the position of a child, counted from 0. */
    public int position(int child) {
        return capped((long) base + (long) child * step);
    }

    /** Returns the share of a child, if the job is dealt out to so many children. */
    public Job share(int child, int children) {
        return new Job(level, capped(base + ((long) child + children) * step), capped((long) children * step));
    }

    /** Returns 64 bits that stand for this job. */
    public long mark() {
        return SplitMix64.next(((long) level << 42) ^ ((long) base << 21) ^ step);
    }

    private static int capped(long position) {
        return (int) Math.min(POSITION_MAX, position);
    }
}
