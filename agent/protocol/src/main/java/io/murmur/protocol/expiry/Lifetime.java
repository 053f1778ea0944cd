package io.murmur.protocol.expiry;

/**
 * How long an entry lives.
 *
 * @param millis the TTL in milliseconds, or 0 for none
 * @param withOwner whether the entry is visible only while its writer is a live member
 * @param withApplication whether its writer's host deletes it once an application has ended; the kernel only keeps the mark
 */
public record Lifetime(long millis, boolean withOwner, boolean withApplication) {
    /** The lifetime of an ordinary entry, which lives until it is deleted. */
    public static final Lifetime FOREVER = new Lifetime(0, false);

    /** The minimum TTL, one second. Clock skew would make a shorter one meaningless. */
    public static final long MILLIS_MIN = 1_000;

    /** The maximum TTL, ten years. */
    public static final long MILLIS_MAX = 3_650L * 24 * 3_600 * 1_000;

    public Lifetime {
        if (millis != 0 && (millis < MILLIS_MIN || millis > MILLIS_MAX)) {
            throw new IllegalArgumentException("TTL out of range: " + millis + " ms");
        }
    }

    public Lifetime(long millis, boolean withOwner) {
        this(millis, withOwner, false);
    }

    /** Returns whether the entry can expire. */
    public boolean expires() {
        return millis > 0 || withOwner;
    }
}
