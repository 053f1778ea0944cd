package io.murmur.sim.audit;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** A limit of the guarantees that the manual states. */
public enum Limit {
    /** A write or deletion was lost with the last disk that had it. */
    LOST_DISK,
    /** Only stale agents had a value, and they saved it. */
    SET_ASIDE,
    /** A key returned from a side of a partition that went on by itself beyond the horizon. */
    LONG_PARTITION,
    /** A key returned that was written during an absence or just before it, or that ends with its absent owner, and the tombstone was gone. */
    OFFLINE_WRITE,
    /** A counter was folded without one of its parts. */
    LATE_SHARE,
    /** A version from a wrong clock was withdrawn or reordered. */
    WRONG_CLOCK,
    /** A liar kept a deleted value, or was there to mislead a stale agent. */
    LIAR;

    /** Returns the name in results. */
    @JsonValue
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
