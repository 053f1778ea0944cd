package io.murmur.protocol.state;

/** The result of offering an entry to a {@link State}. */
public enum Verdict {
    /** The entry is new and can be applied. */
    FRESH,
    /** The same entry is already stored. */
    DUPLICATE,
    /** A stored entry supersedes it. */
    STALE,
    /** The entry is a tombstone at or below the watermark. */
    BEHIND_WATERMARK,
    /** The key or the value exceeds the limits. */
    TOO_LARGE,
    /** The state is at capacity. */
    FULL
}
