package io.murmur.hierarchical.tree.group;

import io.murmur.protocol.host.AgentContext;

/**
 * Grants a limited number of permits per interval. Under overload it admits requests at random, so that agents that
 * always arrive late are not starved.
 */
public final class RateLimit {
    private final AgentContext local;
    private final long intervalNanos;
    private final int max;
    private long startedNanos = Long.MIN_VALUE / 2;
    private int requests;
    private int previousRequests;
    private int granted;

    public RateLimit(AgentContext local, long intervalNanos, int max) {
        this.local = local;
        this.intervalNanos = intervalNanos;
        this.max = max;
    }

    /** Acquires a permit if one is available. */
    public boolean tryAcquire() {
        return tryAcquire(0);
    }

    /** Acquires a permit, also beyond the limit while the agent has used less than 1/n of its send limit. */
    public boolean tryAcquireWithin(int divisor) {
        return tryAcquire(
                local.limiter().regularMax() / divisor - local.limiter().sent());
    }

    /** Acquires a permit. The limit is raised to the permits already granted plus {@code headroom}, if that is higher. */
    private boolean tryAcquire(int headroom) {
        long passedNanos = local.nowNanos() - startedNanos;
        if (passedNanos >= intervalNanos) {
            previousRequests = passedNanos < 2 * intervalNanos ? requests : 0;
            startedNanos = local.nowNanos();
            requests = 0;
            granted = 0;
        }
        requests++;
        int limit = Math.max(max, granted + headroom);
        boolean sampled = previousRequests <= limit || local.random().nextInt(previousRequests) < limit;
        boolean allowed = granted < limit && sampled;
        granted += allowed ? 1 : 0;
        return allowed;
    }
}
