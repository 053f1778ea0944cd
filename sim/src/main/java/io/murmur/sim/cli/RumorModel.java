package io.murmur.sim.cli;

import io.murmur.config.Copy;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.oracle.Rumor;
import io.murmur.sim.oracle.Theory;
import io.murmur.sim.report.Distribution;
import io.murmur.sim.report.JsonResults;
import io.murmur.sim.report.Percent;
import io.murmur.sim.report.ReplayLine;
import io.murmur.sim.scenario.Bootstrap;
import io.murmur.sim.scenario.Expectations;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.Topology;
import io.murmur.sim.scenario.Workload;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Runs the abstract model, in which an agent is one bit, with a scenario's size, fanout and loss. */
final class RumorModel {
    private static final double NANOS_PER_MILLI = 1e6;

    private final Scenario scenario;
    private final long seed;
    private final int contacts;

    RumorModel(Scenario scenario, long seed) {
        this.scenario = scenario;
        this.seed = seed;
        this.contacts = scenario.fanout() == 0 ? SwarmOptions.FANOUT_DEFAULT : scenario.fanout();
    }

    /** Returns a feature of the scenario that the model does not support, or null. */
    static @Nullable String unsupported(Scenario scenario) {
        Expectations expected = scenario.expectations();
        if (scenario.topology() != Topology.FLAT) {
            return "topology hierarchical";
        }
        if (scenario.timing() != TimingKind.LOCKSTEP) {
            return "timing network";
        }
        if (scenario.bootstrap() != Bootstrap.KNOWN) {
            return "bootstrap " + SwarmOptions.word(scenario.bootstrap());
        }
        if (!scenario.faults().isEmpty()) {
            return "faults";
        }
        if (scenario.tuning().pairKeys()) {
            return "pair keys";
        }
        if (scenario.workload().perRound() != 1
                || scenario.workload().to() != Workload.ONE_UPDATE.to()
                || scenario.workload().deletes() > 0) {
            return "a workload of more than one update";
        }
        Expectations known = Copy.of(Expectations.ARRIVAL)
                .set(Expectations::heldByAllLive, expected.heldByAllLive())
                .set(Expectations::convergedWithinRounds, expected.convergedWithinRounds())
                .set(Expectations::noLiveDeclaredDead, expected.noLiveDeclaredDead())
                .build();
        return expected.equals(known) ? null : "expectations other than convergedWithinRounds";
    }

    /** Runs the model with {@code runs} consecutive seeds. Returns whether every run met the expectations. */
    boolean run(int runs, PrintWriter out, @Nullable Path json) throws IOException {
        long[] rounds = new long[runs];
        long start = System.nanoTime();
        for (int run = 0; run < runs; run++) {
            rounds[run] =
                    new Rumor(scenario.agents(), contacts, scenario.network().loss(), seed + run).run().length - 1L;
        }
        double millis = (System.nanoTime() - start) / NANOS_PER_MILLI / runs;
        print(out, Distribution.of(rounds), millis);
        if (json != null) {
            JsonResults.write(scenario, contacts, seed, rounds, json);
        }
        int within = scenario.expectations().convergedWithinRounds();
        long late = within == 0
                ? 0
                : Arrays.stream(rounds).filter(round -> round > within).count();
        if (late > 0) {
            out.printf("VIOLATED: %d of %d runs took longer than %d rounds%n", late, runs, within);
            out.flush();
        }
        return late == 0;
    }

    private void print(PrintWriter out, Distribution rounds, double millis) {
        out.printf(
                Locale.ROOT,
                "rumor model: %,d agents, fanout %d, loss %s, %s%n"
                        + "  rounds to reach all agents: mean %.2f, 99th percentile %d, worst %d"
                        + " (theory: %.1f without loss)%n"
                        + "  %.0f ms per run%n",
                scenario.agents(),
                contacts,
                Percent.of(scenario.network().loss()),
                ReplayLine.seeds(rounds.runs(), seed),
                rounds.mean(),
                rounds.p99(),
                rounds.max(),
                Theory.rounds(scenario.agents(), contacts),
                millis);
        out.flush();
    }
}
