package io.murmur.protocol.state;

/** The result of offering an entry to a {@link State}. */
public enum Verdict {
    /** The entry is new and can be applied. */
    FRESH,
    /** The same entry is already stored. */
    DUPLICATE,
    /** A stored entry supersedes it. */
    STALE,
    /** The entry is at or below the watermark and is not stored, so it has been deleted. */
    BEHIND_WATERMARK,
    /** The key or the value exceeds the limits. */
    TOO_LARGE,
    /** The state is at capacity. */
    FULL
}
