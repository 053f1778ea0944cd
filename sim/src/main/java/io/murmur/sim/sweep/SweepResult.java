package io.murmur.sim.sweep;

import java.util.List;

/**
 * A sweep, or a part of it, and the runs that have finished so far.
 *
 * @param version the version of Murmur that ran it
 * @param build its {@link BuildFingerprint}
 * @param seed the first seed of each combination
 * @param runs the number of runs per combination in the whole sweep
 * @param points all combinations, including those without a run in this part
 */
public record SweepResult(String version, String build, long seed, int runs, Part part, List<SweepPoint> points) {
    /** Returns the number of runs that this part has when it is complete. */
    public int size() {
        return Math.ceilDiv(points.size() * runs - part.number() + 1, part.count());
    }

    /** Returns the number of finished runs. */
    public int finished() {
        return points.stream().mapToInt(point -> point.runs().size()).sum();
    }

    /** Returns the number of finished runs that violated an invariant or expectation. */
    public long failed() {
        return points.stream()
                .flatMap(point -> point.runs().stream())
                .filter(run -> run.figures().getOrDefault(SweepPoint.HELD, 1.0) < 1)
                .count();
    }
}
