package io.murmur.sim.scenario;

import io.murmur.config.Copy;
import io.murmur.sim.engine.TimingKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Generates small swarms that are partitioned for longer than tombstones are retained, while agents on both sides join,
 * leave, crash and restart.
 */
final class LongCuts {
    private static final int RETENTION_ROUNDS = 155;
    private static final long MILLIS_PER_ROUND = 200;
    private static final int CUT_FROM = 10;
    /**
     * Time after the partition for both sides to reconnect, converge and wait one retention period before collecting.
     */
    private static final int CALM_ROUNDS = 600;

    /** All agents converge. An invariant checks that no agent drops a key that was not deleted. */
    private static final Expectations CONVERGED = Copy.of(Expectations.ARRIVAL)
            .set(Expectations::allKnownWithinRounds, CALM_ROUNDS)
            .set(Expectations::noWriteLost, true)
            .build();

    private LongCuts() {}

    static Scenario of(long seed) {
        Random random = new Random(seed);
        random.nextLong(); // the first outputs of adjacent seeds are correlated
        int agents = 4 + random.nextInt(9);
        int length = RETENTION_ROUNDS + random.nextInt(2 * RETENTION_ROUNDS);
        double share = 0.1 + 0.4 * random.nextDouble();
        double loss = random.nextInt(3) == 0 ? 0.05 : 0;
        List<Fault> faults = new ArrayList<>();
        faults.add(new Fault.Partition(new Rounds(CUT_FROM, CUT_FROM + length), share, false, List.of()));
        for (int changes = 2 + random.nextInt(5); changes > 0; changes--) {
            faults.add(change(random, CUT_FROM + random.nextInt(length)));
        }
        return Copy.of(Scenario.DEFAULT)
                .set(Scenario::name, "long-cut")
                .set(Scenario::agents, agents)
                .set(Scenario::places, agents + 10)
                .set(Scenario::bootstrap, Bootstrap.KNOWN)
                .set(Scenario::topology, Topology.FLAT)
                .set(Scenario::fanout, 0)
                .set(Scenario::timing, random.nextBoolean() ? TimingKind.LOCKSTEP : TimingKind.NETWORK)
                .set(Scenario::seed, seed)
                .set(Scenario::roundsMax, CUT_FROM + length + 2 * CALM_ROUNDS)
                .set(
                        Scenario::tuning,
                        Copy.with(Tuning.NONE, Tuning::tombstoneMillis, RETENTION_ROUNDS * MILLIS_PER_ROUND))
                .set(Scenario::network, Network.LAN.withLoss(loss))
                .set(
                        Scenario::workload,
                        Copy.of(Workload.ONE_UPDATE)
                                .set(Workload::to, CUT_FROM + RETENTION_ROUNDS)
                                .set(Workload::valueBytes, 20)
                                .set(Workload::keys, 300)
                                .set(Workload::deletes, 0.3)
                                .build())
                .set(Scenario::faults, faults)
                .set(Scenario::expectations, CONVERGED)
                .build();
    }

    /** Returns a random membership change. */
    private static Fault change(Random random, int round) {
        int count = 1 + random.nextInt(3);
        return switch (random.nextInt(5)) {
            case 0, 1 -> new Fault.Join(new Rounds(round, round + 1), count, 0, false);
            case 2 -> new Fault.Leave(Rounds.at(round), 0.15 * count, 0, false, false, List.of());
            case 3 -> Faults.crash(round, 1);
            default -> new Fault.Restart(round, random.nextBoolean());
        };
    }
}
