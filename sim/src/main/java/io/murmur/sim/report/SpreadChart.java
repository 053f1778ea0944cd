package io.murmur.sim.report;

import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.oracle.Theory;
import io.murmur.sim.recording.Curve;
import io.murmur.sim.scenario.Bootstrap;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * The chart of update curves on a common time axis. A few updates get a line each; more are summarised by the slowest,
 * median and fastest at each time.
 *
 * @param unit the unit of all times: {@code rounds} or {@code ms}
 * @param updates the number of curves
 * @param times the sample times of the lines
 * @param theory the theoretical curve, or null if it does not apply
 * @param reached the times at which the updates reached given fractions of the agents
 */
record SpreadChart(
        String unit,
        int updates,
        List<Double> times,
        List<Line> lines,
        @Nullable Line theory,
        List<Reached> reached) {
    private static final int SINGLE_MAX = 6;
    private static final int POINTS = 300;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double MEDIAN = 0.5;
    private static final double[] SHARES = {0.5, 0.9, 0.99, 1};

    /** The fraction of live agents at each sample time. */
    record Line(String name, List<Double> shares) {}

    /**
     * When the updates reached a fraction of the live agents.
     *
     * @param updates how many updates reached it; the times cover only those
     */
    record Reached(
            double share,
            int updates,
            @Nullable Double least,
            @Nullable Double median,
            @Nullable Double most) {}

    static SpreadChart of(Scenario scenario, List<Curve> curves) {
        boolean lockstep = scenario.timing() == TimingKind.LOCKSTEP;
        long roundNanos = scenario.settings().gossip().intervalNanos();
        double unitNanos = lockstep ? roundNanos : NANOS_PER_MILLI;
        long end = curves.stream().mapToLong(Curve::endNanos).max().orElse(0);
        long steps = lockstep ? Math.max(1, end / roundNanos) : POINTS;
        double stepNanos = Math.max(1, (double) end / steps);
        List<Double> times = DoubleStream.iterate(0, step -> step <= steps, step -> step + 1)
                .map(step -> step * stepNanos / unitNanos)
                .boxed()
                .toList();
        return new SpreadChart(
                lockstep ? "rounds" : "ms",
                curves.size(),
                times,
                lines(curves, times, unitNanos),
                isTheoryValid(scenario) ? theory(scenario, times) : null,
                Arrays.stream(SHARES)
                        .mapToObj(share -> reached(curves, share, unitNanos))
                        .toList());
    }

    private static List<Line> lines(List<Curve> curves, List<Double> times, double unitNanos) {
        if (curves.size() <= SINGLE_MAX) {
            return curves.stream()
                    .map(curve -> new Line(
                            "seed " + curve.seed() + ", update " + curve.update(),
                            times.stream()
                                    .map(time -> curve.at(Math.round(time * unitNanos)))
                                    .toList()))
                    .toList();
        }
        List<double[]> sorted = times.stream()
                .map(time -> curves.stream()
                        .mapToDouble(curve -> curve.at(Math.round(time * unitNanos)))
                        .sorted()
                        .toArray())
                .toList();
        return List.of(
                line("slowest", sorted, shares -> shares[0]),
                line("median", sorted, shares -> shares[shares.length / 2]),
                line("fastest", sorted, shares -> shares[shares.length - 1]));
    }

    private static Line line(String name, List<double[]> sorted, ToDoubleFunction<double[]> choice) {
        return new Line(name, sorted.stream().mapToDouble(choice).boxed().toList());
    }

    private static boolean isTheoryValid(Scenario scenario) {
        return scenario.timing() == TimingKind.LOCKSTEP
                && scenario.topology() == Topology.FLAT
                && scenario.bootstrap() == Bootstrap.KNOWN
                && scenario.fanout() > 0
                && scenario.network().conditions(0).isReliable()
                && scenario.faults().isEmpty();
    }

    private static Line theory(Scenario scenario, List<Double> times) {
        List<Double> expected = Theory.curve(scenario.agents(), scenario.fanout());
        List<Double> shares = new ArrayList<>();
        times.forEach(time -> shares.add(expected.get(Math.min(expected.size() - 1, (int) Math.round(time)))));
        return new Line("theory", shares);
    }

    private static Reached reached(List<Curve> curves, double share, double unitNanos) {
        double[] times = curves.stream()
                .mapToLong(curve -> curve.reached(share))
                .filter(nanos -> nanos >= 0)
                .mapToDouble(nanos -> nanos / unitNanos)
                .sorted()
                .toArray();
        int last = times.length - 1;
        return times.length == 0
                ? new Reached(share, 0, null, null, null)
                : new Reached(share, times.length, times[0], times[(int) (last * MEDIAN)], times[last]);
    }
}
