package io.murmur.sim.audit;

import io.murmur.sim.engine.Swarm;
import io.murmur.sim.network.Cut;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Records when the injected faults kept each agent away: it was stopped, paused, alone, or on a side of a partition
 * with at most half of the running agents. Members that are off make no other agent absent. Times are true ones.
 */
final class Absences {
    /** An agent that is back for less may not have compared its entries with a peer. */
    static final long MARGIN_MILLIS = 12_000;

    /** A loss rate at which agents may be unable to compare their entries. */
    private static final double HEAVY_LOSS = 0.5;

    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Scenario scenario;
    private final Swarm swarm;

    /** When each agent's latest absence began, and when it last went on. */
    private final long[] fromMillis;

    private final long[] untilMillis;

    /** When each agent last had company. */
    private final long[] companyMillis;

    /** When each agent started on its present disk. */
    private final long[] diskMillis;

    private final int[] diskLosses;

    /** Agents that can reach each other have the same number. */
    private final long[] sides;

    private final Map<Long, Integer> sizes = new HashMap<>();
    private final BitSet awake = new BitSet();
    private boolean lossy;

    /** The time of the previous round. */
    private long lastMillis;

    Absences(Scenario scenario, Swarm swarm) {
        this.scenario = scenario;
        this.swarm = swarm;
        fromMillis = new long[swarm.capacity()];
        untilMillis = new long[swarm.capacity()];
        companyMillis = new long[swarm.capacity()];
        diskMillis = new long[swarm.capacity()];
        diskLosses = new int[swarm.capacity()];
        sides = new long[swarm.capacity()];
        Arrays.fill(untilMillis, NEVER);
        lastMillis = swarm.trueMillis();
    }

    /** Records a round. */
    void update() {
        NetworkConditions network = swarm.conditions();
        lossy = Math.max(network.loss(), network.regions().ways().lossMax()) >= HEAVY_LOSS;
        sizes.clear();
        for (int index = 0; index < sides.length; index++) {
            sides[index] = 0;
            for (Cut cut : network.cuts()) {
                sides[index] = 3 * sides[index] + (cut.near(index) ? 1 : 0);
            }
            awake.set(index, swarm.running(index) && !swarm.paused(index));
            sizes.merge(sides[index], awake.get(index) ? 1 : 0, Integer::sum);
        }
        for (int index = 0; index < sides.length; index++) {
            if (swarm.agent(index) != null) {
                observe(index, swarm.trueMillis());
            }
        }
        lastMillis = swarm.trueMillis();
    }

    private void observe(int index, long nowMillis) {
        int size = sizes.getOrDefault(sides[index], 0);
        if (!awake.get(index) || lossy || size == 1 || 2 * size <= awake.cardinality()) {
            boolean goesOn = untilMillis[index] >= Math.min(lastMillis, nowMillis - MARGIN_MILLIS);
            fromMillis[index] = goesOn ? fromMillis[index] : lastMillis;
            untilMillis[index] = nowMillis;
        }
        if (diskLosses[index] != swarm.diskLosses(index)) {
            diskLosses[index] = swarm.diskLosses(index);
            diskMillis[index] = 0;
            fromMillis[index] = Math.min(fromMillis[index], nowMillis - copyAgeMillis());
            untilMillis[index] = nowMillis;
        }
        diskMillis[index] = diskMillis[index] == 0 ? nowMillis : diskMillis[index];
        companyMillis[index] = awake.get(index) && size > 1 && !lossy ? nowMillis : companyMillis[index];
    }

    /** Returns how old the contents of a restored or full disk can be. The absence began when they were saved. */
    private long copyAgeMillis() {
        long rounds = scenario.faults().stream()
                .mapToLong(fault -> switch (fault) {
                    case Fault.Restart restart when restart.to() == swarm.rounds() -> restart.backupAge();
                    case Fault.FullDisk disk -> swarm.rounds() - disk.from();
                    default -> 0;
                })
                .max()
                .orElse(0);
        return rounds * swarm.plan().settings().gossip().intervalNanos() / 1_000_000;
    }

    /** Returns whether an agent is away, and has been since shortly after a time or longer. */
    boolean isAwaySince(int index, long millis) {
        return untilMillis[index] == swarm.trueMillis() && fromMillis[index] <= millis + MARGIN_MILLIS;
    }

    boolean wasAwayAfter(int index, long millis) {
        return untilMillis[index] >= millis;
    }

    /** Returns for how long an agent has reached no other. */
    long aloneMillis(int index) {
        return swarm.trueMillis() - companyMillis[index];
    }

    boolean hasDiskFromAfter(int index, long millis) {
        return diskMillis[index] > millis;
    }

    /** Returns the running agents whose datagrams a running agent can receive. */
    IntStream senders(int index) {
        return awake.stream()
                .filter(other -> other != index
                        && awake.get(index)
                        && swarm.conditions().cuts().stream().noneMatch(cut -> cut.severs(other, index)));
    }

    boolean isLossy() {
        return lossy;
    }

    /** Returns whether an agent runs, and no partition separates it from another running one of a set. */
    boolean meets(int index, BitSet agents) {
        for (int other = agents.nextSetBit(0); awake.get(index) && other >= 0; other = agents.nextSetBit(other + 1)) {
            if (other != index && awake.get(other) && sides[other] == sides[index]) {
                return true;
            }
        }
        return false;
    }
}
