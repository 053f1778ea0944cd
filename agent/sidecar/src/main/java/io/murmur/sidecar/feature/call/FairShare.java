package io.murmur.sidecar.feature.call;

import java.util.HashMap;
import java.util.Map;

/**
 * Shares the places of this agent's workers among callers. One with a backlog refills a place as soon as it is free, so
 * others would never get it. A caller that keeps being refused therefore has a claim on the next one. Not thread-safe.
 */
final class FairShare {
    /** A claim counts after this time, and expires if its caller does not retry within it. */
    private static final long CLAIM_NANOS = 1_000_000_000L;

    private static final int CLAIMS_MAX = 256;

    private final Map<Claimant, Claim> claims = new HashMap<>();
    private final Map<Claimant, Integer> running = new HashMap<>();

    /** @param principal the team or job for which the agent calls, or empty */
    record Claimant(long agent, String principal, String service, String selector) {
        boolean competesWith(Claimant other) {
            return (agent != other.agent || !principal.equals(other.principal))
                    && service.equals(other.service)
                    && (selector.isEmpty() || other.selector.isEmpty() || selector.equals(other.selector));
        }
    }

    private record Claim(long firstNanos, long lastNanos) {}

    /** Returns how many free places this caller must leave to others. */
    int reservedAgainst(Claimant caller, long nowNanos) {
        if (claims.isEmpty()) {
            return 0;
        }
        claims.values().removeIf(claim -> nowNanos - claim.lastNanos > CLAIM_NANOS);
        int share = Math.max(running.getOrDefault(caller, 0), isOverdue(caller) ? 0 : 1);
        return (int) claims.keySet().stream()
                .filter(other ->
                        other.competesWith(caller) && isOverdue(other) && running.getOrDefault(other, 0) < share)
                .count();
    }

    private boolean isOverdue(Claimant caller) {
        Claim claim = claims.get(caller);
        return claim != null && claim.lastNanos - claim.firstNanos >= CLAIM_NANOS;
    }

    void onRefused(Claimant caller, long nowNanos) {
        Claim earlier = claims.get(caller);
        if (earlier != null || claims.size() < CLAIMS_MAX) {
            claims.put(caller, new Claim(earlier == null ? nowNanos : earlier.firstNanos, nowNanos));
        }
    }

    void onStarted(Claimant caller) {
        if (running.merge(caller, 1, Integer::sum) == 1) {
            claims.remove(caller);
        }
    }

    void onEnded(Claimant caller) {
        running.computeIfPresent(caller, (_, count) -> count == 1 ? null : count - 1);
    }
}
