package io.murmur.protocol.host;

import io.murmur.protocol.roster.Member;
import org.jspecify.annotations.Nullable;

/**
 * Limits the greetings that a member of a group causes where any peer would do. A greeting costs both agents far more
 * than a datagram, so uniform draws would make a growing group spend its CPU on pairing everyone with everyone.
 */
public final class GreetingBudget {
    /** With this many random peers each, and those of its heartbeats, a group is well connected. */
    private static final int BURST = 4;

    /** As often as a monitored member probes. */
    private static final long INTERVAL_NANOS = 8_000_000_000L;

    /** A smaller group has few pairs, and few members that could notice a failure. */
    private static final int GROUP_SIZE_MIN = 32;

    private static final int DRAWS_MAX = 64;

    private GreetingBudget() {}

    /** Returns whether a datagram to a member needs a greeting, in a group that is large enough to limit those. */
    public static boolean covers(AgentContext local, Member peer) {
        return local.isInGroup()
                && local.host().provesSenders()
                && local.roster().live() >= GROUP_SIZE_MIN
                && local.host().needsGreeting(peer.address());
    }

    /** Returns a peer that was drawn at random, or one with a pair key if a greeting would exceed the budget. */
    public static @Nullable Member affordable(AgentContext local, @Nullable Member drawn) {
        if (drawn == null || !covers(local, drawn) || acquire(local)) {
            return drawn;
        }
        for (int draw = 0; draw < DRAWS_MAX; draw++) {
            Member other = local.randomPeer();
            if (other != null && !local.host().needsGreeting(other.address())) {
                return other;
            }
        }
        return drawn;
    }

    private static boolean acquire(AgentContext local) {
        Extras extras = local.extras();
        long spentNanos = Math.max(extras.greetedNanos, local.nowNanos() - BURST * INTERVAL_NANOS) + INTERVAL_NANOS;
        boolean available = spentNanos <= local.nowNanos();
        extras.greetedNanos = available ? spentNanos : extras.greetedNanos;
        return available;
    }
}
