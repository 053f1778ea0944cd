package io.murmur.sim.recording;

import java.util.ArrayList;
import java.util.List;

/** The fraction of agents that have an update over time, downsampled for a chart. */
public final class Curve {
    /** Points whose fractions differ by less than this are merged. */
    private static final double RESOLUTION = 0.004;

    private final long seed;
    private final int update;
    private final List<Point> points = new ArrayList<>();

    /**
     * A point of the curve.
     *
     * @param nanos time since the write
     * @param share fraction of live agents that have the update
     */
    record Point(long nanos, double share) {}

    Curve(long seed, int update) {
        this.seed = seed;
        this.update = update;
    }

    void add(long nanos, long holders, long live) {
        double share = live == 0 ? 0 : (double) holders / live;
        int size = points.size();
        if (size > 1 && Math.abs(share - points.get(size - 2).share) < RESOLUTION) {
            points.removeLast();
        }
        points.add(new Point(nanos, share));
    }

    public long seed() {
        return seed;
    }

    /** Returns the update's sequence number within its run. */
    public int update() {
        return update;
    }

    /** Returns the time of the last change, in nanoseconds since the write. */
    public long endNanos() {
        return points.isEmpty() ? 0 : points.getLast().nanos;
    }

    /** Returns the fraction of live agents that had the update {@code nanos} after the write. */
    public double at(long nanos) {
        double share = 0;
        for (Point point : points) {
            if (point.nanos > nanos) {
                break;
            }
            share = point.share;
        }
        return share;
    }

    /** Returns when the update first reached the given fraction of live agents, or -1 if it never did. */
    public long reached(double share) {
        return points.stream()
                .filter(point -> point.share >= share)
                .mapToLong(Point::nanos)
                .findFirst()
                .orElse(-1);
    }
}
