package io.murmur.sidecar.feature.service;

import io.murmur.config.Config;
import io.murmur.protocol.expiry.Lifetime;
import java.time.Duration;

/** The lifetime of swarm-scoped entries that must expire, because an agent that is lost cannot delete them. */
public final class OwnLifetime {
    private static final Duration WEEK = Duration.ofDays(7);

    private OwnLifetime() {}

    /**
     * Returns the lifetime of an event or a query: the longest TTL with which an entry is deleted on time even while
     * members are unreachable.
     */
    public static Lifetime ofEvent(Config config) {
        long millis = config.settings().gossip().tombstoneNanos() / 1_000_000 / 2;
        return new Lifetime(Math.clamp(millis, Lifetime.MILLIS_MIN, WEEK.toMillis()), false);
    }
}
