package io.murmur.sidecar.service;

import io.murmur.config.Config;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.sidecar.publish.Publisher;
import java.time.Duration;

/** The lifetimes of services, tags and events. All of them expire, because an agent that is lost cannot delete them. */
public final class OwnLifetime {
    /** Long, because every agent may have tags and each renewal reaches all agents. A dead agent's tags do no harm. */
    private static final Duration WEEK = Duration.ofDays(7);

    private OwnLifetime() {}

    /** Returns the lifetime of an agent's tags, load, and report of dead members. */
    static Lifetime ofMetadata(Config config) {
        return Publisher.ephemeral(config, WEEK);
    }

    static Lifetime ofService(Config config) {
        return Publisher.ephemeral(config, Duration.ofMillis(halfRetentionMillis(config)));
    }

    /** Returns the lifetime of an event or a query. */
    public static Lifetime ofEvent(Config config) {
        return new Lifetime(halfRetentionMillis(config), false);
    }

    /** An entry with at most this TTL is deleted on time even while members are unreachable. */
    private static long halfRetentionMillis(Config config) {
        long millis = config.gossip().tombstone().nanos() / 1_000_000 / 2;
        return Math.clamp(millis, Lifetime.MILLIS_MIN, WEEK.toMillis());
    }
}
