package io.murmur.sim.run;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Detects false positives of the failure detector: agents declared dead that never stopped, or run again. */
final class FalseDeaths implements EventSink.Factory {
    private static final int RECORDED_MAX = 3;

    /** This long after a restart, a verdict may rest on earlier probes, or come from the disk. */
    private static final long RESTART_NANOS = 1_000_000_000L;

    private final List<ShardSink> sinks = new ArrayList<>();
    private final boolean[] stopped;
    private final Map<Integer, Restart> restarts = new HashMap<>();
    private final long intervalNanos;

    private record Restart(long id, long nanos) {
        boolean isRecent(long nowNanos) {
            return nowNanos - nanos < RESTART_NANOS;
        }
    }

    FalseDeaths(int capacity, long intervalNanos) {
        this.stopped = new boolean[capacity];
        this.intervalNanos = intervalNanos;
    }

    /** Records that an agent has stopped, so it may be declared dead from now on. Call between rounds. */
    void expect(int index) {
        stopped[index] = true;
        restarts.remove(index);
    }

    /** Records that an agent runs again at its address. Call between rounds. */
    void onRestart(int index, long id, long nowNanos) {
        restarts.put(index, new Restart(id, nowNanos));
    }

    private boolean runsAgain(Member member, int observer, long nowNanos) {
        Restart its = restarts.get(Population.indexOf(member));
        Restart own = restarts.get(observer);
        return its != null
                && its.id == member.id()
                && !its.isRecent(nowNanos)
                && (own == null || !own.isRecent(nowNanos));
    }

    /** Returns whether an agent has ever stopped. */
    boolean hasStopped(int index) {
        return stopped[index];
    }

    /** The violations found in one shard. */
    private final class ShardSink implements EventSink {
        private final List<Violation> wrong = new ArrayList<>();
        private long count;

        @Override
        public void observe(int agent, long nowNanos, Event event) {
            if (event instanceof Event.MemberChanged changed && changed.member().status() == Status.DEAD) {
                int index = Population.indexOf(changed.member());
                boolean lives = index >= 0
                        && index < stopped.length
                        && (!stopped[index] || runsAgain(changed.member(), agent, nowNanos));
                if (lives && count++ < RECORDED_MAX) {
                    long round = (nowNanos - Swarm.EPOCH_NANOS) / intervalNanos;
                    String what = "agent " + agent + " declares live agent " + index + " dead";
                    wrong.add(new Violation(ExpectationChecks.NO_LIVE_DECLARED_DEAD, round, what));
                }
            }
        }
    }

    @Override
    public EventSink open(int first, int count) {
        ShardSink sink = new ShardSink();
        sinks.add(sink);
        return sink;
    }

    /** Returns the first few violations and a count of the rest. */
    List<Violation> violations() {
        List<Violation> all = new ArrayList<>(sinks.stream()
                .flatMap(sink -> sink.wrong.stream())
                .limit(RECORDED_MAX)
                .toList());
        long count = sinks.stream().mapToLong(sink -> sink.count).sum();
        if (count > RECORDED_MAX) {
            all.add(new Violation(
                    ExpectationChecks.NO_LIVE_DECLARED_DEAD,
                    all.getLast().round(),
                    "and " + (count - RECORDED_MAX) + " more"));
        }
        return all;
    }
}
