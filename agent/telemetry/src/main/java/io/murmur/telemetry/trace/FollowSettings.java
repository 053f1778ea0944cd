package io.murmur.telemetry.trace;

import io.murmur.protocol.wire.CreationContext;

/**
 * Limits on the propagated traces that an agent follows, that is, continues with its own spans. The sampled flag in a
 * datagram is only a request and cannot override these limits.
 *
 * @param share the sampling ratio, 0 to 1; agents with the same share follow the same traces
 * @param perSecond the rate limit and burst size of the application's reads, and separately of its writes.
 *     {@link TraceAdmission} derives the other limits from it; 0 follows nothing
 * @param hops the hop budget of a trace that starts at this agent, 1 to {@value CreationContext#BUDGET_MAX}
 * @param ceiling the limit on the contexts from peers, as a multiple of the rate
 */
public record FollowSettings(double share, double perSecond, int hops, int ceiling) {
    /** Follows no trace. */
    public static final FollowSettings NONE = new FollowSettings(0, 0, 1);

    /** For a simulation, whose contexts are all honest, and whose traces must not depend on its threads. */
    public static final FollowSettings UNLIMITED = new FollowSettings(1, 1e12, CreationContext.BUDGET_MAX);

    public FollowSettings {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException("share " + share + " is not in 0..1");
        }
        if (!(perSecond >= 0 && perSecond < Double.POSITIVE_INFINITY)) {
            throw new IllegalArgumentException("rate " + perSecond + " must be finite and not negative");
        }
        if (hops < 1 || hops > CreationContext.BUDGET_MAX) {
            throw new IllegalArgumentException("hop budget " + hops + " is not in 1.." + CreationContext.BUDGET_MAX);
        }
    }

    public FollowSettings(double share, double perSecond, int hops) {
        this(share, perSecond, hops, TraceAdmission.CEILING);
    }
}
