package io.murmur.sim.scenario;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.config.Copy;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.sim.engine.TimingKind;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates random faults of every kind. The strength is both the fraction of the time for which each kind is active
 * and the fraction of agents that it affects. The same seed always yields the same faults.
 */
public final class Chaos {
    /** The default number of agents. */
    public static final int AGENTS_DEFAULT = 100;

    private static final int FROM = 10;
    private static final int ROUNDS = 300;
    /** Rounds for the swarm to recover. Agents retry lost members only every 25 rounds. */
    private static final int RECOVERY_ROUNDS = 600;

    private static final int SLICES_MAX = 3;
    private static final int KINDS = 9;
    private static final int SLOWDOWN_MAX = 5;
    private static final int SKEW_SECONDS = 60;

    private final double strength;
    private final long stream;
    private final int count;
    private final double loss;
    private final List<Fault> faults = new ArrayList<>();

    private Chaos(double strength, long seed, int agents, double baseLoss) {
        this.strength = strength;
        this.loss = Math.min(1, baseLoss + strength);
        this.stream = mix(seed, 0xC4A05);
        this.count = Math.max(1, (int) Math.round(strength * agents));
    }

    /** Returns the fault-free base scenario for chaos, in which applications write in every round. */
    public static Scenario baseline(int agents, int fanout, TimingKind timing, double loss) {
        Expectations recovery = Copy.of(Expectations.ARRIVAL)
                .set(Expectations::allKnownWithinRounds, RECOVERY_ROUNDS / 2)
                .set(Expectations::noWriteLost, true)
                .build();
        return Copy.of(Scenario.update(agents, fanout, timing, loss))
                .set(Scenario::name, "chaos")
                .set(Scenario::roundsMax, FROM + ROUNDS + RECOVERY_ROUNDS)
                .set(Scenario::workload, Copy.with(Workload.ONE_UPDATE, Workload::to, FROM + ROUNDS))
                .set(Scenario::expectations, recovery)
                .build();
    }

    /**
     * Adds random faults to a scenario.
     *
     * @param strength the fraction of the time and of the agents that each kind affects, above 0 and at most 1
     */
    public static Scenario addTo(Scenario scenario, double strength, long seed) {
        Chaos chaos =
                new Chaos(strength, seed, scenario.agents(), scenario.network().loss());
        for (int kind = 0; kind < KINDS; kind++) {
            chaos.add(kind);
        }
        List<Fault> all = new ArrayList<>(scenario.faults());
        all.addAll(chaos.faults);
        return scenario.withFaults(all, Math.max(scenario.roundsMax(), FROM + ROUNDS + RECOVERY_ROUNDS));
    }

    /** Adds the faults of one kind: one in each of up to three equal time slices. */
    private void add(int kind) {
        int slices = 1 + below(SLICES_MAX, kind, 0);
        int slice = ROUNDS / slices;
        int length = Math.max(1, (int) Math.round(slice * strength));
        for (int i = 0; i < slices; i++) {
            int from = FROM + i * slice + below(slice - length + 1, kind, 1 + i);
            add(kind, from, from + length, mix(stream, kind, i));
        }
    }

    private void add(int kind, int from, int to, long bits) {
        Rounds rounds = new Rounds(from, to);
        boolean flag = SplitMix64.unit(bits) < 0.5;
        switch (kind) {
            case 0 -> {
                faults.add(new Fault.Crash(Rounds.at(from), 0, count, Fault.Victims.AGENTS, List.of()));
                faults.add(new Fault.Restart(to, flag));
            }
            case 1 -> {
                faults.add(new Fault.Leave(Rounds.at(from), 0, count, false, false, List.of()));
                faults.add(new Fault.Restart(to, flag));
            }
            case 2 -> faults.add(new Fault.Partition(rounds, strength, flag, List.of()));
            case 3 -> faults.add(new Fault.Loss(rounds, loss, List.of()));
            case 4 -> faults.add(new Fault.Hostile(rounds, count));
            case 5 -> faults.add(new Fault.Clock(rounds, strength, SKEW_SECONDS, false, List.of()));
            case 6 -> faults.add(new Fault.Sleep(rounds, 0, count, false, List.of()));
            case 7 ->
                faults.add(new Fault.Slow(
                        rounds, 0, count, 2 + (int) (SplitMix64.unit(bits) * (SLOWDOWN_MAX - 1)), List.of()));
            default -> faults.add(new Fault.FullDisk(rounds, 0, count, List.of()));
        }
    }

    private int below(int bound, long kind, long draw) {
        return (int) (SplitMix64.unit(mix(stream, kind, -1 - draw)) * bound);
    }
}
