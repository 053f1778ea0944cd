package io.murmur.sim.scenario;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.sim.engine.TimingKind;
import java.util.ArrayList;
import java.util.List;

/**
 * Random faults of every kind, as strong as asked for. Each kind is there for that share of the time and hits that share of
 * the agents. A seed always gives the same faults.
 */
public final class Chaos {
    /** How many agents there are unless the user says otherwise. */
    public static final int AGENTS_USUAL = 100;

    private static final int FROM = 10;
    private static final int ROUNDS = 300;
    /** Time for the swarm to find itself again: it looks for those it lost every 25 rounds. */
    private static final int CALM_ROUNDS = 600;

    private static final int PIECES_MAX = 3;
    private static final int KINDS = 9;
    private static final int PACE_MAX = 5;
    private static final int SECONDS = 60;

    private final double strength;
    private final long luck;
    private final int count;
    private final double loss;
    private final List<Fault> faults = new ArrayList<>();

    private Chaos(double strength, long seed, int agents, double usualLoss) {
        this.strength = strength;
        this.loss = Math.min(1, usualLoss + strength);
        this.luck = mix(seed, 0xC4A05);
        this.count = Math.max(1, (int) Math.round(strength * agents));
    }

    /** Returns a swarm in which applications write all the time, to have chaos in. */
    public static Scenario calm(int agents, int fanout, TimingKind timing, double loss) {
        Scenario update = Scenario.update(agents, fanout, timing, loss);
        return new Scenario(
                "chaos",
                agents,
                agents,
                update.bootstrap(),
                update.topology(),
                fanout,
                timing,
                update.seed(),
                FROM + ROUNDS + CALM_ROUNDS,
                update.tuning(),
                update.network(),
                new Workload(0, FROM + ROUNDS, 1, Workload.VALUE_BYTES, 0, 0),
                List.of(),
                new Expectations(true, 0, 0, false, 0, CALM_ROUNDS / 2, 0, 0, 0, 0, 0, true));
    }

    /**
     * Adds faults to a scenario.
     *
     * @param strength the share of the time and of the agents that each kind of fault has, above 0 and up to 1
     */
    public static Scenario in(Scenario scenario, double strength, long seed) {
        Chaos chaos =
                new Chaos(strength, seed, scenario.agents(), scenario.network().loss());
        for (int kind = 0; kind < KINDS; kind++) {
            chaos.add(kind);
        }
        List<Fault> all = new ArrayList<>(scenario.faults());
        all.addAll(chaos.faults);
        return scenario.withFaults(all, Math.max(scenario.roundsMax(), FROM + ROUNDS + CALM_ROUNDS));
    }

    /** Adds the faults of one kind. The time is divided into equal pieces, and each has one of them. */
    private void add(int kind) {
        int pieces = 1 + below(PIECES_MAX, kind, 0);
        int piece = ROUNDS / pieces;
        int length = Math.max(1, (int) Math.round(piece * strength));
        for (int i = 0; i < pieces; i++) {
            int from = FROM + i * piece + below(piece - length + 1, kind, 1 + i);
            add(kind, from, from + length, mix(luck, kind, i));
        }
    }

    private void add(int kind, int from, int to, long dice) {
        boolean flag = SplitMix64.unit(dice) < 0.5;
        switch (kind) {
            case 0 -> {
                faults.add(new Fault.Crash(from, from + 1, 0, count, Fault.Victims.AGENTS, List.of()));
                faults.add(new Fault.Restart(to, flag));
            }
            case 1 -> {
                faults.add(new Fault.Leave(from, 0, count, false, List.of()));
                faults.add(new Fault.Restart(to, flag));
            }
            case 2 -> faults.add(new Fault.Partition(from, to, strength, flag, List.of()));
            case 3 -> faults.add(new Fault.Loss(from, to, loss, List.of()));
            case 4 -> faults.add(new Fault.Hostile(from, to, count));
            case 5 -> faults.add(new Fault.Clock(from, to, strength, SECONDS, List.of()));
            case 6 -> faults.add(new Fault.Sleep(from, to, 0, count, List.of()));
            case 7 ->
                faults.add(new Fault.Slow(
                        from, to, 0, count, 2 + (int) (SplitMix64.unit(dice) * (PACE_MAX - 1)), List.of()));
            default -> faults.add(new Fault.FullDisk(from, to, 0, count, List.of()));
        }
    }

    private int below(int bound, long kind, long question) {
        return (int) (SplitMix64.unit(mix(luck, kind, -1 - question)) * bound);
    }
}
