package io.murmur.crdt.counter;

import org.jspecify.annotations.Nullable;

/**
 * An addition to a counter.
 *
 * @param amount may be negative
 * @param id null, or a text under which it counts only once at this agent
 * @param firstNanos for a retry, a time before its first attempt; otherwise {@link Long#MAX_VALUE}
 * @param ttlMillis how long the counter lives from now, at least; 0 leaves that as it is
 */
public record Addition(long amount, @Nullable String id, long firstNanos, long ttlMillis) {}
