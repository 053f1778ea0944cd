package io.murmur.hierarchical.query.aggregate;

import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.summary.Reading;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces an agent's reports, so that a group writes about 20 entries a second however often its members report. The
 * host publishes what {@link #poll} returns as the fact {@link FactNames#READINGS}. Not thread-safe.
 */
public final class Reporter {
    private static final long INTERVAL_NANOS_MIN = 500_000_000L;
    private static final long INTERVAL_NANOS_PER_MEMBER = 50_000_000L;

    private Readings current;
    private Readings published;
    private long notBeforeNanos = Long.MIN_VALUE;

    /** Starts from the readings that the agent has published already. */
    public Reporter(Readings published) {
        this.current = published;
        this.published = published;
    }

    /** Returns the latest readings, published or not. */
    public Readings current() {
        return current;
    }

    /** Sets a reading. Throws as {@link Readings#with} does, and then changes nothing. */
    public void report(String name, Reading reading) {
        current = current.with(name, reading);
    }

    public void withdraw(String name) {
        current = current.without(name);
    }

    /** Returns the time from which {@link #poll} returns readings, or {@link Long#MAX_VALUE} if none have changed. */
    public long dueNanos() {
        return current.equals(published) ? Long.MAX_VALUE : notBeforeNanos;
    }

    /**
     * Returns the readings to publish now, or null. If they are empty, the host withdraws the fact.
     *
     * @param members the live members of the agent's group
     */
    public @Nullable Readings poll(long nowNanos, int members) {
        if (nowNanos < dueNanos()) {
            return null;
        }
        notBeforeNanos = nowNanos + Math.max(INTERVAL_NANOS_MIN, members * INTERVAL_NANOS_PER_MEMBER);
        published = current;
        return published;
    }
}
