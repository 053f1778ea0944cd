package io.murmur.sim.scenario;

import io.murmur.config.Copy;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.membership.MembershipSettings;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.liar.Behaviour;
import io.murmur.sim.network.Latency;
import io.murmur.sim.network.Obstacles;
import io.murmur.sim.network.Regions;
import io.murmur.sim.network.Ways;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Generates small swarms with arbitrary overlapping faults, followed by a recovery period. */
final class RandomScenarios {
    private static final long MILLI = 1_000_000L;
    private static final int FAULT_ROUNDS = 60;
    private static final int KINDS = 12;

    private static final List<String> REGIONS = List.of("east", "west", "south");
    /** The regions of a fault. Half of the faults affect all regions. */
    private static final List<List<String>> FAULT_REGIONS =
            List.of(List.of(), List.of(), List.of("east"), List.of("east", "west"));

    /** The minimum retention, so that tombstones are collected during recovery. */
    private static final long RETENTION_MILLIS =
            Math.ceilDiv(Settings.retentionNanosMin(GossipSettings.lan(), MembershipSettings.lan()), MILLI);
    /** Rounds after the last fault. Dead members are retried every 25 rounds, and lost ones rediscovered at random. */
    private static final int RECOVERY_ROUNDS = 600;

    /** All writes arrive, membership converges, and no write is dropped silently. */
    private static final Expectations RECOVERED = Copy.of(Expectations.ARRIVAL)
            .set(Expectations::deadKnownWithinRounds, RECOVERY_ROUNDS)
            .set(Expectations::allKnownWithinRounds, RECOVERY_ROUNDS)
            .set(Expectations::noWriteLost, true)
            .build();
    /** If no member stays dead, every tombstone is also collected and no deleted key reappears. */
    private static final Expectations COLLECTED = Copy.of(Expectations.ARRIVAL)
            .set(Expectations::deadKnownWithinRounds, RECOVERY_ROUNDS)
            .set(Expectations::allKnownWithinRounds, RECOVERY_ROUNDS)
            .set(Expectations::keysGoneWithinRounds, RECOVERY_ROUNDS)
            .set(Expectations::keysStayGoneForRounds, RECOVERY_ROUNDS / 4)
            .set(Expectations::noWriteLost, true)
            .build();

    private RandomScenarios() {}

    static Arbitrary<Scenario> any() {
        Arbitrary<Integer> agents = Arbitraries.integers().between(6, 60);
        Arbitrary<Integer> fanout = Arbitraries.integers().between(0, 4);
        Arbitrary<Bootstrap> bootstrap = Arbitraries.of(Bootstrap.KNOWN, Bootstrap.KNOWN, Bootstrap.SEEDS);
        return Combinators.combine(
                        agents,
                        fanout,
                        bootstrap,
                        Arbitraries.of(TimingKind.class),
                        Arbitraries.longs(),
                        network(),
                        workload(),
                        fault().list().ofMinSize(1).ofMaxSize(6))
                .as(RandomScenarios::scenario)
                .withoutEdgeCases();
    }

    private static Scenario scenario(
            int agents,
            int fanout,
            Bootstrap bootstrap,
            TimingKind timing,
            long seed,
            Network network,
            Workload workload,
            List<Fault> faults) {
        boolean collects = seed % 3 == 0;
        Tuning tuning = Copy.with(Tuning.NONE, Tuning::tombstoneMillis, collects ? RETENTION_MILLIS : 0);
        int roundsMax = FAULT_ROUNDS + 2 * RECOVERY_ROUNDS;
        List<Fault> possible = faults.stream()
                .filter(fault -> !collects || !(fault instanceof Fault.Lie)) // a false watermark can drop old entries
                .toList();
        return Copy.of(Scenario.DEFAULT)
                .set(Scenario::name, "random")
                .set(Scenario::agents, agents)
                .set(Scenario::places, agents + 5)
                .set(Scenario::bootstrap, bootstrap)
                .set(Scenario::topology, Topology.FLAT)
                .set(Scenario::fanout, fanout)
                .set(Scenario::timing, timing)
                .set(Scenario::seed, seed)
                .set(Scenario::roundsMax, roundsMax)
                .set(Scenario::tuning, tuning)
                .set(Scenario::network, network)
                .set(Scenario::workload, workload)
                .set(Scenario::faults, possible)
                .set(
                        Scenario::expectations,
                        collects && faults.stream().noneMatch(RandomScenarios::leavesDeadMembers)
                                ? COLLECTED
                                : RECOVERED)
                .build();
    }

