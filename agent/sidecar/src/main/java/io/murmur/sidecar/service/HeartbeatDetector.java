package io.murmur.sidecar.service;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds the dead of a tree that no leader tells, because their group has lost its quorum. Each agent with services writes one of
 * them again at intervals, and counts as dead after three intervals without a write.
 *
 * <p>Time is counted in looks, one a second. So neither a wrong clock nor a pause of this agent makes others seem silent.
 */
final class HeartbeatDetector {
    private static final int INTERVAL_MIN = 10;
    private static final int INTERVALS_BORNE = 3;

    /** An agent's last write, the look that found it, and the longest interval since then. */
    private record LastSign(long version, long look, int interval) {}

    private Map<Long, LastSign> signs = Map.of();
    private long looks;

    /** Takes the agents with services and their newest versions. Returns the silent ones. */
    Set<Long> look(Map<Long, Long> owners) {
        looks++;
        Map<Long, LastSign> next = new HashMap<>();
        Set<Long> silent = new HashSet<>();
        int interval = interval(owners.size());
        owners.forEach((owner, version) -> {
            LastSign old = signs.get(owner);
            LastSign sign = old == null || old.version != version ? new LastSign(version, looks, interval) : old;
            if (looks - sign.look > (long) INTERVALS_BORNE * sign.interval) {
                silent.add(owner);
            } else if (sign.interval < interval) {
                sign = new LastSign(version, sign.look, interval);
            }
            next.put(owner, sign);
        });
        signs = next;
        return silent;
    }

    /** Returns whether it is time for an agent to write again. */
    boolean isDue(long owner) {
        LastSign sign = signs.get(owner);
        return sign != null && looks - sign.look >= interval(signs.size());
    }

    /** Every write goes to all agents, so all of them together give one sign a second at most. */
    private static int interval(int owners) {
        return Math.max(INTERVAL_MIN, owners);
    }
}
