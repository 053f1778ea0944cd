package io.murmur.sim.recording;

import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.host.Event;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;

/** Counts the elections won and retains the earliest ones. */
final class ElectionLog {
    private static final int RETAINED_MAX = 100;

    private final TreeSet<Won> first = new TreeSet<>(Comparator.comparingDouble(Won::atMillis)
            .thenComparingInt(Won::agent)
            .thenComparing(Won::group));
    private long count;

    /**
     * An election that an agent won.
     *
     * @param atMillis time since the start of the run
     * @param level 0 for a group of agents
     * @param candidacyMillis time from becoming a candidate to becoming leader
     */
    public record Won(double atMillis, int level, String group, int agent, long term, double candidacyMillis) {}

    void onEvent(int agent, long sinceNanos, Event event) {
        if (event instanceof TreeEvent.Elected(int level, long group, ElectionEvent.BecameLeader leader)) {
            add(new Won(
                    Durations.millis(sinceNanos),
                    level,
                    HexFormat.of().toHexDigits(group),
                    agent,
                    leader.term(),
                    Durations.millis(leader.candidacyNanos())));
        }
    }

    private synchronized void add(Won election) {
        count++;
        first.add(election);
        if (first.size() > RETAINED_MAX) {
            first.pollLast();
        }
    }

    synchronized long count() {
        return count;
    }

    /** Returns the earliest elections in chronological order. */
    synchronized List<Won> first() {
        return List.copyOf(first);
    }
}
