package io.murmur.sim.audit;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.BitSet;
import java.util.Collection;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Watches the agents that have missed a deletion, and notes when a stated limit allows them to undo it. */
final class Absences {
    /** Longer than an agent counts as in sync after its last match, and than a tombstone takes to spread. */
    private static final long MARGIN_MILLIS = 12_000;

    /** Agents that return together wait at least this long for the swarm before they go on by themselves. */
    private static final long PROBATION_MILLIS = 30_000;

    private final Scenario scenario;
    private final Swarm swarm;

    /** When each agent was last in sync, and listed most of its members as alive. */
    private final long[] connectedMillis;

    /** When each agent last was not. */
    private final long[] absentMillis;

    /** When each agent started on its present disk. */
    private final long[] diskMillis;

    private final long[] watermarks;
    private final int[] diskLosses;
    private final BitSet inSync = new BitSet();
    private final BitSet collectsAlone = new BitSet();
    private long highestWatermark;

    Absences(Scenario scenario, Swarm swarm) {
        this.scenario = scenario;
        this.swarm = swarm;
        connectedMillis = new long[swarm.capacity()];
        absentMillis = new long[swarm.capacity()];
        diskMillis = new long[swarm.capacity()];
        watermarks = new long[swarm.capacity()];
        diskLosses = new int[swarm.capacity()];
    }

    /** Examines the agents after a round. */
    void update(Collection<Copies> entries) {
        for (int index = 0; index < watermarks.length; index++) {
            Agent agent = swarm.agent(index);
            if (agent != null) {
                observe(index, agent);
            }
        }
        for (Copies copies : entries) {
            if (copies.excuse == null && copies.deletion != null && !copies.holders.isEmpty()) {
                copies.excuse = excuse(copies, copies.deletion.entry.version());
            } else if (copies.entry.isTombstone() && copies.disks.intersects(collectsAlone)) {
                copies.excuse = Limit.LONG_PARTITION;
            }
        }
    }

    private void observe(int index, Agent agent) {
        long nowMillis = swarm.nowNanos() / 1_000_000;
        if (diskMillis[index] == 0) {
            diskMillis[index] = nowMillis;
        }
        if (diskLosses[index] != swarm.diskLosses(index)) {
            diskMillis[index] = nowMillis;
            diskLosses[index] = swarm.diskLosses(index);
            connectedMillis[index] = agent.sync().history().endMillis(); // its absence began with the copy
        }
        inSync.set(
                index,
                swarm.running(index) && !swarm.paused(index) && agent.sync().isInSync());
        boolean connected = inSync.get(index)
                && !agent.sync().isReturning()
                && agent.roster().live() > agent.roster().dead();
        (connected ? connectedMillis : absentMillis)[index] = nowMillis;
        long watermark = agent.state().watermark();
        collectsAlone.set(index, watermark > watermarks[index] && agent.roster().live() == 1);
        watermarks[index] = watermark;
        highestWatermark = Math.max(highestWatermark, watermark);
    }

    private @Nullable Limit excuse(Copies value, long deletion) {
        if (value.holders.intersects(collectsAlone)) {
            return Limit.LONG_PARTITION;
        }
        // any other holder has undone the deletion already
        int[] behind = value.holders.stream()
                .filter(index -> watermarks[index] < deletion)
                .toArray();
        if (IntStream.of(behind).anyMatch(inSync::get)) {
            value.apartMillis += swarm.plan().settings().gossip().intervalNanos() / 1_000_000;
        }
        for (int index : behind) {
            boolean returning =
                    Objects.requireNonNull(swarm.agent(index)).sync().isReturning();
            if (inSync.get(index) && value.apartMillis >= (returning ? PROBATION_MILLIS : MARGIN_MILLIS)) {
                return Limit.LONG_PARTITION;
            }
            if (deletion <= highestWatermark
                    && index == value.author
                    && Version.millis(value.entry.version()) >= connectedMillis[index] - MARGIN_MILLIS) {
                return Limit.OFFLINE_WRITE;
            }
            if (deletion <= highestWatermark && isDeletedByNewSwarm(value)) {
                return Limit.LONG_PARTITION;
            }
            if (deletion <= highestWatermark && swarm.running(index) && isAnyLying()) {
                return Limit.LIAR;
            }
        }
        return null;
    }

    /** Returns whether the disks and the histories of all that had a value's tombstone began after that value. */
    private boolean isDeletedByNewSwarm(Copies value) {
        long millis = Version.millis(value.entry.version());
        BitSet deleters = Objects.requireNonNull(value.deletion).disks;
        return !deleters.isEmpty() && deleters.stream().allMatch(index -> isNewSince(index, millis));
    }

    private boolean isNewSince(int index, long millis) {
        Agent agent = Objects.requireNonNull(swarm.agent(index));
        return diskMillis[index] > millis && agent.sync().history().endOfPeriodAt(millis) == 0;
    }

    private boolean isAnyLying() {
        return scenario.faults().stream()
                .anyMatch(fault ->
                        fault instanceof Fault.Lie && fault.from() <= swarm.rounds() && swarm.rounds() <= fault.to());
    }

    /** Returns whether an agent has been stopped or cut off since an entry was written. */
    boolean wasAbsentSince(int index, Entry entry) {
        return absentMillis[index] >= Version.millis(entry.version());
    }
}
