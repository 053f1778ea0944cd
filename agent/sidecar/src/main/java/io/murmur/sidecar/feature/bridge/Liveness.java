package io.murmur.sidecar.feature.bridge;

import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Version;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The failure detector for agents in other groups of a tree, which this agent does not probe. It has two sources:
 *
 * <ul>
 *   <li><b>Reports.</b> Each leader publishes the dead members of its group. A report voids the entries that a member
 *       published before it, so a member that was only partitioned refutes it by publishing them again.
 *   <li><b>Heartbeats.</b> A group without a quorum has no leader to report. So every agent also rewrites one entry at
 *       intervals, and times out after three intervals without a new version.
 * </ul>
 *
 * <p>Owns no clock or thread, and is not thread-safe.
 */
final class Liveness {
    /** The maximum number of members in one report. */
    static final int REPORTED_MAX = 500;

    private static final int INTERVAL_SECONDS_MIN = 10;
    private static final int TIMEOUT_INTERVALS = 3;

    private final Map<Long, Report> reports = new HashMap<>();

    /** The version of the newest report that names each agent. */
    private final Map<Long, Long> reportedAt = new HashMap<>();

    /** The members that were dismissed since the last tick. */
    private final Set<Long> justDismissed = new HashSet<>();

    /** The version of each dismissed member that has not written since. */
    private final Map<Long, Long> dismissed = new HashMap<>();

    private Map<Long, Heartbeat> heartbeats = Map.of();
    private Set<Long> timedOut = Set.of();

    /** The members that an agent has published as dead, and the version of that entry. */
    record Report(long version, Set<Long> dead) {}

    /** An agent's newest version, when it was first seen, and the longest heartbeat interval since. */
    private record Heartbeat(long version, long seenSeconds, int intervalSeconds) {}

    /** Which of its own entries an agent must write again. */
    enum Renewal {
        NONE,
        /** Any one, as a heartbeat. */
        ONE,
        /** All of them, because other groups consider the agent dead. */
        ALL
    }

    /** Returns whether an agent has not timed out, and no report of its death is newer than its entry's {@code version}. */
    boolean isAlive(long agent, long version) {
        return !timedOut.contains(agent) && reportedAt.getOrDefault(agent, Long.MIN_VALUE) <= version;
    }

    /**
     * Returns whether an agent's last heartbeat is too old by its version alone. An agent that has just started would
     * otherwise give a full timeout to agents that all others have timed out.
     *
     * @param version that of any of the agent's entries
     * @param latest the highest version that the local agent has seen
     */
    boolean isOutdated(long agent, long version, long latest) {
        Heartbeat last = heartbeats.get(agent);
        long newest = last == null ? version : Math.max(version, last.version);
        int interval = Math.max(intervalSeconds(heartbeats.size()), last == null ? 0 : last.intervalSeconds);
        return (Version.millis(latest) - Version.millis(newest)) / 1_000 > (TIMEOUT_INTERVALS + 1L) * interval;
    }

    /** Replaces an agent's report. Null withdraws it. */
    void onReport(long author, @Nullable Report report) {
        reports.compute(author, (_, _) -> report);
        reportedAt.clear();
        for (Report known : reports.values()) {
            known.dead.forEach(agent -> reportedAt.merge(agent, known.version, Math::max));
        }
    }

    /** Records that a failed member was marked as left. Its death may have lasted less than a tick. */
    void onDismissed(long agent) {
        justDismissed.add(agent);
    }

    /**
     * Records heartbeats and times out the agents that have missed theirs.
     *
     * @param nowSeconds must not advance while this agent is paused, or all others would time out
     * @param versions the newest version of each agent that has entries
     * @return whether the set of timed-out agents has changed
     */
    boolean tick(long nowSeconds, Map<Long, Long> versions) {
        Map<Long, Heartbeat> next = new HashMap<>();
        Set<Long> late = new HashSet<>();
        int interval = intervalSeconds(versions.size());
        versions.forEach((agent, version) -> {
            Heartbeat last = heartbeats.get(agent);
            if (last == null || last.version != version) {
                next.put(agent, new Heartbeat(version, nowSeconds, interval));
            } else if (nowSeconds - last.seenSeconds > (long) TIMEOUT_INTERVALS * last.intervalSeconds) {
                late.add(agent);
                next.put(agent, last); // a longer interval must not revive it
            } else {
                next.put(agent, new Heartbeat(version, last.seenSeconds, Math.max(interval, last.intervalSeconds)));
            }
        });
        justDismissed.forEach(agent -> dismissed.compute(agent, (_, _) -> versions.get(agent)));
        justDismissed.clear();
        dismissed.entrySet().retainAll(versions.entrySet());
        boolean changed = !late.equals(timedOut);
        heartbeats = next;
        timedOut = late;
        return changed;
    }

    /** Returns what an agent must write again to stay alive, as of the last tick. */
    Renewal renewal(long self, long nowSeconds) {
        Heartbeat last = heartbeats.get(self);
        if (last == null) {
            return Renewal.NONE;
        }
        if (!isAlive(self, last.version)) {
            return Renewal.ALL;
        }
        return nowSeconds - last.seenSeconds >= intervalSeconds(heartbeats.size()) ? Renewal.ONE : Renewal.NONE;
    }

    /**
     * Returns the members that an agent must report as dead, as of the last tick. Only a leader adds members. A former leader
     * keeps reporting a member until that is alive again, has written again, or has no entries left.
     *
     * @param roster returns an agent's status; {@code LEFT} if it is not listed
     */
    Set<Long> report(long self, boolean leader, LongFunction<Status> roster) {
        Report own = reports.get(self);
        if (!leader && own == null) {
            return Set.of();
        }
        Set<Long> dead = new TreeSet<>();
        heartbeats.forEach((agent, last) -> {
            Status status = roster.apply(agent);
            boolean unrefuted = own != null && own.dead.contains(agent) && last.version < own.version;
            boolean failed = status == Status.DEAD || dismissed.containsKey(agent);
            if (!status.live() && ((leader && failed) || unrefuted)) {
                dead.add(agent);
            }
        });
        return dead;
    }

    /** Every heartbeat reaches every agent, so the interval grows to hold the swarm to one heartbeat a second. */
    private static int intervalSeconds(int agents) {
        return Math.max(INTERVAL_SECONDS_MIN, agents);
    }
}
