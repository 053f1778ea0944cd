package io.murmur.sim.audit;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.state.State;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.BitSet;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Watches the agents that have missed a deletion, and notes when a stated limit allows them to undo it. */
final class Revivals {
    /** Agents that can reach the others, but have not found them, go on by themselves after this long. */
    private static final long STRANGERS_MILLIS = 30_000;

    private final Scenario scenario;
    private final Swarm swarm;
    private final Absences absences;
    private final long intervalMillis;
    private final long forgetMillis;
    private final long[] watermarks;

    /** The agents that have collected tombstones in this round, without company. */
    private final BitSet collectsAlone = new BitSet();

    private final BitSet everyone = new BitSet();
    private long highestWatermark;

    /** The true time at which the first fault began. */
    private long disturbedMillis = Long.MAX_VALUE;

    /** Whether some agents may no longer know that others are absent. Until then, no partition is long. */
    private boolean forgotten;

    Revivals(Scenario scenario, Swarm swarm, Absences absences) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.absences = absences;
        intervalMillis = swarm.plan().settings().gossip().intervalNanos() / 1_000_000;
        forgetMillis = swarm.plan().settings().membership().forgetNanos() / 1_000_000;
        watermarks = new long[swarm.capacity()];
        everyone.set(0, swarm.capacity());
    }

    /** Examines the entries after a round. */
    void update(Collection<Copies> entries) {
        for (Fault fault : scenario.faults()) {
            if (fault.from() <= swarm.rounds()) {
                disturbedMillis = Math.min(disturbedMillis, swarm.trueMillis());
                forgotten |= endsWaiting(fault) || swarm.trueMillis() - disturbedMillis >= forgetMillis;
            }
        }
        for (int index = 0; index < watermarks.length; index++) {
            Agent agent = swarm.agent(index);
            if (agent != null) {
                State state = agent.state();
                collectsAlone.set(index, state.watermark() > watermarks[index] && absences.aloneMillis(index) > 0);
                watermarks[index] = state.watermark();
                highestWatermark = Math.max(highestWatermark, state.watermark());
            }
        }
        for (Copies copies : entries) {
            Copies deletion = copies.deletion;
            if (forgotten && copies.entry.isTombstone() && copies.disks.intersects(collectsAlone)) {
                copies.excuse = Limit.LONG_PARTITION;
            } else if (copies.excuse == null && deletion != null && isMissed(copies, deletion)) {
                copies.excuse = excuse(copies, deletion);
            }
            if (copies.excuse != null && deletion != null && copies.arrived.intersects(deletion.disks)) {
                // the key has returned, so a stale agent's later value of it wins too
                entries.stream()
                        .filter(later -> later.excuse == null
                                && deletion.equals(later.deletion)
                                && later.entry.supersedes(copies.entry))
                        .forEach(later -> later.excuse = copies.excuse);
            }
        }
    }

    /** Nobody waits for a member that has left or is forgotten, and an empty disk lists no member. */
    private static boolean endsWaiting(Fault fault) {
        return switch (fault) {
            case Fault.Forget _, Fault.Leave _, Fault.Replace _, Fault.Lie _ -> true;
            case Fault.Restart restart -> !restart.kept();
            default -> false;
        };
    }

    /** Once an agent has a value again after its deletion, it is too late for an excuse. */
    private static boolean isMissed(Copies value, Copies deletion) {
        return !value.holders.isEmpty() && !value.holders.intersects(deletion.disks);
    }

    private @Nullable Limit excuse(Copies value, Copies deletion) {
        if (isOwnSwarm(value, deletion) && forgotten) {
            return Limit.LONG_PARTITION;
        }
        if (deletion.entry.version() > highestWatermark) {
            return null;
        }
        // a returning agent also publishes the keys that end with it, before it has compared its entries
        boolean withOwner = value.write != null && value.write.lifetime().withOwner();
        if (value.author >= 0
                && value.holders.get(value.author)
                && (withOwner
                        ? absences.wasAwayAfter(value.author, swarm.trueMillis() - Absences.MARGIN_MILLIS)
                        : absences.isAwaySince(value.author, value.millis))) {
            return Limit.OFFLINE_WRITE;
        }
        if (!deletion.disks.isEmpty()
                && deletion.disks.stream().allMatch(index -> absences.hasDiskFromAfter(index, value.millis))) {
            return Limit.LONG_PARTITION; // only a new swarm had the tombstone
        }
        return isAnyLying() && value.holders.stream().anyMatch(swarm::running) ? Limit.LIAR : null;
    }

    /** Returns whether holders of a value have gone on as a side of their own. One must have forgotten all others. */
    private boolean isOwnSwarm(Copies value, Copies deletion) {
        boolean apart = false;
        boolean strangers = false;
        for (int index = value.holders.nextSetBit(0); index >= 0; index = value.holders.nextSetBit(index + 1)) {
            if (collectsAlone.get(index) && absences.aloneMillis(index) >= forgetMillis) {
                return true;
            }
            apart |= absences.meets(index, everyone) && (absences.isLossy() || !absences.meets(index, deletion.disks));
            strangers |= absences.meets(index, value.holders);
        }
        value.apartMillis += apart || strangers ? intervalMillis : 0;
        return apart ? value.apartMillis >= Absences.MARGIN_MILLIS : strangers && value.apartMillis >= STRANGERS_MILLIS;
    }

    private boolean isAnyLying() {
        return scenario.faults().stream()
                .anyMatch(fault ->
                        fault instanceof Fault.Lie && fault.from() <= swarm.rounds() && swarm.rounds() <= fault.to());
    }
}
