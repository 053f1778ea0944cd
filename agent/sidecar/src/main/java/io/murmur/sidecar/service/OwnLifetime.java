package io.murmur.sidecar.service;

import io.murmur.config.Config;
import io.murmur.protocol.ending.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.sidecar.node.Node;
import java.time.Duration;

/**
 * How long an entry stays that an agent writes by itself. An agent that is gone for good can delete nothing, so all of them end.
 *
 * <p>In a flat swarm they end with the agent. Agents of a tree know only the members of their own group. So there an entry has
 * a lease, which the agent renews when half of it is over.
 */
public final class OwnLifetime {
    private static final Lifetime WITH_AGENT = new Lifetime(0, true);

    /** Every agent of a tree may have tags, and each renewal goes to all. Tags of a dead agent do no harm meanwhile. */
    private static final Lifetime WEEK = new Lifetime(Duration.ofDays(7).toMillis(), false);

    private OwnLifetime() {}

    /** Returns the lifetime of an agent's tags, load and the like. */
    public static Lifetime ofFact(Config config) {
        return config.hierarchical() ? WEEK : WITH_AGENT;
    }

    /** Returns the lifetime of a service. */
    static Lifetime ofService(Config config) {
        return config.hierarchical() ? halfRetention(config) : WITH_AGENT;
    }

    /** Returns the lifetime of an event or a query. */
    public static Lifetime ofEvent(Config config) {
        return halfRetention(config);
    }

    /** An entry that stays no longer than this is deleted on time, even while members are missing. */
    private static Lifetime halfRetention(Config config) {
        long millis = config.gossip().tombstone().nanos() / 1_000_000 / 2;
        return new Lifetime(Math.clamp(millis, Lifetime.MILLIS_MIN, WEEK.millis()), false);
    }

    /** Returns whether the agent has to write an entry again to keep it. */
    public static boolean needsRenewal(Node node, Entry held, Lifetime lifetime) {
        long leftMillis = node.view().ends().endMillis(held) - node.wallMillis(node.nowNanos());
        return lifetime.millis() > 0 && leftMillis < lifetime.millis() / 2;
    }
}