    /** Returns whether a member may stay dead: it crashed, never existed, or left unnoticed. */
    private static boolean leavesDeadMembers(Fault fault) {
        return fault instanceof Fault.Crash || fault instanceof Fault.Hostile || fault instanceof Fault.Leave;
    }

    private static Arbitrary<Network> network() {
        Arbitrary<Latency> latency = Combinators.combine(
                        Arbitraries.longs().between(1, 10), Arbitraries.longs().between(0, 40))
                .as((least, more) -> new Latency.Uniform(least * MILLI, (least + more) * MILLI));
        return Combinators.combine(share(0.1), share(0.3), share(0.3), latency)
                .as((loss, duplication, reordering, way) -> new Network(
                        loss,
                        duplication,
                        reordering,
                        way,
                        0,
                        new Regions(REGIONS, 3, false, way, Ways.ALIKE),
                        Obstacles.NONE));
    }

    private static Arbitrary<Workload> workload() {
        return Combinators.combine(
                        Arbitraries.integers().between(5, 40),
                        Arbitraries.integers().between(1, 4),
                        Arbitraries.integers().between(0, 1_500),
                        Arbitraries.of(0, 10, 50),
                        share(0.5))
                .as((to, perRound, bytes, keys, deletes) -> Copy.of(Workload.ONE_UPDATE)
                        .set(Workload::to, to)
                        .set(Workload::perRound, perRound)
                        .set(Workload::valueBytes, bytes)
                        .set(Workload::keys, keys)
                        .set(Workload::deletes, deletes)
                        .build());
    }

    private static Arbitrary<Fault> fault() {
        Arbitrary<Integer> from = Arbitraries.integers().between(2, FAULT_ROUNDS / 2);
        Arbitrary<Integer> length = Arbitraries.integers().between(1, FAULT_ROUNDS / 2);
        return Combinators.combine(
                        Arbitraries.integers().between(0, KINDS - 1),
                        from,
                        length,
                        share(0.5),
                        Arbitraries.integers().between(1, 20),
                        Arbitraries.of(true, false),
                        Arbitraries.of(FAULT_REGIONS))
                .as(RandomScenarios::fault);
    }

    private static Fault fault(
            int kind, int from, int length, double share, int count, boolean flag, List<String> where) {
        int to = from + length;
        Rounds rounds = new Rounds(from, to);
        return switch (kind) {
            case 0 -> Faults.crash(from, 1 + count / 7);
            case 1 -> new Fault.Restart(from, flag);
            case 2 -> new Fault.Partition(rounds, share, flag, where);
            case 3 -> new Fault.Loss(rounds, share, where);
            case 4 -> new Fault.Join(new Rounds(from, from + 1 + count / 7), 1, 0, false);
            case 5 -> new Fault.Leave(Rounds.at(from), share / 4, 0, false, false, where);
            case 6 -> new Fault.Hostile(rounds, count);
            case 7 -> new Fault.Sleep(rounds, share, 0, false, where);
            case 8 -> new Fault.Slow(rounds, share, 0, 2 + count / 5, where);
            case 9 -> new Fault.FullDisk(rounds, share, 0, where);
            case 10 -> new Fault.Clock(rounds, share, 3 * count, false, where);
            default -> new Fault.Lie(new Rounds(from, to), share / 4, 0, Behaviour.TAMPERING, Fault.Role.AGENTS, where);
        };
    }

    private static Arbitrary<Double> share(double most) {
        return Arbitraries.doubles().between(0, most).ofScale(2);
    }
}
