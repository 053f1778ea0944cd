package io.murmur.sim.scenario;

import static java.util.Map.entry;

import io.murmur.config.Records;
import io.murmur.sim.engine.TimingKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
            Records.copy(Expectations.ARRIVAL, Map.of("allKnownWithinRounds", CALM_ROUNDS, "noWriteLost", true));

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
        return Scenario.DEFAULT.with(Map.ofEntries(
                entry("name", "long-cut"),
                entry("agents", agents),
                entry("places", agents + 10),
                entry("bootstrap", Bootstrap.KNOWN),
                entry("topology", Topology.FLAT),
                entry("fanout", 0),
                entry("timing", random.nextBoolean() ? TimingKind.LOCKSTEP : TimingKind.NETWORK),
                entry("seed", seed),
                entry("roundsMax", CUT_FROM + length + 2 * CALM_ROUNDS),
                entry(
                        "tuning",
                        Records.copy(Tuning.NONE, Map.of("tombstoneMillis", RETENTION_ROUNDS * MILLIS_PER_ROUND))),
                entry("network", Network.LAN.withLoss(loss)),
                entry(
                        "workload",
                        Records.copy(
                                Workload.ONE_UPDATE,
                                Map.of(
                                        "to",
                                        CUT_FROM + RETENTION_ROUNDS,
                                        "valueBytes",
                                        20,
                                        "keys",
                                        300,
                                        "deletes",
                                        0.3))),
                entry("faults", faults),
                entry("expectations", CONVERGED)));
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
