package io.murmur.telemetry.trace;

import io.murmur.protocol.wire.CreationContext;

/**
 * Limits on the traces of others that an agent continues. A flag in a datagram is only a request. What this agent
 * records stays within its own settings, whatever the flag says.
 *
 * @param share of all trace ids, 0 to 1; agents with the same share continue the same traces
 * @param perSecond followed writes of the agent's own application, and separately followed entries of others; the limit
 *     is on the average and on what comes at once; 0 for none
 * @param hops how many agents, one after another, may continue a trace that begins here; 1 to
 *     {@value CreationContext#BUDGET_MAX}
 */
public record FollowSettings(double share, double perSecond, int hops) {
    /** No trace of others is continued. */
    public static final FollowSettings NONE = new FollowSettings(0, 0, 1);

    public FollowSettings {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException("a share of " + share + " is not in 0..1");
        }
        if (!(perSecond >= 0 && perSecond < Double.POSITIVE_INFINITY)) {
            throw new IllegalArgumentException("a rate of " + perSecond + " is none");
        }
        if (hops < 1 || hops > CreationContext.BUDGET_MAX) {
            throw new IllegalArgumentException(
                    "a hop budget of " + hops + " is not in 1.." + CreationContext.BUDGET_MAX);
        }
    }
}
