package io.murmur.protocol.testing;

/** Lets plain {@code mvn verify} try fewer seeds or inputs than the other tiers. */
public final class Quick {
    static final boolean IS_RUNNING = Boolean.getBoolean("murmur.quick");

    private Quick() {}

    /** Returns a fifth of {@code full} in the quick tier, rounded up, and otherwise all of it. */
    public static int runs(int full) {
        return IS_RUNNING ? Math.ceilDiv(full, 5) : full;
    }
}
