package io.murmur.sim.scenario;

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
    private static final Expectations CONVERGED =
            new Expectations(true, 0, 0, false, 0, CALM_ROUNDS, 0, 0, 0, 0, 0, true);

    private LongCuts() {}

    static Scenario of(long seed) {
        Random random = new Random(seed);
        random.nextLong(); // the first outputs of adjacent seeds are correlated
        int agents = 4 + random.nextInt(9);
        int length = RETENTION_ROUNDS + random.nextInt(2 * RETENTION_ROUNDS);
        double share = 0.1 + 0.4 * random.nextDouble();
        double loss = random.nextInt(3) == 0 ? 0.05 : 0;
        List<Fault> faults = new ArrayList<>();
        faults.add(new Fault.Partition(CUT_FROM, CUT_FROM + length, share, false, List.of()));
        for (int changes = 2 + random.nextInt(5); changes > 0; changes--) {
            faults.add(change(random, CUT_FROM + random.nextInt(length)));
        }
        return new Scenario(
                "long-cut",
                agents,
                agents + 10,
                Bootstrap.KNOWN,
                Topology.FLAT,
                0,
                random.nextBoolean() ? TimingKind.LOCKSTEP : TimingKind.NETWORK,
                seed,
                CUT_FROM + length + 2 * CALM_ROUNDS,
                new Tuning(RETENTION_ROUNDS * MILLIS_PER_ROUND, 0, 0, 0, 0),
                Network.LAN.withLoss(loss),
                new Workload(0, CUT_FROM + RETENTION_ROUNDS, 1, 20, 300, 0.3),
                faults,
                CONVERGED);
    }

    /** Returns a random membership change. */
    private static Fault change(Random random, int round) {
        int count = 1 + random.nextInt(3);
        return switch (random.nextInt(5)) {
            case 0, 1 -> new Fault.Join(round, round + 1, count, 0);
            case 2 -> new Fault.Leave(round, 0.15 * count);
            case 3 -> Fault.Crash.at(round, 1);
            default -> new Fault.Restart(round, random.nextBoolean());
        };
    }
}
